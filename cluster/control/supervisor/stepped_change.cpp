// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/stepped_change.h"

#include "cluster/common/base/api_error.h"
#include "cluster/common/base/rng.h"

#include <algorithm>

namespace raftarium::control {

namespace stepped_change {
namespace {

using Kind = client::MemberChange::Kind;

// This leaves time to elect another leader, which may still commit the change.
constexpr base::Nanoseconds kResultTimeoutNs = 20 * base::kSecond;

const telemetry::Member* findMember(const client::ControlState& state, std::uint64_t id) {
    const auto found = std::ranges::find(state.members, id, &telemetry::Member::id);
    return found == state.members.end() ? nullptr : &*found;
}

bool isApplied(const client::MemberChange& change, const client::ControlState& state) {
    const telemetry::Member* const member = findMember(state, change.id);
    if (change.kind == Kind::remove) return member == nullptr;
    if (member == nullptr) return false;
    return change.kind == Kind::promote ? !member->learner : member->peerUrls == std::vector{change.peerUrl};
}

}  // namespace
}  // namespace stepped_change

base::Error noMemberIsRunning() {
    return base::sayError(
        base::Errc::unavailable,
        {RAFTARIUM_TEXT("Control",
                        "cannot change the membership because no member is running: start the cluster first"),
         {}});
}

bool mayBeLagging(const base::Error& error) { return base::isApiError(error, base::ApiError::memberNotFound); }

client::ControlClient& SteppedChange::controlOf(const NodeEntry& node) {
    std::unique_ptr<client::ControlClient>& control = m_controls[{node.spec.name, node.starts}];
    if (!control) control = m_access.control("unix:" + node.spec.adminSocket);
    return *control;
}

std::vector<SteppedChange::Voter> SteppedChange::runningVoters() {
    std::vector<Voter> voters;
    for (const NodeEntry& node : m_table.nodes()) {
        if (node.removed || !node.servesControl() || node.spec.name == m_without) continue;
        auto state = controlOf(node).state();
        const telemetry::Member* const self = state ? stepped_change::findMember(*state, node.spec.id) : nullptr;
        if (self != nullptr && !self->learner) voters.push_back({node, std::move(*state)});
    }
    // An isolated node may still believe that it leads, so the one that most nodes follow comes first.
    std::map<std::uint64_t, int> followers;
    for (const Voter& voter : voters) ++followers[voter.state.leader];
    std::ranges::stable_sort(voters, std::greater(), [&](const Voter& voter) { return followers[voter.node.spec.id]; });
    return voters;
}

// Without a majority, the request is sent anyway, because the node's error says more than a long wait would.
bool SteppedChange::expectsElection(const Voter& voter) const {
    const std::vector<NodeEntry> nodes = m_table.nodes();
    const auto isRunning = [&nodes](std::uint64_t id) {
        return std::ranges::any_of(
            nodes, [id](const NodeEntry& node) { return !node.removed && node.spec.id == id && node.servesControl(); });
    };
    int margin = 0;  // of the running voters over the others
    for (const telemetry::Member& member : voter.state.members)
        if (!member.learner) margin += isRunning(member.id) ? 1 : -1;
    return margin > 0 && !isRunning(voter.state.leader);
}

base::Result<bool> SteppedChange::isLearner(const NodeSpec& node) {
    const std::vector<Voter> voters = runningVoters();
    if (voters.empty()) return noMemberIsRunning();
    return isLearnerAmong(voters.front().state.members, node);
}

base::Result<std::uint64_t> SteppedChange::make(SteppedTask& task, client::MemberChange change) {
    const clock::ClusterClock& clock = *m_table.clock();
    const std::vector<Voter> voters = runningVoters();
    if (voters.empty()) return noMemberIsRunning();
    if (m_newId == 0) m_newId = base::Rng(clock.file()->seed + static_cast<std::uint64_t>(clock.timerNow())).next();
    if (change.id == 0) change.id = m_newId;
    const Voter& first = voters.front();
    if (m_mayHaveEntry && stepped_change::isApplied(change, first.state)) return change.id;
    if (const telemetry::Member* const earlier = findAddedEarlier(change, first.state.members, m_table.spec())) {
        if (earlier->learner == addsLearner(change)) return earlier->id;
        auto removed =
            SteppedChange(m_table, m_access, m_without).make(task, {stepped_change::Kind::remove, earlier->id});
        if (!removed) return removed;
    }
    const bool needsLeader = change.kind == stepped_change::Kind::promote && first.state.leader != first.node.spec.id;
    if (needsLeader || expectsElection(first)) return base::makeError(base::ApiError::noLeader);
    base::Status status;
    for (const Voter& voter : voters) {
        status = send(task, change, voter.node, voters);
        if (status) return change.id;
        if (!mayBeLagging(status.error()) || change.kind == stepped_change::Kind::promote) break;
    }
    return status.error();
}

base::Status SteppedChange::send(SteppedTask& task, const client::MemberChange& change, const NodeEntry& receiver,
                                 const std::vector<Voter>& before) {
    using namespace stepped_change;
    if (const auto begun = controlOf(receiver).beginChange(change); !begun) return begun.error();

    // The receiver may die or lose its leadership, and another node may apply the change all the same. A lagging node
    // that has never known the member says nothing about its removal.
    std::optional<base::Status> result;
    const auto hasApplied = [&](const Voter& voter) {
        return isApplied(change, voter.state) && std::ranges::any_of(before, [&](const Voter& earlier) {
                   return earlier.node.spec.id == voter.node.spec.id && !isApplied(change, earlier.state);
               });
    };
    bool hasNewLeader = false;
    const auto hasResult = [&] {
        for (const Voter& voter : runningVoters()) {
            const bool isReceiver = voter.node.spec.id == receiver.spec.id && voter.node.starts == receiver.starts;
            if (isReceiver && voter.state.changeResult) result = voter.state.changeResult;
            if (voter.state.leader == voter.node.spec.id && before.front().state.leader != voter.state.leader)
                hasNewLeader = true;
            if (hasApplied(voter)) result = base::Status();
            if (result && *result) break;
        }
        return result.has_value();
    };
    const clock::ClusterClock& clock = *m_table.clock();
    base::Status waited = task.await([&] { return hasResult() || hasNewLeader; }, clock.timerNow() + kResultTimeoutNs);
    if (waited && !result && hasNewLeader) {
        // The new leader commits the entry soon if it has it, and never otherwise.
        waited = task.await(hasResult, clock.timerNow() + m_table.spec().timing.electionMs * base::kMillisecond);
        m_mayHaveEntry = true;
        if (!result) result = base::makeError(base::ApiError::noLeader);
    }
    return waited ? result.value_or(base::makeError(base::ApiError::timeout)) : waited;
}

}  // namespace raftarium::control
