// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/history/read_history.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/inspect/database/row_comparison.h"
#include "cluster/inspect/history/other_usage.h"
#include "cluster/inspect/history/uncertain_writes.h"
#include "cluster/inspect/history/wal_versions.h"
#include "cluster/inspect/outcomes/backup_fit.h"
#include "cluster/inspect/outcomes/outcome_replay.h"
#include "cluster/inspect/outcomes/replayed_store.h"
#include "cluster/inspect/outcomes/store_evidence.h"
#include "cluster/inspect/outcomes/wal_check.h"

#include <algorithm>

namespace raftarium::inspect {

namespace history {
namespace {

using SharedStore = std::shared_ptr<const OfflineStore>;
using Layer = HistoryVersion::Layer;

base::Error unusableBackup(const std::string& path, const base::Text& reason) {
    return base::sayError(base::Errc::invalidArgument,
                          {RAFTARIUM_TEXT("History", "cannot use the backup {0}, because {1}"), {path, reason}});
}

// Compares the rows that both stores must have.
base::Result<RowDifferences> compareStores(const OfflineStore& older, const OfflineStore& newer) {
    const OfflineInfo a = older.info(), b = newer.info();
    RowDifferences differences;
    base::Status inner;
    const base::Status outer = older.withStore([&](ReplayedStore& first) {
        inner = newer.withStore([&](ReplayedStore& second) {
            differences =
                compareRows(*first.backend().readView(), *second.backend().readView(),
                            {std::max(a.compactRevision, b.compactRevision), std::min(a.revision, b.revision), false});
        });
    });
    if (!outer || !inner) return (outer ? inner : outer).error();
    return differences;
}

class HistoryReader {
public:
    HistoryReader(SharedStore store, const HistoryOptions& options, const ProgressCallback& progress)
        : m_store(std::move(store)),
          m_files(m_store->info()),
          m_options(options),
          m_progress(progress),
          m_builder(m_files.liveKeys),
          m_info(m_builder.info()) {
        m_info.revision = m_files.revision;
        m_info.compactRevision = m_files.compactRevision;
        m_info.databaseRevision = m_store->options().backup.empty() ? m_files.databaseRevision : 0;
        m_info.doubtfulFrom = firstDoubtfulRevision(*m_store);
        m_info.gaps = m_files.gaps;
        m_info.size = m_files.size;
        if (options.measuresOtherUsage) m_info.otherUsage = measureOtherUsage(*m_store);
        m_info.quotaBytes = options.quotaBytes;
        m_info.partial = m_files.incomplete;
        (void)m_store->withStore([this](ReplayedStore& replayed) {
            m_info.noSpaceAlarm =
                std::ranges::count(replayed.alarms(), mvcc::AlarmType::noSpace, &mvcc::Alarm::type) > 0;
        });
        m_info.usesWal = options.fromWal && !m_files.walDirectory.empty();
    }

    base::Result<SharedHistory> run(bool mayReplay) {
        if (auto read = m_info.usesWal ? readLogs() : base::Status(); !read) return read.error();
        const auto replayed = mayReplay ? replayFromEarlier() : SharedStore();
        if (!replayed) return replayed.error();
        const SharedStore& source = *replayed ? *replayed : m_store;
        const auto from = addRows(source, Layer::stored);
        if (!from) return from.error();
        m_info.oldestRevision = m_info.completeFrom = *from;
        const bool hasDoubts = m_files.doubtfulKeys > 0 || !contradictionsIn(*m_store, RangeQuery::allKeys()).empty();
        if (auto marked = hasDoubts ? markDoubtfulRows() : base::Status(); !marked) return marked.error();
        const std::size_t rowCount = m_builder.versions().size();
        if (!source->options().backup.empty()) {
            m_info.backupFrom = *from;
            m_info.backupRevision = source->info().databaseRevision;
        } else if (!m_options.backup.empty() && *from > 1) {
            if (auto added = addOlderBackup(); !added) return added.error();
        } else if (m_info.usesWal && *from > 1) {
            if (auto added = addLogBeforeGap(); !added) return added.error();
        }
        if (m_info.usesWal)
            if (auto added = addWalVersions(m_builder, rowCount, *source, logs(), m_backup.get(), m_progress); !added)
                return added.error();
        addUnseenDeletions();
        if (!m_options.backup.empty() && m_info.compactRevision > 1 && m_info.backupFrom >= m_info.compactRevision) {
            m_info.warnings.push_back(
                {RAFTARIUM_TEXT(
                     "History",
                     "The backup adds nothing, because it was saved after the last compaction. Use an older one."),
                 {}});
            m_info.backupFrom = m_info.backupRevision = 0;
        }
        return m_builder.finish();
    }

private:
    base::Status readLogs() {
        auto logs = readLogWithFragments(m_files.walDirectory, m_progress);
        if (logs) m_logs = std::move(*logs);
        return logs ? base::Status() : logs.error();
    }
    std::vector<const MemberLog*> logs() const { return pointersTo(m_logs); }

