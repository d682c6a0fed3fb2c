// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Gives each lesson, and each play of the laboratory, a new cluster of its own, and deletes it afterward. GUI thread.
#pragma once

#include "gui/app/content/second_cluster.h"
#include "gui/app/content/window_content.h"
#include "gui/teaching/laboratory/laboratory.h"
#include "gui/teaching/lessons/lesson_player.h"

#include <QObject>

#include <string>

namespace raftarium::gui {

class LessonCluster : public QObject {
    Q_OBJECT

public:
    // The arguments must outlive this.
    LessonCluster(LessonPlayer& lessons, Laboratory& laboratory, WindowContent& content, Session& session,
                  QObject* parent = nullptr);

    // A side-by-side lesson shows its etcd cluster in `second`, which must outlive this.
    void setSecondCluster(SecondCluster& second);

private:
    enum class Guest { none, lesson, laboratory };
    void open(Guest guest, control::CreateOptions cluster);
    void leave();
    void start();
    void openBeside(control::CreateOptions cluster);
    void removeBeside();
    void drop();
    void takeAway();

    LessonPlayer& m_lessons;
    Laboratory& m_laboratory;
    WindowContent& m_content;
    Session& m_session;
    SecondCluster* m_second = nullptr;
    std::string m_besideName;     // of the etcd cluster in a side-by-side lesson; empty if there is none
    Guest m_guest = Guest::none;  // who has the cluster
    std::string m_name;           // of the guest's cluster; empty: none is open
};

}  // namespace raftarium::gui
