// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StoreTracker keeps the revision, the recent changes, the compaction and the alarms of a node's store. It also
// advances the applied index, which it learns from Status and from the changes that a watch delivers.
#pragma once

#include "cluster/control/evidence/core/inputs.h"
#include "cluster/control/evidence/core/key_matcher.h"
#include "cluster/control/evidence/core/log_tracker.h"

#include <deque>
#include <functional>

namespace raftarium::evidence {

class StoreTracker {
public:
    // The tracker calls `onAppliedEntry` before it publishes that an entry is applied, so the entry can be committed.
    StoreTracker(EventOutput& output, LogTracker& log, std::function<void(raft::Index, const Origin&)> onAppliedEntry)
        : m_output(output), m_log(log), m_matcher(log.entries()), m_onAppliedEntry(std::move(onAppliedEntry)) {}

    void addCompaction(raft::Index index, std::int64_t revision);
    void forgetFrom(raft::Index index);
    // After a restart or a snapshot, the store may already contain the entries up to `index` before they are applied.
    void expectReplay(raft::Index index);

    void onStatus(const StatusSample& sample);
    void onWatchStarted(const WatchStart& start);
    void onChanges(const std::vector<client::WatchEvent>& events);
    void onWatchStopped(const WatchStop& stop);

    bool knowsChanges() const { return m_knowsChanges; }
    void fill(telemetry::FullState& state) const;

private:
    void updateRevision(const StatusSample& sample, bool exact);
    void updateAlarms(const std::vector<std::string>& errors);
    void applyCompactions(std::int64_t revision);
    void addRevision(RevisionEvents events);
    void remember(telemetry::KeyChanged change);

    EventOutput& m_output;
    LogTracker& m_log;
    KeyMatcher m_matcher;
    const std::function<void(raft::Index, const Origin&)> m_onAppliedEntry;
    raft::Index m_replayEnd = 0;
    std::int64_t m_revision = 0, m_compactRevision = 0;
    int m_samplesBehind = 0;  // in a row, with a revision that could not be published
    std::deque<std::pair<raft::Index, std::int64_t>> m_compactions;  // not yet applied
    std::vector<telemetry::Alarm> m_alarms;
    bool m_watching = false, m_knowsChanges = false;
    std::deque<telemetry::KeyChanged> m_changes;
    std::int64_t m_completeFrom = 0, m_keys = 0;
};

}  // namespace raftarium::evidence
