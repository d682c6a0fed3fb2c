// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements the methods of OfflineStore that replay the WAL.
#include "cluster/base/coding.h"
#include "cluster/inspect/database/member_database.h"
#include "cluster/inspect/outcomes/backup_fit.h"
#include "cluster/inspect/outcomes/key_repair.h"
#include "cluster/inspect/outcomes/offline_store_state.h"

#include <algorithm>

namespace raftarium::inspect {
namespace {

base::Error wholeLogUnavailable(const MemberFiles& files) {
    return base::sayError(
        base::Errc::outOfRange,
        {RAFTARIUM_TEXT(
             "Offline",
             "cannot rebuild the store from the WAL of {0} alone, because the log does not go back to an empty store"),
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
    info.consistentIndex = fit->restoreIndex;
    replayed = std::make_unique<ReplayedStore>(database.get());
    for (const auto& [name, value] : {std::pair("consistent_index", fit->restoreIndex), {"term", 1}}) {
        std::string bytes;
        base::putFixed64Be(bytes, value);
        replayed->backend().put(mvcc::Bucket::meta, name, bytes);
    }
    return replayed->open();
}

base::Status OfflineStore::State::planReplay(const ProgressCallback& progress) {
    const bool needsAll = options.repair || !options.backup.empty();
    if (auto read = readLogs(needsAll ? 0 : replayed->store().consistentIndex(), progress); !read) return read;
    if (auto fits = checkBackup(progress); !fits) return fits;
    const mvcc::Store& store = replayed->store();
    const bool lacksIndex = store.consistentIndex() == 0 && store.revision() > 1;
    LogChain planned = lacksIndex ? LogChain() : chainAfter(store.consistentIndex(), store.consistentTerm());
    if ((options.wholeLog || !database) && planned.spans.empty() && !options.repair) return wholeLogUnavailable(files);
    if (auto verified = logs.empty() || !options.backup.empty() ? verifyChecksum(progress) : base::Status(); !verified)
        return verified;

    const std::lock_guard lock(mutex);
    if (!files.database.ends_with(".lmdb")) replayed->followEtcd();
    if (!logs.empty()) {
        const MemberLog& own = logs.front();
        for (const MemberLog& log : logs) {
            info.commit = std::max(info.commit, log.state.commit);
            info.lastIndex = std::max(info.lastIndex, log.lastIndex);
        }
        info.clusterId = own.metadata.clusterId;
        info.memberId = own.metadata.nodeId;
        const MemberLog& newest = *std::ranges::max_element(logs, {}, &MemberLog::logEnd);
        const auto mismatch =
            planned.spans.empty() && !options.repair
                ? logMismatch(newest, store.consistentIndex(), store.consistentTerm(), store.revision())
                : std::nullopt;
        if (mismatch && !options.backup.empty() && info.consistentIndex <= info.lastIndex)
            return backupNotContinued(options, *mismatch, true);
        // The tail of a WAL that is being written often looks torn.
        if (const auto& problem = own.damage || files.inUse ? own.damage : own.tornTail)
            info.warnings.push_back(
                {planned.lastIndex > own.lastIndex
                     ? RAFTARIUM_TEXT("Offline",
                                      "The WAL is damaged after index {0} ({1}), but the replay reaches index {2}.")
                     : RAFTARIUM_TEXT("Offline", "The WAL is readable only up to index {0} ({1})."),
                 {own.lastIndex, *problem, planned.lastIndex}});
        if (mismatch)
            info.warnings.push_back({RAFTARIUM_TEXT("Offline", "The WAL was not replayed, because {0}."), {*mismatch}});
    }
    for (const auto& [first, last] : planned.discarded())
        addCaveat(
            {RAFTARIUM_TEXT("Offline",
                            "An earlier --force-new-cluster overwrote the log from index {0} to {1}. The database may "
                            "have kept those writes, but the replay lacks them. Look them up in the WAL."),
             {first, last}});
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

base::Status OfflineStore::State::applyNext(const raft::Entry& entry) {
    const auto lock = mutex.lockAfterReaders();
    const base::Status applied = replayed->apply(entry);
    if (replayed->firstAmbiguousEntry() == entry.index)
        addCaveat({RAFTARIUM_TEXT("Offline",
                                  "Whether the transaction at index {0} takes effect depends on etcd’s release, so "
                                  "keys and revisions from there on may differ from etcd’s."),
                   {entry.index}});
    if (!applied) {
        replayEnded = true;
        if (applied.error().code != base::Errc::unimplemented) return explain(applied.error(), 0);
        info.warnings.push_back(
            {RAFTARIUM_TEXT("Offline", "The replay stopped early, because {0}."), {reasonOf(applied.error())}});
    } else if (entry.index == info.consistentIndex && replayed->store().revision() != info.databaseRevision) {
        replayEnded = true;
        return wholeLogUnavailable(files);
    }
    return {};
}

base::Status OfflineStore::State::repair(const ProgressCallback& progress) {
    const raft::Index reached = replayed->store().consistentIndex();
    const std::int64_t revision = replayed->store().revision();
    const LogChain tail =
        logs.empty() ? LogChain()
                     : LogChain::through(std::ranges::max_element(logs, {}, &MemberLog::logEnd)->lastIndex, allLogs());
    if (tail.spans.empty() || tail.lastIndex < reached) return {};
    replayEnded = true;
    // The stretches between several gaps are also newer than the store.
    LogChain readable = tail;
    raft::Index readableEntries = 0;
    while (reached > 0 || revision <= 1) {
        const raft::Index next = readable.spans.front().first;
        LogSpan earlier{nullptr, 0, reached};
        for (const MemberLog& log : logs)
            if (const raft::Index last = std::min({log.lastIndex, log.state.commit, next - 1});
                last > earlier.last && last >= log.firstIndex)
                earlier = {&log, std::max(log.firstIndex, reached + 1), last};
        if (!earlier.log) break;
        readable.spans.insert(readable.spans.begin(), earlier);
        readableEntries += earlier.last - earlier.first + 1;
    }
    const auto repairs = repairKeys(*replayed, readable, progress);
    if (!repairs) return repairs.error();
    info.replayedIndex = tail.lastIndex;
    if (const raft::Index first = tail.spans.front().first; tail.lastIndex > reached) {
        info.incomplete = true;
        info.skippedEntries = reached == 0 && revision > 1 ? 0 : first - std::min(first, reached + 1) - readableEntries;
        if (info.gaps.empty() || info.gaps.back().before != 0) info.gaps.push_back({revision, 0});
        addCaveat({RAFTARIUM_TEXT("Offline",
                                  "The WAL cannot be replayed after revision {0}. Later changes are missing, except "
                                  "for simple writes to keys from index {1} on."),
                   {revision, first}});
    }
    if (repairs->keys > 0)
        addCaveat({RAFTARIUM_TEXT("Offline", "Keys set to their last write in the WAL, at new revisions: {0}."),
                   {repairs->keys}});
    if (repairs->assumed > 0)
        addCaveat({RAFTARIUM_TEXT("Offline",
                                  "For {0} of them, that write was conditional, and is assumed to have succeeded."),
                   {repairs->assumed}});
    return {};
}

base::Status OfflineStore::replay(const ProgressCallback& progress) {
    constexpr raft::Index kEntriesPerReport = 1024, kLargeEntryBytes = 16 << 10;
    State& state = *m_state;
    const std::lock_guard replaying(state.replayMutex);
    if (!state.chain) {
        if (auto planned = state.planReplay(progress); !planned) return planned;
    }
    if (state.replayEnded) return {};
    // Only this thread changes the store, so it can read the index without the lock.
    const raft::Index first = state.replayed->store().consistentIndex() + 1;
    const raft::Index last = std::min(state.options.lastIndex, state.chain->lastIndex);
    base::Status status;
    const auto visited = state.chain->visitEntries(first, last, [&](const raft::Entry& entry) {
        if (state.replayed->store().revision() >= state.options.lastRevision) return false;
        const raft::Index done = entry.index - first;
        const bool canceled = progress && (done % kEntriesPerReport == 0 || entry.data.size() > kLargeEntryBytes) &&
                              !progress({LoadPhase::replaying, done, last - first + 1});
        status = canceled ? loadCanceled() : state.applyNext(entry);
        return status && !state.replayEnded;
    });
    if (!visited || !status) return visited ? status : visited;
    const std::lock_guard lock(state.mutex);
    if (auto repaired = state.options.repair ? state.repair(progress) : base::Status(); !repaired) return repaired;
    return state.databaseStatus();
}

}  // namespace raftarium::inspect
