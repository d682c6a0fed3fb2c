// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/os/process_stat.h"

#include "cluster/common/base/numbers.h"

#include <algorithm>
#include <array>
#include <fstream>
#include <sstream>
#include <string>

namespace raftarium::os {
namespace {

std::optional<ProcessStat> readStatFile(const std::string& path) {
    std::ostringstream text;
    text << std::ifstream(path).rdbuf();
    return parseProcessStat(text.str());
}

}  // namespace

// The line begins with "PID (NAME) STATE", and the name may contain spaces and parentheses.
std::optional<ProcessStat> parseProcessStat(std::string_view line) {
    // These are the field numbers in proc(5).
    constexpr std::size_t kState = 3, kUserTime = 14, kSystemTime = 15, kStartTime = 22, kVirtualSize = 23,
                          kResidentPages = 24;
    const std::size_t nameEnd = line.rfind(") ");
    if (nameEnd == std::string_view::npos) return std::nullopt;
    line.remove_prefix(nameEnd + 2);
    std::array<std::string_view, kResidentPages + 1> fields;
    for (std::size_t field = kState; field < fields.size(); ++field) {
        fields[field] = line.substr(0, line.find(' '));
        if (fields[field].empty()) return std::nullopt;
        line.remove_prefix(std::min(fields[field].size() + 1, line.size()));
    }
    const auto number = [&fields](std::size_t field) {
        return base::parseNumber<std::uint64_t>(fields[field]).value_or(0);
    };
    return ProcessStat{fields[kState].front(), number(kUserTime),    number(kSystemTime),
                       number(kStartTime),     number(kVirtualSize), number(kResidentPages)};
}

std::optional<ProcessStat> readProcessStat(int pid) { return readStatFile("/proc/" + std::to_string(pid) + "/stat"); }

std::optional<ProcessStat> readOwnProcessStat() { return readStatFile("/proc/self/stat"); }

}  // namespace raftarium::os
