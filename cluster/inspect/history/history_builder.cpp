// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/history/history_builder.h"

#include "cluster/inspect/database/row_arena.h"
#include "cluster/server/auth/users.h"

#include <algorithm>

namespace raftarium::inspect {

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

void HistoryBuilder::markDoubtful(std::uint32_t id) {
    m_doubtfulKeys.resize(keyCount());
    m_doubtfulKeys[id] = true;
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
        m_history->m_doubtfulKeys.push_back(id < m_doubtfulKeys.size() && m_doubtfulKeys[id]);
        m_history->m_firstVersion.push_back(total);
        total += std::exchange(next[id], total);
    }
    m_history->m_firstVersion.push_back(total);
    m_keys = std::move(keys);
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
        // etcd revokes an expired lease in root's name, so that name does not show that anyone sent a request.
        if (version.cause == DeletionCause::lease && user(version.userId) == auth::kRoot) version.userId = 0;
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

// Puts one key's possible writes in log order, and replaces the replay's revisions with those that etcd may have used.
void HistoryBuilder::applyBounds(std::size_t first, std::size_t rowsEnd, std::size_t end) {
    const auto at = [this](std::size_t i) { return versions().begin() + static_cast<std::ptrdiff_t>(i); };
    const auto isStored = [](const HistoryVersion& version) { return version.layer == HistoryVersion::Layer::stored; };
    // The merge is stable, so a possible write comes before the row that the replay wrote next.
    const auto rows = std::find_if(at(first), at(rowsEnd), isStored);
    std::inplace_merge(rows, std::rotate(rows, at(rowsEnd), at(end)), at(end),
                       [](const HistoryVersion& a, const HistoryVersion& b) { return a.revision < b.revision; });
    bool exists = false;  // for certain
    for (std::size_t i = first; i < end; ++i) {
        HistoryVersion& version = versions()[i];
        if (isStored(version) && m_bounds.contains(version.entryId)) {
            const auto [min, max] = m_bounds[version.entryId];
            version.revision = std::min(min, info().revision);
            version.revisionSpread = static_cast<std::uint32_t>(max - version.revision);
            if (i > first) version.existed = version.existed && exists;
            if (i == first && !version.deleted && !version.existed) version.version = 1;
        }
        exists = !version.deleted && (exists || !version.uncertain);
    }
}

std::shared_ptr<const StoreHistory> HistoryBuilder::finish() {
    freeKeyTable();
    // Like a compacted version, a possible write is not in the store. Until completeKey(), no row has that flag.
    for (HistoryVersion& version : m_possible) {
        version.compacted = true;
        versions().push_back(version);
    }
    sortVersions();
    StoreHistory& history = *m_history;
    for (std::uint32_t id = 0; id < keyCount(); ++id) {
        const std::size_t first = history.m_firstVersion[id], end = history.m_firstVersion[id + 1];
        for (std::size_t i = first; i < end; ++i) versions()[i].keyId = id;
        std::size_t rowsEnd = end;
        while (!m_possible.empty() && rowsEnd > first && versions()[rowsEnd - 1].compacted) --rowsEnd;
        completeKey(first, rowsEnd);
        if (!m_bounds.empty()) applyBounds(first, rowsEnd, end);
    }
    history.m_keyBytes = std::move(m_keyBytes);
    history.m_keys = std::move(m_keys);
    history.m_versions = std::move(m_versions);
    history.m_leases = std::move(m_leases);
    history.m_users = std::move(m_users);
    history.m_indexBase = m_indexBase;
    history.m_arena = std::move(m_arena);

    constexpr std::size_t kStep = StoreHistory::kVersionsPerTotal;
    history.m_runningTotals.emplace_back();
    for (std::size_t i = 0; i + kStep <= history.m_versions.size(); i += kStep)
        history.m_runningTotals.push_back(history.addUsage(history.m_runningTotals.back(), i, i + kStep));
    history.m_arena->releasePages();
    return std::move(m_history);
}

}  // namespace raftarium::inspect
