// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This is a minimal streaming JSON writer. It exists to keep the player small.
#pragma once

#include <concepts>
#include <string>
#include <string_view>

namespace raftarium::player {

class Json {
public:
    Json& open(char bracket) {  // { or [
        separate();
        m_text += bracket;
        return *this;
    }
    Json& close(char bracket) {
        m_text += bracket;
        return *this;
    }
    Json& key(std::string_view name) {
        value(name);
        m_text += ':';
        return *this;
    }
    Json& value(std::string_view text);  // in UTF-8
    Json& value(const char* text) { return value(std::string_view(text)); }
    Json& value(bool yes) { return plain(yes ? "true" : "false"); }
    template <std::integral T>
    Json& value(T number) {
        return plain(std::to_string(number));
    }
    template <typename T>
    Json& add(std::string_view name, const T& one) {
        return key(name).value(one);
    }
    // Adds null if the value is not known.
    template <typename T>
    Json& addIf(bool known, std::string_view name, const T& one) {
        return known ? add(name, one) : key(name).plain("null");
    }
    std::string take() { return std::move(m_text); }

private:
    Json& plain(std::string_view text) {
        separate();
        m_text += text;
        return *this;
    }
    void separate() {
        if (!m_text.empty() && std::string_view("{[:,").find(m_text.back()) == std::string_view::npos) m_text += ',';
    }

    std::string m_text;
};

}  // namespace raftarium::player
