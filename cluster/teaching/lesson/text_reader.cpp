// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of StepReader that reads localized texts and checks their placeholders.
#include "cluster/teaching/lesson/placeholders.h"
#include "cluster/teaching/lesson/step_reader.h"

#include <algorithm>

namespace raftarium::lesson {
namespace {

// Counts columns as in a fixed-width font, which is accurate enough to tell whether a text fits.
std::size_t widthOf(std::string_view text) {
    std::size_t width = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const auto byte = static_cast<unsigned char>(text[i]);
        if ((byte & 0xC0) == 0x80) continue;
        width += byte >= 0xE3 ? 2 : 1;
    }
    return width;
}

}  // namespace

void StepReader::chooseLanguages(const YAML::Node& title) {
    m_singleLanguage = !title || !title.IsMap() || !(title["en"] && title["zh_CN"]);
}

std::string StepReader::oneText(const YAML::Node& text, std::size_t maxWidth, std::set<std::string>& found) {
    std::string out = m_yaml.text(text);
    checkText(text, out, found);
    const std::size_t width = widthOf(out);
    if (width > maxWidth)
        m_yaml.note(text, "the text is too long: it needs " + std::to_string(width) + " columns, and the limit is " +
                              std::to_string(maxWidth) + " (a Chinese character counts as two)");
    return out;
}

LocalizedText StepReader::localizedText(const YAML::Node& node, std::size_t maxWidth,
                                        std::initializer_list<std::string_view> others) {
    LocalizedText out;
    std::set<std::string> inEnglish, inChinese;
    if (m_singleLanguage && node.IsScalar()) {
        const std::string text = oneText(node, maxWidth, inEnglish);
        return {text, text};
    }
    std::vector<std::string_view> keys{"en", "zh_CN"};
    keys.insert(keys.end(), others);
    if (!node.IsMap()) {
        m_yaml.note(
            node, m_singleLanguage ? "expected a string" : "expected a text in both languages: en: ... and zh_CN: ...");
        return out;
    }
    std::vector<std::string> optionalLanguages;
    for (const auto& pair : node) {
        const std::string key = pair.first.IsScalar() ? pair.first.Scalar() : std::string();
        if (std::find(keys.begin(), keys.end(), key) != keys.end()) continue;
        if (base::isLanguageCode(key) && pair.second.IsScalar())
            optionalLanguages.push_back(key);
        else
            m_yaml.note(pair.first, "\"" + key + "\" is not a supported language; use en and zh_CN");
    }
    const YAML::Node english = node["en"], chinese = node["zh_CN"];
    if (english) out.en = oneText(english, maxWidth, inEnglish);
    if (chinese) out.set(base::kChinese, oneText(chinese, maxWidth, inChinese));
    if (english && chinese) {
        if (inEnglish != inChinese)
            m_yaml.note(node, "the English and Chinese texts must have the same {...} placeholders");
    } else if (m_singleLanguage && (english || chinese)) {
        const std::string text = out.in(base::kChinese);
        out = {text, text};
    } else {
        if (!english) m_yaml.note(node, "the en text is missing");
        if (!chinese) m_yaml.note(node, "the zh_CN text is missing");
    }
    for (const std::string& language : optionalLanguages) {
        std::set<std::string> placeholders;
        out.set(language, oneText(node[language], maxWidth, placeholders));
        if (placeholders != (english ? inEnglish : inChinese))
            m_yaml.note(node[language], "the " + language + " text must use the same {...} placeholders as the others");
    }
    return out;
}

LocalizedText StepReader::optionalText(const YAML::Node& map, const char* key, std::size_t maxWidth) {
    const YAML::Node node = YamlReader::field(map, key);
    return node ? localizedText(node, maxWidth) : LocalizedText();
}

LocalizedText StepReader::requiredText(const YAML::Node& map, const char* key, std::size_t maxWidth) {
    if (!YamlReader::field(map, key)) m_yaml.note(map, "\"" + std::string(key) + "\" is missing");
    return optionalText(map, key, maxWidth);
}

void StepReader::checkText(const YAML::Node& where, const std::string& text, std::set<std::string>& found) {
    const auto placeholders = placeholdersOf(text);
    if (!placeholders) {
        m_yaml.note(where, placeholders.error().text);
        return;
    }
    for (const Expression& one : *placeholders) {
        checkNames(where, one);
        found.insert(one.text());
    }
}

}  // namespace raftarium::lesson
