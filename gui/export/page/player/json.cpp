// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/export/page/player/json.h"

namespace raftarium::player {

Json& Json::value(std::string_view text) {
    static constexpr char kHex[] = "0123456789abcdef";
    separate();
    m_text += '"';
    for (const char letter : text) {
        const auto byte = static_cast<unsigned char>(letter);
        if (letter == '"' || letter == '\\') {
            m_text += '\\';
            m_text += letter;
        } else if (byte < 0x20) {
            m_text += "\\u00";
            m_text += kHex[byte >> 4];
            m_text += kHex[byte & 15];
        } else {
            m_text += letter;
        }
    }
    m_text += '"';
    return *this;
}

}  // namespace raftarium::player
