// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LogTracker merges the entries in a node's WAL with those that it sends as the leader, which may not be written yet.
// It also keeps the commit index and the applied index, so that applied <= commit <= last always holds.
#pragma once

#include "cluster/control/evidence/core/entry_log.h"
#include "cluster/control/evidence/core/event_output.h"

#include <span>

namespace raftarium::evidence {

// All spans of entries are consecutive and not empty.
using EntrySpan = std::span<const raft::Entry>;

class LogTracker {
public:
    explicit LogTracker(EventOutput& output) : m_output(output) {}

    // Without a WAL the log is unknown, and only the commit index and the applied index are tracked.
    void setKnown() { m_known = true; }
    bool known() const { return m_known; }
    const EntryLog& entries() const { return m_log; }
    raft::Index writtenIndex() const { return m_writtenIndex; }
    raft::Index commitIndex() const { return m_commitIndex; }
    raft::Index appliedIndex() const { return m_appliedIndex; }

    bool conflictsWith(EntrySpan entries) const;
    // Both return the entries that are new to the log.
    EntrySpan addWritten(EntrySpan entries, const Origin& origin);
    EntrySpan addSent(EntrySpan entries);
    void installSnapshot(raft::Index index, raft::Term term, const Origin& origin);
    void compact(raft::Index firstIndex, const Origin& origin);

    // Both ignore an index that is not higher than the current one, and limit it to what the log allows.
    void commit(raft::Index index, const Origin& origin);
    // `revision` is the store's revision right after entry `index`, or 0. Returns whether it was published.
    bool apply(raft::Index index, std::int64_t revision, const Origin& origin);

    void fill(telemetry::FullState& state) const;

private:
    void truncate(raft::Index from, const Origin& origin);
    void append(EntrySpan entries, const Origin& origin);

    EventOutput& m_output;
    EntryLog m_log;
    bool m_known = false;
    raft::Index m_firstIndex = 1, m_writtenIndex = 0, m_commitIndex = 0, m_appliedIndex = 0;
};

}  // namespace raftarium::evidence
