// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/text_encoding.h"

#include <iterator>
#include <utf8.h>

namespace raftarium::base {
namespace {

char16_t firstCodeUnit(std::string_view bytes, TextEncoding encoding) {
    const auto first = static_cast<std::uint8_t>(bytes[0]), second = static_cast<std::uint8_t>(bytes[1]);
    return static_cast<char16_t>(encoding == TextEncoding::utf16Big ? first << 8 | second : second << 8 | first);
}

bool isHighSurrogate(char16_t unit) { return (unit & 0xFC00) == 0xD800; }
bool isLowSurrogate(char16_t unit) { return (unit & 0xFC00) == 0xDC00; }

}  // namespace

TextEncoding detectEncoding(std::string_view& bytes) {
    const auto skip = [&bytes](std::string_view mark) {
        const bool found = bytes.starts_with(mark);
        if (found) bytes.remove_prefix(mark.size());
        return found;
    };
    if (skip("\xEF\xBB\xBF")) return TextEncoding::utf8;
    if (skip("\xFF\xFE")) return TextEncoding::utf16Little;
    if (skip("\xFE\xFF")) return TextEncoding::utf16Big;
    if (bytes.size() < 2 || (bytes[0] == '\0') == (bytes[1] == '\0')) return TextEncoding::utf8;
    return bytes[0] == '\0' ? TextEncoding::utf16Big : TextEncoding::utf16Little;
}

void appendUtf16(std::string_view& bytes, TextEncoding encoding, bool atEnd, std::string& out) {
    while (bytes.size() >= 2) {
        char16_t units[2] = {firstCodeUnit(bytes, encoding), 0};
        if (isHighSurrogate(units[0])) {
            if (bytes.size() < 4 && !atEnd) return;
            if (bytes.size() >= 4) units[1] = firstCodeUnit(bytes.substr(2), encoding);
        }
        const std::size_t count = isLowSurrogate(units[1]) ? 2 : 1;
        if (count == 1 && (isHighSurrogate(units[0]) || isLowSurrogate(units[0])))
            out += '\xFF';
        else
            utf8::utf16to8(units, units + count, std::back_inserter(out));
        bytes.remove_prefix(2 * count);
    }
    if (atEnd && !bytes.empty()) {
        out += '\xFF';
        bytes = {};
    }
}

std::string decodeText(std::string_view bytes) {
    const TextEncoding encoding = detectEncoding(bytes);
    if (encoding == TextEncoding::utf8) return std::string(bytes);
    std::string out;
    appendUtf16(bytes, encoding, true, out);
    return out;
}

bool isValidUtf8(std::string_view text) { return utf8::is_valid(text.begin(), text.end()); }

}  // namespace raftarium::base
