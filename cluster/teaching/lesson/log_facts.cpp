// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/telemetry/operation_text.h"
#include "cluster/teaching/lesson/fact_tables.h"

#include <array>

namespace raftarium::lesson::fact_tables {
namespace {

Value memberNumber(const ClusterState& state, Arguments arguments, std::uint64_t observe::LogView::* field) {
    return ofMember(state, arguments[0], [field](const NodeState& node) { return number(node.log.*field); });
}

// Returns the index of the newest entry with this text, or 0.
Value entryAt(const ClusterState& state, Arguments arguments) {
    return ofMember(state, arguments[0], [&](const NodeState& node) {
        const observe::LogEntries& log = node.log.entries;
        for (std::size_t i = log.size(); i-- > 0;)
            if (summaryOf(*log[i].operation) == textOf(arguments[1])) return number(log[i].index);
        return Value(std::int64_t{0});
    });
}

Value termAt(const ClusterState& state, Arguments arguments) {
    return ofMember(state, arguments[0], [&](const NodeState& node) {
        const auto* index = std::get_if<std::int64_t>(&arguments[1]);
        const auto* entry = index == nullptr ? nullptr : node.log.find(static_cast<std::uint64_t>(*index));
        return number(entry == nullptr ? std::uint64_t{0} : entry->term);
    });
}

const observe::Progress* progressOf(const ClusterState& state, const Value& name) {
    const NodeState* const leader = leaderOf(state);
    const NodeState* const node = member(state, name);
    if (leader == nullptr || node == nullptr) return nullptr;
    for (const observe::Progress& one : leader->progress)
        if (one.peer == node->id) return &one;
    return nullptr;
}

Value progressState(const ClusterState& state, Arguments arguments) {
    const observe::Progress* const progress = progressOf(state, arguments[0]);
    if (progress == nullptr) return std::string();
    switch (progress->state) {
        case observe::ProgressState::probe:
            return std::string("probe");
        case observe::ProgressState::replicate:
            return std::string("replicate");
        case observe::ProgressState::snapshot:
            return std::string("snapshot");
    }
    return std::string();
}

// Counts the members, including stopped ones, that have an entry with this text at an index up to `end`.
Value copiesOf(const ClusterState& state, const Value& text, std::uint64_t observe::LogView::* end) {
    std::int64_t copies = 0;
    for (const NodeState* node : members(state)) {
        const observe::LogEntries& log = node->log.entries;
        bool has = false;
        for (std::size_t i = log.size(); i-- > 0 && !has;)
            has = log[i].index <= node->log.*end && summaryOf(*log[i].operation) == textOf(text);
        copies += has ? 1 : 0;
    }
    return copies;
}

constexpr std::array kLogFacts{
    Fact{
        "commit", 0, 1, "commit or commit(NODE)", "the commit index",
        [](S s, A a) { return a.empty() ? number(s.commitIndex) : memberNumber(s, a, &observe::LogView::commitIndex); },
        ofNode({Facet::commitIndex})},
    Fact{"first", 1, 1, "first(NODE)", "the first index in the node's log",
         [](S s, A a) { return memberNumber(s, a, &observe::LogView::firstIndex); }, ofNode({Facet::log})},
    Fact{"last", 1, 1, "last(NODE)", "the last index in the node's log",
         [](S s, A a) { return memberNumber(s, a, &observe::LogView::lastIndex); }, ofNode({Facet::log})},
    Fact{"durable", 1, 1, "durable(NODE)", "the last index that is durable on the node's disk",
         [](S s, A a) { return memberNumber(s, a, &observe::LogView::durableIndex); }, ofNode({Facet::durableIndex})},
    Fact{"applied", 1, 1, "applied(NODE)", "the last index that the node has applied to its store",
         [](S s, A a) { return memberNumber(s, a, &observe::LogView::appliedIndex); }, ofNode({Facet::appliedIndex})},
    Fact{"entry", 2, 2, "entry(NODE, 'put x = 5')", "the index of the latest entry with this text in the node's log",
         entryAt, ofNode({Facet::log})},
    Fact{"logs_with", 1, 1, "logs_with('put x = 5')",
         "number of nodes, including stopped ones, whose log contains an entry with this text",
         [](S s, A a) { return copiesOf(s, a[0], &observe::LogView::lastIndex); }, ofEveryNode({Facet::log})},
    Fact{"disks_with", 1, 1, "disks_with('put x = 5')", "number of nodes whose disk contains an entry with this text",
         [](S s, A a) { return copiesOf(s, a[0], &observe::LogView::durableIndex); },
         ofEveryNode({Facet::log, Facet::durableIndex})},
    Fact{"termat", 2, 2, "termat(NODE, INDEX)", "the term of the entry at INDEX in the node's log", termAt,
         ofNode({Facet::log})},
    Fact{"progress", 1, 1, "progress(NODE)",
         "the leader's progress state for the node: 'probe', 'replicate' or 'snapshot'", progressState,
         ofLeader({Facet::role, Facet::progress})},
    Fact{"match", 1, 1, "match(NODE)", "the leader's match index for the node",
         [](S s, A a) {
             const observe::Progress* progress = progressOf(s, a[0]);
             return number(progress == nullptr ? std::uint64_t{0} : progress->match);
         },
         ofLeader({Facet::role, Facet::progress})},
    Fact{"next_index", 1, 1, "next_index(NODE)", "the index of the next entry that the leader will send to the node",
         [](S s, A a) {
             const observe::Progress* progress = progressOf(s, a[0]);
             return number(progress == nullptr ? std::uint64_t{0} : progress->next);
         },
         ofLeader({Facet::role, Facet::progress})},
};

}  // namespace

std::span<const Fact> logFacts() { return kLogFacts; }

}  // namespace raftarium::lesson::fact_tables
