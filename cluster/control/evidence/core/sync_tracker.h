// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SyncTracker reports the records in a node's WAL, and infers how many of them are durable. A record that can be read
// may still be waiting for its fsync, so it counts as durable only after the node does something that etcd does only
// after the fsync.
#pragma once

#include "cluster/control/evidence/core/event_output.h"
#include "cluster/control/evidence/core/inputs.h"
#include "cluster/control/evidence/core/log_tracker.h"
#include "cluster/server/node/telemetry/wal_reports.h"

#include <deque>
#include <memory>
#include <optional>

namespace raftarium::evidence {

class SyncTracker {
public:
    // A message that is seen this many ticks after a write was not merely delayed on its way to the observer.
    static constexpr std::uint64_t kTicksUntilSendConfirms = 4;

    SyncTracker(EventOutput& output, const LogTracker& log) : m_output(output), m_log(log) {}

    void addRecord(const WalInput& record);
    // The log now reflects all added records. `term` is the node's term, and `entries` counts the entries among them.
    void endWrite(raft::Term term, std::size_t entries);
    // A node treats the WAL that it finds at startup as durable.
    void endLoad();
    void forgetFrom(raft::Index index);
    void installSnapshot(raft::Index index) { m_durableIndex = index; }

    void confirmEntries(raft::Index index, const Origin& origin);
    // A node sends a vote, or a request for one, only after the vote is durable.
    void confirmVote(raft::Term term);
    // etcd sends nothing while it waits for an fsync, so any message confirms the writes that are old enough.
    void confirmOldWrites();
    void tick() { ++m_tick; }

    void fill(telemetry::FullState& state) const;

private:
    struct Write {
        storage::WalPosition end;
        raft::Index lastIndex = 0;
        raft::Term term = 0;
        std::uint64_t bytes = 0, entries = 0, tick = 0;
    };
    // Confirms the oldest `writes`, and at least the entries up to `index`.
    void confirm(std::size_t writes, raft::Index index, const Origin& origin);

    EventOutput& m_output;
    const LogTracker& m_log;
    const std::shared_ptr<storage::WalTailBuffer> m_records = std::make_shared<storage::WalTailBuffer>();
    std::optional<node::WalReports> m_reports;  // set by endLoad()
    raft::Index m_lastRecordIndex = 0;
    Write m_open;
    std::deque<Write> m_unconfirmed;
    storage::WalPosition m_synced;
    raft::Index m_durableIndex = 0;
    std::uint64_t m_tick = 0;
};

}  // namespace raftarium::evidence
