// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements the methods of OfflineStore that replay the WAL.
#include "cluster/base/coding.h"
#include "cluster/inspect/offline/key_repair.h"
#include "cluster/inspect/offline/member_database.h"
#include "cluster/inspect/offline/offline_store_state.h"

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

// A backup records no cluster ID, but it lists the members.
base::Status OfflineStore::State::checkBackup(const std::optional<base::Text>& mismatch) {
    const auto isListed = [this](std::uint64_t id) {
        return database->get(mvcc::Bucket::members, base::hexId(id)).has_value();
    };
    const bool related = std::ranges::any_of(logs, [&](const MemberLog& log) {
        return log.metadata.nodeId == 0 ? &log == &logs.front() : isListed(log.metadata.nodeId);
    });
    bool listsMembers = false;
    database->scan(mvcc::Bucket::members, {}, {},
                   [&](std::string_view, std::string_view) { return listsMembers = true; });
    const bool ahead = info.consistentIndex > info.lastIndex;  // of a WAL that has lost its end
    if ((!mismatch || ahead) && (related || !listsMembers)) return {};
    return base::sayError(
        base::Errc::invalidArgument,
        {RAFTARIUM_TEXT("Offline", "the WAL does not continue the backup {0}, because {1}"),
         {options.backup,
          mismatch.value_or(base::Text{RAFTARIUM_TEXT("Offline", "the backup does not list this member"), {}})}});
}

base::Status OfflineStore::State::planReplay(const ProgressCallback& progress) {
    const mvcc::Store& store = replayed->store();
    if (auto read = readLogs(options.repair ? 0 : store.consistentIndex(), progress); !read) return read;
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
        if (auto fits = options.backup.empty() || !database ? base::Status() : checkBackup(mismatch); !fits)
            return fits;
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
    const auto repairs = repairKeys(*replayed, tail, progress);
    if (!repairs) return repairs.error();
    info.replayedIndex = tail.lastIndex;
    if (const raft::Index first = tail.spans.front().first; tail.lastIndex > reached) {
        info.incomplete = true;
        info.skippedEntries = reached == 0 && revision > 1 ? 0 : first - std::min(first, reached + 1);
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
