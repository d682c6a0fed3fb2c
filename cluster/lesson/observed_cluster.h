// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A temporary cluster without a screen, whose state is followed and on which a lesson's lines are done. One thread.
#pragma once

#include "cluster/control/feed/event_order.h"
#include "cluster/control/feed/live_feed.h"
#include "cluster/control/temporary_cluster.h"
#include "cluster/lesson/run.h"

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
        std::string nodeProgram;  // "": as openCluster() finds it
        control::PaceSpec pace;
        std::string recording, title;  // a file, and the name in it; "": nothing is recorded
    };
    static base::Result<std::unique_ptr<ObservedCluster>> start(const Options& options);
    ~ObservedCluster() { (void)end(); }

    // Takes in what has happened, and waits a moment if nothing has. `each` is called when an event is in the state.
    const observe::ClusterState& look(const std::function<void(const observe::Event&)>& each = {});
    const observe::ClusterState& state() const { return m_state; }
    bool stopped() const { return m_stopped; }  // by somebody else

    // Not after end().
    Outcome perform(const Deed& deed) { return m_performer->perform(deed); }
    control::ClusterSpec spec() const { return m_own->cluster()->status().spec; }
    control::Recording* recording() const { return m_recording.get(); }  // null: there is none

    // Ends the recording, then the nodes. An error: not all of it is in the file.
    base::Status end();

private:
    ObservedCluster() = default;

    std::unique_ptr<control::TemporaryCluster> m_own;
    base::Status m_written;  // the recording's, until that has ended
    std::shared_ptr<control::Recording> m_recording;
    std::atomic<bool> m_stopped{false};
    control::EventOrder m_order;
    std::optional<control::LiveFeed> m_feed;
    std::optional<Performer> m_performer;
    observe::ClusterState m_state;
};

}  // namespace raftarium::lesson
