// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/keys/recovered_reader.h"

namespace raftarium::keys {

std::vector<bool> RecoveredReader::listed(const inspect::StoreHistory::Versions& versions) {
    std::vector<bool> flags(versions.size());
    for (std::size_t i = versions.size(); i-- > 0;) {
        if (!versions[i].compacted) continue;
        if (!versions[i].exact() || (!versions[i].deleted && !versions[i].hasValue())) break;
        flags[i] = true;
    }
    return flags;
}

base::Result<StoredHistory> RecoveredReader::history(const std::string& key, std::size_t max, const client::KeyPast*,
                                                     std::int64_t scanFrom, std::int64_t upTo) const {
    auto stored = m_store.history(key, max, nullptr, scanFrom, upTo);
    if (!stored) return stored;
    client::KeyPast& past = stored->past;
    const auto versions = m_history.versions(m_history.find(key, false));
    const std::vector<bool> flags = listed(versions);
    for (std::size_t i = versions.size(); past.whole && i-- > 0;) {
        if (upTo != 0 && versions[i].revision > upTo) continue;
        if (!flags[i] || (!past.changes.empty() && versions[i].revision >= past.changes.back().modRevision)) continue;
        const inspect::KeyVersion version = m_history.describe(versions[i]);
        // The key does not exist, so its history must not end with a put.
        const bool wasCurrent = upTo != 0 && m_history.stateAt(versions[i].keyId, upTo).put == &versions[i];
        if (past.changes.empty() && !versions[i].deleted && !wasCurrent) break;
        past.whole = past.changes.size() < max;
        if (past.whole)
            past.changes.push_back(
                {key, {}, version.createRevision, version.modRevision, version.version, version.lease});
    }
    return stored;
}

base::Result<StoredValue> RecoveredReader::value(const std::string& key, std::int64_t revision,
                                                 std::int64_t compactRevision) const {
    const auto versions = m_history.versions(m_history.find(key, false));
    for (std::size_t i = versions.size(); i-- > 0;) {
        if (versions[i].revision != revision || !versions[i].compacted || !versions[i].exact()) continue;
        auto bytes = m_history.value(versions[i]);
        if (!bytes) return bytes.error();
        return StoredValue{std::move(*bytes), versions[i].valueBytes, versions[i].origin,
                           m_history.entryIndex(versions[i])};
    }
    return m_store.value(key, revision, compactRevision);
}

base::Result<KeyChanges> RecoveredReader::changesUpTo(std::int64_t revision) const {
    auto window = m_store.changesUpTo(revision);
    if (!window || window->hasOlder) return window;
    std::vector<client::KeyValue> deletions;
    for (auto keys = m_history.find(keyPrefix(), true); keys.begin < keys.end; ++keys.begin) {
        const inspect::HistoryVersion& last = *std::prev(m_history.versions(keys.begin).end());
        // A delete request alone does not show that the key ever existed.
        const bool onlyRequested = std::ranges::all_of(
            m_history.versions(keys.begin), [](const auto& version) { return version.deleted && version.uncertain; });
        const bool exists =
            std::ranges::any_of(m_history.versions(keys.begin), [](const auto& version) { return version.latest; });
        if (!exists && last.compacted && last.revision <= window->to && !onlyRequested)
            deletions.push_back(
                {std::string(m_history.key(keys.begin)), {}, 0, last.deleted && last.exact() ? last.revision : 0});
    }
    window->changes.insert(window->changes.begin(), deletions.begin(), deletions.end());
    return window;
}

base::Result<client::RangeResult> RecoveredReader::recoveredRange(const std::string& key,
                                                                  const client::RangeOptions& options,
                                                                  bool counts) const {
    inspect::StoreHistory::KeyRange keys = m_history.find(key, false);
    if (options.rangeEnd == std::string_view("\0", 1))
        keys.end = m_history.find({}, true).end;
    else if (!options.rangeEnd.empty())
        keys.end = m_history.find(options.rangeEnd, false).begin;
    client::RangeResult result;
    result.header.revision = m_history.info().revision;
    for (auto id = keys.begin; id < keys.end; ++id) {
        const auto [put, isCertain] = m_history.stateAt(id, options.revision);
        const std::int64_t created = m_history.versions(id)[0].createRevision;
        if (put == nullptr && (isCertain || created == 0 || created > options.revision)) continue;
        ++result.count;
        if (options.countOnly) continue;
        if (options.limit > 0 && std::ssize(result.kvs) == options.limit) {
            result.more = true;
            if (counts) continue;
            result.count = kUncounted;
            break;
        }
        const inspect::KeyVersion version =
            put != nullptr ? m_history.describe(*put) : inspect::KeyVersion{.key = {}, .value = {}, .version = -1};
        auto value = put != nullptr && !options.keysOnly ? m_history.value(*put) : std::string();
        if (!value) return value.error();
        result.kvs.push_back({std::string(m_history.key(id)), std::move(*value), version.createRevision,
                              version.modRevision, version.version, version.lease});
    }
    return result;
}

base::Result<client::RangeResult> RecoveredReader::range(const std::string& key,
                                                         const client::RangeOptions& options) const {
    const bool isFiltered = options.minModRevision != 0 || options.maxModRevision != 0;
    return isRecovered(options.revision) && !isFiltered ? recoveredRange(key, options, true)
                                                        : m_store.range(key, options);
}

base::Result<KeyPage> RecoveredReader::page(const KeyPageQuery& query) const {
    if (!isRecovered(query.revision)) return m_store.page(query);
    return readKeyPage([this](const auto& key, const auto& options) { return recoveredRange(key, options, false); },
                       query);
}

std::vector<LaterChange> RecoveredReader::changedSince(const std::vector<KeyItem>& items, std::int64_t revision) const {
    if (!isRecovered(revision)) return m_store.changedSince(items, revision);
    // The store may have moved on since the history was read. It has to count the branches again for that revision.
    std::vector<KeyItem> uncounted = items;
    for (KeyItem& item : uncounted) item.keys = kUncounted;
    std::vector<LaterChange> changes = m_store.changedSince(uncounted, m_history.info().revision);
    for (std::size_t i = 0; i < items.size(); ++i) {
        for (auto keys = m_history.find(items[i].key, items[i].branch);
             keys.begin < keys.end && changes[i] != LaterChange::doubtful; ++keys.begin) {
            if (!m_history.stateAt(keys.begin, revision).certain)
                changes[i] = LaterChange::doubtful;
            else if (std::prev(m_history.versions(keys.begin).end())->revision > revision)
                changes[i] = LaterChange::changed;
        }
    }
    return changes;
}

std::string RecoveredReader::keyChangedAt(std::int64_t revision) const {
    if (revision > m_history.info().compactRevision) return m_store.keyChangedAt(revision);
    for (const inspect::HistoryVersion& version : m_history.versions(m_history.find(keyPrefix(), true)))
        if (version.revision == revision && version.exact()) return std::string(m_history.key(version.keyId));
    return {};
}

}  // namespace raftarium::keys
