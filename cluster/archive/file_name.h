// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Zip archives from Chinese Windows have GBK file names, and so have the folders that they are extracted into.
#pragma once

#include <cstdint>
#include <string>

namespace raftarium::archive {

enum class NameEncoding : std::uint8_t { utf8, gbk };

// Converts a file name to UTF-8. If it is not valid in the `likely` encoding, the other one is tried. If that fails
// too, the bytes are escaped.
std::string decodeFileName(const std::string& bytes, NameEncoding likely = NameEncoding::utf8);

}  // namespace raftarium::archive
