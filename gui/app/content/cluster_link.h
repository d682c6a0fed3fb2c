// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Between a session and a running cluster: makes or opens it, starts its nodes, and brings its live feed to
// the session (and into a recording). All that may block happens on a thread of its own.
#pragma once

#include "cluster/control/connect/connect.h"
#include "cluster/control/controller.h"
#include "cluster/control/feed/live_feed.h"
#include "cluster/control/feed/store_monitor.h"
#include "cluster/control/supervisor/cluster_lock.h"
#include "gui/session/models/session.h"

#include <QObject>

#include <atomic>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <thread>
#include <vector>

namespace raftarium::gui {

struct OpenRequest {
    std::string name;
    control::CreateOptions create;  // if there is no cluster of this name yet
    QString recordFile;             // empty: no recording
    bool recordValues = true;       // else it gets keys and sizes only
    bool firstWrites = true;        // write a few sample keys if the cluster is created now
    bool wipes = false;             // delete all nodes' data before starting them; applies only once
    bool rewindable = false;        // if the cluster can be, and has the classroom pace
    bool offersRewind = true;       // false if a script acts on the cluster, which the user must not rewind
    bool mustExist = false;         // none is made
    bool temporary = false;         // a new cluster is created, and marked (see control/spec/temporary_marker.h)
    std::string snapshot;           // a file with whose keys a new cluster begins
    // If set, the cluster is a running one to connect to as a client, and `name` is only its title.
    std::optional<control::ConnectRequest> remote;
    // If set, this is called instead of starting all nodes.
    std::function<base::Status(control::Cluster&, control::LiveFeed&)> start;
};

bool hasFaults(const control::ClusterStatus& status);  // of links, disks or processes

class ClusterLink : public QObject {
    Q_OBJECT

public:
    explicit ClusterLink(Session* session, QObject* parent = nullptr);
    // Ends the streams, then the cluster (its nodes end with it, if it was opened here).
    ~ClusterLink() override;

    // Closes what is open. `connected` is the connection for `request.remote`, or null to make a new one.
    void open(const OpenRequest& request, std::shared_ptr<control::Cluster> connected = nullptr);
    void close();
    const OpenRequest& request() const { return m_request; }
    const std::shared_ptr<control::Cluster>& cluster() const { return m_cluster; }  // valid after opened()
    void setKeyPrefix(const std::string& prefix);  // changes request(), if it names a remote cluster
    // What is open belongs to others: a learner of ours is in it, and leaves when it is closed.
    bool visiting() const { return m_visiting; }

signals:
    void opened();
    void failed(const QString& text);
    void supervisorExited();  // of a cluster that another program was running

private:
    void run(const OpenRequest& request, const std::shared_ptr<control::Cluster>& connected);
    control::LiveFeed::Observer feedObserver();
    void catchUp(std::function<void()> then);  // see Actions::afterEvents()
    void followRewind(bool finished);
    base::Result<std::shared_ptr<control::Cluster>> start(const OpenRequest& request);
    base::Result<std::shared_ptr<control::Recording>> record(const OpenRequest& request);  // null: none is wanted
    void writeFirstKeys(
        const control::ClusterStatus& status);  // writes the first keys, until that is done or the link closes
    void leaveIfLearnerIsStuck();
    void say(const std::string& name, const QString& text);
    // What the app did without the supervisor: a mark in time and a line of the feed, also of the recording.
    void tell(const QString& line, std::string_view json = {});

    Session* const m_session;
    const std::shared_ptr<control::HashRequest> m_hashRequest;
    OpenRequest m_request;
    std::thread m_thread;
    std::mutex m_mutex;
    std::condition_variable m_wake;
    bool m_ending = false;
    std::stop_source m_stop;  // cancels a sample write, which may be waiting for a paused cluster
    // How often close() was called: what m_thread had to say before is no longer heeded. Changes while there is no
    // thread.
    std::uint64_t m_closed = 0;
    std::atomic<bool> m_userActed = false;  // the sample writes stop then, or they would mix with the user's own
    std::atomic<bool> m_visiting = false;
    std::atomic<bool> m_isSupervisor = false;
    std::optional<control::ClusterLock> m_temporaryMarker;  // made on m_thread
    int m_recordings = 1;  // time goes back in a rewind, so each one starts another file
    std::shared_ptr<control::Cluster> m_cluster;
    std::shared_ptr<control::Recording> m_recording;  // made on m_thread before the cluster is shown; may be null
    std::unique_ptr<control::LiveFeed> m_feed;        // made on m_thread, destroyed after it
};

}  // namespace raftarium::gui
