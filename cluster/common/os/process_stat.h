// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions read /proc/PID/stat, which proc(5) describes.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace raftarium::os {

struct ProcessStat {
    char state = 0;  // such as 'R' for running, 'T' for stopped, or 'Z' for a process that has exited
    std::uint64_t userTicks = 0, systemTicks = 0;  // of CPU time; a second has sysconf(_SC_CLK_TCK) ticks
    std::uint64_t startTicks = 0;                  // since boot
    std::uint64_t virtualBytes = 0, residentPages = 0;
};

std::optional<ProcessStat> parseProcessStat(std::string_view line);
std::optional<ProcessStat> readProcessStat(int pid);  // returns nothing if the process is gone
std::optional<ProcessStat> readOwnProcessStat();

}  // namespace raftarium::os
