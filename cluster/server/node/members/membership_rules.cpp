// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/members/membership_rules.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/telemetry/removed_exit.h"
#include "cluster/server/mvcc/txn/api_error.h"

#include <algorithm>

namespace raftarium::node {
namespace {

using mvcc::ApiError;
using mvcc::makeError;

constexpr base::Nanoseconds kHealthWindowNs = 5 * base::kSecond;
constexpr double kCaughtUpShare = 0.9;

bool healthy(const Surroundings& seen, std::uint64_t id) {
    if (id == seen.self) return true;
    const std::int64_t since = seen.connectedSince(id);
    return since != 0 && since <= seen.now - kHealthWindowNs;
}

struct Voters {
    std::size_t all = 0;
    std::size_t started = 0;  // have published their name
};
Voters votersOf(const Membership& membership) {
    Voters voters;
    for (const auto& [id, member] : membership.members) {
        if (member.learner) continue;
        ++voters.all;
        if (!member.name.empty()) ++voters.started;
    }
    return voters;
}

std::size_t quorumOf(std::size_t voters) { return voters / 2 + 1; }

std::size_t healthyVoters(const Surroundings& seen) {
    return static_cast<std::size_t>(
        std::count_if(seen.membership.members.begin(), seen.membership.members.end(),
                      [&](const auto& item) { return !item.second.learner && healthy(seen, item.first); }));
}

}  // namespace

int learnersMaxAtStart(const Membership& known, int flag) {
    return std::max(flag, static_cast<int>(wire::learnersOf(known)));
}

base::Status checkStrictAdd(const Surroundings& seen, bool learner) {
    const Voters voters = votersOf(seen.membership);
    const bool oneAndUp = voters.all == 1 && voters.started == 1;
    if (!learner && !oneAndUp && voters.started < quorumOf(voters.all + 1))
        return makeError(ApiError::memberNotEnoughStarted);
    // The new member counts as one that is down.
    if (voters.all > 1 && healthyVoters(seen) < quorumOf(voters.all + 1)) return makeError(ApiError::unhealthy);
    return {};
}

base::Status checkStrictRemove(const Surroundings& seen, std::uint64_t id) {
    const auto leaving = seen.membership.members.find(id);
    if (leaving == seen.membership.members.end() || leaving->second.learner) return {};
    const Voters voters = votersOf(seen.membership);
    const std::size_t startedAfter = voters.started - (leaving->second.name.empty() ? 0 : 1);
    if (startedAfter < quorumOf(voters.all - 1)) return makeError(ApiError::memberNotEnoughStarted);
    const bool connected = id == seen.self || seen.connectedSince(id) != 0;
    if (connected && healthyVoters(seen) < 1 + quorumOf(voters.all - 1)) return makeError(ApiError::unhealthy);
    return {};
}

base::Status checkStrictPromote(const Membership& membership) {
    const Voters voters = votersOf(membership);
    if (voters.started + 1 < quorumOf(voters.all + 1)) return makeError(ApiError::memberNotEnoughStarted);
    return {};
}

base::Status checkCaughtUp(std::uint64_t leaderMatch, std::uint64_t learnerMatch) {
    if (static_cast<double>(learnerMatch) < static_cast<double>(leaderMatch) * kCaughtUpShare)
        return makeError(ApiError::learnerNotReady);
    return {};
}

base::Error removedAccordingToPeer(std::uint64_t self) {
    return {base::Errc::aborted, "this member (" + base::hexId(self) + ") " + std::string(telemetry::kRemovedText) +
                                     ", according to another member; its data directory cannot be used again"};
}

}  // namespace raftarium::node
