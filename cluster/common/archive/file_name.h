// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Zip archives from Windows have file names in the system's code page, which is GBK in China and usually 437 in the
// West. The folders that they are extracted into can have such names too.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace raftarium::archive {

enum class NameEncoding : std::uint8_t { utf8, gbk, cp437 };

// Guesses the encoding of a name that is not UTF-8. Many names are valid in both GBK and code page 437.
NameEncoding guessLegacyEncoding(std::string_view bytes);

// Converts a file name to UTF-8. If it is not valid in the `likely` encoding, UTF-8 and then the guessed encoding are
// tried. If those fail too, the bytes are escaped.
std::string decodeFileName(const std::string& bytes, NameEncoding likely = NameEncoding::utf8);

}  // namespace raftarium::archive
