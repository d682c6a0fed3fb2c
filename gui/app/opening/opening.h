// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Opens what the command line or the window asks for. One thing is open at a time; what was open before is closed, and
// a lesson ends. A cluster of others is asked first: until it lets us in, all stays as it is.
#pragma once

#include "gui/app/cluster_link.h"
#include "gui/app/cluster_opener.h"
#include "gui/app/cluster_visit.h"
#include "gui/app/lesson_cluster.h"
#include "gui/models/settings.h"

#include <QObject>
#include <QSettings>
#include <QTimer>

#include <functional>
#include <memory>
#include <vector>

namespace raftarium::gui {

class Opening : public QObject {
    Q_OBJECT

public:
    struct Parts {
        Session& session;
        Settings& settings;
        ClusterOpener& opener;
        ClusterLink& link;
        ClusterVisit& visit;
        LessonCluster& lessons;
    };
    static constexpr int kRemembered = 8;

    // `asked`: what the command line says of clusters. `store`: for what was open lately; null: nothing is remembered.
    // All parts must outlive this.
    Opening(const Parts& parts, OpenRequest asked, std::unique_ptr<QSettings> store);

    void openCluster(const OpenRequest& request);
    base::Status openRecording(const QString& file);
    // `agreed`: the person said so on the command line, and is not asked.
    void join(std::vector<control::JoinRequest> requests, bool agreed);

private:
    void listen();
    void listenToVisit();
    void openNew(control::CreateOptions options, const QString& snapshot, bool sampleKeys);
    void openFolder(const QString& folder);
    void leave();
    void fail(const QString& text);
    void remember(const OpenedThing& thing);
    void lookBack();

    const Parts m_parts;
    const OpenRequest m_asked;
    const std::unique_ptr<QSettings> m_store;
    QStringList m_opened;           // see opened_things.h
    std::function<void()> m_again;  // the last of these
    bool m_quietly = false;         // the window goes on showing what it shows while others are asked
    OpenedThing m_visited;
    QTimer m_looks;  // whether the beginning of what is shown can still be visited
    observe::TimeNs m_beginNs = 0;
    bool m_toldOfBeginning = false;
};

}  // namespace raftarium::gui
