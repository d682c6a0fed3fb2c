// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/history/history_builder.h"

#include "cluster/inspect/database/row_arena.h"
#include "cluster/mvcc/index/string_table.h"

#include <absl/container/flat_hash_set.h>

#include <algorithm>
#include <numeric>

namespace raftarium::inspect {

struct HistoryBuilder::Tables {
    // The set holds only IDs, and looks their keys up.
    struct ByKey {
        std::size_t operator()(std::uint32_t id) const { return std::hash<std::string_view>()((*names)[id]); }
        bool operator()(std::uint32_t a, std::uint32_t b) const { return (*names)[a] == (*names)[b]; }
        const std::vector<std::string_view>* names;
    };
    explicit Tables(const std::vector<std::string_view>& names) : keys(0, ByKey{&names}, ByKey{&names}) {}

    absl::flat_hash_set<std::uint32_t, ByKey, ByKey> keys;
    absl::flat_hash_map<std::int64_t, std::uint32_t> leases;
    mvcc::StringTable<std::uint16_t> users;
};

HistoryBuilder::HistoryBuilder(std::size_t expectedKeys)
    : m_history(std::make_shared<StoreHistory>()), m_tables(std::make_unique<Tables>(m_history->m_keys)) {
    m_tables->keys.reserve(expectedKeys);
}
HistoryBuilder::~HistoryBuilder() = default;

base::Result<std::string_view> HistoryBuilder::copyValue(std::string_view value) {
    return m_history->m_arena->add(value);
}

base::Status HistoryBuilder::add(const KeyVersion& stored) {
    const auto value = copyValue(stored.value);
    if (!value) return value.error();
    versions().push_back(HistoryVersion{.value = stored.version == 0 ? nullptr : value->data(),
                                        .revision = stored.modRevision,
                                        .createRevision = stored.createRevision,
                                        .version = static_cast<std::uint32_t>(stored.version),
                                        .valueBytes = static_cast<std::uint32_t>(value->size()),
                                        .keyId = keyId(stored.key),
                                        .leaseId = leaseId(stored.lease),
                                        .deleted = stored.version == 0});
    return {};
}

std::uint32_t HistoryBuilder::keyId(std::string_view key, bool outlivesHistory) {
    constexpr std::size_t kChunkBytes = 256 << 10;
    auto& keys = m_history->m_keys;
    keys.push_back(key);
    const auto [id, added] = m_tables->keys.insert(static_cast<std::uint32_t>(keys.size() - 1));
    if (added && outlivesHistory) return *id;
    keys.pop_back();
    if (!added) return *id;
    auto& chunks = m_history->m_keyBytes;
    if (chunks.empty() || chunks.back().size() + key.size() > chunks.back().capacity())
        chunks.emplace_back().reserve(std::max(kChunkBytes, key.size()));
    chunks.back() += key;
    keys.push_back(std::string_view(chunks.back()).substr(chunks.back().size() - key.size()));
    return *id;
}

void HistoryBuilder::freeKeyTable() {
    m_tables->keys.clear();
    m_tables->keys.rehash(0);
}

const std::vector<std::uint32_t>& HistoryBuilder::keysInOrder() {
    if (m_order.size() == keyCount()) return m_order;
    m_order.resize(keyCount());
    std::iota(m_order.begin(), m_order.end(), 0);
    std::ranges::stable_sort(m_order, {}, [this](std::uint32_t id) { return key(id); });
    return m_order;
}

std::uint32_t HistoryBuilder::leaseId(std::int64_t lease) {
    if (lease == 0) return 0;
    const auto [known, added] =
        m_tables->leases.try_emplace(lease, static_cast<std::uint32_t>(m_history->m_leases.size()));
    if (added) m_history->m_leases.push_back(lease);
    return known->second;
}

std::uint16_t HistoryBuilder::userId(std::string_view user) {
    auto& users = m_history->m_users;
    if (const auto known = m_tables->users.find(user); known != m_tables->users.end()) return known->second;
    if (user.empty() || users.size() > UINT16_MAX) return 0;
    users.emplace_back(user);
    return m_tables->users[users.back()] = static_cast<std::uint16_t>(users.size() - 1);
}

// This is a counting sort in place, because a second copy of the versions would double the memory.
void HistoryBuilder::sortVersions() {
    using enum HistoryVersion::Layer;
    std::vector<std::uint32_t> next(keyCount()), target(versions().size());
    for (const HistoryVersion& version : versions()) ++next[version.keyId];
    std::vector<std::string_view> keys;
    keys.reserve(keyCount());
    std::uint32_t total = 0;
    for (const std::uint32_t id : keysInOrder()) {
        if (next[id] == 0) continue;
        keys.push_back(key(id));
        m_history->m_firstVersion.push_back(total);
        total += std::exchange(next[id], total);
    }
    m_history->m_firstVersion.push_back(total);
    m_history->m_keys = std::move(keys);
    for (const auto layer : {olderBackup, inferred, stored})
        for (std::size_t i = 0; i < total; ++i)
            if (versions()[i].layer == layer) target[i] = next[versions()[i].keyId]++;
    for (std::size_t i = 0; i < total; ++i)
        while (target[i] != i) {
            std::swap(versions()[i], versions()[target[i]]);
            std::swap(target[i], target[target[i]]);
        }
}

// Sets the flags of one key's versions, and fills in what follows from their neighbors.
void HistoryBuilder::completeKey(std::size_t first, std::size_t end) {
    using enum HistoryVersion::Layer;
    const auto adjacent = [](const HistoryVersion& older, const HistoryVersion& newer) {
        return !older.deleted && !older.uncertain && newer.existed &&
               (older.layer != olderBackup || newer.followsBackup);
    };
    for (std::size_t i = end; i-- > first;) {
        HistoryVersion& version = versions()[i];
        const HistoryVersion* newer = i + 1 < end ? &versions()[i + 1] : nullptr;
        const HistoryVersion* ending = version.deleted ? &version : newer;
        version.compacted = version.layer != stored || (ending && ending->revision <= info().compactRevision);
        version.latest = !newer && !version.deleted && !version.compacted;
        if (!version.compacted && version.revision <= info().databaseRevision) version.origin = ChangeOrigin::database;
        if (version.compacted && version.origin == ChangeOrigin::walCommitted)
            version.origin = ChangeOrigin::walCompacted;
        if (version.version == 0 && newer && newer->version > 1 && adjacent(version, *newer)) {
            version.version = newer->version - 1;
            version.createRevision = newer->createRevision;
        }
        version.existed = version.existed || version.deleted || version.version > 1;
    }
    for (std::size_t i = first + 1; i < end; ++i) {
        HistoryVersion& version = versions()[i];
        const HistoryVersion& older = versions()[i - 1];
        if (version.layer != inferred || version.deleted || !adjacent(older, version)) continue;
        if (version.version == 0 && older.version > 0) {
            version.version = older.version + 1;
            version.createRevision = older.createRevision;
        }
        if (version.keepsLease) {
            version.leaseId = older.leaseId;
            version.keepsLease = older.keepsLease;
        }
        if (version.hasValue()) continue;
        version.value = older.value;
        version.valueBytes = older.valueBytes;
    }
}

std::shared_ptr<const StoreHistory> HistoryBuilder::finish() {
    m_tables.reset();
    sortVersions();
    StoreHistory& history = *m_history;
    for (std::uint32_t id = 0; id < keyCount(); ++id) {
        const std::size_t first = history.m_firstVersion[id], end = history.m_firstVersion[id + 1];
        for (std::size_t i = first; i < end; ++i) versions()[i].keyId = id;
        completeKey(first, end);
    }
    constexpr std::size_t kStep = StoreHistory::kVersionsPerTotal;
    history.m_runningTotals.emplace_back();
    for (std::size_t i = 0; i + kStep <= versions().size(); i += kStep)
        history.m_runningTotals.push_back(history.addUsage(history.m_runningTotals.back(), i, i + kStep));
    history.m_arena->releasePages();
    return std::move(m_history);
}

}  // namespace raftarium::inspect
