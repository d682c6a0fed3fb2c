// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file follows a linearizable read through its ReadIndex round (section 6.4 of the Raft thesis).

#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/caption/user_inputs.h"
#include "cluster/observe/feed/message_names.h"
#include "cluster/observe/waits/waits.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>

namespace raftarium::observe {

namespace read_wait {
namespace {

enum class Stage : std::uint8_t { queued, requested, lost, postponed, confirming, confirmed, known };

// A node has one round at a time, and a read joins the first that begins after it has arrived.
class Round {
public:
    Round(const Frame& frame, const ClientStatus& client) : m_node(client.node) {
        const KindSet kinds = kindSet<MessageSent, MessageReceived, MessageDropped, RuleFired, CommitAdvanced>();
        for (const Event& event : frame.eventsSince(client.sentNs, kinds))
            if (stage != Stage::known)
                std::visit([this, &event](const auto& kind) { this->take(event, kind); }, event.kind);
    }

    Stage stage = Stage::queued;
    TimeNs sinceNs = 0;
    NodeId leader = 0;
    std::uint64_t index = 0;
    int attempts = 0, heartbeatRounds = 0;
    Message message;                    // the request to the leader, or its response
    std::set<NodeId> replied, counted;  // the followers that have confirmed the leader, and those that it has heard

private:
    void enter(Stage next, const Event& event) {
        // A commit releases all postponed requests at once.
        if (next == Stage::confirming && (stage != next || event.atNs - sinceNs > captions::kMomentNs))
            ++heartbeatRounds;
        stage = next;
        sinceNs = event.atNs;
    }

    void begin(NodeId asked) {
        leader = asked;
        ++attempts;
        replied = counted = {};
        m_confirmations.clear();
    }

    void take(const Event& event, const MessageSent& sent) {
        const Message& one = sent.message;
        if (one.kind == MessageKind::readIndex && event.node == m_node) {
            begin(one.to);
            message = one;
            enter(Stage::requested, event);
        } else if (one.kind == MessageKind::readIndexAnswer && one.to == m_node && stage != Stage::queued) {
            message = one;
            leader = one.from;
            index = one.index;
            heartbeatRounds = 0;
            m_responses.insert(one.key);
            enter(Stage::confirmed, event);
        } else if (stage == Stage::confirming && one.confirmsRead &&
                   (one.from == leader || replied.contains(one.from))) {
            m_confirmations.insert(one.key);
        }
    }

    void take(const Event& event, const MessageReceived& received) {
        const Message& one = received.message;
        if (m_responses.contains(one.key)) {
            index = one.index;
            return enter(Stage::known, event);
        }
        if (stage != Stage::confirming || !m_confirmations.contains(one.key)) return;
        if (one.from == leader ? replied.insert(one.to).second && counted.empty() : counted.insert(one.from).second)
            sinceNs = event.atNs;
    }

    void take(const Event& event, const MessageDropped& dropped) {
        if (dropped.message.key == message.key) enter(Stage::lost, event);
    }

    void take(const Event& event, const RuleFired& fired) {
        if (fired.rule == Rule::readIndexConfirmed && event.node == m_node && !counted.empty())
            return enter(Stage::known, event);
        if (fired.rule != Rule::readNeedsOwnTerm || fired.values.size() < 3) return;
        if (event.cause.isMessage() ? event.cause.message() != message.key : event.node != m_node) return;
        if (event.node == m_node) begin(m_node);
        index = fired.values[0];
        enter(fired.values[1] == fired.values[2] ? Stage::confirming : Stage::postponed, event);
    }

    void take(const Event& event, const CommitAdvanced& commit) {
        if (stage != Stage::postponed || event.node != leader) return;
        index = commit.index;
        enter(Stage::confirming, event);
    }

    template <typename Other>
    void take(const Event&, const Other&) {}

