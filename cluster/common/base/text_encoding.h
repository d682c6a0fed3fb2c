// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions detect whether a text file is UTF-8 or UTF-16 and convert it to UTF-8. They do not use iconv, because
// its UTF-16 module is missing from minimal systems and containers.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace raftarium::base {

enum class TextEncoding : std::uint8_t { utf8, utf16Little, utf16Big };

// Detects the encoding from the first bytes of a file, and removes the byte order mark if there is one. Without a mark,
// UTF-16 is recognized by the zero byte in its first character.
TextEncoding detectEncoding(std::string_view& bytes);

// Appends UTF-16 `bytes` to `out` as UTF-8. An incomplete last character stays in `bytes`, unless `atEnd` is set.
// Malformed input becomes the byte 0xFF, which is invalid in UTF-8, so the caller's parser reports its position.
void appendUtf16(std::string_view& bytes, TextEncoding encoding, bool atEnd, std::string& out);

// Returns the content of a whole file as UTF-8, without a byte order mark.
std::string decodeText(std::string_view bytes);

bool isValidUtf8(std::string_view text);

}  // namespace raftarium::base
