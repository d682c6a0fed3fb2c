// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ObservedCluster is a headless temporary cluster that tracks its own state and runs a lesson's commands. It is not
// thread-safe.
#pragma once

#include "cluster/control/feed/event_order.h"
#include "cluster/control/feed/live_feed.h"
#include "cluster/control/temporary_cluster.h"
#include "cluster/observe/checks/checker.h"
#include "cluster/teaching/lesson/run.h"
#include "cluster/teaching/lesson/run_time.h"

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace raftarium::lesson {

class ObservedCluster {
public:
    struct Options {
        control::CreateOptions cluster;
        std::string nodeProgram;  // empty for the default of openCluster()
        control::PaceSpec pace;
        std::string recording, title;  // the file and its title; empty to record nothing
        double speed = 1;              // of the cluster clock, if the cluster has one
        bool rewindable = false;
    };
    static base::Result<std::unique_ptr<ObservedCluster>> start(const Options& options);
    ~ObservedCluster() { (void)end(); }

    // Processes new events, or waits briefly if there are none. `each` is called after each event has been applied.
    const observe::ClusterState& poll(const std::function<void(const observe::Event&)>& each = {});
    void catchUp(const std::function<void(const observe::Event&)>& each = {});  // polls for all events up to now
    const observe::ClusterState& state() const { return m_state; }
    const observe::Checker& checker() const { return m_checker; }
    const clock::ClockPtr& clock() const { return m_clock; }
    RunTime now() const { return {m_clock->realNow(), m_clock->latest(), m_order.taken().realNs}; }
    observe::TimeNs completeNs() const { return m_order.taken().stampNs; }  // state() includes all events up to it
    bool stopped() const { return m_stopped; }                              // stopped externally

    // Must not be called after end().
    CommandResult execute(const Command& command) { return m_executor->execute(command); }
    CommandExecutor& executor() { return *m_executor; }
    std::vector<std::string> backgroundErrors() const { return m_executor->backgroundErrors(); }
    control::ClusterSpec spec() const { return m_own->cluster()->status().spec; }
    control::Recording* recording() const { return m_recording.get(); }  // null if not recording

    // Blocks until the file has all events up to now. Any thread may call this, until the recording is finished.
    base::Status flushRecording();
    // Finishes the recording and stops observing, but leaves the nodes running.
    base::Status finishRecording();
    // Finishes the recording and then stops the nodes. An error means that the recording is incomplete.
    base::Status end();

private:
    explicit ObservedCluster(std::unique_ptr<control::TemporaryCluster> own)
        : m_own(std::move(own)), m_clock(m_own->cluster()->clock()) {}

    std::unique_ptr<control::TemporaryCluster> m_own;
    const clock::ClockPtr m_clock;
    base::Status m_written;  // the recording's write status
    std::shared_ptr<control::Recording> m_recording;
    std::atomic<bool> m_stopped{false};
    control::EventOrder m_order;
    std::optional<control::LiveFeed> m_feed;
    std::optional<CommandExecutor> m_executor;
    observe::ClusterState m_state;
    observe::Checker m_checker;
};

}  // namespace raftarium::lesson
