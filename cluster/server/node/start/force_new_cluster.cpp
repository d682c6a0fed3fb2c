// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/start/force_new_cluster.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/node/members/membership_json.h"
#include "cluster/server/raft/conf/conf_change_codec.h"

#include <algorithm>
#include <limits>
#include <map>
#include <utility>

namespace raftarium::node {
namespace {

// Maps each member at the end of the log to whether it is a learner.
using Roles = std::map<std::uint64_t, bool>;

void follow(const raft::Entry& entry, Roles& roles) {
    using Type = raft::ConfChangeType;
    if (entry.type != raft::EntryType::confChange) return;
    const auto change = raft::decodeConfChange(entry.data.view());
    if (!change) return;
    if (change->type == Type::removeNode)
        roles.erase(change->nodeId);
    else if (change->type != Type::updateNode)
        roles[change->nodeId] = change->type == Type::addLearnerNode;
}

base::Result<Roles> rolesAtTheEnd(const StartState& start) {
    Roles roles;
    for (const auto& [id, member] : start.membership.members) roles[id] = member.learner;
    const auto entries = start.log->entries(start.snapshotIndex + 1, start.log->lastIndex() + 1,
                                            std::numeric_limits<std::uint64_t>::max());
    if (const auto* found = std::get_if<std::vector<raft::Entry>>(&entries)) {
        for (const raft::Entry& entry : *found) follow(entry, roles);
        return roles;
    }
    if (start.log->lastIndex() == start.snapshotIndex) return roles;
    return base::Error{base::Errc::internal, "cannot read the log"};
}

raft::Entry entryOf(const raft::ConfChange& change) {
    raft::Entry entry;
    entry.type = raft::EntryType::confChange;
    entry.data = raft::encodeConfChange(change);
    return entry;
}

}  // namespace

base::Result<std::string> forceNewCluster(storage::Wal& wal, StartState& start) {
    const auto roles = rolesAtTheEnd(start);
    if (!roles) return roles.error();
    const auto self = roles->find(start.nodeId);
    if (self == roles->end())
        return base::Error{base::Errc::invalidArgument, "--force-new-cluster: this member (" +
                                                            base::hexId(start.nodeId) +
                                                            ") was removed from its cluster; use 'raftariumctl "
                                                            "snapshot restore' to create a new cluster from its data"};
    std::vector<raft::Entry> entries;
    // A learner could never elect itself.
    if (self->second) {
        Member voter;
        voter.id = start.nodeId;
        raft::ConfChange promote;
        promote.nodeId = start.nodeId;
        promote.context = base::Bytes(confChangeContextToJson({voter, true}, false));
        entries.push_back(entryOf(promote));
    }
    for (const auto& [id, learner] : *roles) {
        if (id == start.nodeId) continue;
        raft::ConfChange removal;
        removal.type = raft::ConfChangeType::removeNode;
        removal.nodeId = id;
        entries.push_back(entryOf(removal));
    }
    raft::HardState state = start.log->initialHardState();
    state.term = std::max<raft::Term>(state.term, 1);  // empty given logs start in term 0
    const raft::Index last = start.log->lastIndex();
    for (std::size_t i = 0; i < entries.size(); ++i) {
        entries[i].term = state.term;
        entries[i].index = last + 1 + i;
    }
    state.commit = last + entries.size();
    wal.append(entries, state);
    if (const auto written = wal.flush(true); !written) return written.error();
    start.log->append(entries);
    start.log->setHardState(state);
    const std::size_t removed = entries.size() - (self->second ? 1 : 0);
    return "--force-new-cluster: this member is now a single-member cluster and has kept its data; " +
           std::to_string(removed) + " other members were removed and must not be restarted with their old data";
}

}  // namespace raftarium::node
