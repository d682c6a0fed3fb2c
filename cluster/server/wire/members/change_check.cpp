// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/wire/members/change_check.h"

#include "cluster/common/base/api_error.h"

#include <algorithm>

namespace raftarium::wire {
namespace {

using base::ApiError;
using base::makeError;

bool sharesUrl(const Member& member, const std::vector<std::string>& urls) {
    return std::any_of(urls.begin(), urls.end(), [&](const std::string& url) {
        return std::find(member.peerUrls.begin(), member.peerUrls.end(), url) != member.peerUrls.end();
    });
}

// By another member than `id`.
bool urlTaken(const Membership& membership, std::uint64_t id, const std::vector<std::string>& urls) {
    return std::any_of(membership.members.begin(), membership.members.end(),
                       [&](const auto& item) { return item.first != id && sharesUrl(item.second, urls); });
}

base::Status checkAdd(const Membership& membership, std::uint64_t id, const Member& member, int learnersMax) {
    if (membership.members.contains(id)) return makeError(ApiError::memberExists);
    if (urlTaken(membership, id, member.peerUrls)) return makeError(ApiError::peerUrlExists);
    if (member.learner && learnersOf(membership) >= learnersMax) return makeError(ApiError::tooManyLearners);
    return {};
}

base::Status checkPromote(const Membership& membership, std::uint64_t id) {
    const auto existing = membership.members.find(id);
    if (existing == membership.members.end()) return makeError(ApiError::memberNotFound);
    if (!existing->second.learner) return makeError(ApiError::memberNotLearner);
    return {};
}

base::Status checkRemove(const Membership& membership, std::uint64_t id) {
    const auto existing = membership.members.find(id);
    if (existing == membership.members.end()) return makeError(ApiError::memberNotFound);
    const auto voters = static_cast<std::ptrdiff_t>(membership.members.size()) - learnersOf(membership);
    // Nobody could ever commit anything again; etcd's core would end the process.
    if (voters == 1 && !existing->second.learner) return makeError(ApiError::memberNotEnoughStarted);
    return {};
}

base::Status checkUpdate(const Membership& membership, std::uint64_t id, const Member& member) {
    if (!membership.members.contains(id)) return makeError(ApiError::memberNotFound);
    if (urlTaken(membership, id, member.peerUrls)) return makeError(ApiError::peerUrlExists);
    return {};
}

}  // namespace

std::ptrdiff_t learnersOf(const Membership& membership) {
    return std::count_if(membership.members.begin(), membership.members.end(),
                         [](const auto& item) { return item.second.learner; });
}

base::Status checkChange(const Membership& membership, const raft::ConfChange& change, const ConfChangeContext& context,
                         int learnersMax) {
    const std::uint64_t id = change.nodeId;
    if (membership.removed.contains(id)) return makeError(ApiError::memberNotFound);
    switch (change.type) {
        case raft::ConfChangeType::addNode:
        case raft::ConfChangeType::addLearnerNode:
            return context.promote ? checkPromote(membership, id)
                                   : checkAdd(membership, id, context.member, learnersMax);
        case raft::ConfChangeType::removeNode:
            return checkRemove(membership, id);
        case raft::ConfChangeType::updateNode:
            return checkUpdate(membership, id, context.member);
    }
    return {};
}

}  // namespace raftarium::wire
