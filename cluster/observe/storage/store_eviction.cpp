// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/storage/store_rows.h"

#include <algorithm>
#include <numeric>

namespace raftarium::observe {
namespace {

constexpr std::size_t kLatestRowsKept = 16;
constexpr std::size_t kOlderRowsKept = 40;

// Generated keys share a prefix, or differ only in a trailing number.
std::string_view keyFamilyOf(std::string_view key) {
    const std::string_view prefix = keyPrefixOf(key);
    return prefix.empty() ? key.substr(0, key.find_last_not_of("0123456789") + 1) : prefix;
}

struct RowCost {
    std::size_t cost = 0, position = 0;
    friend auto operator<=>(const RowCost&, const RowCost&) = default;
};

// Returns the cost of keeping each of the first `count` rows. Keys that came late to a large family cost the most, and
// each older version of a key costs one more than the version after it.
std::vector<RowCost> rowEvictionCosts(const std::vector<StoreRow>& rows, std::size_t count) {
    constexpr std::size_t kRemovedCost = 4;
    std::vector<std::size_t> byKey(rows.size());  // positions by `firstSeen`, with a key's newest row first
    std::iota(byKey.begin(), byKey.end(), std::size_t{0});
    std::sort(byKey.begin(), byKey.end(), [&rows](std::size_t a, std::size_t b) {
        return std::pair(rows[a].firstSeen, b) < std::pair(rows[b].firstSeen, a);
    });
    struct Family {
        std::string_view name;
        std::size_t keys = 0;
    };
    std::vector<Family> families;
    std::vector<RowCost> costs;
    costs.reserve(count);
    const StoreRow* previous = nullptr;
    std::size_t cost = 0;
    for (const std::size_t position : byKey) {
        const StoreRow& row = rows[position];
        if (!previous || previous->firstSeen != row.firstSeen) {
            const std::string_view name = keyFamilyOf(row.key.view());
            auto family = std::ranges::find(families, name, &Family::name);
            if (family == families.end()) family = families.insert(family, {name});
            cost = 2 * family->keys++ + static_cast<std::size_t>(family - families.begin()) / 2;
            if (row.wasRead) cost = std::min<std::size_t>(cost, 2);
        }
        previous = &row;
        if (position < count) costs.push_back({cost++ + (row.removed ? kRemovedCost : 0), position});
    }
    return costs;
}

}  // namespace

std::int64_t evictStoreRows(std::vector<StoreRow>& rows) {
    if (rows.size() <= kMaxStoreRows) return 0;
    std::vector<RowCost> costs = rowEvictionCosts(rows, rows.size() - kLatestRowsKept);
    std::nth_element(costs.begin(), costs.begin() + kOlderRowsKept, costs.end());
    std::vector<bool> evicted(rows.size());
    for (std::size_t i = kOlderRowsKept; i < costs.size(); ++i) evicted[costs[i].position] = true;

    std::int64_t newestEvicted = 0;
    std::size_t kept = 0;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        if (evicted[i]) {
            newestEvicted = rows[i].revision.main;
            continue;
        }
        if (kept != i) rows[kept] = std::move(rows[i]);
        ++kept;
    }
    rows.resize(kept);
    return newestEvicted;
}

}  // namespace raftarium::observe
