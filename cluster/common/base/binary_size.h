// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// binarySize() writes a number of bytes for people to read.
#pragma once

#include <cstdint>
#include <string>

namespace raftarium::base {

// Returns "5 B", "1.2 KiB" or "38 MiB". `precise` is for sizes that are compared with a quota: "15.94 MiB".
std::string binarySize(std::uint64_t bytes, bool precise = false);

}  // namespace raftarium::base
