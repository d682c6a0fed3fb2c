// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Local clusters of real processes. One supervisor per cluster (the app, or `raftariumctl cluster start`) owns the
// processes; everybody else acts through its socket. Connecting gives the same interface either way.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/action/action.h"
#include "cluster/control/cluster_status.h"
#include "cluster/control/event_marker.h"
#include "cluster/control/rewind/past.h"
#include "cluster/observe/event.h"

#include <atomic>
#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::control {

// All clusters under the data directory ($XDG_DATA_HOME/raftarium/clusters, ~/.local/share by default).
std::string clustersDirectory();
base::Result<std::vector<ClusterStatus>> listClusters();

// A handle on one cluster; every call acts on the running processes, wherever their supervisor is. Blocking (bounded);
// safe from any thread.
class Cluster {
public:
    virtual ~Cluster() = default;

    virtual ClusterStatus status() = 0;
    // All events of the cluster are stamped by this clock. It never blocks, and stays the same for this handle.
    virtual const clock::ClockPtr& clock() const { return clock::ClusterClock::realTime(); }
    // Returns when it is done. Node names are checked: the error lists the ones there are.
    virtual base::Result<ActionOutcome> apply(const Action& action) = 0;
    // Passes the status of a named client to all observers of the cluster.
    virtual void reportClient(const observe::Event& /*status*/) {}
    // Returns the stamp for a named client's new request or for its response. In lockstep, each gets an instant of its
    // own, so that the cluster can go back to the moment before it.
    virtual base::Nanoseconds stampClientEvent(bool /*isRequest*/) { return clock()->stamp(); }
    // The messages that running nodes hold (HoldLink), of each sender in the order sent. During a pause, the
    // messages in flight are listed too.
    virtual base::Result<std::vector<observe::Message>> held() = 0;

    // What the supervisor reports: process changes (start, exit, pause, ...) and the actions taken, by whomever. From a
    // thread of the cluster; replaces the earlier callback. The callback may call the cluster.
    virtual void onEvent(std::function<void(observe::Event)> callback) = 0;
    // Marks the present moment. The callback of onEvent() has had all events up to it when this returns, so that
    // callback must not call this.
    virtual EventMarker markEvents() { return {clock()->latest()}; }
    // The supervisor ended: somebody stopped the cluster, or, where it was joined, its supervisor is gone. From a
    // thread of the cluster.
    virtual void onEnded(std::function<void()> callback) = 0;
    // The end of a node's own output; empty if there is no such node.
    virtual std::string logTail(const std::string& node, std::size_t bytes) = 0;

    // --- Rewinding (rewind/README.md). A long rewind reports to tellProgress(), which may cancel it.
    virtual base::Result<Past> past() { return Past(); }
    virtual base::Status rewind(const RewindRequest& /*request*/) { return notRewindable(); }  // leaves it paused
    virtual base::Status deleteBranch(int /*number*/) { return notRewindable(); }
    // An empty title brings back the automatic one.
    virtual base::Status renameBranch(int /*number*/, const std::string& /*title*/) { return notRewindable(); }
    virtual base::Status saveSituation(const std::string& path);  // works for any cluster that has a clock

    // A handle on a remote cluster that was joined is read-only until the user allows writes. This setting belongs to
    // the handle and ends with it. It has no effect on local clusters.
    void allowWrites(bool allowed) { m_writesAllowed = allowed; }
    bool writesAllowed() const { return m_writesAllowed; }

private:
    std::atomic<bool> m_writesAllowed = false;
};

struct CreateOptions {
    std::string name;
    int nodes = 5;  // 1..9
    PacePreset pace = PacePreset::classroom;
    bool preVote = true;
    bool checkQuorum = true;
    EngineKind engine = EngineKind::raftarium;
    ClientTls tls = ClientTls::off;
    std::int64_t quotaBytes = 0;      // as in ClusterSpec
    std::int64_t snapshotCount = 0;   // as in ClusterSpec
    std::int64_t corruptCheckMs = 0;  // as in ClusterSpec
    std::string missingRule{};        // as in ClusterSpec
    // With the etcd engine, only this many nodes run etcd, and the others run Raftarium. 0 means all nodes.
    int etcdNodes = 0;
    std::string etcdProgram{};  // as NodeSpec::program
    bool scripted = false;      // as in ClusterSpec
    std::string logs{};         // as in ClusterSpec; see useGivenLogs()
};

struct GivenLogs;
// Sets the logs and the number of nodes, and turns PreVote and CheckQuorum off, as in the Raft paper.
void useGivenLogs(CreateOptions& options, const GivenLogs& logs);
std::optional<base::Error> whyNoGivenLogs(const CreateOptions& options);  // with this engine and these rules
base::Result<ClusterSpec> createCluster(const CreateOptions& options);    // directory, ports, spec file; starts nothing
// Becomes the supervisor if nobody is, else joins the one that runs. `nodeProgram`: path of raftarium-node ("" = beside
// us). `rewindable` applies only to a new supervisor. A situation that is opened for the first time is always
// rewindable, and this returns once it has been resumed.
base::Result<std::unique_ptr<Cluster>> openCluster(const std::string& name, const std::string& nodeProgram,
                                                   bool rewindable = false);
std::optional<base::Error> whyNotRewindable(const ClusterSpec& spec);
// Only joins; Errc::unavailable if no supervisor runs, and Errc::unimplemented if it is of another version.
base::Result<std::unique_ptr<Cluster>> joinCluster(const std::string& name);
// Stops the cluster if its supervisor is of another version, which cannot be joined. Returns false if it is not.
base::Result<bool> stopIfOtherVersion(const std::string& name);
// A new cluster `to` with the data that `from` has now (spec/copy_cluster.h), whether that runs or not. Starts nothing.
base::Status forkCluster(const std::string& from, const std::string& to);
base::Status destroyCluster(const std::string& name);  // refused while it runs

}  // namespace raftarium::control