    // A replay from an empty store or from the backup leaves nothing to infer. Returns null if neither leads to the
    // store.
    base::Result<SharedStore> replayFromEarlier() {
        if (m_logs.empty() || m_files.consistentIndex == 0) return SharedStore();
        OfflineOptions options{.lastIndex = m_files.replayedIndex, .peers = m_store->options().peers};
        if (LogChain::after(0, 0, logs()).lastIndex >= m_files.replayedIndex)
            options.database = DatabaseMode::none;
        else if (!m_options.backup.empty())
            options.backup = m_options.backup;
        else
            return SharedStore();
        m_store->releasePages();
        auto replayed = OfflineStore::load(m_files.walDirectory, options, m_progress);
        if (!replayed && replayed.error().code == base::Errc::aborted) return replayed.error();
        if (!replayed) return SharedStore();
        const OfflineInfo info = (*replayed)->info();
        if (info.revision != m_files.revision || info.liveKeys != m_files.liveKeys ||
            info.compactRevision != m_files.compactRevision)
            return SharedStore();
        const auto differences = info.matchesDatabase ? RowDifferences() : compareStores(**replayed, *m_store);
        if (!differences) return differences.error();
        if (!differences->keys.empty() || !info.matchesDatabase.value_or(true)) return SharedStore();
        m_info.warnings = info.caveats;
        return SharedStore(std::move(*replayed));
    }

    base::Result<std::int64_t> addRows(const SharedStore& store, Layer layer) {
        m_builder.keepAlive(store);
        return addStoreRows(
            m_builder, *store,
            {layer, store == m_store && store->options().backup.empty() ? ChangeOrigin::database : ChangeOrigin::backup,
             std::max(m_files.commitRevision, m_options.committedRevision), m_info.usesWal},
            m_progress);
    }

    // A repair writes the most likely value of a doubtful key, which the key may never have had. After a complete
    // replay, addWalVersions() marks the uncertain writes instead, and the key's last row may not be one of them.
    base::Status markDoubtfulRows() {
        const bool knowsWrites =
            m_info.usesWal && !m_store->options().repair && !m_files.incomplete && m_files.gaps.empty();
        std::vector<HistoryVersion*> last(m_builder.keyCount());
        for (HistoryVersion& row : m_builder.versions()) last[row.keyId] = &row;
        m_builder.setDoubtSource(m_store);
        return m_store->visitDoubts(RangeQuery::allKeys(), [&](const KeyDoubt& doubt) {
            const std::uint32_t id = m_builder.keyId(doubt.key);
            m_builder.markDoubtful(id);
            if (!knowsWrites && id < last.size() && last[id] && last[id]->revision > m_files.databaseRevision)
                last[id]->uncertain = true;
        });
    }

