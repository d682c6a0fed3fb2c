// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These are the parts from which CaptionChecker's rules are built. They use nothing of the code that writes captions.
#pragma once

#include "cluster/common/telemetry/operation_text.h"
#include "cluster/observe/cluster_state.h"

#include <QRegularExpression>

#include <algorithm>
#include <functional>

namespace raftarium::e2e::caption_checker {

using observe::ClientPhase;
using observe::ClientStatus;
using observe::NodeState;
using observe::ProcessState;
using observe::Role;
using Nodes = std::vector<const NodeState*>;

// Claim gives access to the parts of a sentence, and to the facts that they are about.
struct Claim {
    const observe::ClusterState& state;
    QRegularExpressionMatch match;

    QString text(int part) const { return match.captured(part); }
    std::uint64_t number(int part) const { return text(part).toULongLong(); }
    Nodes nodesIn(const QString& list) const {
        static const NodeState kNobody;
        static const QRegularExpression kName(R"(n\d+)");
        Nodes found;
        for (const auto& name : kName.globalMatch(list)) {
            // A wiped node has the name of the member that it replaces.
            const NodeState* named = &kNobody;
            for (const auto& [id, node] : state.nodes)
                if (node.name == name.captured().toStdString() && (named == &kNobody || named->left)) named = &node;
            found.push_back(named);
        }
        return found;
    }
    const NodeState& node(int part) const { return *nodesIn(text(part)).at(0); }
    bool all(int part, const std::function<bool(const NodeState&)>& test) const {
        return std::ranges::all_of(nodesIn(text(part)), [&test](const NodeState* one) { return test(*one); });
    }
    std::uint64_t voters(const std::function<bool(const NodeState&)>& test) const {
        return static_cast<std::uint64_t>(std::ranges::count_if(
            state.configuration.voters, [&](auto id) { return state.node(id) != nullptr && test(*state.node(id)); }));
    }
    std::uint64_t majority() const { return state.configuration.voters.size() / 2 + 1; }
    const ClientStatus& client(int part) const {
        static const ClientStatus kNobody;
        // The tests run one other program at a time.
        if (text(part) == "Client") {
            static ClientStatus other;
            other = {};
            for (const auto& [id, call] : state.calls)
                if (!call.named && call.receivedNs > other.sentNs &&
                    (call.operation->kind == observe::OperationKind::range || call.operation->name == "move-leader")) {
                    other.sentNs = call.receivedNs;
                    other.node = call.node;
                    other.verb = observe::ClientVerb::read;
                    other.error = call.error;
                    other.phase = call.answeredNs == 0 ? ClientPhase::waiting
                                  : call.error.empty()
                                      ? ClientPhase::answered
                                      : telemetry::phaseAfterError(call.error).value_or(ClientPhase::disconnected);
                }
            return other;
        }
        const auto found = std::ranges::find(state.clients, text(part).toStdString(), &ClientStatus::name);
        return found == state.clients.end() ? kNobody : *found;
    }
    bool isAt(int clientPart, int nodePart) const {
        return state.nameOf(client(clientPart).node) == text(nodePart).toStdString();
    }
};

inline bool runs(const NodeState& node) { return node.process == ProcessState::running; }
inline bool isDown(const NodeState& node) { return node.process == ProcessState::stopped; }
inline bool leads(const NodeState& node) { return runs(node) && node.role == Role::leader; }

inline bool says(const observe::BasicOperation& put, const QString& write) {
    return write.endsWith(QString::fromStdString(put.key + " = " + put.value));
}

inline bool says(const observe::Operation& operation, const QString& write) {
    if (operation.kind == observe::OperationKind::deleteRange)
        return write == QString::fromStdString("the deletion of " + operation.key);
    if (operation.kind == observe::OperationKind::leaseGrant)
        return write == QString("the grant of a lease of %1 s").arg(operation.number);
    if (telemetry::isMemberChange(operation.kind)) return write == "a membership change";
    if (operation.kind == observe::OperationKind::noop) return write == "the no-op";
    if (operation.kind == observe::OperationKind::publish) return write == "a member's publish entry";
    if (operation.kind == observe::OperationKind::leaseRevoke) return write == "a lease's revocation";
    if (!telemetry::changesKeys(operation.kind)) return write.toStdString() == telemetry::summaryOf(operation);
    const auto& puts = operation.transaction->success;
    return says(puts.empty() ? static_cast<const observe::BasicOperation&>(operation) : puts.front(), write);
}

inline bool has(const NodeState& node, const QString& write, std::uint64_t index) {
    static const QRegularExpression kBatch("^the batch that ends with ");
    const observe::LogEntry* entry = node.log.find(index);
    return entry != nullptr && says(*entry->operation, QString(write).remove(kBatch));
}

// Tests the node's uncommitted entries that have this write.
inline bool anyWaiting(const NodeState& node, const QString& write, const std::function<bool(std::uint64_t)>& test) {
    for (std::uint64_t index = node.log.commitIndex + 1; index <= node.log.lastIndex; ++index)
        if (has(node, write, index) && test(index)) return true;
    return false;
}

inline bool hasAcknowledged(const NodeState& node, const NodeState& leader, std::uint64_t index) {
    if (&node == &leader) return leader.log.durableIndex >= index;
    return std::ranges::any_of(leader.progress,
                               [&](const auto& one) { return one.peer == node.id && one.match >= index; });
}

// Either end may apply a link's faults.
inline bool anyEnd(const NodeState& from, const NodeState& to,
                   const std::function<bool(const observe::LinkFaults&)>& test) {
    return (from.faults.contains(to.id) && test(from.faults.at(to.id))) ||
           (to.inboundFaults.contains(from.id) && test(to.inboundFaults.at(from.id)));
}

inline bool isBlocked(const NodeState& from, const NodeState& to) {
    return anyEnd(from, to, [](const auto& link) { return link.cut || link.hold || link.dropShare >= 1; });
}

inline bool allPairs(const Nodes& senders, const Nodes& receivers,
                     const std::function<bool(const NodeState&, const NodeState&)>& test) {
    return std::ranges::all_of(senders, [&](const NodeState* from) {
        return std::ranges::all_of(receivers, [&](const NodeState* to) {
            return from == to || (!runs(*from) && !runs(*to)) || test(*from, *to);
        });
    });
}

inline Nodes everyone(const Claim& c) {
    Nodes nodes;
    for (const auto& [id, node] : c.state.nodes)
        if (!node.left) nodes.push_back(&node);
    return nodes;
}

inline bool reachesMajority(const Claim& c, const NodeState& node, bool inItsTerm) {
    return runs(node) && c.voters([&](const NodeState& peer) {
        return runs(peer) && (!inItsTerm || peer.term <= node.term) &&
               (&peer == &node || (!isBlocked(node, peer) && !isBlocked(peer, node)));
    }) >= c.majority();
}

inline bool anyReachesMajority(const Claim& c) {
    return c.voters([&c](const NodeState& node) { return reachesMajority(c, node, false); }) > 0;
}

inline bool campaigns(const NodeState& node, bool preVote, std::uint64_t term) {
    return runs(node) && node.role == (preVote ? Role::preCandidate : Role::candidate) &&
           node.term + (preVote ? 1 : 0) == term;
}

inline bool believesInLock(const ClientStatus& client) {
    return client.verb == observe::ClientVerb::lock && client.revision != 0 && client.phase != ClientPhase::rejected;
}

inline bool holdsLock(const Claim& c, int part) {
    const ClientStatus& holder = c.client(part);
    return believesInLock(holder) && std::ranges::none_of(c.state.clients, [&holder](const ClientStatus& other) {
               return other.verb == observe::ClientVerb::lock && other.revision > holder.revision;
           });
}

struct Rule {
    // In the pattern, N is a node, L a list of nodes, C a client, W any text, and # a number. Each is a part.
    Rule(QString pattern, std::function<bool(const Claim&)> test) : isTrue(std::move(test)) {
        for (const auto& [mark, part] : {std::pair(R"(\bN\b)", R"((n\d+))"),
                                         {R"(\bL\b)", R"((n\d+(?:(?:, | and )n\d+)*))"},
                                         {R"(\bC\b)", R"((\w+))"},
                                         {R"(\bW\b)", "(.+?)"},
                                         {"#", R"((\d+))"}})
            pattern.replace(QRegularExpression(mark), part);
        expression.setPattern(QRegularExpression::anchoredPattern(pattern));
    }
    QRegularExpression expression;
    std::function<bool(const Claim&)> isTrue;
};

using In = const Claim&;

std::vector<Rule> decisionRules();  // caption_decision_rules.cpp
std::vector<Rule> waitRules();      // caption_wait_rules.cpp

}  // namespace raftarium::e2e::caption_checker
