// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the checks know of a member now. Only the order of one member's own events counts: those of several may come
// late.
#pragma once

#include "cluster/observe/checks/term_runs.h"
#include "cluster/observe/subject.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::observe {

struct CheckedMember {
    NodeId id = 0;
    std::string name;
    std::uint64_t incarnation = 0;
    std::uint64_t fullSequence = 0;  // of the last full state: earlier events are in it

    // Its log, term and role are known. False from a gap in its telemetry until it reports again.
    bool told = false;
    bool awaitsState = false;  // its stream broke: the next one begins with a full state
    Evidence evidence = Evidence::none();
    bool isInferred() const { return !evidence.isAllReported(); }
    bool running = true;
    TimeNs silentNs = 0;  // since when it is not told
    std::uint64_t lost = 0;

    std::uint64_t term = 0;
    bool leads = false;
    EventRef leadsBy;  // the event that says so
    // A polled leader's commit index. Its term is certain once it has applied a later entry (election_checks.h).
    std::optional<std::uint64_t> commitAsLeader;
    std::uint64_t messageTerm = 0;  // the last term in which it was seen to send as a leader

    TermRuns log;
    std::uint64_t snapshotComing = 0;  // the index of a store that it was sent and has not installed yet
    std::uint64_t durable = 0;
    std::uint64_t commit = 0;
    EventRef commitBy;
    std::uint64_t compared = 0;  // committed entries up to here were compared with those of others

    // Entries that it removed and has not replaced yet.
    struct Cut {
        std::uint64_t from = 0, term = 0;
        EventRef by;
        std::uint64_t to = 0;
        std::uint64_t leaderTerm = 0;  // if it seemed to be the leader, and had entries of its own term
    };
    std::optional<Cut> cut;

    // Of a leader: what it counts on when it commits.
    std::map<NodeId, std::uint64_t> match;
    std::vector<NodeId> voters, votersOutgoing;
    struct Counted {
        std::uint64_t index = 0;
        EventRef by;
    };
    std::optional<Counted> counted;  // a commit whose majority is still to be looked at

    std::int64_t revisionAtStart = -1;  // the store may be ahead of the entries that are replayed
    bool revisionCounts = false;
};

}  // namespace raftarium::observe