    // Adds a backup that the WAL does not continue.
    base::Status addOlderBackup() {
        const std::string& path = m_options.backup;
        const auto file = DatabaseFile::open(path, false);
        if (!file) return file.error();
        const auto fit = m_logs.empty() ? BackupFit() : fitBackup(**file, logs(), m_progress);
        if (!fit) return fit.error();
        if (const auto& mismatch = fit->mismatch; mismatch && fit->restoreIndex == 0)
            return unusableBackup(path, *mismatch);
        auto loaded = OfflineStore::load(path, {}, m_progress);
        if (!loaded) return loaded.error();
        const SharedStore backup = std::move(*loaded);
        const OfflineInfo info = backup->info();
        if (info.revision > m_files.revision)
            return unusableBackup(path, {RAFTARIUM_TEXT("History", "it is newer than this store"), {}});
        const auto differences = compareStores(*backup, *m_store);
        if (!differences) return differences.error();
        if (!differences->keys.empty())
            return unusableBackup(path, {RAFTARIUM_TEXT("History", "it disagrees with this store about revision {0}"),
                                         {differences->firstRevision}});
        m_info.warnings = info.warnings;
        if (differences->equalRows == 0 && !fit->confirmed)
            m_info.warnings.push_back(
                {RAFTARIUM_TEXT("History", "The files cannot confirm that the backup comes from this cluster."), {}});
        if (!fit->mismatch) m_backup = backup;
        return addOlderStore(backup);
    }

    // The entries before a gap can be replayed exactly if they start at an empty store. The result is as good as a
    // backup.
    base::Status addLogBeforeGap() {
        const LogChain start = LogChain::after(0, 0, logs());
        if (start.spans.empty() || start.lastIndex >= m_files.consistentIndex || !start.discarded().empty()) return {};
        // A later leader may have replaced the entries beyond the commit index.
        const raft::Index last = std::min(start.lastIndex, start.spans.back().log->state.commit);
        auto loaded =
            OfflineStore::load(m_files.walDirectory, {.lastIndex = last, .database = DatabaseMode::none}, m_progress);
        if (!loaded) return loaded.error().code == base::Errc::aborted ? base::Status(loaded.error()) : base::Status();
        const SharedStore older = std::move(*loaded);
        const OfflineInfo info = older->info();
        const auto differences = compareStores(*older, *m_store);
        if (!differences) return differences.error();
        if (info.replayedIndex != last || info.doubtfulKeys > 0 || info.revision > m_files.revision ||
            !differences->keys.empty())
            return {};
        m_backup = older;
        return addOlderStore(older);
    }

    base::Status addOlderStore(const SharedStore& older) {
        const auto from = addRows(older, Layer::olderBackup);
        if (!from) return from.error();
        std::vector<std::int64_t> storedFrom(m_builder.keyCount(), INT64_MAX);
        for (const HistoryVersion& row : m_builder.versions())
            if (row.layer == Layer::stored) storedFrom[row.keyId] = std::min(storedFrom[row.keyId], row.revision);
        std::erase_if(m_builder.versions(), [&](const HistoryVersion& row) {
            return row.layer == Layer::olderBackup && row.revision >= storedFrom[row.keyId];
        });
        m_info.backupFrom = *from;
        m_info.backupRevision = older->info().revision;
        m_info.oldestRevision = std::min(m_info.oldestRevision, *from);
        if (!m_info.hasGap()) m_info.completeFrom = m_info.oldestRevision;
        return {};
    }

    // A key that had a value, but has no row from before the compaction, was deleted in between.
    void addUnseenDeletions() {
        if (m_info.partial || (!m_info.usesWal && m_info.backupRevision == 0)) return;
        std::vector<const HistoryVersion*> last(m_builder.keyCount());
        for (const HistoryVersion& version : m_builder.versions()) {
            const HistoryVersion*& known = last[version.keyId];
            if (version.revision <= m_info.compactRevision && (!known || known->layer <= version.layer) &&
                (version.deleted || !version.uncertain))
                known = &version;
        }
        for (const HistoryVersion* put : last) {
            if (!put || put->deleted || put->layer == Layer::stored) continue;
            const std::int64_t min = std::min(
                m_info.compactRevision, (put->layer == Layer::olderBackup ? m_info.backupRevision : put->revision) + 1);
            m_builder.versions().push_back(HistoryVersion{
                .revision = min,
                .revisionSpread =
                    static_cast<std::uint32_t>(std::min<std::int64_t>(m_info.compactRevision - min, UINT32_MAX)),
                .keyId = put->keyId,
                .origin = put->origin,
                .layer = Layer::inferred,
                .deleted = true});
        }
    }

