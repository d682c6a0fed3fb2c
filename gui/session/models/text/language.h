// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The language that the app speaks. Translations are resources of the program (:/i18n/raftarium_zh_CN.qm), made from
// resources/translations. What has no translation is said in English, whose file holds the plural forms.
#pragma once

#include <QString>
#include <QStringList>
#include <QTranslator>

#include <memory>

namespace raftarium::gui {

class Language {
public:
    Language();  // speaks English
    ~Language();
    Language(const Language&) = delete;
    Language& operator=(const Language&) = delete;

    // One of Settings::languages(), or empty: the one of them that the system prefers. From then on all texts are said
    // in it; those on the screen follow (QEvent::LanguageChange, see MainWindow).
    void use(const QString& name);
    // The same with a file of one's own; false if it holds no translation.
    bool useFile(const QString& path);
    const QString& name() const { return m_name; }  // "en", "zh_CN"
    // The code of the language in use. Unlike Settings::language(), it is never empty and respects --language.
    static QString current();
    // Returns the first of these tags, such as "zh-CN", whose language and script the app has, or else "en". The result
    // is one of Settings::languages().
    static QString bestMatch(const QStringList& preferred);

private:
    void install(std::unique_ptr<QTranslator> translator);

    QString m_name = QStringLiteral("en");
    QTranslator m_english;
    std::unique_ptr<QTranslator> m_other;  // null: English
};

}  // namespace raftarium::gui
