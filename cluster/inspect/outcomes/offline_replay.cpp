// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements the methods of OfflineStore that replay the WAL.
#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "cluster/inspect/database/member_database.h"
#include "cluster/inspect/outcomes/backup_fit.h"
#include "cluster/inspect/outcomes/offline_store_state.h"
#include "cluster/inspect/outcomes/rejection_tracker.h"
#include "cluster/inspect/outcomes/tail_fate.h"

#include <algorithm>
#include <set>

namespace raftarium::inspect {
namespace {

base::Error wholeLogUnavailable(const MemberFiles& files) {
    return base::sayError(
        base::Errc::outOfRange,
        {RAFTARIUM_TEXT(
             "Offline",
             "cannot rebuild the store from the WAL of {0} alone, because the log does not go back to an empty store; "
             "add a backup with --base, or --repair to get the keys that the WAL writes"),
         {files.dataDirectory.empty() ? files.database : files.dataDirectory}});
}

base::Error backupNotContinued(const OfflineOptions& options, const base::Text& reason, bool canRepair) {
    return base::sayError(
        base::Errc::invalidArgument,
        {canRepair
             ? RAFTARIUM_TEXT(
                   "Offline",
                   "the WAL does not continue the backup {0}, because {1}; add --repair to apply its writes anyway")
             : RAFTARIUM_TEXT("Offline", "the WAL does not continue the backup {0}, because {1}"),
         {options.backup, reason}});
}

}  // namespace

base::Status OfflineStore::State::readLogs(raft::Index fromIndex, const ProgressCallback& progress) {
    if (!logs.empty()) return {};
    std::vector<std::string> directories{files.walDirectory};
    for (const std::string& path : options.peers) {
        const auto peer = findMemberFiles(path);
        if (!peer) return peer.error();
        directories.push_back(peer->walDirectory);
    }
    std::erase(directories, "");
    std::deque<MemberLog> all;
    std::uint64_t cluster = 0;
    for (const std::string& directory : directories) {
        auto log = MemberLog::read(directory, fromIndex, progress);
        if (!log) return log.error();
        if (cluster == 0) cluster = log->metadata.clusterId;
        if (log->metadata.clusterId != 0 && log->metadata.clusterId != cluster)
            return base::sayError(base::Errc::invalidArgument,
                                  {RAFTARIUM_TEXT("Offline", "{0} belongs to a different cluster"), {directory}});
        auto fragments = log->readFragments(progress);
        if (!fragments) return fragments.error();
        all.push_back(std::move(*log));
        std::ranges::move(*fragments, std::back_inserter(all));
    }
    logs = std::move(all);
    return {};
}

std::vector<const MemberLog*> OfflineStore::State::allLogs() const {
    std::vector<const MemberLog*> all;
    all.reserve(logs.size());
    for (const MemberLog& log : logs) all.push_back(&log);
    return all;
}

base::Status OfflineStore::State::checkBackup(const ProgressCallback& progress) {
    if (options.backup.empty() || !database || logs.empty()) return {};
    const std::lock_guard lock(mutex);
    const auto fit = fitBackup(*database, allLogs(), progress);
    if (!fit) return fit.error();
    const std::optional<base::Text>& mismatch = fit->mismatch;
    if (!mismatch) {
        if (!fit->confirmed)
            addCaveat(
                {RAFTARIUM_TEXT("Offline", "The WAL cannot confirm that the backup comes from this cluster."), {}});
        return {};
    }
    if (fit->restoreIndex == 0 || !options.repair)
        return backupNotContinued(options, *mismatch,
                                  fit->restoreIndex != 0 && options.lastRevision == OfflineOptions().lastRevision);

    addCaveat({RAFTARIUM_TEXT("Offline",
                              "This assumes that the cluster was restored from this backup. The files show a restore, "
                              "but not its source."),
               {}});
    info.consistentIndex = restoreIndex = fit->restoreIndex;
    return restartReplay();
}

base::Status OfflineStore::State::restartReplay() {
    replayed.reset();  // two key indexes would double the memory
    replayed = std::make_unique<ReplayedStore>(database.get());
    for (const auto& [name, value] : {std::pair("consistent_index", restoreIndex), {"term", 1}}) {
        std::string bytes;
        base::putFixed64Be(bytes, value);
        if (restoreIndex != 0) replayed->backend().put(mvcc::Bucket::meta, name, bytes);
    }
    base::Status opened = replayed->open();
    if (!opened) replayed = LogEvidence::withoutKeys(nullptr);
    replayed->confirmUpTo(confirmedIndex);
    noteEarlierAlarms();
    return opened;
}

void OfflineStore::State::noteEarlierAlarms() const {
    if (logs.empty()) return;
    std::vector<mvcc::AlarmOp> changes;
    for (const auto& [index, change] : logs.front().alarms)
        if (index <= replayed->startIndex()) changes.push_back(change);
    replayed->noteEarlierAlarms(changes);
}

base::Status OfflineStore::State::planReplay(const ProgressCallback& progress) {
    const bool needsAll = options.repair || !options.backup.empty();
    if (auto read = readLogs(needsAll ? 0 : replayed->store().consistentIndex(), progress); !read) return read;
    if (auto fits = checkBackup(progress); !fits) return fits;
    const mvcc::Store& store = replayed->store();
    const auto foreign = database && options.backup.empty() && !logs.empty()
                             ? restoreMismatch(*database, store.revision(), logs.front())
                             : std::nullopt;
    const bool lacksIndex = (store.consistentIndex() == 0 && store.revision() > 1) || foreign;
    LogChain planned = lacksIndex ? LogChain() : chainAfter(store.consistentIndex(), store.consistentTerm());
    if (!database && planned.spans.empty() && !options.repair) return wholeLogUnavailable(files);
    if (auto verified = logs.empty() || !options.backup.empty() ? verifyChecksum(progress) : base::Status(); !verified)
        return verified;

    const std::lock_guard lock(mutex);
    if (!logs.empty()) {
        const MemberLog& own = logs.front();
        for (const MemberLog& log : logs) {
            info.commit = std::max(info.commit, log.state.commit);
            info.lastIndex = std::max(info.lastIndex, log.lastIndex);
        }
        // Another member's commit index says nothing about entries that its log does not share.
        if (!options.peers.empty() && !options.repair && !planned.spans.empty()) {
            const MemberLog& last = *planned.spans.back().log;
            TailFate fate(last, last.state.commit);
            for (const MemberLog& log : logs) fate.compare(last, log, readKnownCommit(log));
            if (fate.committedUpTo < planned.lastIndex || fate.committedUpTo > info.commit)
                info.commit = fate.committedUpTo;
        }
        info.clusterId = own.metadata.clusterId;
        info.memberId = own.metadata.nodeId;
        const MemberLog& newest = *std::ranges::max_element(logs, {}, &MemberLog::logEnd);
        auto mismatch = planned.spans.empty() && !options.repair
                            ? logMismatch(newest, store.consistentIndex(), store.consistentTerm(), store.revision())
                            : std::nullopt;
        if (foreign) mismatch = foreign;
        if (mismatch && !options.backup.empty() && store.consistentIndex() + 1 < newest.firstIndex)
            mismatch = {RAFTARIUM_TEXT("Offline", "the backup ends at index {0}, but the log starts at index {1}"),
                        {store.consistentIndex(), newest.firstIndex}};
        if (mismatch && !options.backup.empty() && info.consistentIndex <= info.lastIndex)
            return backupNotContinued(options, *mismatch, true);
        const bool removed = database && database->get(mvcc::Bucket::membersRemoved, base::hexId(info.memberId));
        // A member without a database replays its whole log, unless it has taken a snapshot.
        const bool lacksDatabase = files.database.empty() && !own.snapshots.empty() && own.snapshots.back().first > 0;
        info.needsRecovery = !files.inUse && (info.needsRecovery || mismatch || own.damage || removed ||
                                              lacksDatabase || lacksSnapshotFile(files));
        // The tail of a WAL that is being written often looks torn.
        if (const auto& problem = own.damage || files.inUse ? own.damage : own.tornTail)
            info.warnings.push_back(
                {planned.lastIndex > own.lastIndex
                     ? RAFTARIUM_TEXT("Offline",
                                      "The WAL is damaged after index {0} ({1}), but the replay reaches index {2}.")
                     : RAFTARIUM_TEXT("Offline", "The WAL is readable only up to index {0} ({1})."),
                 {own.lastIndex, *problem, planned.lastIndex}});
        skipsLog = mismatch.has_value();
        if (mismatch)
            info.warnings.push_back({RAFTARIUM_TEXT("Offline", "The WAL was not replayed, because {0}."), {*mismatch}});
        // Only a readable entry after the damage, or another member's log, shows where the log ended.
        const raft::Index reached = std::max(planned.lastIndex, store.consistentIndex());
        const bool hasLostItsEnd = own.damage && own.lastIndexAfterDamage == 0 && options.peers.empty();
        const bool skipsEntries = reached < std::max(info.lastIndex, files.inUse ? 0 : own.lastIndexAfterDamage);
        if ((mismatch || hasLostItsEnd || skipsEntries) && !options.repair && reached < options.lastIndex)
            addCaveat({RAFTARIUM_TEXT("Offline", "The latest writes may be missing, so any key may be outdated."), {}});
    }
    for (const auto& [first, last] : planned.discarded())
        addCaveat(
            {RAFTARIUM_TEXT("Offline",
                            "An earlier --force-new-cluster overwrote the log from index {0} to {1}. The database may "
                            "have kept those writes, but the replay lacks them. Look them up in the WAL."),
             {first, last}});
    noteEarlierAlarms();
    chain = std::move(planned);
    return {};
}

base::Status OfflineStore::State::verifyChecksum(const ProgressCallback& progress) {
    if (!database) return {};
    const auto warning = checksumWarning(*database, progress);
    if (!warning) return warning.error();
    const std::lock_guard lock(mutex);
    if (*warning) addCaveat(**warning);
    return {};
}

void OfflineStore::State::chooseQuirks(raft::Index index) const {
    if (isChecked) replayed->stopAt(options.lastRevision);  // the check runs on to the database
    if (!files.database.ends_with(".lmdb"))
        replayed->followEtcd(index <= databaseIndex ? quirksInDatabase : quirk::kFirstGuess);
}

base::Status OfflineStore::State::applyNext(const raft::Entry& entry) {
    const auto lock = mutex.lockAfterReaders();
    chooseQuirks(entry.index);
    const base::Status applied = replayed->apply(entry);
    if (applied) return {};
    replayStopped = true;
    if (applied.error().code != base::Errc::unimplemented) return explain(applied.error(), 0);
    info.warnings.push_back(
        {RAFTARIUM_TEXT("Offline", "The replay stopped early, because {0}."), {reasonOf(applied.error())}});
    return {};
}

// Only this thread changes the store, so it can read the index and the revision without the lock.
base::Status OfflineStore::State::applyUpTo(raft::Index index, std::int64_t revision,
                                            const ProgressCallback& progress) {
    constexpr raft::Index kEntriesPerReport = 1024, kLargeEntryBytes = 16 << 10;
    const raft::Index first = replayed->store().consistentIndex() + 1;
    base::Status status;
    const auto visited = chain->visitEntries(first, index, [&](const raft::Entry& entry) {
        if (replayStopped || replayed->store().revision() >= revision) return false;
        const raft::Index done = entry.index - first;
        const bool canceled = progress && (done % kEntriesPerReport == 0 || entry.data.size() > kLargeEntryBytes) &&
                              !progress({LoadPhase::replaying, done, index - first + 1});
        status = canceled ? loadCanceled() : applyNext(entry);
        return status.ok();
    });
    return visited ? status : visited;
}

// A replay that did not begin with the member's database has to arrive at it. That also settles the requests whose
// effect depends on etcd's quirks: if the first guess leads elsewhere, the log is replayed with the other combinations.
base::Status OfflineStore::State::checkAgainstDatabase(const ProgressCallback& progress) {
    const bool startsElsewhere = options.database == DatabaseMode::none || !options.backup.empty();
    if (!startsElsewhere || restoreIndex != 0 || files.database.empty() || logs.empty()) return {};
    const auto opened = openMemberDatabase(files);
    if (!opened) return {};
    DatabaseFile& own = **opened;
    const raft::Index index = own.consistentIndex();
    if (index <= info.consistentIndex || index > std::min(options.lastIndex, chain->lastIndex)) return {};
    // This is complete once compare() has scanned the rows. A compaction may have removed the newest ones.
    const auto ownRevision = [&own] { return std::max(own.lastRowRevision(), own.compactRevision()); };

    const auto compare = [&]() -> base::Result<RowDifferences> {
        if (auto applied = applyUpTo(index, INT64_MAX, progress); !applied) return applied.error();
        const std::lock_guard lock(mutex);
        const ComparedRevisions revisions{std::max(own.compactRevision(), replayed->startCompactRevision()),
                                          kNoRevisionLimit, !own.get(mvcc::Bucket::keyBounds, "dropped")};
        return compareRows(own, *replayed->backend().readView(), revisions);
    };
    const auto restartWith = [&](Quirks quirks) {
        const std::lock_guard lock(mutex);
        quirksInDatabase = quirks;
        return restartReplay();
    };
    const auto matches = [&](const base::Result<RowDifferences>& found) {
        return found && found->keys.empty() && replayed->store().revision() == ownRevision();
    };
    databaseIndex = index;
    auto found = compare();
    // Only the quirks that decided something are varied, which usually means one more replay or none.
    Quirks decisive = 0;
    std::set<Quirks> tried{0};
    while (found && !matches(found)) {
        decisive |= replayed->decisiveQuirks();
        Quirks changed = 1;
        while (changed <= decisive && ((changed & ~decisive) != 0 || tried.contains(changed))) ++changed;
        if (changed > decisive) break;
        tried.insert(changed);
        if (auto restarted = restartWith(quirk::kFirstGuess ^ changed); !restarted) return restarted;
        found = compare();
    }
    if (!found) return found.error();
    if (replayStopped) return {};
    if (!own.status() || restoreMismatch(own, ownRevision(), logs.front())) return restartWith(quirk::kFirstGuess);

    const bool matched = matches(found);
    // Of the compacted writes, the database shows only how many there were.
    if (matched && replayed->isOnlyWayTo(own.compactRevision())) {
        const std::lock_guard lock(mutex);
        confirmedIndex = index;
        replayed->confirmUpTo(index);
    }
    if (!matched && options.lastRevision < std::max(ownRevision(), replayed->store().revision()))
        return base::sayError(base::Errc::corruption,
                              {RAFTARIUM_TEXT("Offline",
                                              "cannot rebuild revision {0}, because a replay of the WAL does not lead "
                                              "to the member’s database; `db get --from-wal` shows what is known"),
                               {options.lastRevision}});
    const PossibleStore& others = replayed->possible();
    const std::int64_t highest = others.firstIndex() != 0 ? others.revision().max : replayed->store().revision();
    if (highest > options.lastRevision || (!matched && quirksInDatabase != quirk::kFirstGuess))
        if (auto restarted = restartWith(matched ? quirksInDatabase : quirk::kFirstGuess); !restarted) return restarted;

    const std::lock_guard lock(mutex);
    info.matchesDatabase = matched;
    if (!matched)
        info.warnings.push_back(
            {RAFTARIUM_TEXT("Offline",
                            "The replay does not lead to the member’s database, so one of them is wrong. Keys that "
                            "differ: {0}"),
             {keyListText(found->keys)}});
    return {};
}

base::Status OfflineStore::replay(const ProgressCallback& progress) {
    State& state = *m_state;
    const std::lock_guard replaying(state.replayMutex);
    if (auto planned = state.chain ? base::Status() : state.planReplay(progress); !planned) return planned;
    if (state.replayEnded) return {};
    if (auto checked = state.isChecked ? base::Status() : state.checkAgainstDatabase(progress); !checked)
        return checked;
    state.isChecked = true;
    const raft::Index last = std::min(state.options.lastIndex, state.chain->lastIndex);
    if (auto applied = state.applyUpTo(last, state.options.lastRevision, progress); !applied) return applied;

    auto check = state.checkDatabase(*this, progress);
    if (!check) return check.error();

    const std::lock_guard lock(state.mutex);
    state.addContradictions(std::move(*check));
    state.chooseQuirks(last + 1);  // OutcomeReplay goes on applying new entries
    if (auto found = state.findDoubts(progress); !found) return found;
    state.replayEnded = true;
    return state.databaseStatus();
}

}  // namespace raftarium::inspect
