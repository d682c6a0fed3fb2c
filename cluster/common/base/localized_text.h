// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LocalizedText holds one text from a content file (a lesson, exercise, schedule or glossary) in every language that
// the file provides. A language without a translation falls back to English. The app's own strings use Qt's catalog
// instead. This file is header-only because the HTML player compiles it too.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace raftarium::base {

// Every built-in content file provides these two languages.
inline constexpr std::string_view kEnglish = "en", kChinese = "zh_CN";

// Accepts a two-letter language with an optional region, such as "de" or "pt_BR". A bare "zh" is rejected, because it
// is a typo for "zh_CN" that would otherwise go unnoticed.
inline bool isLanguageCode(std::string_view code) {
    const auto twoLetters = [code](std::size_t at, char first, char last) {
        return code[at] >= first && code[at] <= last && code[at + 1] >= first && code[at + 1] <= last;
    };
    if (code.size() == 2) return twoLetters(0, 'a', 'z') && code != "zh";
    return code.size() == 5 && twoLetters(0, 'a', 'z') && code[2] == '_' && twoLetters(3, 'A', 'Z');
}

class LocalizedText {
public:
    using Translations = std::map<std::string, std::string, std::less<>>;

    std::string en;  // the fallback for every other language

    LocalizedText() = default;
    LocalizedText(std::string english, std::string chinese) : en(std::move(english)) {
        set(kChinese, std::move(chinese));
    }

    // Returns the text in `language`, or the English text if there is no such translation.
    const std::string& in(std::string_view language) const {
        const auto found = m_translations.find(language);
        return found == m_translations.end() ? en : found->second;
    }

    // An empty text removes the translation.
    void set(std::string_view language, std::string text) {
        if (language == kEnglish)
            en = std::move(text);
        else if (text.empty())
            m_translations.erase(std::string(language));
        else
            m_translations[std::string(language)] = std::move(text);
    }

    // Returns a copy in which `transform` has been applied to the text of every language.
    template <typename Transform>
    LocalizedText transformed(const Transform& transform) const {
        LocalizedText out;
        out.en = transform(en);
        for (const auto& [language, text] : m_translations) out.set(language, transform(text));
        return out;
    }

    const Translations& translations() const { return m_translations; }  // every language except English
    bool empty() const { return en.empty() && m_translations.empty(); }
    friend bool operator==(const LocalizedText&, const LocalizedText&) = default;

private:
    Translations m_translations;
};

}  // namespace raftarium::base
