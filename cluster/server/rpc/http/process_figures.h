// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the operating system says of this process.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::rpc {

struct ProcessFigures {
    double cpuSeconds = 0;
    double startUnixSeconds = 0;
    std::uint64_t residentBytes = 0;
    std::uint64_t virtualBytes = 0;
    std::uint64_t virtualBytesMax = 0;  // the largest number: no limit
    std::uint64_t openFiles = 0;
    std::uint64_t openFilesMax = 0;
};

// Reads /proc; a value that cannot be read is 0. It takes some 100 microseconds with thousands of open files.
ProcessFigures readProcessFigures();
std::uint64_t openFilesMax();
std::vector<std::string> readCommandLine();

}  // namespace raftarium::rpc