    NodeId m_node;
    std::set<MessageKey> m_confirmations;  // the round's heartbeats, and the responses to them
    std::set<MessageKey> m_responses;      // with the read index; a slow one still counts after a retry
};

bool startsRound(const Event& event) {
    if (const auto* const sent = std::get_if<MessageSent>(&event.kind))
        return sent->message.kind == MessageKind::readIndex;
    const auto* const fired = std::get_if<RuleFired>(&event.kind);
    return fired != nullptr && fired->rule == Rule::readNeedsOwnTerm && !event.cause.isMessage();
}

// A read starts a round as it arrives, unless an earlier round is still open.
bool hasOpenRound(const Frame& frame, const NodeState& node, TimeNs beforeNs) {
    ClientStatus earlier;
    earlier.node = node.id;
    const TimeNs retryNs = node.pace.tickNs * node.pace.electionTicks;
    for (const Event& event : frame.eventsSince(beforeNs - 2 * retryNs, kindSet<MessageSent, RuleFired>()))
        if (event.node == node.id && startsRound(event)) earlier.sentNs = event.atNs;
    return earlier.sentNs != 0 && node.configuration.voters.size() > 1 && Round(frame, earlier).stage != Stage::known;
}

Wait whileConfirming(const ClusterState& state, const ClientStatus& client, const Round& round) {
    const NodeState* const leader = state.node(round.leader);
    if (leader == nullptr || !captions::isLeader(leader)) return {{}, {RAFTARIUM_TEXT("Caption", "for a leader"), {}}};
    const std::vector<NodeId>& voters = leader->configuration.voters;
    std::vector<NodeId> replied;
    std::size_t count = 1;
    for (const NodeId id : voters) {
        if (round.replied.contains(id) && state.node(id) != nullptr && state.node(id)->term == leader->term)
            replied.push_back(id);
        count += round.counted.count(id);
    }
    const std::size_t needed = voters.size() / 2 + 1;
    Wait wait{{}, {RAFTARIUM_TEXT("Caption", "read index {0} unconfirmed"), {round.index}}, round.sinceNs, round.index};
    if (count >= needed)
        wait = {{}, {RAFTARIUM_TEXT("Caption", "read index {0} confirmed"), {round.index}}, 0, round.index};
    else if (count > 1)
        wait.sentence = {RAFTARIUM_TEXT("Caption", "{0} has {1} of the {2} confirmations that it needs for {3}'s read"),
                         {leader->name, count, needed, clientName(client)}};
    else if (!replied.empty())
        wait.sentence = {
            replied.size() == 1
                ? RAFTARIUM_TEXT(
                      "Caption",
                      "{0} confirms for {2}'s read that {1} is still the leader, but {1} has not heard back yet")
                : RAFTARIUM_TEXT(
                      "Caption",
                      "{0} confirm for {2}'s read that {1} is still the leader, but {1} has not heard back yet"),
            {captions::nameList(state, replied), leader->name, clientName(client)}};
    else if (round.heartbeatRounds > 1)
        wait.sentence = {RAFTARIUM_TEXT("Caption",
                                        "No majority has confirmed the leader for {0}'s read, so {1} sends heartbeats "
                                        "again. A newer leader is ruled out only in this way"),
                         {clientName(client), leader->name}};
    else
        wait.sentence = {RAFTARIUM_TEXT("Caption",
                                        "{0}'s read of {1} is linearizable, so {2} waits until a majority confirms the "
                                        "leader. The read index is its commit index, {3}"),
                         {clientName(client), readTarget(client), leader->name, round.index}};
    return wait;
}

}  // namespace
}  // namespace read_wait

std::optional<Wait> readWait(const Frame& frame, const ClientStatus& client) {
    using read_wait::Stage;
    const read_wait::Round round(frame, client);
    const NodeState& node = *frame.state.node(client.node);
    const std::string leader = frame.state.nameOf(round.leader);
    const base::Text forIndex{RAFTARIUM_TEXT("Caption", "for {0}'s read index"), {leader}};
    switch (round.stage) {
        case Stage::queued:
            if (node.leader != 0 && !read_wait::hasOpenRound(frame, node, client.sentNs))
                return Wait{{}, {RAFTARIUM_TEXT("Caption", "for {0} to respond"), {node.name}}};
            if (node.leader != 0) return Wait{{}, {RAFTARIUM_TEXT("Caption", "for the next ReadIndex round"), {}}};
            return Wait{{RAFTARIUM_TEXT("Caption", "{0} has no leader, so {1}'s read of {2} waits there"),
                         {node.name, clientName(client), readTarget(client)}},
                        {RAFTARIUM_TEXT("Caption", "for a leader"), {}},
                        client.changedNs};
        case Stage::requested:
            return Wait{
                {round.attempts > 1
                     ? RAFTARIUM_TEXT("Caption",
                                      "{1} still has no read index for {0}'s read, so it sends {2} the request again")
                     : RAFTARIUM_TEXT("Caption",
                                      "{0}'s read is linearizable, and {1} may be behind, so it sends {2} a request "
                                      "for a read index"),
                 {clientName(client), node.name, leader}},
                forIndex,
                round.sinceNs};
        case Stage::lost:
            return Wait{
                {RAFTARIUM_TEXT(
                     "Caption",
                     "The {0} for {1}'s read is lost, so {2} cannot tell whether its data is current, and will retry"),
                 {nameOf(round.message), clientName(client), node.name}},
                {RAFTARIUM_TEXT("Caption", "for {0} to retry"), {node.name}},
                round.sinceNs};
        case Stage::postponed:
            return Wait{{}, {RAFTARIUM_TEXT("Caption", "for {0}'s first commit"), {leader}}};
        case Stage::confirming:
            return read_wait::whileConfirming(frame.state, client, round);
        case Stage::confirmed:
            return Wait{{RAFTARIUM_TEXT(
                             "Caption",
                             "A majority has confirmed the leader, so {0} sends {1} the read index {2} for {3}'s read"),
                         {leader, node.name, round.index, clientName(client)}},
                        forIndex,
                        round.sinceNs,
                        round.index};
        case Stage::known:
            break;
    }
    Wait wait{
        {RAFTARIUM_TEXT(
             "Caption",
             "{0} has applied only the entries up to {1}, so {2}'s read waits until it has applied the read index {3}"),
         {node.name, node.log.appliedIndex, clientName(client), round.index}},
        {RAFTARIUM_TEXT("Caption", "for {0} to apply #{1}"), {node.name, round.index}},
        node.log.appliedIndex < round.index ? round.sinceNs : 0,
        round.index};
    if (node.disk.syncDelayNs > 0 && node.log.durableIndex < round.index && node.log.commitIndex >= round.index)
        wait.sentence = {
            captions::kTwoSentences,
            {wait.sentence,
             base::Text{RAFTARIUM_TEXT("Caption", "Its disk delays that, because it applies only durable entries"),
                        {}}}};
    return wait;
}

std::vector<ClientStatus> unnamedReads(const Frame& frame) {
    std::vector<ClientStatus> reads;
    if (!captions::isPausedAt(frame.history, frame.nowNs)) return reads;
    // While a read waits, its round is repeated within an election timeout.
    TimeNs retryNs = 0;
    for (const auto& [id, node] : frame.state.nodes)
        retryNs = std::max(retryNs, node.pace.tickNs * node.pace.electionTicks);
    std::map<NodeId, std::vector<Event>> rounds;
    for (const Event& event : frame.eventsSince(frame.nowNs - 2 * retryNs, kindSet<MessageSent, RuleFired>()))
        if (read_wait::startsRound(event)) rounds[event.node].push_back(event);
    for (const auto& [id, node] : frame.state.nodes) {
        const std::vector<Event>& starts = rounds[id];
        if (!captions::isRunning(&node) || node.leader == 0 || starts.empty() ||
            frame.nowNs - starts.back().atNs > retryNs)
            continue;
        ClientStatus read;
        read.node = id;
        read.verb = ClientVerb::read;
        read.phase = ClientPhase::waiting;
        const auto isOwner = [&read](const ClientStatus& client) {
            return client.node == read.node && client.verb == ClientVerb::read &&
                   (client.phase == ClientPhase::waiting || client.changedNs >= read.sentNs);
        };
        const auto isOtherOwner = [&](const auto& call) {
            return call.second.operation->kind == OperationKind::range &&
                   isOwner(unnamedClient(frame.state, call.second));
        };
        // The last round may repeat the one before it.
        for (const Event& start : std::span(starts).last(std::min<std::size_t>(starts.size(), 2))) {
            read.sentNs = read.changedNs = start.atNs;
            const read_wait::Round round(frame, read);
            const bool hasEnded = round.stage == read_wait::Stage::known && node.log.appliedIndex >= round.index;
            if (hasEnded && round.sinceNs > starts.back().atNs) break;
            if (hasEnded || std::ranges::any_of(frame.state.clients, isOwner) ||
                std::ranges::any_of(frame.state.calls, isOtherOwner) || node.configuration.voters.size() == 1)
                continue;
            reads.push_back(read);
            break;
        }
    }
    return reads;
}

std::optional<std::uint64_t> readIndexOf(const Frame& frame, const ClientStatus& client) {
    const read_wait::Round round(frame, client);
    return round.stage == read_wait::Stage::known ? std::optional(round.index) : std::nullopt;
}

}  // namespace raftarium::observe
