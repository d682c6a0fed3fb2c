// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/history/store_history.h"

#include "cluster/inspect/database/database_file.h"
#include "cluster/inspect/database/row_arena.h"
#include "cluster/inspect/outcomes/offline_store.h"

#include <algorithm>
#include <set>

namespace raftarium::inspect {

struct StoreHistory::Reads {
    std::mutex mutex;
    ResidentBudget budget;
    std::set<std::uintptr_t> regions;  // that were read since the last release
};

StoreHistory::StoreHistory() : m_reads(std::make_unique<Reads>()) {}
StoreHistory::~StoreHistory() = default;

base::Status StoreHistory::checkRevision(std::int64_t revision) const {
    if (revision > m_info.revision)
        return base::sayError(
            base::Errc::outOfRange,
            {RAFTARIUM_TEXT("Offline", "revision {0} is a future revision; the latest revision is {1}"),
             {revision, m_info.revision}});
    if (revision >= m_info.oldestRevision) return {};
    return base::sayError(
        base::Errc::outOfRange,
        {RAFTARIUM_TEXT("History", "revision {0} is older than the known history, which begins at revision {1}"),
         {revision, m_info.oldestRevision}});
}

StoreHistory::KeyRange StoreHistory::find(std::string_view key, bool asPrefix) const {
    const auto first = std::ranges::lower_bound(m_keys, key);
    const auto end = std::partition_point(
        first, m_keys.end(), [&](std::string_view each) { return asPrefix ? each.starts_with(key) : each == key; });
    return {static_cast<KeyId>(first - m_keys.begin()), static_cast<KeyId>(end - m_keys.begin())};
}

void StoreHistory::visitChildren(std::string_view prefix,
                                 const std::function<void(std::string_view, bool, KeyRange)>& visit) const {
    for (KeyRange rest = find(prefix, true); rest.begin < rest.end;) {
        const std::size_t slash = key(rest.begin).find('/', prefix.size());
        const bool branch = slash != std::string_view::npos;
        const std::string_view name = branch ? key(rest.begin).substr(0, slash + 1) : key(rest.begin);
        const KeyRange child = branch ? find(name, true) : KeyRange{rest.begin, rest.begin + 1};
        visit(name, branch, child);
        rest.begin = child.end;
    }
}

StoreHistory::Versions StoreHistory::versions(KeyRange keys) const {
    return {m_versions.begin() + m_firstVersion[keys.begin], m_versions.begin() + m_firstVersion[keys.end]};
}

template <typename Visitor>
void StoreHistory::visitCandidates(KeyId id, std::int64_t revision, Visitor visit) const {
    const Versions all = versions(id);
    for (std::size_t i = all.size(); i-- > 0;) {
        const HistoryVersion& version = all[i];
        if (version.revision > revision || (revision >= m_info.compactRevision && version.compacted)) continue;
        const bool applies = !version.uncertain && version.maxRevision() <= revision;
        if (!visit(i, applies) || applies) return;
    }
}

// Between the older backup and the WAL, a key can have changed without a trace.
bool StoreHistory::mayBeStale(const Versions& all, std::size_t position, std::int64_t revision) const {
    const bool inBackup = revision >= m_info.backupFrom && revision <= m_info.backupRevision;
    return all[position].layer == HistoryVersion::Layer::olderBackup && !inBackup &&
           !(position + 1 < all.size() && all[position + 1].followsBackup);
}

namespace {

// A put with ignore_lease may keep a lease that the WAL does not name. Revoking that lease then leaves no deletion.
bool mayHaveExpiredUnseen(const HistoryInfo& info, const StoreHistory::Versions& all, std::size_t position,
                          std::int64_t revision) {
    const HistoryVersion& put = all[position];
    if (!put.keepsLease || put.deleted || !put.compacted) return false;
    if (position + 1 < all.size() && all[position + 1].existed && !all[position + 1].uncertain) return false;
    return std::ranges::any_of(info.untracedDeletions, [&](const UntracedDeletion& deletion) {
        return deletion.key.empty() && deletion.maxRevision > put.revision && deletion.minRevision <= revision;
    });
}

}  // namespace

StoreHistory::KeyState StoreHistory::stateAt(KeyId id, std::int64_t revision) const {
    const Versions all = versions(id);
    KeyState state;
    bool decided = false;
    visitCandidates(id, revision, [&](std::size_t i, bool applies) {
        state.certain = state.certain && applies && !mayBeStale(all, i, revision) &&
                        !mayHaveExpiredUnseen(m_info, all, i, revision);
        if (!all[i].deleted) state = {&all[i], state.certain && all[i].hasValue()};
        decided = applies || !all[i].deleted;
        return !decided;
    });
    return decided ? state : KeyState{nullptr, state.certain && isAbsentBeforeVersions(id, revision)};
}

base::Status StoreHistory::addOtherStates(KeyDoubt& doubt, KeyId id, std::int64_t revision,
                                          const std::optional<std::string>& shown) const {
    std::set<std::optional<std::string>> listed{shown};
    for (const KeyDoubt::State& state : doubt.others) listed.insert(state.value);
    const auto add = [&](KeyDoubt::State state) {
        if (listed.insert(state.value).second) doubt.others.push_back(std::move(state));
    };
    const Versions all = versions(id);
    base::Status status;
    bool decided = false;
    visitCandidates(id, revision, [&](std::size_t i, bool applies) {
        decided = applies;
        const auto bytes = value(all[i]);
        if (!bytes) status = bytes.error();
        if (bytes && all[i].hasValue()) add({*bytes, entryIndex(all[i])});
        if (all[i].deleted) add({std::nullopt, entryIndex(all[i])});
        if (mayBeStale(all, i, revision) || mayHaveExpiredUnseen(m_info, all, i, revision)) add({});
        if (mayBeStale(all, i, revision) || (!all[i].deleted && !all[i].hasValue())) doubt.mayBeUnknown = true;
        return status.ok();
    });
    if (decided) return status;
    // Before its known versions, the key was absent or had an older value.
    if (all[0].createRevision == 0 || all[0].createRevision > revision) add({});
    if (!isAbsentBeforeVersions(id, revision)) doubt.mayBeUnknown = true;
    return status;
}

// Returns true if the key cannot have existed at a revision, provided that none of its known versions was current.
bool StoreHistory::isAbsentBeforeVersions(KeyId id, std::int64_t revision) const {
    const Versions all = versions(id);
    const bool stored = revision >= m_info.compactRevision,
               inBackup = revision >= m_info.backupFrom && revision <= m_info.backupRevision;
    const auto mayHaveDeleted = [&](const UntracedDeletion& deletion) {
        return deletion.maxRevision > revision && deletion.minRevision <= all[0].maxRevision() &&
               key(id) >= deletion.key && (deletion.rangeEnd.empty() || key(id) < deletion.rangeEnd);
    };
    if (all[0].createRevision > 0 && all[0].createRevision <= revision && revision < all[0].revision) return false;
    if (revision == 1 || (!m_info.partial && (stored || inBackup))) return true;
    constexpr std::size_t kMaxChecked = 256;
    const bool createdLater = m_info.untracedDeletions.size() <= kMaxChecked && all[0].version == 1 &&
                              !all[0].uncertain && revision >= m_info.completeFrom;
    return createdLater && std::ranges::none_of(m_info.untracedDeletions, mayHaveDeleted);
}

Usage StoreHistory::addUsage(Usage total, std::size_t first, std::size_t end) const {
    for (std::size_t i = first; i < end; ++i) {
        const HistoryVersion& version = m_versions[i];
        if (version.compacted) continue;
        ++(version.latest ? total.keys : total.oldVersions);
        (version.latest ? total.latestBytes : total.oldBytes) += m_keys[version.keyId].size() + version.valueBytes;
        if (version.revision > m_info.compactRevision) ++total.writes;
    }
    return total;
}

Usage StoreHistory::usage(KeyRange keys) const {
    const std::size_t first = m_firstVersion[keys.begin], end = m_firstVersion[keys.end];
    const auto upTo = [this](std::size_t i) {
        return addUsage(m_runningTotals[i / kVersionsPerTotal], i - i % kVersionsPerTotal, i);
    };
    return end - first <= kVersionsPerTotal ? addUsage({}, first, end) : upTo(end) - upTo(first);
}

base::Result<std::string> StoreHistory::value(const HistoryVersion& version) const {
    if (!version.hasValue()) return std::string();
    std::string bytes(version.value, version.valueBytes);
    const std::lock_guard lock(m_reads->mutex);
    const bool isNew =
        m_reads->regions.insert(reinterpret_cast<std::uintptr_t>(version.value) / ResidentBudget::kPointReadBytes)
            .second;
    const bool release = m_reads->budget.spend((isNew ? ResidentBudget::kPointReadBytes : 0) + bytes.size());
    if (release) {
        m_arena->releasePages();
        m_reads->regions.clear();
    }
    for (const auto& store : m_stores) {
        if (release) store->releasePages();
        if (const auto unchanged = store->withStore([](ReplayedStore&) {}); !unchanged) return unchanged.error();
    }
    return bytes;
}

KeyVersion StoreHistory::describe(const HistoryVersion& version) const {
    const std::int64_t number = version.deleted || version.version > 0 ? std::int64_t{version.version} : -1;
    return {std::string(key(version.keyId)),
            {},
            version.createRevision,
            version.revision,
            number,
            version.deleted ? 0 : lease(version),
            version.origin,
            entryIndex(version)};
}

}  // namespace raftarium::inspect
