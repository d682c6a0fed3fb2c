// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the other members run, as far as this one has heard from them. Some of what a leader may log is understood by
// etcd only where a flag says so there.
#pragma once

#include "cluster/server/node/messages/transport.h"
#include "cluster/server/raft/types.h"

#include <cstdint>

namespace raftarium::node {

enum class OtherMembers : std::uint8_t {
    ours,      // all of them run this program
    notKnown,  // one has not been heard of since this member started, none runs another program
    mixed,
};

inline OtherMembers otherMembers(std::uint64_t self, const raft::ConfState& conf, const Transport& transport) {
    OtherMembers found = OtherMembers::ours;
    for (const auto* ids : {&conf.voters, &conf.learners, &conf.votersOutgoing, &conf.learnersNext}) {
        for (const std::uint64_t id : *ids) {
            if (id == self) continue;
            const MemberProgram program = transport.programOf(id);
            if (program == MemberProgram::other) return OtherMembers::mixed;
            if (program == MemberProgram::notKnown) found = OtherMembers::notKnown;
        }
    }
    return found;
}

}  // namespace raftarium::node
