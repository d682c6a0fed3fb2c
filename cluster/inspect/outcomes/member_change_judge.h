// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MemberChangeJudge works out whether etcd rejected a membership change. Like any request, such a change is logged
// first, and checked only when it is applied.
#pragma once

#include "cluster/inspect/offline_values.h"
#include "cluster/inspect/outcomes/membership_history.h"

namespace raftarium::inspect {

struct MemberFiles;

class MemberChangeJudge {
public:
    MemberChangeJudge() = default;
    MemberChangeJudge(const MemberLog& log, const MemberFiles* files);  // `files` is null for a WAL by itself

    // Pass each membership change of the log, in order. Only `index`, `error` and `mayBeRejected` are set.
    EntryOutcome judge(const raft::Entry& entry);

private:
    wire::Membership m_stored;
    raft::Index m_storedIndex = 0;
    // The files do not record --max-learners, so the log is followed with its lowest and its highest value.
    std::optional<std::pair<Configuration, Configuration>> m_configurations;
};

}  // namespace raftarium::inspect
