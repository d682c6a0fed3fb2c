// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/text/say.h"

#include <QCoreApplication>

namespace raftarium::gui {

namespace {

constexpr std::size_t kHanBytes = 3;

bool isHanAt(const std::string& utf8, std::size_t at) {
    const auto first = static_cast<unsigned char>(at < utf8.size() ? utf8[at] : '\0');
    return first >= 0xE4 && first <= 0xE9;
}

// A Chinese pattern has blanks around a place, for names and numbers. They go where Chinese words are put there.
void closeUp(std::string& pattern, std::size_t place, const std::string& words) {
    const std::string mark = "{" + std::to_string(place) + "}";
    const std::size_t at = pattern.find(mark), end = at + mark.size();
    if (at == std::string::npos || words.size() < kHanBytes) return;
    if (isHanAt(words, words.size() - kHanBytes) && pattern[end] == ' ' && isHanAt(pattern, end + 1))
        pattern.erase(end, 1);
    if (isHanAt(words, 0) && at > kHanBytes && pattern[at - 1] == ' ' && isHanAt(pattern, at - 1 - kHanBytes))
        pattern.erase(at - 1, 1);
}

}  // namespace

QString say(const base::Text& text, QString (*value)(const QString&)) {
    std::string pattern = QCoreApplication::translate(text.pattern.context, text.pattern.source).toStdString();
    std::vector<std::string> filled;
    filled.reserve(text.values.size());
    for (const base::TextValue& one : text.values) {
        if (one.text)
            filled.push_back(say(*one.text, value).toStdString());
        else
            filled.push_back(value ? value(QString::fromStdString(one.plain)).toStdString() : one.plain);
        if (one.text) closeUp(pattern, filled.size() - 1, filled.back());
    }
    return QString::fromStdString(base::expand(pattern, filled));
}

QString say(const base::Error& error) { return error.said ? say(*error.said) : QString::fromStdString(error.text); }

}  // namespace raftarium::gui
