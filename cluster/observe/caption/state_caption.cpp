// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/caption/state_caption.h"

#include "cluster/common/telemetry/hanging_disk.h"
#include "cluster/observe/availability.h"
#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/link_faults.h"
#include "cluster/observe/lock_holders.h"

#include <algorithm>

namespace raftarium::observe {
namespace state_caption {
namespace {

using base::Text;
using captions::joined;
using captions::nameList;
using Nodes = std::vector<NodeId>;
using Texts = std::vector<Text>;

constexpr base::TextTemplate kCannotSend = RAFTARIUM_TEXT("StateCaption", "{0} cannot send to {1}");

// Returns the voters that pass the test, in the order of their names.
template <typename Test>
Nodes votersWhere(const ClusterState& state, Test test) {
    Nodes voters = allVoters(state);
    std::erase_if(voters, [&](NodeId id) { return !test(*state.node(id)); });
    std::ranges::sort(voters, {}, [&state](NodeId id) { return state.nameOf(id); });
    return voters;
}

Nodes votersIn(const ClusterState& state, ProcessState process) {
    return votersWhere(state, [process](const NodeState& node) { return node.process == process; });
}

enum class Blockage : std::uint8_t { bothWays, oneWay, held };
struct BlockedLinks {
    Blockage kind = Blockage::bothWays;
    NodeId from = 0;
    Nodes targets{};
};

void addFaultsWithinSide(const ClusterState& state, const Nodes& side, std::vector<BlockedLinks>& blocked) {
    for (auto from = side.begin(); from != side.end(); ++from) {
        BlockedLinks bothWays{Blockage::bothWays, *from}, oneWay{Blockage::oneWay, *from}, held{Blockage::held, *from};
        for (auto to = side.begin(); to != side.end(); ++to) {
            if (to == from || linkDelivers(state, *from, *to)) continue;
            if (faultsOf(state, *from, *to).hold)
                held.targets.push_back(*to);
            else if (linkDelivers(state, *to, *from) || faultsOf(state, *to, *from).hold)
                oneWay.targets.push_back(*to);
            else if (from < to)
                bothWays.targets.push_back(*to);
        }
        for (const BlockedLinks& links : {bothWays, oneWay, held})
            if (!links.targets.empty()) blocked.push_back(links);
    }
}

Texts clausesOf(const ClusterState& state, const std::vector<BlockedLinks>& blocked) {
    Texts clauses;
    Nodes senders;
    for (const BlockedLinks& links : blocked) {
        clauses.push_back({links.kind == Blockage::bothWays ? RAFTARIUM_TEXT("StateCaption", "{0} cannot reach {1}")
                           : links.kind == Blockage::oneWay
                               ? kCannotSend
                               : RAFTARIUM_TEXT("StateCaption", "{0}’s messages to {1} are held"),
                           {state.nameOf(links.from), nameList(state, links.targets)}});
        if (links.kind == Blockage::oneWay && links.targets == blocked.front().targets) senders.push_back(links.from);
    }
    if (blocked.size() <= 2) return clauses;
    if (senders.size() < blocked.size()) return {Text{RAFTARIUM_TEXT("StateCaption", "several links are blocked"), {}}};
    return {Text{kCannotSend, {nameList(state, senders), nameList(state, blocked.front().targets)}}};
}

Texts networkFaults(const ClusterState& state) {
    const Nodes running = votersIn(state, ProcessState::running);
    std::vector<base::TextValue> sides;
    std::vector<BlockedLinks> blocked;
    for (const auto& group : groupsOf(state, running)) {
        Nodes side;
        for (const std::size_t place : group) side.push_back(running[place]);
        sides.push_back(nameList(state, side));
        addFaultsWithinSide(state, side, blocked);
    }
    Texts clauses = clausesOf(state, blocked);
    if (sides.size() == 2)
        clauses.insert(clauses.begin(), {RAFTARIUM_TEXT("StateCaption", "{0} cannot reach {1}"), sides});
    if (sides.size() > 2)
        clauses.insert(clauses.begin(),
                       {RAFTARIUM_TEXT("StateCaption", "{0} sides cannot reach each other"), {sides.size()}});
    return clauses;
}

std::optional<Text> faults(const ClusterState& state) {
    Texts clauses = networkFaults(state);
    const auto add = [&](const Nodes& ids, base::TextTemplate one, base::TextTemplate several) {
        if (!ids.empty()) clauses.push_back({ids.size() == 1 ? one : several, {nameList(state, ids)}});
    };
    const auto withDisk = [&state](bool frozen) {
        return votersWhere(state, [frozen](const NodeState& node) {
            return node.process == ProcessState::running && node.disk.syncDelayNs > 0 && hangs(node.disk) == frozen;
        });
    };
    add(votersIn(state, ProcessState::stopped), RAFTARIUM_TEXT("StateCaption", "{0} is down"),
        RAFTARIUM_TEXT("StateCaption", "{0} are down"));
    add(votersIn(state, ProcessState::paused), RAFTARIUM_TEXT("StateCaption", "{0} is frozen"),
        RAFTARIUM_TEXT("StateCaption", "{0} are frozen"));
    add(votersIn(state, ProcessState::starting), RAFTARIUM_TEXT("StateCaption", "{0} is starting"),
        RAFTARIUM_TEXT("StateCaption", "{0} are starting"));
    add(withDisk(true), RAFTARIUM_TEXT("StateCaption", "{0} has a frozen disk"),
        RAFTARIUM_TEXT("StateCaption", "{0} have frozen disks"));
    add(withDisk(false), RAFTARIUM_TEXT("StateCaption", "{0} has a slow disk"),
        RAFTARIUM_TEXT("StateCaption", "{0} have slow disks"));
    if (clauses.empty()) return std::nullopt;
    return joined(clauses, RAFTARIUM_TEXT("StateCaption", "{0}, {1}"), RAFTARIUM_TEXT("StateCaption", "{0}, and {1}"));
}

Text withLeader(const ClusterState& state, NodeId leader, const std::optional<Text>& causes) {
    const std::string name = state.nameOf(leader);
    const std::uint64_t term = state.node(leader)->term;
    const std::size_t voters = allVoters(state).size();
    if (causes)
        return {RAFTARIUM_TEXT("StateCaption", "{0} leads term {1} with a majority, although {2}."),
                {name, term, *causes}};
    if (!state.configuration.votersOutgoing.empty())
        return {RAFTARIUM_TEXT("StateCaption", "{0} is the leader in term {1}."), {name, term}};
    if (voters == 1)
        return {RAFTARIUM_TEXT("StateCaption", "{0} is the leader in term {1} and the only voter."), {name, term}};
    return {RAFTARIUM_TEXT("StateCaption", "{0} is the leader in term {1}, with {2} of {2} voters up (quorum: {3})."),
            {name, term, voters, voters / 2 + 1}};
}

Text withoutLeader(const ClusterState& state, const std::optional<Text>& causes) {
    if (!causes) return {RAFTARIUM_TEXT("StateCaption", "All voters are connected, but they have no leader yet."), {}};
    const Nodes quorum = largestQuorum(state);
    const auto reachesAll = [&](NodeId id) { return votersInReach(state, id).size() >= quorum.size(); };
    if (!std::ranges::all_of(quorum, reachesAll))
        return {
            RAFTARIUM_TEXT("StateCaption", "A majority can still communicate, but there is no working leader: {0}."),
            {*causes}};
    if (!quorum.empty())
        return {RAFTARIUM_TEXT("StateCaption", "{0} form a majority, but have no working leader: {1}."),
                {nameList(state, quorum), *causes}};
    if (networkFaults(state).empty())
        return {RAFTARIUM_TEXT("StateCaption", "No majority is available: {0}."), {*causes}};
    return {RAFTARIUM_TEXT("StateCaption", "No side has a majority: {0}."), {*causes}};
}

void addVerdict(const ClusterState& state, Texts& sentences) {
    NodeId leader = 0, stranded = 0;
    for (const auto& [id, node] : state.nodes)
        if (!node.left && node.process == ProcessState::running && node.role == Role::leader)
            (canCommit(state, id) ? leader : stranded) = id;
    sentences.push_back(leader != 0 ? withLeader(state, leader, faults(state)) : withoutLeader(state, faults(state)));
    if (stranded == 0) return;
    const auto hearsIt = [&](const NodeState& node) {
        return node.process == ProcessState::running && node.leader == stranded &&
               (node.id == stranded || linkDelivers(state, stranded, node.id));
    };
    const bool blocksElection = leader == 0 && !largestQuorum(state).empty() &&
                                votersWhere(state, hearsIt) == votersIn(state, ProcessState::running);
    sentences.push_back(
        {blocksElection ? RAFTARIUM_TEXT("StateCaption", "{0} cannot commit, but its heartbeats prevent an election.")
                        : RAFTARIUM_TEXT("StateCaption", "{0} still acts as leader, but cannot commit."),
         {state.nameOf(stranded)}});
}

void addAlarm(const ClusterState& state, Texts& sentences) {
    for (const auto& [id, node] : state.nodes) {
        if (node.left || node.process != ProcessState::running || node.alarms.empty()) continue;
        const Alarm& alarm = node.alarms.front();
        sentences.push_back(
            {alarm.type == AlarmType::noSpace
                 ? RAFTARIUM_TEXT("StateCaption", "Puts are rejected because {0} raised a NOSPACE alarm.")
                 : RAFTARIUM_TEXT("StateCaption", "Writes are rejected because of a CORRUPT alarm for {0}."),
             {state.nameOf(alarm.member)}});
        return;
    }
}

}  // namespace
}  // namespace state_caption

base::Text stateCaption(const ClusterState& state) {
    using namespace state_caption;
    if (!areFaultsKnown(state)) {
        if (state.leader == 0) return {RAFTARIUM_TEXT("StateCaption", "No leader is known."), {}};
        return {RAFTARIUM_TEXT("StateCaption", "{0} is the leader in term {1}."),
                {state.nameOf(state.leader), state.term}};
    }
    const auto hasNoPower = [](const auto& entry) {
        return entry.second.left || entry.second.process == ProcessState::stopped;
    };
    if (std::ranges::all_of(state.nodes, hasNoPower) &&
        std::ranges::any_of(state.nodes, [](const auto& entry) { return entry.second.powerFailure; }))
        return {RAFTARIUM_TEXT("StateCaption", "The power is off, so all nodes are down."), {}};
    Texts sentences;
    const ClientStatus *const holder = lockHolder(state), *const former = formerLockHolder(state);
    if (holder != nullptr && former != nullptr)
        sentences.push_back({RAFTARIUM_TEXT("StateCaption", "{0} holds the lock, but {1} still acts as its holder."),
                             {holder->name, former->name}});
    addAlarm(state, sentences);
    addVerdict(state, sentences);
    if (const Configuration& joint = state.configuration; !joint.votersOutgoing.empty())
        sentences.push_back(
            {RAFTARIUM_TEXT("StateCaption", "The joint configuration needs majorities of both ({0}) and ({1})."),
             {nameList(state, joint.votersOutgoing), nameList(state, joint.voters)}});
    constexpr base::TextTemplate kTwoSentences = RAFTARIUM_TEXT("StateCaption", "{0} {1}");
    return joined(sentences, kTwoSentences, kTwoSentences);
}

}  // namespace raftarium::observe
