// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/history/change_listing.h"

#include <algorithm>

namespace raftarium::inspect {

void ChangeListing::Counts::add(const KeyChange& change) {
    ++(change.isDeletion() ? deleted : change.kind == KeyChange::Kind::added ? added : changed);
    if (change.uncertain) ++uncertain;
}

ChangeListing ChangeListing::of(std::shared_ptr<const ChangeSet> set, const ChangeFilter& filter) {
    ChangeListing listing;
    std::map<std::string_view, std::vector<std::pair<std::int64_t, std::uint32_t>>> byNamespace;
    for (std::uint32_t i = 0; i < set->changes.size(); ++i) {
        const KeyChange& change = set->changes[i];
        if (change.key.find(filter.text) == std::string_view::npos || (filter.onlyDeleted && !change.wasDeleted()))
            continue;
        const auto parts = set->partsOf(change.key);
        listing.kubernetes = listing.kubernetes || !parts.root.empty();
        listing.leases += parts.isLease() ? 1 : 0;
        listing.events += parts.isEvent() ? 1 : 0;
        if ((filter.hideLeases && parts.isLease()) || (filter.hideEvents && parts.isEvent())) continue;
        listing.matching.push_back(i);
        if (change.key.starts_with(filter.prefix))
            byNamespace[parts.namespaceName].emplace_back(change.last ? -change.last->maxRevision() : 0, i);
    }
    std::multimap<std::int64_t, std::string_view> newestFirst;
    for (auto& [name, changes] : byNamespace) {
        std::ranges::sort(changes);
        newestFirst.emplace(changes.front().first, name);
    }
    for (const auto& [newest, name] : newestFirst) {
        const std::size_t first = listing.rows.size();
        if (listing.kubernetes) listing.rows.push_back(kHeading);
        Counts counts;
        for (const auto& [revision, position] : byNamespace[name]) {
            listing.rows.push_back(position);
            counts.add(set->changes[position]);
            listing.counts.add(set->changes[position]);
        }
        if (listing.kubernetes) listing.groups[first] = {name, listing.rows.size(), counts};
    }
    listing.set = std::move(set);
    listing.filter = filter;
    return listing;
}

}  // namespace raftarium::inspect
