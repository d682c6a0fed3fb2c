// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Opening opens what the command line or the window requests. Only one item is open at a time, so the previous item is
// closed and any lesson ends. A remote cluster is contacted first, and nothing is closed until it responds.
#pragma once

#include "gui/app/content/cluster_opener.h"
#include "gui/app/content/cluster_visit.h"
#include "gui/app/content/window_content.h"
#include "gui/app/opening/cluster_connector.h"
#include "gui/session/models/latest_task.h"
#include "gui/session/models/settings.h"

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
        WindowContent& content;
        ClusterVisit& visit;
    };
    static constexpr int kRemembered = 8;

    // `asked` holds the cluster options from the command line. `store` saves the recent items and may be null. All
    // parts must outlive this object.
    Opening(const Parts& parts, OpenRequest asked, std::unique_ptr<QSettings> store);

    void openCluster(const OpenRequest& request);
    base::Status openRecording(const QString& file);
    void openSituation(const QString& file);
    // Opens files without a cluster (see resolveOfflinePaths()). If `workspace` is empty, the files decide it.
    base::Status openFiles(const QStringList& paths, const QString& workspace);
    // Connects as a client. If the password is missing or the attempt fails, the Open dialog asks the user.
    void connectTo(const control::ConnectRequest& request);
    // If `agreed` is true, the user confirmed on the command line and is not asked again.
    void join(std::vector<control::JoinRequest> requests, bool agreed);

signals:
    void exerciseClusterRequested(const std::string& cluster);  // ExerciseHost opens such a cluster, with its task
    void connectFailed(const QString& text);

private:
    void listen();
    void listenToVisit();
    void listenToRemoteForm();
    void startConnecting(const control::ConnectRequest& request);
    void cancelConnecting();
    void showConnected(const control::ConnectRequest& remote, std::shared_ptr<control::Cluster> cluster);
    void rememberKeyPrefix();
    OpenRequest remoteRequest(const QString& name) const;
    void openNew(control::CreateOptions options, const QString& snapshot);
    void resetCluster();
    void deleteCluster();
    // Creates a cluster from a folder or a situation, and opens it.
    void openCopy(const QString& path, base::Result<std::string> (*create)(const QString&));
    void loadCaptions(const QString& file);
    bool somethingIsOpen() const;
    void fail(const QString& text);
    void remember(const RecentItem& item);
    void checkHistoryStart();

    const Parts m_parts;
    const OpenRequest m_asked;
    const std::unique_ptr<QSettings> m_store;
    QStringList m_opened;           // see recent_items.h
    std::function<void()> m_again;  // the last of these
    bool m_quietly = false;         // the window keeps its content while the remote cluster is contacted
    RecentItem m_visited;
    ClusterConnector m_connector;
    QTimer m_looks;  // checks whether the beginning of the session is still available
    observe::TimeNs m_beginNs = 0;
    bool m_toldOfBeginning = false;
    LatestTask m_captionRead;
};

}  // namespace raftarium::gui
