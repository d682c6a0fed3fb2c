// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/wal_check.h"

#include "cluster/inspect/database/member_database.h"
#include "cluster/inspect/database/row_comparison.h"
#include "cluster/inspect/outcomes/backup_fit.h"
#include "cluster/inspect/outcomes/replayed_store.h"
#include "cluster/inspect/outcomes/store_evidence.h"
#include "cluster/server/mvcc/index/key_index.h"

#include <algorithm>
#include <set>

namespace raftarium::inspect {
namespace wal_check {
namespace {

// A replay needs a second key index, which would double the memory of a large store.
constexpr std::uint64_t kMaxReplayedKeys = 200'000;

std::optional<KeyVersion> versionAt(const OfflineStore& store, const std::string& key, std::int64_t revision) {
    auto page = store.range({.key = key, .revision = revision});
    return page && !page->versions.empty() ? std::optional(std::move(page->versions.front())) : std::nullopt;
}

void addRevisions(const OfflineStore& store, const std::string& key, std::set<std::int64_t>& revisions) {
    for (std::int64_t before = 0;;) {
        const auto page = store.history(key, before);
        if (!page) return;
        for (const KeyVersion& version : page->versions) revisions.insert(version.modRevision);
        if (!page->more || page->versions.back().modRevision == before) return;
        before = page->versions.back().modRevision;
    }
}

// Compares the key at each revision at which either store changes it.
void compareKey(const OfflineStore& store, const OfflineStore& replay, const std::string& key, Contradictions& found) {
    const OfflineInfo info = store.info(), logged = replay.info();
    const std::int64_t oldest = std::max<std::int64_t>({1, info.compactRevision, logged.compactRevision});
    std::set<std::int64_t> revisions{std::min(oldest, info.revision), info.revision};
    for (const OfflineStore* each : {&store, &replay}) addRevisions(*each, key, revisions);
    std::erase_if(revisions,
                  [&](std::int64_t each) { return each > info.revision || each < std::min(oldest, info.revision); });
    for (auto revision = revisions.begin(); revision != revisions.end(); ++revision) {
        const bool isLatest = *revision == info.revision;
        const auto own = versionAt(store, key, *revision);
        const auto other = versionAt(replay, key, isLatest ? 0 : std::min(*revision, logged.revision));
        const bool hasSameValue = own && other ? own->value == other->value : !own && !other;
        if (hasSameValue && (!own || own->lease == other->lease)) continue;
        KeyDoubt doubt{key, {}, hasSameValue};
        if (!hasSameValue)
            doubt.others.push_back(other ? KeyDoubt::State{other->value, other->entryIndex} : KeyDoubt::State());
        found.emplace(key, Contradiction{*revision, isLatest ? INT64_MAX : *std::next(revision), std::move(doubt)});
    }
}

// Returns nothing if the WAL cannot be replayed from an empty store, or if the database did not start empty.
base::Result<std::optional<WalCheck>> compareWithReplay(const OfflineStore& store, const std::string& walDirectory,
                                                        const ProgressCallback& progress) {
    using Check = std::optional<WalCheck>;
    const OfflineInfo info = store.info();
    const auto replay =
        OfflineStore::load(walDirectory, {.lastIndex = info.replayedIndex, .database = DatabaseMode::none}, progress);
    if (!replay) return replay.error().code == base::Errc::aborted ? base::Result<Check>(replay.error()) : Check();
    const OfflineInfo logged = (*replay)->info();
    if (logged.replayedIndex != info.replayedIndex) return Check();
    // Damaged users or alarms can change what the later entries do, even if the keys in the database are intact.
    if (logged.matchesDatabase.value_or(false) && logged.revision == info.revision) return Check(WalCheck());

    RowDifferences differences;
    const base::Status compared = store.withStore([&](ReplayedStore& own) {
        (void)(*replay)->withStore([&](ReplayedStore& other) {
            differences = compareRows(*own.backend().readView(), *other.backend().readView(),
                                      {std::max(info.compactRevision, logged.compactRevision), kNoRevisionLimit,
                                       !own.backend().get(mvcc::Bucket::keyBounds, "dropped")});
        });
    });
    if (!compared) return compared.error();
    if (differences.equalRows == 0 && info.revision > logged.revision) return Check();
    WalCheck check{{}, differences.keys.size() >= RowDifferences::kMaxKeys};
    for (const std::string& key : differences.keys)
        if (!key.empty()) compareKey(store, **replay, key, check.found);
    return Check(std::move(check));
}

base::Result<WalCheck> compareWithLastWrites(const OfflineStore& store, const MemberFiles& files,
                                             const std::vector<const MemberLog*>& logs,
                                             const ProgressCallback& progress) {
    // The store's own handle is in use by its readers.
    const auto database = openMemberDatabase(files);
    if (!database || (*database)->consistentIndex() != store.info().consistentIndex) return WalCheck();
    std::map<std::string, KeyDoubt> doubts;
    const auto differences = compareWithWrites(**database, logs, progress, &doubts);
    // A damaged file was salvaged, and the store has caveats about that.
    if (!differences)
        return differences.error().code == base::Errc::corruption ? base::Result<WalCheck>(WalCheck())
                                                                  : differences.error();
    WalCheck check{{}, doubts.size() >= RowDifferences::kMaxKeys};
    const std::int64_t stored = store.info().databaseRevision;
    for (auto& [key, doubt] : doubts) {
        std::set<std::int64_t> revisions;
        addRevisions(store, key, revisions);
        const auto next = revisions.upper_bound(stored);
        check.found.emplace(key, Contradiction{next == revisions.begin() ? 0 : *std::prev(next),
                                               next == revisions.end() ? INT64_MAX : *next, std::move(doubt)});
    }
    return check;
}

}  // namespace
}  // namespace wal_check

base::Result<WalCheck> checkAgainstWal(const OfflineStore& store, const MemberFiles& files,
                                       const ProgressCallback& progress) {
    const auto logs = readLogWithFragments(files.walDirectory, progress);
    if (!logs) return logs.error();
    const LogChain whole = LogChain::after(0, 0, pointersTo(*logs));
    const OfflineInfo info = store.info();
    if (whole.lastIndex >= info.replayedIndex && whole.discarded().empty() &&
        info.liveKeys <= wal_check::kMaxReplayedKeys) {
        auto check = wal_check::compareWithReplay(store, files.walDirectory, progress);
        if (!check) return check.error();
        if (*check) return std::move(**check);
    }
    return wal_check::compareWithLastWrites(store, files, pointersTo(*logs), progress);
}

std::vector<KeyDoubt> contradictionsIn(const OfflineStore& store, const RangeQuery& query) {
    std::vector<KeyDoubt> doubts;
    (void)store.withStore([&](ReplayedStore& replayed) {
        const Contradictions& all = replayed.contradictions();
        for (auto each = all.lower_bound(query.key);
             each != all.end() && mvcc::contains({query.key, query.rangeEnd}, each->first); ++each)
            if (query.revision == 0 || (each->second.from <= query.revision && query.revision < each->second.before))
                doubts.push_back(each->second.doubt);
    });
    return doubts;
}

}  // namespace raftarium::inspect
