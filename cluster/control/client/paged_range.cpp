// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/paged_range.h"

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

std::int64_t nextPageKeys(const RangeResult& page) {
    constexpr std::int64_t kPageBytes = 8 << 20;
    std::int64_t bytes = 1;
    for (const KeyValue& stored : page.kvs) bytes += std::ssize(stored.key) + std::ssize(stored.value);
    if (page.kvs.empty()) return kFirstPageKeys;
    return std::clamp<std::int64_t>(kPageBytes * std::ssize(page.kvs) / bytes, 1, kRangePageKeys);
}

base::Result<std::int64_t> visitRange(const RangeReader& read, std::string key, RangeOptions options,
                                      const KeyVisitor& visit) {
    options.limit = kFirstPageKeys;
    for (bool more = true; more;) {
        auto page = read(key, options);
        if (!page) return page.error();
        if (options.revision <= 0) options.revision = page->header.revision;
        options.limit = nextPageKeys(*page);
        more = page->more && !page->kvs.empty();
        if (more) key = page->kvs.back().key + '\0';
        for (KeyValue& stored : page->kvs)
            if (auto visited = visit(std::move(stored)); !visited) return visited.error();
    }
    return options.revision;
}

}  // namespace raftarium::client
