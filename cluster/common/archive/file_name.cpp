// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/archive/file_name.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/text_encoding.h"

#include <cstdint>
#include <iconv.h>

namespace raftarium::archive {

std::optional<std::string> fileNameAsUtf8(std::string bytes) {
    if (base::isValidUtf8(bytes)) return bytes;
    const iconv_t converter = ::iconv_open("UTF-8", "GB18030");
    if (reinterpret_cast<std::intptr_t>(converter) == -1) return std::nullopt;
    std::string out(bytes.size() * 3, '\0');
    char *from = bytes.data(), *to = out.data();
    std::size_t left = bytes.size(), room = out.size();
    const bool converted = ::iconv(converter, &from, &left, &to, &room) != static_cast<std::size_t>(-1);
    ::iconv_close(converter);
    if (!converted) return std::nullopt;
    out.resize(out.size() - room);
    return out;
}

std::string decodeFileName(const std::string& bytes) { return fileNameAsUtf8(bytes).value_or(base::byteText(bytes)); }

}  // namespace raftarium::archive
