// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Who must have an entry before it counts, while the members change and while they do not. Pure: made of the observed
// state of one instant.
#pragma once

#include "cluster/observe/cluster_state.h"

#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::gui {

bool hasMember(const std::vector<observe::NodeId>& ids, observe::NodeId id);

// Voters whose majority is needed.
struct VoterGroup {
    std::vector<observe::NodeId> voters;
    std::vector<observe::NodeId> have;  // of them: their disks have the entry that is waited for, as the leader knows;
                                        // without one: they run
    std::size_t needed = 0;             // a majority
    bool decides = true;                // false: it will, once the change is in force
    std::size_t unreachable = 0;        // these may or may not be running
    bool enough() const { return have.size() >= needed; }
    bool mayBeEnough() const { return have.size() + unreachable >= needed; }
    friend bool operator==(const VoterGroup&, const VoterGroup&) = default;
};

struct MemberChange {
    enum class Kind : std::uint8_t { none, add, addLearner, promote, remove, update, joint };
    Kind kind = Kind::none;
    observe::NodeId member = 0;  // whom it is about; 0: several, or unknown
    std::uint64_t index = 0;     // the entry that is waited for; 0: none is on its way
    bool committed = false;
    // One: the voters there are. Two: those before the change, then those after it.
    std::vector<VoterGroup> groups;
    friend bool operator==(const MemberChange&, const MemberChange&) = default;
};
MemberChange memberChange(const observe::ClusterState& state);

// How far a learner's log has come. etcd gives it a vote when it has nine tenths of the leader's.
struct LearnerProgress {
    observe::NodeId learner = 0;  // 0: there is none, or nobody leads
    std::uint64_t match = 0, last = 0, needed = 0;
    bool ready() const { return learner != 0 && match >= needed; }
    friend bool operator==(const LearnerProgress&, const LearnerProgress&) = default;
};
LearnerProgress learnerProgress(const observe::ClusterState& state);

}  // namespace raftarium::gui
