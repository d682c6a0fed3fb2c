// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Gives each lesson a new cluster of its own, and deletes it afterward. GUI thread.
#pragma once

#include "gui/app/content/window_content.h"
#include "gui/teaching/lessons/lesson_player.h"

#include <QObject>

namespace raftarium::gui {

class LessonCluster : public QObject {
    Q_OBJECT

public:
    // The arguments must outlive this.
    LessonCluster(LessonPlayer& lessons, WindowContent& content);

private:
    void open(control::CreateOptions cluster, bool rewindable);
    void start();
    void openBeside(control::CreateOptions cluster);
    void removeBeside();
    void endVisit();

    LessonPlayer& m_lessons;
    WindowContent& m_content;
    SessionSlot& m_visit;
    bool m_hasCluster = false;
    bool m_hasBeside = false;  // the etcd cluster of a side-by-side lesson
};

}  // namespace raftarium::gui
