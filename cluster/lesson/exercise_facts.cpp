// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/lesson/exercise_facts.h"

#include "cluster/lesson/fact_tables.h"
#include "cluster/observe/storage/store_model.h"
#include "cluster/observe/store_events.h"

#include <array>
#include <random>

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

constexpr std::array kExerciseFacts{
    Fact{"random_word", 1, 1, "random_word(1)",
         "a six-letter word that depends on the number and is different in every cluster", randomWord,
         fact_tables::kNoFacet, true},
    Fact{"read_result", 2, 2, "read_result(NODE, 'x')",
         "'found' or 'absent' if the node's latest read covered the key and no write has followed it", latestReadResult,
         fact_tables::ofNode({observe::Facet::internals}), true},
};

}  // namespace

std::span<const Fact> exerciseFacts() { return kExerciseFacts; }

}  // namespace raftarium::lesson
