// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/archive/file_name.h"

#include "cluster/base/byte_text.h"

#include <iconv.h>
#include <optional>

namespace raftarium::archive {
namespace {

std::optional<std::string> convertToUtf8(std::string bytes, const char* encoding) {
    const iconv_t converter = ::iconv_open("UTF-8", encoding);
    if (reinterpret_cast<std::intptr_t>(converter) == -1) return std::nullopt;
    std::string out(bytes.size() * 2, '\0');
    char *from = bytes.data(), *to = out.data();
    std::size_t left = bytes.size(), room = out.size();
    const bool converted = ::iconv(converter, &from, &left, &to, &room) != static_cast<std::size_t>(-1);
    ::iconv_close(converter);
    if (!converted) return std::nullopt;
    out.resize(out.size() - room);
    return out;
}

}  // namespace

std::string decodeFileName(const std::string& bytes, NameEncoding likely) {
    const bool gbk = likely == NameEncoding::gbk;
    for (const char* encoding : {gbk ? "GB18030" : "UTF-8", gbk ? "UTF-8" : "GB18030"})
        if (auto name = convertToUtf8(bytes, encoding)) return std::move(*name);
    return base::byteText(bytes);
}

}  // namespace raftarium::archive
