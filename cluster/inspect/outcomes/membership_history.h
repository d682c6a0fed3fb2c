// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MembershipHistory reconstructs the configurations of a cluster from one member's snapshots, log and database.
#pragma once

#include "cluster/inspect/wal/member_log.h"
#include "cluster/server/wire/members/member.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace raftarium::wire {
struct DecodedRequest;
}  // namespace raftarium::wire

namespace raftarium::inspect {

using MemberIds = std::set<std::uint64_t>;

struct Configuration {
    raft::Index index = 0;  // the configuration is in force once this entry is applied
    wire::Membership membership;
    MemberIds outgoingVoters;  // empty unless this is a joint configuration

    MemberIds voters() const;  // without the outgoing voters
    bool isVoter(std::uint64_t id) const { return voters().contains(id) || outgoingVoters.contains(id); }
    bool hasQuorum(const MemberIds& ids) const;
};

struct MembershipHistory {
    // `stored` is the membership in the database at `consistentIndex`. It is the starting point only if the log has no
    // other, because etcd 3.4 leaves the old cluster's members in a restored database.
    static MembershipHistory read(const MemberLog& log, const std::string& snapDirectory,
                                  const wire::Membership& stored, raft::Index consistentIndex);

    const Configuration* at(raft::Index index) const;  // null if unknown
    // Returns the configuration at `index` and all later ones, or nothing if the first is unknown.
    std::vector<Configuration> from(raft::Index index) const;

    std::vector<Configuration> configurations;    // ascending, up to the end of the log
    std::map<std::uint64_t, wire::Member> known;  // the latest name and URLs of every member, past or present
    std::string clusterVersion;
};

// Applies a conf change entry, or returns the error with which every member rejects it. A second learner is accepted
// only if `stored`, the membership in the database, knows it, or with `anyLearners`.
base::Status applyMemberChange(Configuration& configuration, const raft::Entry& entry, const wire::Membership& stored,
                               bool anyLearners = false);
class DatabaseFile;
wire::Membership storedMembership(DatabaseFile& database);
// Returns the ID, the name and the client URLs of the member that publishes itself with this request, if any.
std::optional<wire::Member> publishedMember(const wire::DecodedRequest& request);
// Copies the name and the URLs that `newer` has.
void updateMember(wire::Member& member, const wire::Member& newer);

}  // namespace raftarium::inspect
