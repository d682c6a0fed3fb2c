// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/keys/offline_reader.h"

#include "cluster/inspect/history/revision_doubts.h"

#include <algorithm>

namespace raftarium::keys {

namespace {

constexpr std::size_t kOfflinePageKeys = 4096;  // the store is locked for one page at a time

client::KeyValue keyValueOf(inspect::KeyVersion version) {
    return {std::move(version.key), std::move(version.value), version.createRevision,
            version.modRevision,    version.version,          version.lease};
}

bool passesRevisionFilter(const inspect::KeyVersion& version, const client::RangeOptions& options) {
    return version.modRevision >= options.minModRevision &&
           (options.maxModRevision == 0 || version.modRevision <= options.maxModRevision);
}

}  // namespace

// Every page reports how many keys remain. Subtracting from the previous count keeps a scan of all pages linear.
base::Result<std::int64_t> OfflineReader::countFrom(const inspect::RangeQuery& query) const {
    const std::lock_guard lock(m_mutex);
    const bool continues = query.rangeEnd == m_lastCounted.rangeEnd && query.revision == m_lastCounted.revision &&
                           query.key >= m_lastCounted.key;
    if (continues && query.key == m_lastCounted.key) return m_lastCount;
    const auto counted = m_store->count(
        continues ? inspect::RangeQuery{.key = m_lastCounted.key, .rangeEnd = query.key, .revision = query.revision}
                  : query);
    if (!counted) return counted.error();
    m_lastCount = continues ? m_lastCount - *counted : *counted;
    m_lastCounted = query;
    return m_lastCount;
}

base::Result<client::RangeResult> OfflineReader::range(const std::string& key,
                                                       const client::RangeOptions& options) const {
    auto result = uncountedRange(key, options);
    if (!result || result->count != kUncounted) return result;
    const inspect::RangeQuery whole{.key = key,
                                    .rangeEnd = options.rangeEnd,
                                    .revision = options.revision > 0 ? options.revision : result->header.revision};
    const auto count = options.countOnly ? m_store->count(whole) : countFrom(whole);
    if (!count) return count.error();
    result->count = *count;
    return result;
}

base::Result<KeyPage> OfflineReader::page(const KeyPageQuery& query) const {
    return readKeyPage([this](const auto& key, const auto& options) { return uncountedRange(key, options); }, query);
}

base::Result<client::RangeResult> OfflineReader::uncountedRange(const std::string& key,
                                                                const client::RangeOptions& options) const {
    client::RangeResult result;
    result.header.revision = m_store->info().revision;
    inspect::RangeQuery query{.key = key, .rangeEnd = options.rangeEnd, .keysOnly = options.keysOnly};
    query.revision = options.revision > 0 ? options.revision : result.header.revision;
    const bool filtered = options.minModRevision != 0 || options.maxModRevision != 0;
    const std::size_t limit = options.limit > 0 ? static_cast<std::size_t>(options.limit) : SIZE_MAX;
    while (!options.countOnly) {
        query.limit = filtered ? kOfflinePageKeys : std::min(kOfflinePageKeys, limit - result.kvs.size());
        auto page = m_store->range(query);
        if (!page) return page.error();
        result.count += static_cast<std::int64_t>(page->versions.size());
        result.more = page->more && !page->versions.empty();
        if (result.more) query.key = page->versions.back().key + '\0';
        for (inspect::KeyVersion& version : page->versions) {
            if (!passesRevisionFilter(version, options)) continue;
            if (result.kvs.size() < limit)
                result.kvs.push_back(keyValueOf(std::move(version)));
            else
                result.more = true;
        }
        if (!result.more) return result;
        if (result.kvs.size() == limit) break;
    }
    result.count = kUncounted;
    return result;
}

base::Result<StoredHistory> OfflineReader::history(const std::string& key, std::size_t max, const client::KeyPast*,
                                                   std::int64_t, std::int64_t upTo) const {
    StoredHistory history;
    history.past.upTo = upTo;
    const std::int64_t end = upTo == 0 ? 0 : upTo + 1;
    history.past.compactRevision = compactRevision();
    if (auto visited =
            inspect::visitDoubtsAt(*m_store, {key}, [&](const inspect::KeyDoubt& doubt) { history.doubt = doubt; });
        !visited)
        return visited.error();
    auto& changes = history.past.changes;
    do {
        auto page = m_store->history(key, changes.empty() ? end : changes.back().modRevision, max - changes.size());
        if (!page) return page.error();
        history.past.whole = !page->more || page->versions.empty();
        for (const inspect::KeyVersion& version : page->versions)
            changes.push_back({key, {}, version.createRevision, version.modRevision, version.version, version.lease});
    } while (!history.past.whole && changes.size() < max);
    return history;
}

base::Result<StoredValue> OfflineReader::value(const std::string& key, std::int64_t revision, std::int64_t) const {
    auto page = m_store->history(key, revision + 1, 1);
    if (!page) return page.error();
    if (page->versions.empty()) return StoredValue{};
    inspect::KeyVersion& version = page->versions.front();
    const std::size_t size = version.value.size();
    return StoredValue{std::move(version.value), size, version.origin, version.entryIndex};
}

base::Result<KeyChanges> OfflineReader::changesUpTo(std::int64_t revision) const {
    constexpr std::int64_t kWindowRevisions = 50'000;
    KeyChanges result;
    result.to = revision != 0 ? revision : m_store->info().revision;
    const std::int64_t oldest = std::max<std::int64_t>(1, compactRevision());
    result.from = std::max(oldest, result.to - kWindowRevisions + 1);
    result.hasOlder = result.from > oldest;
    for (std::int64_t from = result.from; from <= result.to;) {
        auto page = m_store->changes(from, kOfflinePageKeys);
        if (!page) return page.error();
        from = (page->more ? page->versions.back().modRevision : result.to) + 1;
        for (inspect::KeyVersion& version : page->versions)
            if (version.modRevision <= result.to) result.changes.push_back(keyValueOf(std::move(version)));
    }
    return result;
}

// Reads the later changes once, in file order, instead of looking up every key below each branch.
std::vector<LaterChange> OfflineReader::changedSince(const std::vector<KeyItem>& items, std::int64_t revision) const {
    std::vector<LaterChange> changed(items.size());
    std::vector<std::size_t> branches;  // that have no known change yet
    for (std::size_t i = 0; i < items.size(); ++i) {
        if (items[i].branch)
            branches.push_back(i);
        else
            changed[i] = changeSince(rangeCall(), items[i], revision);
    }
    for (std::int64_t from = revision + 1; !branches.empty();) {
        const auto page = m_store->changes(from, kOfflinePageKeys);
        if (!page) {
            for (const std::size_t i : branches) changed[i] = LaterChange::unknown;
            break;
        }
        for (const inspect::KeyVersion& version : page->versions)
            for (const std::size_t i : branches)
                if (version.key.starts_with(items[i].key)) changed[i] = LaterChange::changed;
        if (!page->more) break;
        std::erase_if(branches, [&](std::size_t i) { return changed[i] == LaterChange::changed; });
        from = page->versions.back().modRevision + 1;
    }
    return changed;
}

std::string OfflineReader::keyChangedAt(std::int64_t revision) const {
    const auto page = m_store->changes(revision, 1);
    const bool found = page && !page->versions.empty() && page->versions.front().modRevision == revision;
    return found ? page->versions.front().key : std::string();
}

std::int64_t OfflineReader::compactRevision() const { return m_store->info().compactRevision; }

LeaseTime OfflineReader::leaseTime(std::int64_t lease) const {
    using enum LeaseTime::Kind;
    const auto stored = m_store->lease(lease);
    if (!stored) return {m_store->info().incomplete ? unknown : revoked};
    if (stored->checkpointedTtlSeconds > 0) return {checkpointed, stored->checkpointedTtlSeconds};
    return {granted, stored->grantedTtlSeconds};
}

}  // namespace raftarium::keys
