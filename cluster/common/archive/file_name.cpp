// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/archive/file_name.h"

#include "cluster/common/base/byte_text.h"

#include <algorithm>
#include <iconv.h>
#include <optional>

namespace raftarium::archive {
namespace {

std::optional<std::string> convertToUtf8(std::string bytes, const char* encoding) {
    const iconv_t converter = ::iconv_open("UTF-8", encoding);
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

const char* iconvName(NameEncoding encoding) {
    return encoding == NameEncoding::gbk ? "GB18030" : encoding == NameEncoding::cp437 ? "CP437" : "UTF-8";
}

// Code page 437 has its accented letters from 0x80 to 0xA7, and ß at 0xE1. The other bytes above ASCII are symbols.
bool isWesternText(std::string_view bytes) {
    return std::ranges::all_of(bytes, [](unsigned char byte) { return byte <= 0xA7 || byte == 0xE1; });
}

// Both bytes of a common Chinese character (GB 2312) are at least 0xA1, and the first is at least 0xB0.
bool hasCommonChineseCharacter(std::string_view bytes) {
    for (std::size_t i = 0; i + 1 < bytes.size(); ++i) {
        const auto first = static_cast<unsigned char>(bytes[i]);
        if (first < 0x81) continue;
        const auto second = static_cast<unsigned char>(bytes[++i]);
        if (first >= 0xB0 && second >= 0xA1) return true;
    }
    return false;
}

}  // namespace

NameEncoding guessLegacyEncoding(std::string_view bytes) {
    return isWesternText(bytes) && !hasCommonChineseCharacter(bytes) ? NameEncoding::cp437 : NameEncoding::gbk;
}

std::string decodeFileName(const std::string& bytes, NameEncoding likely) {
    for (const NameEncoding encoding : {likely, NameEncoding::utf8, guessLegacyEncoding(bytes)})
        if (auto name = convertToUtf8(bytes, iconvName(encoding))) return std::move(*name);
    return base::byteText(bytes);
}

}  // namespace raftarium::archive
