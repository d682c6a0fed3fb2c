// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/link_faults.h"
#include "cluster/observe/rules/election_chance.h"
#include "cluster/teaching/lesson/fact_tables.h"

#include <algorithm>
#include <array>

namespace raftarium::lesson::fact_tables {
namespace {

// Returns the running members that follow the leader in its term.
std::vector<const NodeState*> followersOf(const ClusterState& state) {
    const NodeState* const leader = leaderOf(state);
    std::vector<const NodeState*> out;
    for (const NodeState* node : members(state))
        if (leader != nullptr && runs(*node) && node->role == Role::follower && node->leader == leader->id &&
            node->term == leader->term)
            out.push_back(node);
    return out;
}

// A new cluster logs its version after the first election, sometimes half a second later.
bool awaitsClusterVersion(const observe::LogView& log) {
    const auto isKind = [&log](std::uint64_t index, observe::OperationKind kind) {
        const observe::LogEntry* const entry = log.find(index);
        return entry != nullptr && entry->operation->kind == kind;
    };
    if (!isKind(1, observe::OperationKind::addMember)) return false;
    for (std::uint64_t index = 2; index <= log.lastIndex; ++index)
        if (isKind(index, observe::OperationKind::clusterVersion)) return false;
    return true;
}

// All running nodes follow one leader and have applied its entire log.
bool isCalm(const ClusterState& state) {
    const NodeState* const leader = leaderOf(state);
    if (leader == nullptr || leader->log.lastIndex == 0 || leader->log.commitIndex < leader->log.lastIndex)
        return false;
    if (awaitsClusterVersion(leader->log)) return false;
    for (const NodeState* node : members(state)) {
        if (node->process == ProcessState::starting || node->process == ProcessState::unreachable) return false;
        if (!runs(*node)) continue;
        if (node->term != leader->term || node->log.appliedIndex < leader->log.lastIndex) return false;
        if (node != leader && node->leader != leader->id) return false;
        // The leader has appended this entry, but its own report is late.
        if (node->log.termAt(leader->log.lastIndex + 1) == leader->term) return false;
    }
    return true;
}

const char* roleName(Role role) {
    switch (role) {
        case Role::follower:
            return "follower";
        case Role::candidate:
            return "candidate";
        case Role::leader:
            return "leader";
        case Role::preCandidate:
            return "pre-candidate";
        case Role::learner:
            return "learner";
    }
    return "";
}
const char* processName(ProcessState state) {
    switch (state) {
        case ProcessState::stopped:
            return "stopped";
        case ProcessState::starting:
            return "starting";
        case ProcessState::running:
            return "running";
        case ProcessState::paused:
            return "paused";
        case ProcessState::unreachable:
            return "unreachable";
    }
    return "";
}

Value processesIn(const ClusterState& state, ProcessState process) {
    const auto all = members(state);
    return count(static_cast<std::size_t>(
        std::count_if(all.begin(), all.end(), [&](const NodeState* node) { return node->process == process; })));
}

Value followerAt(const ClusterState& state, Arguments arguments) {
    const auto all = followersOf(state);
    const auto* place = arguments.empty() ? nullptr : std::get_if<std::int64_t>(&arguments[0]);
    const std::int64_t at = place == nullptr ? 1 : *place;
    return at >= 1 && at <= static_cast<std::int64_t>(all.size()) ? all[static_cast<std::size_t>(at - 1)]->name : "";
}

Value nameOfMember(const ClusterState& state, observe::NodeId id) { return id == 0 ? std::string() : state.nameOf(id); }

Value newestMember(const ClusterState& state, Arguments) {
    const auto all = members(state);
    return all.empty() ? std::string() : all.back()->name;
}

Value rolesHeld(const ClusterState& state, Arguments arguments) {
    std::int64_t found = 0;
    for (const NodeState* node : members(state)) found += runs(*node) && textOf(arguments[0]) == roleName(node->role);
    return found;
}

// Counts the voters that this member can reach, including itself.
std::int64_t inTouch(const ClusterState& state, const NodeState& node) {
    if (!runs(node)) return 0;
    const auto passes = [&state](observe::NodeId from, observe::NodeId to) {
        const observe::LinkFaults faults = observe::faultsOf(state, from, to);
        return !faults.cut && !faults.hold;
    };
    const auto& voters = state.configuration.voters;
    return std::count_if(voters.begin(), voters.end(), [&](observe::NodeId id) {
        const NodeState* const other = state.node(id);
        return other != nullptr && runs(*other) && (id == node.id || (passes(node.id, id) && passes(id, node.id)));
    });
}

std::int64_t cutLinks(const ClusterState& state) {
    std::int64_t count = 0;
    for (const NodeState* a : members(state))
        for (const NodeState* b : members(state))
            if (a->id < b->id && runs(*a) && runs(*b) &&
                (observe::faultsOf(state, a->id, b->id).cut || observe::faultsOf(state, b->id, a->id).cut))
                ++count;
    return count;
}

// A majority has voted in the newest term, and the nodes that have not voted cannot give anyone a majority.
Value votesAreSplit(const ClusterState& state, Arguments) {
    std::map<observe::NodeId, std::size_t> votes;
    std::size_t cast = 0, free = 0, most = 0;
    for (const observe::NodeId id : state.configuration.voters) {
        const NodeState* const node = state.node(id);
        if (node == nullptr) continue;
        if (node->term == state.term && node->votedFor != 0) {
            ++cast;
            most = std::max(most, ++votes[node->votedFor]);
        } else if (runs(*node)) {
            ++free;
        }
    }
    const std::size_t majority = state.configuration.voters.size() / 2 + 1;
    return std::int64_t{cast >= majority && most + free < majority};
}

// A granted vote is counted at the voter, because its response may still be in flight. Only the candidate reports a
// rejection.
Value voteResponses(const ClusterState& state, Arguments) {
    std::size_t responses = 0;
    for (const NodeState* node : members(state)) {
        if (node->term != state.term) continue;
        if (node->votedFor != 0 && node->votedFor != node->id) ++responses;
        if (node->tally && !node->tally->preVote && node->tally->term == state.term)
            responses += node->tally->refused.size();
    }
    return count(responses);
}

constexpr std::array kRoleFacts{
    Fact{"leader", 0, 1, "leader or leader(NODE)",
         "the leader of the latest term, or the node that NODE believes is the leader",
         [](S s, A a) -> Value {
             if (!a.empty()) {
                 const NodeState* node = member(s, a[0]);
                 return node == nullptr ? Value(std::string()) : nameOfMember(s, node->leader);
             }
             const NodeState* leader = leaderOf(s);
             return leader == nullptr ? std::string() : leader->name;
         },
         ofNode({Facet::role})},
    Fact{"follower", 0, 1, "follower or follower(2)",
         "the first follower in name order, or the nth follower if a number is given", followerAt,
         ofAnyNode({Facet::role})},
    Fact{"candidate", 0, 0, "candidate",
         "the candidate with the highest term (the first in name order if there is a tie)",
         [](S s, A) -> Value {
             const NodeState* found = nullptr;
             for (const NodeState* node : members(s))
                 if (runs(*node) && (node->role == Role::candidate || node->role == Role::preCandidate) &&
                     (found == nullptr || node->term > found->term))
                     found = node;
             return found == nullptr ? std::string() : found->name;
         },
         ofAnyNode({Facet::role})},
    Fact{"newest", 0, 0, "newest", "the last member in name order, which is the one that was added last", newestMember,
         kNoFacet},
    Fact{"member_id", 1, 1, "member_id(NODE)", "the node's member ID in decimal, which changes when its data is wiped",
         [](S s, A a) -> Value {
             const NodeState* node = member(s, a[0]);
             return node == nullptr ? std::string() : std::to_string(node->id);
         },
         kNoFacet},
    Fact{"calm", 0, 0, "calm",
         "true if all running nodes follow the same leader and have applied that leader's entire log",
         [](S s, A) -> Value { return std::int64_t{isCalm(s)}; },
         ofEveryNode({Facet::role, Facet::log, Facet::commitIndex, Facet::appliedIndex})},
    Fact{"members", 0, 0, "members", "number of members, including learners",
         [](S s, A) { return count(members(s).size()); }, kNoFacet},
    Fact{"voters", 0, 0, "voters", "number of voters", [](S s, A) { return count(s.configuration.voters.size()); },
         ofAnyNode({Facet::role})},
    Fact{"majority", 0, 0, "majority", "quorum size: more than half of the voters",
         [](S s, A) { return count(s.configuration.voters.size() / 2 + 1); }, ofAnyNode({Facet::role})},
    Fact{"running", 0, 0, "running", "number of running nodes",
         [](S s, A) { return processesIn(s, ProcessState::running); }, kNoFacet},
    Fact{"paused", 0, 0, "paused", "number of paused nodes",
         [](S s, A) { return processesIn(s, ProcessState::paused); }, kNoFacet},
    Fact{"stopped", 0, 0, "stopped", "number of stopped nodes",
         [](S s, A) { return processesIn(s, ProcessState::stopped); }, kNoFacet},
    Fact{"hanging", 0, 0, "hanging", "number of disks that are frozen or take at least one second to complete an fsync",
         [](S s, A) {
             const auto all = members(s);
             return count(static_cast<std::size_t>(std::count_if(all.begin(), all.end(), [](const NodeState* node) {
                 return runs(*node) && node->disk.syncDelayNs >= 1'000'000'000;
             })));
         },
         kNoFacet},
    Fact{"in_touch", 0, 1, "in_touch or in_touch(NODE)",
         "number of voters that NODE (default: the best-connected node) can reach, including itself",
         [](S s, A a) -> Value {
             if (!a.empty()) return ofMember(s, a[0], [&s](auto& n) { return number(inTouch(s, n)); });
             std::int64_t most = 0;
             for (const NodeState* node : members(s)) most = std::max(most, inTouch(s, *node));
             return most;
         },
         kNoFacet},
    Fact{"cut_links", 0, 0, "cut_links", "number of pairs of running nodes whose link is cut",
         [](S s, A) -> Value { return cutLinks(s); }, kNoFacet},
    Fact{"roles", 1, 1, "roles('candidate')", "number of running nodes with this role", rolesHeld,
         ofEveryNode({Facet::role})},
    Fact{"role", 1, 1, "role(NODE)", "the node's role: 'follower', 'pre-candidate', 'candidate', 'leader' or 'learner'",
         [](S s, A a) -> Value {
             const NodeState* node = member(s, a[0]);
             return std::string(node == nullptr ? "" : roleName(node->role));
         },
         ofNode({Facet::role})},
    Fact{"process", 1, 1, "process(NODE)",
         "the node's process state: 'starting', 'running', 'paused', 'stopped' or 'unreachable'",
         [](S s, A a) -> Value {
             const NodeState* node = member(s, a[0]);
             return std::string(node == nullptr ? "" : processName(node->process));
         },
         kNoFacet},
    Fact{
        "term", 0, 1, "term or term(NODE)", "the latest term, or NODE's term",
        [](S s, A a) { return a.empty() ? number(s.term) : ofMember(s, a[0], [](auto& n) { return number(n.term); }); },
        ofNode({Facet::role})},
    Fact{"vote", 1, 1, "vote(NODE)", "the candidate that the node voted for in its current term",
         [](S s, A a) -> Value {
             const NodeState* node = member(s, a[0]);
             return node == nullptr ? Value(std::string()) : nameOfMember(s, node->votedFor);
         },
         ofNode({Facet::vote})},
    Fact{"votes", 1, 1, "votes(NODE)", "number of votes that a candidate has received, including its vote for itself",
         [](S s, A a) {
             return ofMember(s, a[0], [](auto& n) { return count(n.tally ? n.tally->granted.size() : 0); });
         },
         ofNode({Facet::vote})},
    Fact{"could_win", 1, 1, "could_win(NODE)",
         "true if the node's log is at least as up to date as those of a majority, including nodes that are down",
         [](S s, A a) {
             return ofMember(s, a[0], [&s](auto& n) -> Value {
                 return std::int64_t{observe::electionChanceOf(s, n.id).result ==
                                     observe::ElectionChance::Result::couldWin};
             });
         },
         ofEveryNode({Facet::log})},
    Fact{"votes_are_split", 0, 0, "votes_are_split",
         "true if a majority has voted in the latest term and no candidate can win", votesAreSplit,
         ofEveryNode({Facet::role, Facet::vote})},
    Fact{"vote_responses", 0, 0, "vote_responses",
         "number of vote requests in the latest term that another node has granted or rejected", voteResponses,
         ofEveryNode({Facet::role, Facet::vote})},
};

}  // namespace

std::span<const Fact> roleFacts() { return kRoleFacts; }

}  // namespace raftarium::lesson::fact_tables
