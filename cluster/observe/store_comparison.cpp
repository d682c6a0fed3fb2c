// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/store_comparison.h"

#include "cluster/observe/action_names.h"
#include "cluster/observe/caption/caption_parts.h"

#include <algorithm>
#include <charconv>
#include <string>
#include <utility>

namespace raftarium::observe {
namespace store_comparison {
namespace {

// The JSON has the form {"action":"compareStores","hashes":1,"at":5,"majority":1,"groups":[[VALUE,NODE,…],…]}.
std::string toJson(const StoreComparison& comparison) {
    const auto flag = [](bool set) { return set ? "1" : "0"; };
    std::string json = R"({"action":")" + std::string(kCompareStoresAction) + R"(","hashes":)" +
                       flag(comparison.basis == StoreComparison::Basis::hashes) + R"(,"at":)" +
                       std::to_string(comparison.at) + R"(,"majority":)" + flag(comparison.hasMajority) +
                       R"(,"groups":[)";
    for (const StoreComparison::Group& group : comparison.groups) {
        json += (json.back() == '[' ? "[" : ",[") + std::to_string(group.value);
        for (const NodeId node : group.nodes) json += "," + std::to_string(node);
        json += "]";
    }
    return json + "]}";
}

// Returns the numbers before the first bracket, and those of each group. The HTML player has no JSON parser.
std::vector<std::vector<std::uint64_t>> numberLists(std::string_view json) {
    std::vector<std::vector<std::uint64_t>> lists(1);
    const char* const end = json.data() + json.size();
    for (const char* next = json.data(); next != end;) {
        if (*next == '[' && !lists.back().empty()) lists.emplace_back();
        std::uint64_t number = 0;
        const auto [after, error] = std::from_chars(next, end, number);
        if (error == std::errc()) lists.back().push_back(number);
        next = std::max(after, next + 1);
    }
    return lists;
}

Event eventWith(std::string json, TimeNs atNs) {
    ActionTaken action;
    action.line = "cluster status";
    action.json = std::move(json);
    return {atNs, 0, 0, std::move(action)};
}

base::Text reasonText(HashGap::Reason reason) {
    switch (reason) {
        case HashGap::Reason::denied:
            return {RAFTARIUM_TEXT("Stores", "hashing needs the root role"), {}};
        case HashGap::Reason::tooLarge:
            return {RAFTARIUM_TEXT("Stores", "a database has more than {0} MiB in use"), {kMaxHashedBytes >> 20}};
        case HashGap::Reason::notRequested:
            return {RAFTARIUM_TEXT("Stores", "a remote cluster is hashed only on request"), {}};
        case HashGap::Reason::failed:
            return {RAFTARIUM_TEXT("Stores", "a request failed or timed out"), {}};
        case HashGap::Reason::none:
        case HashGap::Reason::noCommonRevision:
            break;
    }
    return {RAFTARIUM_TEXT("Stores", "hashing needs two reachable voters at the same revision and compaction"), {}};
}

}  // namespace
}  // namespace store_comparison

std::set<NodeId> StoreComparison::nodes() const {
    std::set<NodeId> all;
    for (const Group& group : groups) all.insert(group.nodes.begin(), group.nodes.end());
    return all;
}

std::set<NodeId> StoreComparison::suspects() const {
    std::set<NodeId> others = nodes();
    if (hasMajority)
        for (const NodeId node : groups.front().nodes) others.erase(node);
    return others;
}

Event eventOf(const StoreComparison& comparison, TimeNs atNs) {
    return store_comparison::eventWith(store_comparison::toJson(comparison), atNs);
}

std::optional<StoreComparison> storeComparisonIn(const ActionTaken& action) {
    if (!isAction(action, ActionKind::compareStores)) return std::nullopt;
    const auto lists = store_comparison::numberLists(action.json);
    const std::vector<std::uint64_t>& head = lists.front();
    if (head.size() != 3 || lists.size() < 2) return std::nullopt;
    using Basis = StoreComparison::Basis;
    StoreComparison comparison{head[0] != 0 ? Basis::hashes : Basis::revisions, head[1], {}, head[2] != 0};
    for (auto list = lists.begin() + 1; list != lists.end(); ++list) {
        if (list->size() < 2) return std::nullopt;
        comparison.groups.push_back({list->front(), std::vector<NodeId>(list->begin() + 1, list->end())});
    }
    return comparison;
}

base::Text comparisonSummary(const StoreComparison& comparison, const ClusterState& state) {
    const auto names = [&state](const std::set<NodeId>& nodes) {
        return captions::nameList(state, std::vector<NodeId>(nodes.begin(), nodes.end()));
    };
    if (!comparison.differs())
        return {RAFTARIUM_TEXT("Stores", "The data on {0} matches"), {names(comparison.nodes())}};
    return {comparison.hasMajority
                ? RAFTARIUM_TEXT("Stores", "The data on {0} differs from the majority")
                : RAFTARIUM_TEXT("Stores", "The data differs between {0}, and no majority shows which is right"),
            {names(comparison.suspects())}};
}

base::Text comparisonDetails(const StoreComparison& comparison, const ClusterState& state) {
    const auto valueOf = [&](const StoreComparison::Group& group) -> base::TextValue {
        if (!comparison.differs()) return group.value;
        return base::Text{RAFTARIUM_TEXT("Stores", "{0} on {1}"),
                          {group.value, captions::nameList(state, group.nodes)}};
    };
    base::TextValue values = valueOf(comparison.groups.front());
    for (auto group = comparison.groups.begin() + 1; group != comparison.groups.end(); ++group)
        values = base::Text{RAFTARIUM_TEXT("Stores", "{0}, but {1}"), {values, valueOf(*group)}};
    return {comparison.basis == StoreComparison::Basis::hashes
                ? RAFTARIUM_TEXT("Stores", "{0}: at revision {1}, the hash is {2}")
                : RAFTARIUM_TEXT("Stores", "{0}: at applied index {1}, the revision is {2}"),
            {comparisonSummary(comparison, state), comparison.at, values}};
}

// The JSON has the form {"action":"compareStores","gap":REASON,"nodes":[NODE,…]}.
Event eventOf(const HashGap& gap, TimeNs atNs) {
    std::string json = R"({"action":")" + std::string(kCompareStoresAction) + R"(","gap":)" +
                       std::to_string(static_cast<int>(gap.reason)) + R"(,"nodes":[)";
    for (const NodeId node : gap.nodes) json += (json.back() == '[' ? "" : ",") + std::to_string(node);
    return store_comparison::eventWith(json + "]}", atNs);
}

std::optional<HashGap> hashGapIn(const ActionTaken& action) {
    if (!isAction(action, ActionKind::compareStores)) return std::nullopt;
    const auto lists = store_comparison::numberLists(action.json);
    const std::vector<std::uint64_t>& head = lists.front();
    if (head.size() != 1 || lists.size() != 2 || head[0] > static_cast<std::uint64_t>(HashGap::Reason::notRequested))
        return std::nullopt;
    return HashGap{static_cast<HashGap::Reason>(head[0]), lists.back()};
}

base::Text hashGapText(const HashGap& gap, const ClusterState& state) {
    if (!gap.nodes.empty())
        return {RAFTARIUM_TEXT("Stores", "The data on {0} was not compared"), {captions::nameList(state, gap.nodes)}};
    return {RAFTARIUM_TEXT("Stores", "The values were not compared, because {0}"),
            {store_comparison::reasonText(gap.reason)}};
}

}  // namespace raftarium::observe
