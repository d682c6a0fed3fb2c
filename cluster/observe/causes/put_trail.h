// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One write followed through the cluster: six instants from the client's call to the event that a watcher sees.
#pragma once

#include "cluster/observe/causes/trail_instant.h"
#include "cluster/observe/history.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::observe {

enum class PutStep : std::uint8_t { received, proposed, onDisk, committed, applied, eventSeen };

struct PutTrail {
    // From the leader to the follower whose acknowledgement made the majority, and back.
    struct Way {
        NodeId node = 0;
        TimeNs outNs = 0, diskNs = 0, backNs = 0;
    };
    // The first append that brought it to a member, with all entries that it carried.
    struct Carrier {
        MessageKey message;
        NodeId to = 0;
        TimeNs sentNs = 0;
        std::uint64_t firstIndex = 0, lastIndex = 0;
    };
    // The bytes of a member's write-ahead log that one write made; its record is among them.
    struct Stored {
        NodeId node = 0;
        std::uint64_t segment = 0, beginOffset = 0, endOffset = 0;
    };

    std::uint64_t requestId = 0;  // 0: no client asked for it (a new leader's first entry)
    std::uint64_t index = 0, term = 0;
    std::int64_t revision = 0;  // 0: it changed no key
    std::int64_t lastSub = 0;   // of the revision; above 0 if the write changed several keys
    std::string text;           // "put x = 5"
    NodeId leader = 0;
    // Those known, in the order of time: a quorum may commit before the leader's disk is done.
    std::vector<TrailInstant> instants;
    std::optional<Way> decisive;
    std::vector<NodeId> stored;              // members that had it on disk at the commit, the leader first if it had
    std::vector<Carrier> carriers;           // in the order of time, as the next two
    std::vector<Stored> records;             // one a member
    std::vector<WalRecordRef> exactRecords;  // the entry's own record, on each node that reported it
    std::vector<WatchEventRef> seen;         // by watchers; at most kSeenMax
    static constexpr std::size_t kSeenMax = 64;
    TimeNs answeredNs = 0;  // 0: not yet
    std::optional<EventRef> answer;

    const TrailInstant* at(PutStep step) const { return instantAt(instants, static_cast<std::uint8_t>(step)); }
    TimeNs wholeNs() const { return instants.size() < 2 ? 0 : instants.back().atNs() - instants.front().atNs(); }
};

// The write that `subject` belongs to: a request, an entry, a revision, a watch event, a message that carries the entry
// or confirms it, or an event of one of the steps. A WAL record that was not reported counts as the last entry
// of its sync, which may be a later one. Looks through a bounded stretch around `near`. Nullopt: it belongs to none.
std::optional<PutTrail> putTrail(const History& history, const Subject& subject, TimeNs near);

}  // namespace raftarium::observe
