// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions read a text file that is UTF-8, or UTF-16 with a byte order mark. They convert with utfcpp, because
// iconv's UTF-16 module is missing from minimal systems and containers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace raftarium::base {

enum class TextEncoding : std::uint8_t { utf8, utf16Little, utf16Big };

// Removes the byte order mark from the first bytes of a file, and returns its encoding. No mark means UTF-8.
TextEncoding takeByteOrderMark(std::string_view& bytes);

// Appends UTF-16 `bytes` to `out` as UTF-8. An incomplete last character stays in `bytes`, unless `atEnd` is set.
// Malformed input ends the output with the byte 0xFF, which is invalid in UTF-8, so that the caller rejects the file.
void appendUtf16(std::string_view& bytes, TextEncoding encoding, bool atEnd, std::string& out);

// Returns the content of a whole file as UTF-8, without a byte order mark.
std::string decodeText(std::string_view bytes);

bool isValidUtf8(std::string_view text);

// Returns the length of the longest prefix that a UTF-8 text file can have: valid characters other than NUL.
std::size_t utf8TextLength(std::string_view bytes);

}  // namespace raftarium::base
