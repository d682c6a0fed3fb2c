// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/storage/store_rows.h"

#include <algorithm>
#include <map>

namespace raftarium::observe {
namespace {

constexpr std::size_t kLatestRowsKept = 16;
constexpr std::size_t kOlderRowsKept = 40;

// Generated keys share a prefix, or differ only in a trailing number.
std::string_view keyFamilyOf(std::string_view key) {
    const std::string_view prefix = keyPrefixOf(key);
    return prefix.empty() ? key.substr(0, key.find_last_not_of("0123456789") + 1) : prefix;
}

// Returns a cost for each key, by `firstSeen`. Keys that came late to a large family cost the most.
std::map<RevisionRef, std::size_t> keyEvictionCosts(const std::vector<StoreRow>& rows) {
    std::map<RevisionRef, const StoreRow*> keys;
    for (const StoreRow& row : rows) keys[row.firstSeen] = &row;
    struct Family {
        std::size_t rank = 0, keys = 0;
    };
    std::map<std::string_view, Family> families;
    std::map<RevisionRef, std::size_t> costs;
    for (const auto& [firstSeen, row] : keys) {
        Family& family = families.try_emplace(keyFamilyOf(row->key.view()), Family{families.size(), 0}).first->second;
        const std::size_t cost = 2 * family.keys++ + family.rank / 2;
        costs[firstSeen] = row->wasRead ? std::min<std::size_t>(cost, 2) : cost;
    }
    return costs;
}

}  // namespace

std::int64_t evictStoreRows(std::vector<StoreRow>& rows) {
    if (rows.size() <= kMaxStoreRows) return 0;
    constexpr std::size_t kRemovedCost = 4;
    std::map<RevisionRef, std::size_t> costs = keyEvictionCosts(rows);
    const std::size_t older = rows.size() - kLatestRowsKept;
    std::vector<std::pair<std::size_t, std::size_t>> ranked;  // cost and position
    // Each older version of a key costs one more than the version after it.
    for (std::size_t i = older; i-- > 0;)
        ranked.emplace_back(costs[rows[i].firstSeen]++ + (rows[i].removed ? kRemovedCost : 0), i);
    std::sort(ranked.begin(), ranked.end());
    std::vector<bool> evicted(rows.size());
    for (std::size_t i = kOlderRowsKept; i < ranked.size(); ++i) evicted[ranked[i].second] = true;

    std::int64_t newestEvicted = 0;
    std::vector<StoreRow> kept;
    kept.reserve(kMaxStoreRows + 1);
    for (std::size_t i = 0; i < rows.size(); ++i) {
        if (evicted[i])
            newestEvicted = rows[i].revision.main;
        else
            kept.push_back(std::move(rows[i]));
    }
    rows = std::move(kept);
    return newestEvicted;
}

}  // namespace raftarium::observe
