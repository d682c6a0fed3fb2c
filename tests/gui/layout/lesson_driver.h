// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonDriver plays lessons in the real window as fast as the nodes allow, and stops wherever a student would read.
#pragma once

#include <QString>
#include <QStringList>

#include <functional>

class QQuickWindow;

namespace raftarium::gui {
class LessonPlayer;
class Session;
}  // namespace raftarium::gui

namespace raftarium::test {

class LessonDriver {
public:
    struct Stop {
        int step = 0;
        QString text;  // the announcement, caption, question or task
    };

    // From now on, the picture in `window` changes only while the driver waits for the next stop.
    LessonDriver(QQuickWindow& window, bool keepPace);

    static QStringList lessonNames();
    QString name() const;
    void setLanguage(const QString& language);
    // Returns why the lesson did not reach its end, or an empty string.
    QString play(const QString& lesson, int firstStep, const std::function<void(const Stop&)>& onStop);

private:
    bool runUntil(const std::function<bool()>& condition);
    bool speedUp(const QString& lesson);
    bool catchUp();
    void proceed();

    gui::LessonPlayer& m_lessons;
    gui::Session& m_session;
    const bool m_keepPace;  // otherwise the cluster runs at etcd's pace
};

}  // namespace raftarium::test
