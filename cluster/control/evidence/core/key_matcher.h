// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyMatcher finds the log entry that produced a revision of the store. A watch event does not name its entry, and an
// entry does not say whether it succeeded. So the matcher walks the log from an index whose revision it knows, and
// reports a match only if exactly one entry can have produced the revision.
#pragma once

#include "cluster/control/client/etcd_types.h"
#include "cluster/control/evidence/core/entry_log.h"

#include <optional>
#include <span>

namespace raftarium::evidence {

using RevisionEvents = std::span<const client::WatchEvent>;  // all changes of one revision; not empty

class KeyMatcher {
public:
    struct Match {
        raft::Index index = 0;
        std::uint64_t requestId = 0;
    };

    explicit KeyMatcher(const EntryLog& log) : m_log(log) {}

    // The store was at `revision` right after entry `index`. Puts may fail while an alarm is active.
    void setAnchor(raft::Index index, std::int64_t revision, bool putsMayFail);
    void reset() { m_anchor.reset(); }
    // Call this for each revision in order. After a failure, nothing matches until the next setAnchor().
    std::optional<Match> match(RevisionEvents events);

private:
    struct Anchor {
        raft::Index index = 0;
        std::int64_t revision = 0;
        bool putsMayFail = false;
    };

    const EntryLog& m_log;
    std::optional<Anchor> m_anchor;
};

}  // namespace raftarium::evidence
