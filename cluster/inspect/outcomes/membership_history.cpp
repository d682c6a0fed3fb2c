// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/membership_history.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/numbers.h"
#include "cluster/inspect/database/database_file.h"
#include "cluster/server/raft/conf/conf_change_codec.h"
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/server/storage/snapshot/snapshot_files.h"
#include "cluster/server/wire/members/change_check.h"
#include "cluster/server/wire/members/snapshot_membership.h"
#include "cluster/server/wire/requests.h"

#include <algorithm>
#include <limits>
#include <optional>

namespace raftarium::inspect {
namespace {

bool isMajorityOf(const MemberIds& voters, const MemberIds& ids) {
    const auto present = std::count_if(voters.begin(), voters.end(), [&](auto id) { return ids.contains(id); });
    return 2 * static_cast<std::size_t>(present) > voters.size();
}

// Returns the configurations in the readable .snap files, oldest first.
std::vector<Configuration> snapshotConfigurations(const std::string& snapDirectory) {
    base::FileSystem& fs = storage::posixFileSystem();
    const auto names = fs.list(snapDirectory);
    if (!names) return {};
    std::vector<Configuration> all;
    for (const std::string& name : *names) {
        if (!name.ends_with(".snap")) continue;
        const auto snapshot = storage::readSnapshotFile(fs, snapDirectory + "/" + name);
        if (!snapshot) continue;
        const auto membership = wire::membershipFromV2Json(snapshot->data.view());
        if (!membership || membership->members.empty()) continue;
        const auto& outgoing = snapshot->metadata.confState.votersOutgoing;
        all.push_back({snapshot->metadata.index, *membership, {outgoing.begin(), outgoing.end()}});
    }
    return all;
}

std::optional<Configuration> firstConfiguration(const MemberLog& log, const std::vector<Configuration>& snapshots,
                                                const wire::Membership& stored, raft::Index consistentIndex) {
    // A given log has its first members in a snapshot at index 0.
    if (log.firstIndex <= 1 && !snapshots.empty() && snapshots.front().index == 0) return snapshots.front();
    if (log.firstIndex == 1 && log.lastIndex > 0) return Configuration();
    std::optional<Configuration> first;
    for (const Configuration& snapshot : snapshots)
        if (!first && snapshot.index + 1 >= log.firstIndex && snapshot.index <= log.lastIndex) first = snapshot;
    if (!first && !stored.members.empty() && consistentIndex + 1 >= log.firstIndex)
        first = Configuration{consistentIndex, stored, {}};
    if (!first) return first;
    // The configuration has been in force since the last change before it.
    raft::Index since = log.firstIndex - 1;
    for (const raft::Entry& entry : log.memberEntries) {
        if (entry.type != raft::EntryType::normal && entry.index <= first->index) since = entry.index;
    }
    first->index = since;
    return first;
}

void changeRole(wire::Membership& membership, raft::ConfChangeType type, std::uint64_t id) {
    if (type == raft::ConfChangeType::removeNode) {
        membership.members.erase(id);
        membership.removed.insert(id);
        return;
    }
    wire::Member& member = membership.members[id];
    member.id = id;
    if (type != raft::ConfChangeType::updateNode) member.learner = type == raft::ConfChangeType::addLearnerNode;
}

// Returns false if every member rejects the change.
bool applyJointChange(Configuration& configuration, const raft::Entry& entry) {
    const auto change = raft::decodeConfChangeV2(entry.data.view());
    if (!change) return false;
    const bool joint = change->changes.size() > 1 ||
                       (!change->changes.empty() && change->transition != raft::ConfChangeTransition::automatic);
    configuration.outgoingVoters = joint ? configuration.voters() : MemberIds();
    for (const auto& single : change->changes) changeRole(configuration.membership, single.type, single.nodeId);
    return true;
}

void notePublication(MembershipHistory& history, const wire::DecodedRequest& request) {
    if (request.kind == wire::DecodedRequest::Kind::clusterVersion) {
        history.clusterVersion = request.clusterVersion;
    } else if (const auto member = publishedMember(request)) {
        updateMember(history.known[member->id], *member);
    } else if (request.path == wire::kClusterVersionPath) {
        history.clusterVersion = request.value;
    }
}

}  // namespace

base::Status applyMemberChange(Configuration& configuration, const raft::Entry& entry, const wire::Membership& stored,
                               bool anyLearners) {
    const base::Error invalid{base::Errc::invalidArgument, "invalid request"};
    if (entry.type == raft::EntryType::confChangeV2)
        return applyJointChange(configuration, entry) ? base::Status() : invalid;
    const auto change = raft::decodeConfChange(entry.data.view());
    if (!change) return invalid;
    const auto context =
        change->context.empty() ? wire::ConfChangeContext() : wire::confChangeContextFromJson(change->context.view());
    if (!context) return invalid;
    // The files do not record --max-learners, but the database shows which learners were accepted.
    const bool accepted =
        anyLearners || stored.members.contains(change->nodeId) || stored.removed.contains(change->nodeId);
    if (auto checked = wire::checkChange(configuration.membership, *change, *context,
                                         accepted ? std::numeric_limits<int>::max() : 1);
        !checked)
        return checked;
    changeRole(configuration.membership, change->type, change->nodeId);
    if (change->type != raft::ConfChangeType::removeNode)
        updateMember(configuration.membership.members[change->nodeId], context->member);
    return {};
}

std::optional<wire::Member> publishedMember(const wire::DecodedRequest& request) {
    if (request.kind == wire::DecodedRequest::Kind::memberAttributes)
        return wire::Member{request.memberId, std::string(request.memberName), {}, request.clientUrls};
    const auto id = wire::attributesPathMember(request.path);
    if (!id) return std::nullopt;
    const auto attributes = wire::attributesFromJson(request.value);
    if (!attributes) return std::nullopt;
    return wire::Member{*id, attributes->name, {}, attributes->clientUrls};
}

void updateMember(wire::Member& member, const wire::Member& newer) {
    if (!newer.name.empty()) member.name = newer.name;
    if (!newer.peerUrls.empty()) member.peerUrls = newer.peerUrls;
    if (!newer.clientUrls.empty()) member.clientUrls = newer.clientUrls;
}

MemberIds Configuration::voters() const {
    MemberIds ids;
    for (const auto& [id, member] : membership.members) {
        if (!member.learner) ids.insert(id);
    }
    return ids;
}

bool Configuration::hasQuorum(const MemberIds& ids) const {
    return isMajorityOf(voters(), ids) && (outgoingVoters.empty() || isMajorityOf(outgoingVoters, ids));
}

MembershipHistory MembershipHistory::read(const MemberLog& log, const std::string& snapDirectory,
                                          const wire::Membership& stored, raft::Index consistentIndex) {
    MembershipHistory history;
    history.known = stored.members;
    history.clusterVersion = stored.clusterVersion;
    // Up to 3.5, the database may lack the names and client URLs that members publish.
    const std::vector<Configuration> snapshots = snapshotConfigurations(snapDirectory);
    if (!snapshots.empty()) {
        for (const auto& [id, member] : snapshots.back().membership.members) updateMember(history.known[id], member);
        if (history.clusterVersion.empty()) history.clusterVersion = snapshots.back().membership.clusterVersion;
    }
    if (auto first = firstConfiguration(log, snapshots, stored, consistentIndex)) {
        for (const auto& [id, member] : first->membership.members) history.known.try_emplace(id, member);
        history.configurations.push_back(std::move(*first));
    }
    wire::RequestDecoder decoder;
    for (const raft::Entry& entry : log.memberEntries) {
        if (entry.type == raft::EntryType::normal) {
            notePublication(history, decoder.decode(entry.data.view()));
        } else if (!history.configurations.empty() && entry.index > history.configurations.back().index) {
            Configuration next = history.configurations.back();
            next.index = entry.index;
            if (!applyMemberChange(next, entry, stored)) continue;
            for (const auto& [id, member] : next.membership.members) {
                wire::Member& known = history.known[id];
                if (known.name.empty()) known.name = member.name;
                known.peerUrls = member.peerUrls;
            }
            history.configurations.push_back(std::move(next));
        }
    }
    return history;
}

const Configuration* MembershipHistory::at(raft::Index index) const {
    const auto found = std::find_if(configurations.rbegin(), configurations.rend(),
                                    [&](const Configuration& each) { return each.index <= index; });
    return found == configurations.rend() || found->membership.members.empty() ? nullptr : &*found;
}

std::vector<Configuration> MembershipHistory::from(raft::Index index) const {
    const Configuration* first = at(index);
    if (first == nullptr) return {};
    return {configurations.begin() + (first - configurations.data()), configurations.end()};
}

wire::Membership storedMembership(DatabaseFile& database) {
    wire::Membership membership;
    database.scan(mvcc::Bucket::members, {}, {}, [&](std::string_view, std::string_view json) {
        if (const auto member = wire::memberFromJson(json)) membership.members[member->id] = *member;
        return true;
    });
    database.scan(mvcc::Bucket::membersRemoved, {}, {}, [&](std::string_view hex, std::string_view) {
        if (const auto id = base::parseHexId(hex)) membership.removed.insert(*id);
        return true;
    });
    membership.clusterVersion = database.get(mvcc::Bucket::cluster, "clusterVersion").value_or(std::string_view());
    return membership;
}

}  // namespace raftarium::inspect
