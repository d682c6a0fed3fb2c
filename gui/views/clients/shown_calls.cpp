// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/clients/shown_calls.h"

#include "cluster/common/base/api_error.h"
#include "cluster/common/telemetry/command_names.h"
#include "cluster/observe/open_call.h"
#include "cluster/observe/store_comparison.h"

#include <map>

namespace raftarium::gui {

namespace {
constexpr int kCallsLookedAt = 3000;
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

// The node's report of a read or a renewal has the result.
static bool hasOwnReport(const observe::ClientCall& call) {
    const observe::Operation& operation = *call.operation;
    return observe::needsNoEntry(operation) &&
           (operation.name.empty() || operation.name == telemetry::kKeepAliveCommand) &&
           (call.phase == observe::RequestPhase::answered ||
            base::apiErrorNamed(call.error) == base::ApiError::compacted);
}

ShownCalls callsShown(const observe::ClusterState& state, observe::TimeNs now) {
    ShownCalls shown;
    int looked = 0;
    for (auto call = state.calls.rbegin(); call != state.calls.rend() && looked < kCallsLookedAt; ++call, ++looked) {
        const observe::ClientCall& one = call->second;
        if (!observe::isFromOtherProgram(one) || one.receivedNs > now || hasOwnReport(one)) continue;
        if (one.answeredNs > 0 ? now - one.answeredNs > kAnswerShownNs : isOver(state, one, now)) continue;
        shown.push_back(&one);
    }
    return shown;
}

const observe::ClientCall* LastCall::at(observe::History& history, observe::TimeNs now) {
    constexpr std::size_t kMaxRequests = 64, kMaxEventsVisited = 5000;
    std::map<std::uint64_t, observe::TimeNs> lastEvents;  // by request
    observe::TimeNs lastActionNs = 0;
    std::optional<std::uint64_t> found;
    int visited = 0;
    const auto kinds = observe::kindSet<observe::ClientRequest, observe::ActionTaken>();
    history.visitBack(now, kinds, kMaxEventsVisited, [&](const observe::Event& event) {
        const auto* request = std::get_if<observe::ClientRequest>(&event.kind);
        // Commands that follow the response within moments belong to the same step.
        const bool isOlder = lastEvents.empty() && lastActionNs - event.atNs > kAnswerShownNs;
        if (isOlder || ++visited > kCallsLookedAt) return false;
        if (!request) {
            if (!observe::hashGapIn(std::get<observe::ActionTaken>(event.kind)))
                lastActionNs = std::max(lastActionNs, event.atNs);
            return true;
        }
        lastEvents.try_emplace(request->requestId, event.atNs);
        if (observe::isShownRequest(request->operation->kind) && !observe::needsNoEntry(*request->operation))
            found = request->requestId;
        return !found && lastEvents.size() < kMaxRequests;
    });
    if (!found || lastActionNs - lastEvents[*found] > kAnswerShownNs) return nullptr;
    if (m_call.requestId != *found || m_lastEventNs != lastEvents[*found]) {
        m_lastEventNs = lastEvents[*found];
        const auto& calls = history.seek(m_lastEventNs).calls;
        const auto call = calls.find(*found);
        m_call = call == calls.end() ? observe::ClientCall() : call->second;
        m_call.requestId = *found;
    }
    return m_call.answeredNs > 0 && !m_call.named ? &m_call : nullptr;
}

}  // namespace raftarium::gui