    SharedStore m_store;
    OfflineInfo m_files;
    const HistoryOptions& m_options;
    const ProgressCallback& m_progress;
    HistoryBuilder m_builder;
    HistoryInfo& m_info;
    std::vector<MemberLog> m_logs;
    SharedStore m_backup;  // if it is older than the log, and from the same sequence of indexes
};

}  // namespace
}  // namespace history

base::Result<SharedHistory> readHistory(const std::shared_ptr<const OfflineStore>& store, const HistoryOptions& options,
                                        const ProgressCallback& progress) {
    // A replay needs a second key index, so for a large store it is used only if the inference leaves something open.
    constexpr std::uint64_t kLargeStoreKeys = 200'000;
    if (options.fromWal && options.backup.empty() && store->info().liveKeys > kLargeStoreKeys) {
        auto inferred = history::HistoryReader(store, options, progress).run(false);
        const auto isOpen = [](const HistoryVersion& version) { return version.compacted && !version.exact(); };
        if (!inferred || (*inferred)->info().oldestRevision > 1 ||
            !OutcomeReplay::hasFirstSegment(store->info().walDirectory) ||
            std::ranges::none_of((*inferred)->versions((*inferred)->find({}, true)), isOpen))
            return inferred;
    }
    return history::HistoryReader(store, options, progress).run(true);
}

std::int64_t firstDoubtfulRevision(const OfflineStore& store) {
    const OfflineInfo info = store.info();
    if (info.doubtfulKeys == 0) return INT64_MAX;
    // The replay is exact at least up to the first entry that it did not apply with certainty.
    std::int64_t exact = info.databaseRevision;
    for (std::uint64_t index = info.consistentIndex + 1; index <= info.replayedIndex; ++index) {
        const auto outcome = store.outcome(index);
        if (!outcome || outcome->kind() != EntryOutcome::Kind::applied) break;
        exact = outcome->revision;
    }
    for (const RevisionGap& gap : info.gaps) exact = std::min(exact, gap.after);
    return std::min(exact + 1, info.revision);
}

bool isUncertainPastRevision(const OfflineStore& store, std::int64_t revision) {
    bool uncertain = false;
    (void)store.withStore([&](ReplayedStore& replayed) {
        const std::uint64_t first = replayed.possible().firstIndex();
        uncertain =
            first != 0 && revision > replayed.revisionAfter(first - 1) && revision < replayed.store().revision();
    });
    return uncertain;
}

base::Result<std::unique_ptr<OfflineStore>> loadStoreAt(const std::string& path, OfflineOptions options,
                                                        std::int64_t revision, const ProgressCallback& progress) {
    options.lastRevision = revision;
    auto store = OfflineStore::open(path, options, progress);
    if (!store) return store;
    const OfflineInfo info = (*store)->info();
    if (info.databaseRevision < revision || info.walDirectory.empty()) {
        if (auto replayed = (*store)->replay(progress); !replayed) return replayed.error();
        return store;
    }
    if (!options.backup.empty()) return OfflineStore::load(options.backup, {}, progress);
    if (info.databaseRevision == revision) return store;
    options.database = DatabaseMode::none;
    auto fromEmpty = OfflineStore::load(path, options, progress);
    if (!fromEmpty && fromEmpty.error().code == base::Errc::corruption) return fromEmpty;
    return std::move(fromEmpty && (*fromEmpty)->info().revision == revision ? fromEmpty : store);
}

}  // namespace raftarium::inspect
