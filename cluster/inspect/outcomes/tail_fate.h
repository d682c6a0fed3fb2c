// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A TailFate says what other members' files show about the entries beyond one member's recorded commit index.
#pragma once

#include "cluster/inspect/load_progress.h"
#include "cluster/inspect/offline_values.h"
#include "cluster/inspect/wal/record_fate.h"

#include <map>

namespace raftarium::inspect {

struct MemberLog;

// Returns the log's recorded commit index, or the last entry that the database beside it applied, if that is later.
std::uint64_t readKnownCommit(const MemberLog& log);

struct TailFate {
    TailFate() = default;
    TailFate(const MemberLog& own, std::uint64_t ownCommit);
    // `paths` may include `path`. Files that cannot be read prove nothing, and are skipped.
    static TailFate read(const std::string& path, const std::vector<std::string>& paths,
                         const ProgressCallback& progress);

    // Ignores a log of another cluster or another history.
    void compare(const MemberLog& own, const MemberLog& other, std::uint64_t otherCommit);
    std::optional<telemetry::EntryFate> fateOf(std::uint64_t index, std::uint64_t term) const;
    // Returns options with which a store leaves out the lost entries, and knows the committed ones.
    OfflineOptions appliedTo(OfflineOptions options) const;

    std::uint64_t committedUpTo = 0, lastIndex = 0;
    std::uint64_t lostFrom = UINT64_MAX;
    std::map<std::uint64_t, std::uint64_t> termStarts;
    std::string witness;  // the member whose files have raised `committedUpTo`, if any
};

}  // namespace raftarium::inspect
