// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Compaction. Applying one only records its revision (scheduledCompactRev); from then on reads below it are refused.
// Rows and index entries are removed later, in bounded steps; finishedCompactRev is recorded when all are removed.
// After a restart in between, the rows are gone over again.
//
// A compaction at revision c removes a row if its key has a newer change at or before c, or if the row is a tombstone
// from before c. A tombstone at c itself stays until the next compaction, because a watch from c is allowed and must
// deliver the delete (etcd 3.4.23 loses it, etcd#18089). Hashes leave that tombstone out, as etcd's do since 3.4.34 and
// 3.5.16, so that members which keep it and members which do not have the same hash.
#pragma once

#include "cluster/server/mvcc/index/compaction_hash.h"
#include "cluster/server/mvcc/store_core.h"

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::mvcc {

class Compactor {
public:
    explicit Compactor(StoreCore& core) : m_core(core) {}

    // Reads the state of the compactions, and sets the core's compact revision. Call it before the rows are read.
    base::Status open();
    base::Result<CompactResult> schedule(const CompactOp& op);
    bool pending() const { return !m_targets.empty(); }
    // Returns the last compaction whose rows are gone, or kNeverCompacted.
    std::int64_t finishedRevision() const { return pending() ? m_targets.front().previous : m_core.compactRevision; }
    bool step();  // true if more rows wait
    const StoredHashes& hashes() const { return m_hashes; }

private:
    struct Target {
        std::int64_t revision = 0;
        std::int64_t previous = kNeverCompacted;  // the compaction before
        std::int64_t current = 0;                 // revision when it was applied
        std::optional<CompactionHash> hash;       // none if the rows before it are not all there
    };
    void finish();
    bool keepRow(const DecodedRevision& row, std::string_view record);

    StoreCore& m_core;
    std::deque<Target> m_targets;  // ascending; the first one is running
    StoredHashes m_hashes;
    std::string m_cursor;  // the first row not looked at yet
    std::vector<std::string> m_doomed;
    std::int64_t m_rowsRemoved = 0;
};

}  // namespace raftarium::mvcc
