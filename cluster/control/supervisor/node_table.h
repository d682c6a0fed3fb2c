// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// NodeTable is the supervisor's single record of each node's spec and process state. The other parts of the supervisor
// (processes.h, settings.h, members.h) read and update it, and every process state change is published as an event, in
// order. It is thread-safe.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/cluster_status.h"
#include "cluster/control/supervisor/mutex.h"
#include "cluster/observe/event.h"

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <sys/types.h>
#include <vector>

namespace raftarium::control {

class ProxiedProcess;

struct NodeEntry {
    NodeSpec spec;
    observe::ProcessState state = observe::ProcessState::stopped;
    pid_t pid = 0;             // 0 while stopped, and briefly while starting
    std::uint64_t starts = 0;  // number of starts
    std::uint64_t wakes = 0;   // number of starts and resumes; each needs the settings again
    bool wasRunning = false;   // since the last start; if false, it resumes as "starting"
    bool removed = false;      // the entry is kept, so that indexes remain stable
    int exitCode = 0, signal = 0;
    bool powerFailure = false;  // these two are for observe::ProcessChanged
    std::uint64_t syncedIndex = 0;
    base::Text text;                          // the status for display
    std::string message;                      // the part of it that the other fields do not describe
    std::string version;                      // of the etcd program at the last start
    std::shared_ptr<ProxiedProcess> proxied;  // set while an etcd node has a process
    bool proxyReady = false;                  // its proxy has received the link faults

    // A proxy accepts faults and lists held messages even while its etcd is starting or paused.
    bool servesControl() const;
    bool listens() const { return pid != 0 && state != observe::ProcessState::paused; }
    bool isGone() const { return removed || spec.isForeign(); }  // we have no process to start or stop
};

class NodeTable {
public:
    // Receives each process state change. It is called with the table locked, so it must not call back into the table.
    using Report = std::function<void(observe::Event)>;

    NodeTable(ClusterSpec spec, Report report, clock::ClockPtr clock = clock::ClusterClock::realTime());

    const clock::ClockPtr& clock() const { return m_clock; }
    // Returns true if delayed messages wait at their receivers, so that they survive the death of their senders.
    bool delaysAtReceiver() const { return m_delaysAtReceiver; }

    // --- Queries. Only reset() changes the index of a node.
    struct View {
        ClusterSpec spec;
        std::vector<NodeEntry> nodes;
    };
    View view() const;  // a consistent snapshot of both
    // Returns the status for users and clients, without faults, disk usage or the `running` flag.
    ClusterStatus status() const;
    ClusterSpec spec() const;
    std::vector<NodeEntry> nodes() const;
    NodeEntry at(std::size_t index) const;
    base::Result<std::size_t> find(const std::string& name) const;  // the error lists the valid names

    // --- The spec. It is written to its file first, and nothing changes if that fails. Nodes missing from the new spec
    // are marked as removed, and new nodes are appended.
    base::Status changeSpec(const std::function<void(ClusterSpec&)>& change);
    void reset(ClusterSpec spec);  // takes a spec that is already in its file; no node may be running
    // The socket directory depends on the supervisor, so it is not saved.
    void setSockets(const std::string& directory, const std::string& learnerUrl = {});

    // --- The lifecycle of a local process, in order
    base::Result<NodeEntry> begin(std::size_t index);  // marks the node as starting, or explains why it cannot start
    void notStarted(std::size_t index, base::Text why);
    void setProxied(std::size_t index, std::shared_ptr<ProxiedProcess> process, std::string version);  // etcd only
    // Publishes the start. Observers then discard the node's state, so this must precede the process's first report.
    void launching(std::size_t index);
    void started(std::size_t index, pid_t pid);
    void setProxyReady(std::size_t index, std::uint64_t starts);
    // Marks the node as serving; `problem` describes any rejected setting. Ignored if `starts` refers to an earlier
    // start.
    void serves(std::size_t index, std::uint64_t starts, base::Text problem);
    // These return false if the process has exited in the meantime.
    bool paused(std::size_t index, std::uint64_t starts);
    bool resumed(std::size_t index, std::uint64_t starts);
    void exited(std::size_t index, int exitCode, int signal, base::Text text, std::string message);
    void expectPowerFailure(std::size_t index, std::uint64_t syncedIndex);  // the next exit is reported as one

    // --- Remote members; `why` explains why one is unreachable
    void heard(std::uint64_t id, bool answers, base::Text why);

    // --- Waiting
    NodeEntry settled(std::size_t index);  // waits for the pid if the node is starting
    // Waits until all these processes have exited, even if the nodes have been restarted since.
    bool awaitEnd(const std::vector<std::pair<std::size_t, NodeEntry>>& nodes, std::chrono::milliseconds within);
    // The table counts changes to any node. awaitChange() returns when the count exceeds `seen`, when the optional
    // timeout elapses, or when the supervisor shuts down.
    std::uint64_t changes() const;
    void awaitChange(std::uint64_t seen, std::optional<std::chrono::milliseconds> within);
    void end();  // wakes all waiters for shutdown
    bool ending() const;

private:
    void changed() RAFTARIUM_REQUIRES(m_mutex);
    void publish(const NodeEntry& node) RAFTARIUM_REQUIRES(m_mutex);
    void takeSpec(ClusterSpec spec) RAFTARIUM_REQUIRES(m_mutex);

    const Report m_report;
    const clock::ClockPtr m_clock;
    const bool m_delaysAtReceiver;
    mutable Mutex m_mutex;
    std::condition_variable_any m_changed;
    ClusterSpec m_spec RAFTARIUM_GUARDED_BY(m_mutex);
    std::vector<NodeEntry> m_nodes RAFTARIUM_GUARDED_BY(m_mutex);
    std::uint64_t m_changes RAFTARIUM_GUARDED_BY(m_mutex) = 0;
    bool m_ending RAFTARIUM_GUARDED_BY(m_mutex) = false;
};

}  // namespace raftarium::control
