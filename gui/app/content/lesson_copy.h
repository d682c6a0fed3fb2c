// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonCopy is behind "Try it yourself". It suspends the lesson, pauses the lesson's cluster, and runs a copy of that
// cluster in a session of its own, which the window shows until close(). Use it on the GUI thread.
#pragma once

#include "cluster/control/scratch_copy.h"
#include "gui/app/content/window_content.h"
#include "gui/teaching/lessons/lesson_player.h"

#include <QObject>
#include <QtQml/qqmlregistration.h>

#include <future>
#include <memory>
#include <optional>
#include <string>

namespace raftarium::gui {

class LessonCopy : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("created by the application")
    Q_PROPERTY(int step MEMBER m_step NOTIFY changed)     // of the lesson's cluster, from 1
    Q_PROPERTY(bool exact MEMBER m_exact NOTIFY changed)  // see ScratchCopy
    // The stage showed an earlier moment than the one that was copied.
    Q_PROPERTY(bool showedPast MEMBER m_showedPast NOTIFY changed)
    Q_PROPERTY(bool ruleDisabled MEMBER m_ruleDisabled NOTIFY changed)  // a lesson may have restored its rule by now
    Q_PROPERTY(QString whyNot READ whyNot NOTIFY whyNotChanged)         // empty if open() can work

public:
    LessonCopy(LessonPlayer& lessons, WindowContent& content);  // both must outlive this object
    ~LessonCopy() override;

    Q_INVOKABLE void open();   // shows a notice if that is impossible or fails
    Q_INVOKABLE void close();  // deletes the copy, and returns to the lesson

    QString whyNot() const;

signals:
    void changed();
    void whyNotChanged();

private:
    void copyCluster();
    void startCopy();
    void fail(const QString& reason);
    void deleteCopy();

    LessonPlayer& m_lessons;
    Session& m_lessonSession;
    ClusterLink& m_lessonLink;
    WindowContent& m_content;
    Session& m_session;
    ClusterLink& m_link;
    std::future<base::Result<std::unique_ptr<control::ScratchCopy>>> m_copying;
    std::unique_ptr<control::ScratchCopy> m_copy;
    int m_step = 0;
    int m_closed = 0;                          // counts the calls of deleteCopy(), so that a late result is ignored
    std::optional<observe::TimeNs> m_shownNs;  // if the stage showed the past
    bool m_exact = false;
    bool m_open = false, m_showedPast = false, m_ruleDisabled = false, m_wasPaused = false;
};

}  // namespace raftarium::gui
