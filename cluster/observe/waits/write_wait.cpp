// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file follows a client's write from its node to the leader's log, and back.

#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/waits/waits.h"

#include <algorithm>

namespace raftarium::observe {

namespace write_wait {
namespace {

struct Forwarding {
    std::optional<Message> message;
    TimeNs sinceNs = 0;
    FlightEnd end = FlightEnd::flying;
};

Forwarding forwardingOf(const Frame& frame, const ClientStatus& client) {
    Forwarding found;
    bool isForwarded = false;
    const KindSet kinds = kindSet<ClientRequest, MessageSent, MessageReceived, MessageDropped, ProcessChanged>();
    for (const Event& event : frame.eventsSince(client.sentNs, kinds)) {
        if (const auto* const request = std::get_if<ClientRequest>(&event.kind)) {
            isForwarded = isForwarded || (request->requestId == client.findings.requestId &&
                                          request->phase == RequestPhase::forwarded);
        } else if (const auto* const sent = std::get_if<MessageSent>(&event.kind)) {
            if (isForwarded && !found.message && event.node == client.node &&
                sent->message.kind == MessageKind::proposal)
                found = {sent->message, event.atNs};
        } else if (const auto* const lost = std::get_if<MessageDropped>(&event.kind)) {
            if (found.message && found.end == FlightEnd::flying && lost->message.key == found.message->key)
                found = {found.message, event.atNs, FlightEnd::dropped};
        } else if (const auto* const process = std::get_if<ProcessChanged>(&event.kind)) {
            if (found.message && event.node == found.message->to &&
                (process->state == ProcessState::stopped || process->state == ProcessState::starting))
                found = {found.message, 0, FlightEnd::dropped};
        } else if (found.message && std::get<MessageReceived>(event.kind).message.key == found.message->key) {
            found = {found.message, event.atNs, FlightEnd::received};
        }
    }
    return found;
}

std::optional<Wait> withoutEntry(const Frame& frame, const ClientStatus& client, const NodeState& node) {
    const base::TextValue write = captions::writeText(client.operation);
    const Forwarding forwarding = forwardingOf(frame, client);
    // Another program may have given up unseen, so no caption says that it waits.
    const auto ifNamed = [&client](TimeNs sinceNs) { return client.name.empty() ? 0 : sinceNs; };
    const NodeState* const holder = !forwarding.message                     ? &node
                                    : forwarding.end == FlightEnd::received ? frame.state.node(forwarding.message->to)
                                                                            : nullptr;
    if (holder != nullptr && captions::isRunning(holder) && transfereeOf(*holder) != 0) {
        const std::string target = frame.state.nameOf(transfereeOf(*holder));
        return Wait{{RAFTARIUM_TEXT("Caption",
                                    "{0} is handing over leadership to {1}, so {2}'s write waits until that has ended"),
                     {holder->name, target, clientName(client)}},
                    {RAFTARIUM_TEXT("Caption", "for the transfer to {0}"), {target}},
                    ifNamed(std::max(forwarding.sinceNs, client.changedNs))};
    }
    if (!forwarding.message) {
        if (node.leader != 0) return std::nullopt;
        return Wait{{RAFTARIUM_TEXT("Caption", "{0} has no leader, so {1}'s write waits there"),
                     {node.name, clientName(client)}},
                    {RAFTARIUM_TEXT("Caption", "for a leader"), {}},
                    ifNamed(client.changedNs)};
    }
    const std::string leader = frame.state.nameOf(forwarding.message->to);
    const base::Text lost{RAFTARIUM_TEXT("Caption", "request lost, no retry"), {}};
    // No event reports the loss of a message to a node that is down.
    if (const NodeState* const target = frame.state.node(forwarding.message->to);
        forwarding.end == FlightEnd::flying && target != nullptr && target->process == ProcessState::stopped)
        return Wait{
            {RAFTARIUM_TEXT(
                 "Caption",
                 "{0} does not know that {2} is down, and forwards {1} to it. {0} never sends that request again, "
                 "not even to a new leader, because it could then be applied twice"),
             {node.name, write, leader}},
            lost,
            forwarding.sinceNs,
            0,
            true};
    if (forwarding.end == FlightEnd::flying)
        return Wait{{RAFTARIUM_TEXT("Caption", "Only a leader can append entries, so {0} forwards {1} to {2}"),
                     {node.name, write, leader}},
                    {RAFTARIUM_TEXT("Caption", "forwarded to {0}"), {leader}},
                    forwarding.sinceNs};
    if (forwarding.end == FlightEnd::received)
        return Wait{{}, {RAFTARIUM_TEXT("Caption", "{0} has not appended it"), {leader}}};
    return Wait{{RAFTARIUM_TEXT("Caption",
                                "The forwarded request with {1} is lost. {0} never sends it again, because it could "
                                "then be applied twice, so {2} waits for a timeout"),
                 {node.name, write, clientName(client)}},
                lost,
                ifNamed(forwarding.sinceNs),
                0,
                true};
}

// The entry of another program's membership change lacks the request's ID, so it is found by its content.
Wait ofMemberChange(const Frame& frame, const ClientStatus& client, const NodeState& node) {
    const NodeState* const leader = frame.state.node(node.leader);
    if (leader == nullptr) return {{}, {RAFTARIUM_TEXT("Caption", "for a leader"), {}}};
    const auto isOwn = [&wanted = client.operation](const LogEntry& entry) {
        const Operation& change = *entry.operation;
        return wanted.member != 0 ? isMemberChange(change.kind) && change.member == wanted.member
                                  : change.kind == OperationKind::addMember || change.kind == OperationKind::addLearner;
    };
    // The leader tests each change as it arrives. A promotion does not reach it as a message of Raft.
    const auto isFromClient = [&client](const Event& event) {
        return client.operation.kind == OperationKind::promoteMember ||
               (event.cause.isMessage() ? event.cause.message().sender : event.node) == client.node;
    };
    bool isTested = false, isRejected = false;
    for (const Event& event : frame.eventsSince(client.sentNs, kindSet<LogAppended, RuleFired>())) {
        if (const auto* const fired = std::get_if<RuleFired>(&event.kind)) {
            if (isTested || fired->rule != Rule::oneChangeAtATime || fired->values.size() < 2 || !isFromClient(event))
                continue;
            isTested = true;
            isRejected = fired->values[0] > fired->values[1];
            continue;
        }
        for (const LogEntry& entry : std::get<LogAppended>(event.kind).entries)
            if (isOwn(entry) && isTested && !isRejected)
                return {{},
                        entry.index > leader->log.commitIndex
                            ? base::Text{RAFTARIUM_TEXT("Caption", "for #{0} to commit"), {entry.index}}
                            : base::Text{RAFTARIUM_TEXT("Caption", "for {0} to apply #{1}"), {node.name, entry.index}}};
    }
    if (isRejected) return {{}, {RAFTARIUM_TEXT("Caption", "replaced by a no-op"), {}}, 0, 0, true};
    if (const NodeId target = transfereeOf(*leader); target != 0)
        return {{}, {RAFTARIUM_TEXT("Caption", "for the transfer to {0}"), {frame.state.nameOf(target)}}};
    return {{},
            {leader == &node ? RAFTARIUM_TEXT("Caption", "{0} has not appended it")
                             : RAFTARIUM_TEXT("Caption", "forwarded to {0}"),
             {leader->name}}};
}

}  // namespace
}  // namespace write_wait

std::optional<Wait> writeWait(const Frame& frame, const ClientStatus& client) {
    const NodeState& node = *frame.state.node(client.node);
    const std::uint64_t index = client.findings.entryIndex;
    if (client.name.empty() && isMemberChange(client.operation.kind))
        return write_wait::ofMemberChange(frame, client, node);
    if (index == 0) return write_wait::withoutEntry(frame, client, node);
    if (client.findings.fate == EntryFate::committed && client.operation.kind == OperationKind::compact &&
        node.log.appliedIndex >= index)
        return Wait{{}, {RAFTARIUM_TEXT("Ring", "for the cleanup"), {}}};
    if (client.findings.fate == EntryFate::committed)
        return Wait{{}, {RAFTARIUM_TEXT("Caption", "for {0} to apply #{1}"), {node.name, index}}};
    const auto hasEntry = [&](const auto& one) { return one.second.log.termAt(index) == client.findings.entryTerm; };
    if (std::ranges::none_of(frame.state.nodes, hasEntry))
        return Wait{{}, {RAFTARIUM_TEXT("Caption", "its entry is in no log"), {}}};
    if (client.findings.fate == EntryFate::open) return Wait{{}, {RAFTARIUM_TEXT("Caption", "for a majority"), {}}};
    return Wait{{}, {RAFTARIUM_TEXT("Caption", "its entry cannot commit"), {}}};
}

}  // namespace raftarium::observe
