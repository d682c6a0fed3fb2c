// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/causes/evidence_end.h"

namespace raftarium::observe {

WhyStep onlyPolledStep(const ClusterState& state, NodeId node, TimeNs atNs) {
    const base::Text text{
        RAFTARIUM_TEXT("Why", "The evidence ends here. Polling {0} does not show its messages, votes or log"),
        {state.nameOf(node)}};
    return {{atNs, node, text, 0, {}}, {}};
}

std::optional<WhyStep> evidenceEndAt(const Event& event, const ClusterState& before) {
    const auto step = [&](base::TextTemplate text) {
        return WhyStep{{event.atNs, event.node, {text, {before.nameOf(event.node)}}, 0, refOf(event)}, {}};
    };
    const auto* const process = std::get_if<ProcessChanged>(&event.kind);
    if (process != nullptr && process->state == ProcessState::unreachable)
        return step(RAFTARIUM_TEXT(
            "Why", "The evidence ends here. Either {0} is down, or only the connection to it has failed"));
    const NodeState* const node = before.node(event.node);
    if (node == nullptr || event.source == Source::reported) return std::nullopt;
    if (!node->has(Facet::messages)) return onlyPolledStep(before, event.node, event.atNs);

    const auto* const role = std::get_if<RoleChanged>(&event.kind);
    const bool campaigns = role != nullptr && (role->role == Role::candidate || role->role == Role::preCandidate);
    if (campaigns && role->cause != RoleCause::preVoteWon && role->cause != RoleCause::transfer)
        return step(
            RAFTARIUM_TEXT("Why", "The evidence ends here. {0} runs etcd, which does not report its election timer"));
    const auto* const appended = std::get_if<LogAppended>(&event.kind);
    if (appended != nullptr && node->role == Role::leader && !appended->entries.empty() &&
        appended->entries.back().requestId != 0)
        return step(
            RAFTARIUM_TEXT("Why", "The evidence ends here. {0} runs etcd, which does not report client requests"));
    return std::nullopt;
}

}  // namespace raftarium::observe
