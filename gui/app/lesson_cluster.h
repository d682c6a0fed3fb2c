// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Gives each lesson, and each play of the laboratory, a new cluster of its own, and brings back the one from before
// when it is left. GUI thread.
#pragma once

#include "gui/app/cluster_link.h"
#include "gui/app/second_cluster.h"
#include "gui/laboratory/laboratory.h"
#include "gui/lessons/lesson_player.h"

#include <QObject>

#include <string>

namespace raftarium::gui {

class LessonCluster : public QObject {
    Q_OBJECT

public:
    // `home`: what to open when a lesson is left before anything else was open. The others must outlive this.
    LessonCluster(LessonPlayer& lessons, Laboratory& laboratory, ClusterLink& link, Session& session, OpenRequest home,
                  QObject* parent = nullptr);

    // A side-by-side lesson shows its etcd cluster in `second`, which must outlive this.
    void setSecondCluster(SecondCluster& second);

    // Ends the lesson, should one be open, and opens nothing: something else comes next, or the program ends. Returns
    // how the learner's own cluster was opened last.
    OpenRequest end();
    bool teaches(const QString& cluster) const { return !m_name.empty() && cluster.toStdString() == m_name; }

private:
    enum class Guest { none, lesson, laboratory };
    void open(Guest guest, control::CreateOptions cluster);
    void leave();
    void start();
    void openBeside(control::CreateOptions cluster);
    void removeBeside();
    void drop();
    void takeAway();
    void destroy();

    LessonPlayer& m_lessons;
    Laboratory& m_laboratory;
    ClusterLink& m_link;
    Session& m_session;
    SecondCluster* m_second = nullptr;
    std::string m_besideName;  // of the etcd cluster in a side-by-side lesson; empty if there is none
    OpenRequest m_home;
    Guest m_guest = Guest::none;  // who has the cluster
    std::string m_name;           // of the guest's cluster; empty: none is open
};

}  // namespace raftarium::gui
