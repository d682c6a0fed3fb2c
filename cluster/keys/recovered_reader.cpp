// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/keys/recovered_reader.h"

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
                                                     std::int64_t scanFrom) const {
    auto stored = m_store.history(key, max, nullptr, scanFrom);
    if (!stored) return stored;
    client::KeyPast& past = stored->past;
    const auto versions = m_history.versions(m_history.find(key, false));
    const std::vector<bool> flags = listed(versions);
    for (std::size_t i = versions.size(); past.whole && i-- > 0;) {
        if (!flags[i] || (!past.changes.empty() && versions[i].revision >= past.changes.back().modRevision)) continue;
        const inspect::KeyVersion version = m_history.describe(versions[i]);
        // The key does not exist, so its history must not end with a put.
        if (past.changes.empty() && !versions[i].deleted) break;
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

}  // namespace raftarium::keys
