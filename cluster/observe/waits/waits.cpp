// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/waits/waits.h"

#include "cluster/common/telemetry/command_names.h"
#include "cluster/common/telemetry/compare_failed.h"
#include "cluster/observe/entry_fate.h"
#include "cluster/observe/keys_text.h"
#include "cluster/observe/open_call.h"

#include <algorithm>

namespace raftarium::observe {

std::vector<Event> Frame::eventsSince(TimeNs fromNs, KindSet kinds) const {
    constexpr std::size_t kMaxEventsVisited = 5000;
    std::vector<Event> events;
    history.visitBack(nowNs, kinds, kMaxEventsVisited, [&](const Event& event) {
        if (event.atNs >= fromNs) events.push_back(event);
        return event.atNs >= fromNs;
    });
    std::ranges::reverse(events);
    return events;
}

ClientPhase phaseOf(const ClientCall& call) {
    if (call.answeredNs == 0) return ClientPhase::waiting;
    if (call.error == telemetry::kCompareFailed || (call.error.empty() && call.phase != RequestPhase::failed))
        return ClientPhase::answered;
    return phaseAfterError(call.error).value_or(ClientPhase::disconnected);
}

ClientStatus unnamedClient(const ClusterState& state, const ClientCall& call) {
    constexpr std::uint64_t kMaxEntriesSearched = 64;
    ClientStatus client;
    client.node = call.node;
    client.verb = call.operation->kind == OperationKind::range ? ClientVerb::read : ClientVerb::write;
    client.phase = phaseOf(call);
    client.operation = *call.operation;
    client.sentNs = call.receivedNs;
    client.changedNs = std::max(call.receivedNs, call.answeredNs);
    client.revision = call.revision;
    client.error = call.error;
    client.findings.requestId = call.requestId;
    if ((client.phase != ClientPhase::waiting && !client.isUnanswered()) || needsNoEntry(client.operation))
        return client;
    for (const auto& [id, node] : state.nodes)
        for (std::uint64_t back = 0; back < std::min(node.log.lastIndex, kMaxEntriesSearched); ++back)
            if (const LogEntry* const entry = node.log.find(node.log.lastIndex - back);
                entry != nullptr && entry->requestId == call.requestId) {
                client.findings.entryIndex = entry->index;
                client.findings.entryTerm = entry->term;
                client.findings.fate = fateOf(state, entry->index, entry->term).value_or(EntryFate::open);
                return client;
            }
    return client;
}

base::TextValue readTarget(const ClientStatus& client) {
    if (client.operation.name.empty()) return keysText(client.operation);
    return base::Text{client.operation.name == telemetry::kTxnCommand ? RAFTARIUM_TEXT("Caption", "the store")
                                                                      : RAFTARIUM_TEXT("Caption", "the member list"),
                      {}};
}

base::TextValue clientName(const ClientStatus& client) {
    return client.name.empty() ? base::TextValue(base::Text{RAFTARIUM_TEXT("Caption", "Client"), {}}) : client.name;
}

std::optional<Wait> waitOf(const Frame& frame, const ClientStatus& client) {
    const NodeState* const node = frame.state.node(client.node);
    if (client.phase != ClientPhase::waiting || node == nullptr || node->process != ProcessState::running ||
        !node->has(Facet::rules))
        return std::nullopt;
    if (client.verb == ClientVerb::renew || (client.verb == ClientVerb::write && needsNoEntry(client.operation))) {
        if (client.operation.lease == 0) return Wait{{}, {RAFTARIUM_TEXT("Caption", "for the clock to run"), {}}};
        if (node->leader == 0) return Wait{{}, {RAFTARIUM_TEXT("Caption", "for a leader"), {}}};
        return Wait{{}, {RAFTARIUM_TEXT("Caption", "for {0} to confirm it leads"), {frame.state.nameOf(node->leader)}}};
    }
    if (client.verb == ClientVerb::write) return writeWait(frame, client);
    return client.verb == ClientVerb::read && !client.serializable ? readWait(frame, client) : std::nullopt;
}

}  // namespace raftarium::observe
