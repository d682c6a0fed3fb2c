// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions join the logs of several members, and the fragments of damaged logs, into one sequence of entries.
#pragma once

#include "cluster/inspect/wal/member_log.h"

#include <vector>

namespace raftarium::inspect {

struct LogSpan {
    const MemberLog* log = nullptr;
    raft::Index first = 0, last = 0;
};

struct LogChain {
    // Continues from the committed entry at `index` for as long as some log has the next entry. `term` is 0 if unknown.
    // Of logs that are equally up to date, the first is used.
    static LogChain after(raft::Index index, raft::Term term, const std::vector<const MemberLog*>& logs);

    // Returns the chain that goes back furthest from `index`. It has no spans if no log has that entry.
    static LogChain through(raft::Index index, const std::vector<const MemberLog*>& logs);

    base::Status visitEntries(raft::Index first, raft::Index last,
                              const std::function<bool(const raft::Entry&)>& visit) const;

    // Returns where the entries begin that led to a database at `index`, which may have applied discarded entries.
    raft::Index firstLeadingTo(raft::Index index) const;
    std::map<raft::Index, raft::Index> discarded() const;  // see MemberLog

    std::vector<LogSpan> spans;
    raft::Index lastIndex = 0;
};

// Returns the first index at which the logs have different entries, or 0. Members that bootstrapped again can have
// different entries even in the same term.
raft::Index firstConflict(const MemberLog& a, const MemberLog& b);

}  // namespace raftarium::inspect
