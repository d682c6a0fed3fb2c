// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/stage/shown_calls.h"

#include "cluster/observe/open_call.h"

namespace raftarium::gui {

namespace {
constexpr int kCallsLookedAt = 3000;
constexpr observe::TimeNs kAnswerShownNs = 2'500'000'000;
constexpr observe::TimeNs kServerPatienceNs =
    5'000'000'000;  // and two election timeouts, then it gives up as etcd does

// A call whose answer was not reported, because its client or the member is gone, or under load.
bool isOver(const observe::ClusterState& state, const observe::ClientCall& call, observe::TimeNs now) {
    const observe::NodeState* node = state.node(call.node);
    if (!node || node->process == observe::ProcessState::stopped) return true;
    if (observe::awaitsCommit(state, call)) return false;
    const observe::TimeNs waitedNs = now - call.receivedNs;
    if (call.index > 0 && call.index <= node->log.appliedIndex && waitedNs > kAnswerShownNs) return true;
    return waitedNs > kServerPatienceNs + 2 * node->pace.tickNs * node->pace.electionTicks;
}
}  // namespace

ShownCalls callsShown(const observe::ClusterState& state, observe::TimeNs now) {
    ShownCalls shown;
    int looked = 0;
    for (auto call = state.calls.rbegin(); call != state.calls.rend() && looked < kCallsLookedAt; ++call, ++looked) {
        const observe::ClientCall& one = call->second;
        if (one.receivedNs > now || one.operation->kind == telemetry::OperationKind::none) continue;
        if (one.answeredNs > 0 ? now - one.answeredNs > kAnswerShownNs : isOver(state, one, now)) continue;
        ShownCall& there = shown[one.node];
        if (there.call) ++there.others;
        if (!there.call || one.receivedNs > there.call->receivedNs) there.call = &one;
    }
    return shown;
}

}  // namespace raftarium::gui
