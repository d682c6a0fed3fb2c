// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/lessons/lesson_text.h"

#include <algorithm>

namespace raftarium::gui {

QString lessonText(const base::LocalizedText& text, std::string_view language) {
    return QString::fromStdString(text.in(language)).replace(QLatin1String(" = "), QStringLiteral("\u00A0=\u00A0"));
}

int captionColumns(const QString& text) {
    const auto isWide = [](QChar c) { return c.unicode() >= 0x2E80; };
    return static_cast<int>(text.size() + std::count_if(text.begin(), text.end(), isWide));
}

observe::TimeNs captionReadingNs(const QString& caption) {
    constexpr observe::TimeNs kLeadInNs = 1'500'000'000, kPerColumnNs = 50'000'000;  // about 200 words a minute
    return kLeadInNs + kPerColumnNs * captionColumns(caption);
}

}  // namespace raftarium::gui
