// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/exercise_facts.h"

#include "cluster/observe/storage/store_model.h"
#include "cluster/observe/store_events.h"
#include "cluster/teaching/lesson/fact_tables.h"

#include <algorithm>
#include <array>
#include <random>
#include <set>
#include <utility>

namespace raftarium::lesson {
namespace {

// The cluster ID is random, and a recording contains it, so grading computes the same word.
Value randomWord(const observe::ClusterState& state, std::span<const Value> arguments) {
    constexpr std::string_view kLetters = "abcdefghjkmnpqrstuvwxyz";  // without those that look like digits
    constexpr std::size_t kLength = 6;
    const auto* const number = std::get_if<std::int64_t>(&arguments[0]);
    std::string word;
    for (const auto& [id, node] : state.nodes) {
        const std::uint64_t clusterId = node.storage.store->clusterId;
        if (number == nullptr || clusterId == 0) continue;
        std::mt19937_64 random(clusterId + static_cast<std::uint64_t>(*number));
        while (word.size() < kLength) word += kLetters[random() % kLetters.size()];
        break;
    }
    return word;
}

Value latestReadResult(const observe::ClusterState& state, std::span<const Value> arguments) {
    for (const auto& [id, node] : state.nodes) {
        const auto& read = node.storage.store->read;
        if (node.left || node.name != textOf(arguments[0]) || !read) continue;
        observe::Watcher range;
        range.key = read->key.view();
        range.rangeEnd = read->rangeEnd.view();
        const bool isCurrent = read->requestedRevision == 0 || read->requestedRevision == read->revision;
        if (!isCurrent || !observe::isWatched(range, textOf(arguments[1]))) continue;
        if (read->count == 0) return std::string("absent");
        // Once changes have been lost, the attempt itself sends serializable reads (exercise::KeyRefresher).
        const bool mayBeRefresh = read->serializable && node.storage.store->store.completeFrom > 2;
        if (!mayBeRefresh) return std::string("found");
    }
    return std::string();
}

Value latestReadWasSerializable(const observe::ClusterState& state, std::span<const Value> arguments) {
    return fact_tables::ofMember(state, arguments[0], [](const observe::NodeState& node) {
        return std::int64_t{node.storage.store->read && node.storage.store->read->serializable};
    });
}

const observe::ClientStatus* clientNamed(const observe::ClusterState& state, const Value& name) {
    const auto client = std::ranges::find(state.clients, textOf(name), &observe::ClientStatus::name);
    return client == state.clients.end() ? nullptr : &*client;
}

Value clientOutcome(const observe::ClusterState& state, std::span<const Value> arguments) {
    const observe::ClientStatus* const client = clientNamed(state, arguments[0]);
    if (client == nullptr) return std::string();
    if (client->phase == observe::ClientPhase::waiting) return std::string("waiting");
    return std::string(client->phase == observe::ClientPhase::answered && client->error.empty() ? "ok" : "error");
}

Value hasReadStaleData(const observe::ClusterState& state, std::span<const Value> arguments) {
    const observe::ClientStatus* const client = clientNamed(state, arguments[0]);
    return std::int64_t{client != nullptr && client->isStale()};
}

Value forwardedTo(const observe::ClusterState& state, std::span<const Value> arguments) {
    const observe::ClientStatus* const client = clientNamed(state, arguments[0]);
    if (client == nullptr || client->phase != observe::ClientPhase::waiting) return std::string();
    for (const auto& [id, call] : state.calls)
        if (call.node == client->node && call.receivedNs >= client->sentNs && call.forwardedTo != 0 &&
            call.operation->key == client->operation.key)
            return state.nameOf(call.forwardedTo);
    return std::string();
}

Value rejectedCandidate(const observe::ClusterState& state, std::span<const Value> arguments) {
    const observe::NodeState* const node = fact_tables::member(state, arguments[0]);
    const bool hasRejected = node != nullptr && node->rejectedCandidate != 0 && node->rejectedTerm == node->term;
    return hasRejected ? state.nameOf(node->rejectedCandidate) : std::string();
}

Value supportedCandidates(const observe::ClusterState& state, std::span<const Value> arguments) {
    const auto* const term = std::get_if<std::int64_t>(&arguments[0]);
    std::set<observe::NodeId> candidates;
    for (const observe::NodeState* node : fact_tables::members(state))
        if (term != nullptr && std::cmp_equal(node->term, *term) && node->votedFor != 0 && node->votedFor != node->id)
            candidates.insert(node->votedFor);
    return fact_tables::count(candidates.size());
}

constexpr std::array kExerciseFacts{
    Fact{"outcome", 1, 1, "outcome('Alice')",
         "how the client's latest request went: 'waiting', 'ok' or 'error', or '' if it has sent none", clientOutcome,
         fact_tables::kNoFacet, true},
    Fact{"stale_read", 1, 1, "stale_read('Bob')",
         "true if the client's latest read missed a change that was committed before it was sent", hasReadStaleData,
         fact_tables::kNoFacet, true},
    Fact{"forwarded", 1, 1, "forwarded('Alice')",
         "the leader to which the client's node has forwarded a write that is still waiting, or ''", forwardedTo,
         fact_tables::kNoFacet, true},
    Fact{"rejected", 1, 1, "rejected(NODE)", "the last candidate that the node denied its vote in its current term",
         rejectedCandidate, fact_tables::ofNode({observe::Facet::vote}), true},
    Fact{"supported_candidates", 1, 1, "supported_candidates(TERM)",
         "number of candidates that have another node's vote, among the nodes that are in this term",
         supportedCandidates, fact_tables::ofEveryNode({observe::Facet::vote}), true},
    Fact{"random_word", 1, 1, "random_word(1)",
         "a six-letter word that depends on the number and is different in every cluster", randomWord,
         fact_tables::kNoFacet, true},
    Fact{"read_result", 2, 2, "read_result(NODE, 'x')",
         "'found' or 'absent' if the node's latest read covered the key and no write has followed it", latestReadResult,
         fact_tables::ofNode({observe::Facet::internals}), true},
    Fact{"read_serializable", 1, 1, "read_serializable(NODE)", "true if the node's latest read was serializable",
         latestReadWasSerializable, fact_tables::ofNode({observe::Facet::internals}), true},
};

}  // namespace

std::span<const Fact> exerciseFacts() { return kExerciseFacts; }

}  // namespace raftarium::lesson
