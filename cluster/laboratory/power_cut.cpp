// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/laboratory/power_cut.h"

#include <filesystem>

namespace raftarium::laboratory {
namespace {

namespace fs = std::filesystem;

fs::path logOf(const std::string& dataDirectory) { return fs::path(dataDirectory) / "member" / "wal"; }
fs::path noteOf(const std::string& dataDirectory) { return dataDirectory + ".stored"; }

base::Status copyOver(const fs::path& from, const fs::path& to) {
    std::error_code error;
    fs::remove_all(to, error);
    if (!error) fs::copy(from, to, fs::copy_options::recursive, error);
    if (!error) return {};
    return base::Error{base::Errc::ioError, "cannot copy " + from.string() + ": " + error.message()};
}

}  // namespace

base::Status saveDurableLog(const std::string& dataDirectory) {
    return copyOver(logOf(dataDirectory), noteOf(dataDirectory));
}

base::Status restoreDurableLog(const std::string& dataDirectory) {
    return copyOver(noteOf(dataDirectory), logOf(dataDirectory));
}

}  // namespace raftarium::laboratory
