// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/text_encoding.h"

#include <bit>
#include <iterator>
#include <utf8.h>

namespace raftarium::base {

TextEncoding takeByteOrderMark(std::string_view& bytes) {
    const auto skip = [&bytes](std::string_view mark) {
        const bool found = bytes.starts_with(mark);
        if (found) bytes.remove_prefix(mark.size());
        return found;
    };
    if (skip("\xEF\xBB\xBF")) return TextEncoding::utf8;
    if (skip("\xFF\xFE")) return TextEncoding::utf16Little;
    if (skip("\xFE\xFF")) return TextEncoding::utf16Big;
    return TextEncoding::utf8;
}

void appendUtf16(std::string_view& bytes, TextEncoding encoding, bool atEnd, std::string& out) {
    std::u16string units(bytes.size() / 2, u'\0');
    bytes.copy(reinterpret_cast<char*>(units.data()), 2 * units.size());
    if ((encoding == TextEncoding::utf16Big) != (std::endian::native == std::endian::big))
        for (char16_t& unit : units) unit = std::byteswap(unit);
    const bool endsInHighSurrogate = !units.empty() && (units.back() & 0xFC00) == 0xD800;
    if (endsInHighSurrogate && !atEnd) units.pop_back();
    bytes.remove_prefix(2 * units.size());
    try {
        utf8::utf16to8(units.begin(), units.end(), std::back_inserter(out));
        if (!atEnd || bytes.empty()) return;
    } catch (const utf8::exception&) {  // reported below, like an odd last byte
    }
    out += '\xFF';
    bytes = {};
}

std::string decodeText(std::string_view bytes) {
    const TextEncoding encoding = takeByteOrderMark(bytes);
    if (encoding == TextEncoding::utf8) return std::string(bytes);
    std::string out;
    appendUtf16(bytes, encoding, true, out);
    return out;
}

bool isValidUtf8(std::string_view text) { return utf8::is_valid(text.begin(), text.end()); }

std::size_t utf8TextLength(std::string_view bytes) {
    bytes = bytes.substr(0, bytes.find('\0'));
    return static_cast<std::size_t>(utf8::find_invalid(bytes.begin(), bytes.end()) - bytes.begin());
}

}  // namespace raftarium::base
