// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of LessonPlayer that keeps the captions for the handout.
#include "gui/lessons/lesson_player.h"
#include "gui/lessons/mark_sheet.h"

namespace raftarium::gui {

namespace {

QVariantMap byLanguage(const observe::Said& words) {
    QVariantMap out{{QStringLiteral("en"), QString::fromStdString(words.en)}};
    for (const auto& [language, text] : words.translations())
        out.insert(QString::fromStdString(language), QString::fromStdString(text));
    return out;
}

}  // namespace

void LessonPlayer::noteSaid() {
    auto caption = m_log.look(*m_run, m_clock());
    if (!caption) return;
    m_said.push_back(std::move(*caption));
    m_session.views()->setCaptions(m_said);  // for a video of the lesson
}

QVariantList LessonPlayer::said() const {
    QVariantList out;
    for (const observe::Caption& caption : m_said) {
        QVariantList choices;
        for (const observe::Said& choice : caption.choices) choices.append(byLanguage(choice));
        out.append(QVariantMap{{QStringLiteral("at"), QVariant::fromValue<qint64>(caption.atNs)},
                               {QStringLiteral("text"), byLanguage(caption.text)},
                               {QStringLiteral("lesson"), QString::fromStdString(caption.lesson)},
                               {QStringLiteral("title"), byLanguage(caption.title)},
                               {QStringLiteral("askedAt"), QVariant::fromValue<qint64>(caption.askedNs)},
                               {QStringLiteral("question"), byLanguage(caption.question)},
                               {QStringLiteral("choices"), choices},
                               {QStringLiteral("right"), caption.right},
                               {QStringLiteral("view"), QVariant::fromValue(caption.view)}});
    }
    return out;
}

QString LessonPlayer::sheetText(const QString& student) const {
    if (!m_run || m_run->answers().empty()) return {};
    return markSheetText(*m_run, m_language, student.trimmed(), QDateTime::currentDateTime());
}

}  // namespace raftarium::gui
