// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TextBlocks reads a text file that is UTF-8, or UTF-16 with a byte order mark. It returns UTF-8, a block at a time, so
// that a large file needs little memory.
#pragma once

#include "cluster/common/archive/file_use.h"
#include "cluster/common/base/result.h"
#include "cluster/common/base/text_encoding.h"

#include <istream>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::control {

class TextBlocks {
public:
    // The stream gives the bytes as they are (std::ios::binary).
    explicit TextBlocks(std::istream& in) : m_in(in) {}
    TextBlocks(const TextBlocks&) = delete;
    TextBlocks& operator=(const TextBlocks&) = delete;

    // The next part, until the next call; empty at the end. Bytes that are no text of the file's encoding are passed on
    // as bytes that are no UTF-8.
    std::string_view next();

private:
    std::istream& m_in;
    std::optional<base::TextEncoding> m_encoding;  // known after the first block
    std::string m_bytes, m_text;
};

// Opens a file or pipe for reading, unless it is clearly not what `use` needs. The error has its name and the reason.
base::Status openText(const std::string& path, std::ifstream& in, archive::FileUse use = archive::FileUse::json);
// The whole file, or an error if it is larger than kTextFileBytesMax.
inline constexpr std::size_t kTextFileBytesMax = 16 << 20;
base::Result<std::string> readText(const std::string& path, archive::FileUse use = archive::FileUse::json);

}  // namespace raftarium::control
