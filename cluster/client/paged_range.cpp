// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/client/paged_range.h"

#include <algorithm>
#include <iterator>

namespace raftarium::client {

base::Result<RangeResult> readInPages(const RangeReader& read, const std::string& key, const RangeOptions& options) {
    constexpr int kByKey = 0, kSortDescending = 2;
    const bool inKeyOrder = options.sortTarget == kByKey && options.sortOrder != kSortDescending;
    const bool limited = options.limit > 0;
    if (options.rangeEnd.empty() || options.countOnly || !inKeyOrder || (limited && options.limit <= kRangePageKeys))
        return read(key, options);
    RangeOptions page = options;
    page.limit = kRangePageKeys;
    page.sortOrder = 0;  // the same order, but etcd 3.4 loads the whole range if it is asked to sort
    auto all = read(key, page);
    if (all && page.revision <= 0) page.revision = all->header.revision;
    while (all && all->more && !all->kvs.empty()) {
        if (limited) page.limit = std::min(kRangePageKeys, options.limit - std::ssize(all->kvs));
        if (page.limit <= 0) break;
        auto next = read(all->kvs.back().key + '\0', page);
        if (!next) return next;
        all->more = next->more;
        if (next->kvs.empty()) break;
        std::ranges::move(next->kvs, std::back_inserter(all->kvs));
    }
    return all;
}

}  // namespace raftarium::client
