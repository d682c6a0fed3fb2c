// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/keys/recorded_store.h"

#include <algorithm>

namespace raftarium::keys {

void RecordedStore::add(const observe::KeyChanged& change) {
    std::vector<client::KeyValue>& changes = m_changes[std::string(change.key.view())];
    const auto place =
        std::lower_bound(changes.begin(), changes.end(), change.main,
                         [](const client::KeyValue& one, std::int64_t main) { return one.modRevision < main; });
    if (place != changes.end() && place->modRevision == change.main) return;
    client::KeyValue kv;
    kv.key = std::string(change.key.view());
    kv.value = std::string(change.value.view());
    kv.modRevision = change.main;
    kv.createRevision = change.deleted ? 0 : change.createRevision;
    kv.version = change.deleted ? 0 : change.version;
    kv.lease = change.lease;
    if (change.valueSize > kv.value.size()) m_longValues[{kv.key, change.main}] = change.valueSize;
    changes.insert(place, std::move(kv));
    m_revision = std::max(m_revision, change.main);
}

base::Result<client::RangeResult> RecordedStore::range(const std::string& key,
                                                       const client::RangeOptions& options) const {
    const std::int64_t revision = options.revision > 0 ? options.revision : m_revision;
    const auto first = m_changes.lower_bound(key);
    const bool one = options.rangeEnd.empty(), open = options.rangeEnd == std::string(1, '\0');
    client::RangeResult out;
    out.header.revision = m_revision;
    for (auto it = first; it != m_changes.end(); ++it) {
        if (one ? it->first != key : !open && it->first >= options.rangeEnd) break;
        const auto later =
            std::upper_bound(it->second.begin(), it->second.end(), revision,
                             [](std::int64_t at, const client::KeyValue& change) { return at < change.modRevision; });
        if (later == it->second.begin() || std::prev(later)->version == 0) continue;
        const client::KeyValue& kv = *std::prev(later);
        ++out.count;
        const bool wanted = kv.modRevision >= options.minModRevision &&
                            (options.maxModRevision == 0 || kv.modRevision <= options.maxModRevision);
        if (options.countOnly || !wanted) continue;
        if (options.limit > 0 && static_cast<std::int64_t>(out.kvs.size()) >= options.limit) {
            out.more = true;
            continue;
        }
        out.kvs.push_back(kv);
        if (options.keysOnly) out.kvs.back().value.clear();
    }
    return out;
}

client::KeyPast RecordedStore::past(const std::string& key, std::size_t max, std::int64_t upTo) const {
    client::KeyPast out;
    out.compactRevision = m_compacted;
    out.upTo = upTo;
    const auto found = m_changes.find(key);
    if (found == m_changes.end()) return out;
    for (auto it = found->second.rbegin(); it != found->second.rend(); ++it) {
        if (upTo != 0 && it->modRevision > upTo) continue;
        out.whole = out.changes.size() < max;
        if (!out.whole) break;
        out.changes.push_back(*it);
    }
    return out;
}

// All at once: they are in memory.
KeyChanges RecordedStore::changesUpTo(std::int64_t revision) const {
    KeyChanges out;
    out.from = 1;
    out.to = revision != 0 ? revision : m_revision;
    for (const auto& [key, changes] : m_changes)
        for (const client::KeyValue& kv : changes) {
            if (kv.modRevision > out.to) continue;
            client::KeyValue& kept = out.changes.emplace_back();
            kept.key = key;
            kept.modRevision = kv.modRevision;
            kept.version = kv.version;
        }
    std::stable_sort(out.changes.begin(), out.changes.end(), [](const client::KeyValue& a, const client::KeyValue& b) {
        return a.modRevision < b.modRevision;
    });
    return out;
}

std::size_t RecordedStore::valueSize(const std::string& key, std::int64_t revision) const {
    if (const auto cut = m_longValues.find({key, revision}); cut != m_longValues.end()) return cut->second;
    const auto found = m_changes.find(key);
    if (found == m_changes.end()) return 0;
    for (const client::KeyValue& kv : found->second)
        if (kv.modRevision == revision) return kv.value.size();
    return 0;
}

}  // namespace raftarium::keys
