// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RunRecorder records the events of the current run, so that a branch or a saved situation can be watched, and so that
// the app can show the past after a rewind. It is thread-safe.
#pragma once

#include "cluster/control/feed/event_source.h"
#include "cluster/control/feed/recording.h"
#include "cluster/control/feed/stream_positions.h"
#include "cluster/control/rewind/milestone_log.h"

#include <condition_variable>

namespace raftarium::control {

// This is the part of an earlier recording that the current run shares.
struct SharedPast {
    std::string recording;  // empty if there is none
    observe::TimeNs lastStampNs = 0;
    observe::TimeNs lastRequestNs = 0;  // a named client's request that was sent later is left out
};

class RunRecorder {
public:
    // Replaces the file at `path`, which may also be past.recording. A damaged past is copied as far as it is readable.
    static base::Result<std::unique_ptr<RunRecorder>> create(const std::string& path, const std::string& cluster,
                                                             const clock::ClockPtr& clock, const SharedPast& past);

    void follow(const std::vector<NodeSpec>& nodes);
    void add(const observe::Event& event);  // one that the supervisor reports
    // Waits briefly for the events up to the marker, and then writes everything to the file. Returns false if one of
    // those events has not arrived.
    bool flush(const EventMarker& marker);

    std::shared_ptr<const MilestoneLog> milestones() const { return m_milestones; }  // including the shared past

private:
    RunRecorder(std::unique_ptr<observe::TraceWriter> writer, std::shared_ptr<MilestoneLog> pastMilestones,
                const clock::ClockPtr& clock);
    void addBatch(observe::NodeId node, const telemetry::v1::EventBatch& batch);

    Recording m_recording;
    const std::shared_ptr<MilestoneLog> m_milestones;
    std::mutex m_mutex;
    std::condition_variable m_received;
    StreamPositions m_streams;
    std::size_t m_bytes = 0;
    std::unique_ptr<EventSource> m_source;  // last, because its threads use the others
};

// A damaged recording is read as far as possible, and a missing one has no milestones.
std::shared_ptr<const MilestoneLog> readMilestones(const std::string& recording);

// Returns the command of the first action or request that is not shared, such as "put x 3", or an empty string.
std::string firstCommandAfter(const SharedPast& past, const MilestoneLog& milestones);

}  // namespace raftarium::control
