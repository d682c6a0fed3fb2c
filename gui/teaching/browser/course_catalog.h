// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CourseCatalog gives QML the built-in course (cluster/teaching/course) in the app's language, and searches it. Items
// are identified by keys such as "lesson/election". The course is not read until something asks for it.
#pragma once

#include "gui/teaching/browser/course_rows.h"

#include <QObject>
#include <QtQml/qqmlregistration.h>

namespace raftarium::course {
struct Item;
}

namespace raftarium::gui {

class CourseCatalog : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString language MEMBER m_language NOTIFY languageChanged)
    Q_PROPERTY(QVariantList chapters READ chapters NOTIFY languageChanged)  // of courseChapter
    Q_PROPERTY(QVariantMap items READ items NOTIFY languageChanged)         // from key to courseItem
    Q_PROPERTY(QStringList keys READ keys CONSTANT)                         // in the order of the course

public:
    enum Kind { Lesson, Schedule, Exercise, Puzzle };
    Q_ENUM(Kind)

    using QObject::QObject;

    QVariantList chapters() const;
    QVariantMap items() const;
    QStringList keys() const;

    // Returns the key itself, or that of the lesson that plays this schedule. It is empty if neither is in the course.
    Q_INVOKABLE QString listedKey(const QString& key) const;
    // Returns the next item and the next core lesson. After a core lesson, the core lesson is first.
    Q_INVOKABLE QStringList keysAfter(const QString& key) const;
    // Returns the keys of the matching items, best first.
    Q_INVOKABLE QStringList search(const QString& query) const;
    // Returns how many of the first results are exactly about the query (see course::Match::exact).
    Q_INVOKABLE int countExactMatches(const QString& query) const;
    // Returns the problems that prevent a lesson file from opening, one per line, or an empty string.
    Q_INVOKABLE QString checkLessonFile(const QString& path) const;

signals:
    void languageChanged();

private:
    CourseItem toRow(const course::Item& item) const;

    QString m_language;
};

}  // namespace raftarium::gui
