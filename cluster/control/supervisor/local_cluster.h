// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The supervisor: a cluster whose processes are children of this one. It holds the cluster's lock, answers at its
// socket, and hands each action to the part that does it; what the nodes are stands in the NodeTable alone.
#pragma once

#include "cluster/control/connect/member_monitor.h"
#include "cluster/control/controller.h"
#include "cluster/control/rewind/rewinder.h"
#include "cluster/control/store/node_access.h"
#include "cluster/control/supervisor/clock_driver.h"
#include "cluster/control/supervisor/cluster_lock.h"
#include "cluster/control/supervisor/event_dispatcher.h"
#include "cluster/control/supervisor/event_marking.h"
#include "cluster/control/supervisor/launcher.h"
#include "cluster/control/supervisor/members.h"
#include "cluster/control/supervisor/mutex.h"
#include "cluster/control/supervisor/node_calls.h"
#include "cluster/control/supervisor/node_table.h"
#include "cluster/control/supervisor/processes.h"
#include "cluster/control/supervisor/settings.h"

#include <future>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::control {

class SupervisorSocket;

// Ends its nodes when destroyed. All calls are safe from any thread.
class LocalCluster final : public Cluster {
public:
    static base::Result<std::unique_ptr<Cluster>> supervise(ClusterSpec spec, ClusterLock lock, std::string nodeProgram,
                                                            NodeAccess access, bool rewindable);
    ~LocalCluster() override;

    ClusterStatus status() override;
    const clock::ClockPtr& clock() const override { return m_table.clock(); }
    base::Result<ActionOutcome> apply(const Action& action) override;
    base::Result<std::vector<observe::Message>> held() override { return m_calls.held(); }
    void reportClient(const observe::Event& status) override { report(status); }
    base::Nanoseconds stampClientEvent(bool isRequest) override {
        return m_rewinder ? m_rewinder->stampClientEvent(isRequest) : clock()->stamp();
    }
    void onEvent(std::function<void(observe::Event)> callback) override { m_events.onEvent(std::move(callback)); }
    void onEnded(std::function<void()> callback) override { m_events.onEnded(std::move(callback)); }
    EventMarker markEvents() override;
    std::string logTail(const std::string& node, std::size_t bytes) override;
    base::Result<Past> past() override;
    base::Status rewind(const RewindRequest& request) override;
    base::Status deleteBranch(int number) override;
    base::Status renameBranch(int number, const std::string& title) override;
    base::Status saveSituation(const std::string& path) override;
    // Saves the present, or an earlier moment that can be repeated. The file has the present disks in either case.
    base::Status saveMoment(const std::string& path, std::optional<base::Nanoseconds> stampNs);

    // Calls `read` while the clock is paused and the nodes are idle, with the actions that bring back the faults and
    // start the nodes that are up. Unlike a checkpoint, this leaves no trace in the cluster's history.
    base::Status whileIdle(const std::function<base::Status(const ClusterStatus&, std::vector<Action>)>& read);

    // Kills a node in the instant of its start, so that no rewind leads to a moment at which it was up.
    base::Status killAtStart(const std::string& node);

    // Puzzles and schedules move the clock themselves, and use these.
    ClockDriver& clockDriver() { return m_clock; }
    const NodeCalls& nodeCalls() const { return m_calls; }
    Rewinder& rewinder() { return *m_rewinder; }
    // A message that is delivered during a pause then takes its link's delay, instead of arriving at once.
    void keepDelaysOfDeliveries() { m_keepsDelays = true; }

    // This lets a test continue a run with the inputs of another.
    RunDriver& runDriver() { return m_rewinder->driver(); }
    // `by`: the program that asks. With `unfinished`, a membership change in a rewindable cluster is only begun.
    base::Result<ActionOutcome> applyBy(const Action& action, const std::string& by,
                                        std::shared_future<base::Result<ActionOutcome>>* unfinished = nullptr);

private:
    struct Performer;  // perform.cpp: one function for each kind of action

    LocalCluster(ClusterSpec spec, std::string nodeProgram, NodeAccess access, std::optional<clock::ClockOwner> owner);

    ClusterStatus statusWithoutDisk();  // diskBytes is 0
    base::Result<ActionOutcome> perform(const Action& action);
    base::Result<ActionOutcome> performInRun(const Action& action);
    observe::Event takenEvent(const Action& action, const std::string& by) const;
    void reportTaken(observe::Event event, const std::optional<std::string>& error);
    void report(observe::Event event);   // records and publishes it
    void publish(observe::Event event);  // to subscribers here and elsewhere

    base::Status stopNodes();
    base::Status beginSupervision(ClusterLock lock);
    base::Status ensureSupervision();
    void endSupervision();

    const NodeAccess m_access;
    Mutex m_supervisionMutex RAFTARIUM_ACQUIRED_BEFORE(m_mutex);
    Mutex m_mutex;
    std::optional<ClusterLock> m_lock RAFTARIUM_GUARDED_BY(m_mutex);
    std::shared_ptr<SupervisorSocket> m_socket RAFTARIUM_GUARDED_BY(m_mutex);
    // Their last answer may still be on its way.
    std::vector<std::shared_ptr<SupervisorSocket>> m_retired RAFTARIUM_GUARDED_BY(m_mutex);
    EventDispatcher m_events;
    NodeTable m_table;
    ClockDriver m_clock;
    Launcher m_launcher;
    Processes m_processes;
    Settings m_settings;
    EventMarking m_marking{m_table, m_settings};
    const NodeCalls m_calls;
    Members m_members;
    std::atomic<bool> m_keepsDelays = false;
    BranchTitles m_branchTitles;                             // a Rewinder has its own
    std::unique_ptr<Rewinder> m_rewinder;                    // null unless the cluster is rewindable
    std::unique_ptr<MemberMonitor::Subscription> m_foreign;  // null in a cluster of our own
};

}  // namespace raftarium::control
