// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A StoreComparison says which nodes had the same data at one point in the log or in the store's history. Raft compares
// only logs, so no node reports this. An observer finds it out (control/store/store_comparer.h), and records it as an
// action of its own.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/observe/cluster_state.h"

#include <cstdint>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

namespace raftarium::observe {

inline constexpr std::string_view kCompareStoresAction = "compareStores";
// A node reads its whole store to hash it, so larger databases are never hashed.
inline constexpr std::int64_t kMaxHashedBytes = std::int64_t{64} << 20;

struct StoreComparison {
    enum class Basis : std::uint8_t {
        revisions,  // `at` is an applied index, and each value is a revision
        hashes,     // `at` is a revision, and each value is a HashKV
    };
    struct Group {
        std::uint64_t value = 0;
        std::vector<NodeId> nodes;  // never empty
        friend bool operator==(const Group&, const Group&) = default;
    };

    Basis basis = Basis::revisions;
    std::uint64_t at = 0;
    std::vector<Group> groups;  // one for each value, the largest first; never empty
    bool hasMajority = false;   // the first group has at least two nodes, and a majority of the cluster's voters

    bool differs() const { return groups.size() > 1; }
    std::set<NodeId> nodes() const;
    // Returns the nodes outside the majority, or all nodes if there is no majority.
    std::set<NodeId> suspects() const;
    friend bool operator==(const StoreComparison&, const StoreComparison&) = default;
};

Event eventOf(const StoreComparison& comparison, TimeNs atNs);
// Returns nothing for any other action, and for a malformed one.
std::optional<StoreComparison> storeComparisonIn(const ActionTaken& action);

// Returns "The data on n2 differs from the majority". Both functions use `state` only for the names.
base::Text comparisonSummary(const StoreComparison& comparison, const ClusterState& state);
// Returns the summary, followed by the values that were compared.
base::Text comparisonDetails(const StoreComparison& comparison, const ClusterState& state);

// A HashGap says that the hashes of running voters could not be compared, so a wrong value would go unnoticed.
struct HashGap {
    // Recordings store these numbers.
    enum class Reason : std::uint8_t { none, denied, tooLarge, failed, noCommonRevision, notRequested };

    Reason reason = Reason::none;
    std::vector<NodeId> nodes;  // the nodes that were left out; empty if no hashes were compared at all
    friend bool operator==(const HashGap&, const HashGap&) = default;
};

// A gap lasts until the next such event. The reason `none` ends it.
Event eventOf(const HashGap& gap, TimeNs atNs);
std::optional<HashGap> hashGapIn(const ActionTaken& action);
// Returns "The values were not compared, because …", or "The data on n2 was not compared".
base::Text hashGapText(const HashGap& gap, const ClusterState& state);

}  // namespace raftarium::observe
