// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/json_text.h"

#include "cluster/common/base/json_limits.h"

#include <algorithm>

namespace raftarium::control {

namespace {
bool isJsonBlank(char c) { return c == ' ' || c == '\n' || c == '\r' || c == '\t'; }
}  // namespace

void JsonText::take(char c) {
    if (m_inString) {
        m_text += c;
        m_inString = m_escaped || c != '"';
        m_escaped = !m_escaped && c == '\\';
        return;
    }
    if (isJsonBlank(c)) {
        m_text += c;
        return;
    }
    if (m_comma && c != ']' && c != '}') m_text += ',';
    const bool behindItem = m_significant != '[' && m_significant != '{' && m_significant != ',';
    m_comma = c == ',' && behindItem;
    if (!m_comma) m_text += c;
    m_significant = c;
    m_inString = c == '"';
}

JsonText::int_type JsonText::underflow() {
    if (m_counted != nullptr)
        m_lines += static_cast<std::size_t>(std::count(m_counted, const_cast<const char*>(egptr()), '\n'));
    m_counted = nullptr;
    m_text.clear();
    while (m_text.empty()) {
        const std::string_view block = m_blocks.next();
        m_bytesRead += block.size();
        if (block.empty() || tooLarge()) {
            setg(nullptr, nullptr, nullptr);
            return traits_type::eof();
        }
        for (const char c : block) take(c);
    }
    setg(m_text.data(), m_text.data(), m_text.data() + m_text.size());
    m_counted = m_text.data();
    return traits_type::to_int_type(m_text.front());
}

bool JsonText::tooLarge() const { return m_bytesRead > base::kKeyFileBytesMax; }

bool JsonText::toNextValue() {
    for (int_type next = sgetc(); next != traits_type::eof(); next = snextc())
        if (const char c = traits_type::to_char_type(next); !isJsonBlank(c) && c != ',') return true;
    return false;
}

std::size_t JsonText::line() const {
    const char* const last = gptr() == eback() ? m_counted : gptr() - 1;
    if (m_counted < last) {
        m_lines += static_cast<std::size_t>(std::count(m_counted, last, '\n'));
        m_counted = last;
    }
    return m_lines + 1;
}

std::string_view JsonText::last() const {
    if (gptr() == eback()) return {};
    const char* const begin = gptr() - 1;
    const char* end = gptr();
    while (end != egptr() && (static_cast<unsigned char>(*end) & 0xC0) == 0x80) ++end;
    return {begin, static_cast<std::size_t>(end - begin)};
}

}  // namespace raftarium::control
