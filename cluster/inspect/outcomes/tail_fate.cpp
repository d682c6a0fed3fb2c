// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/tail_fate.h"

#include "cluster/inspect/database/member_database.h"
#include "cluster/inspect/wal/log_chain.h"

#include <filesystem>

namespace raftarium::inspect {
namespace tail_fate {

struct Log {
    MemberLog entries;
    raft::Index commit = 0;
};

// A member applies only committed entries, and its WAL may not have recorded their commit yet.
raft::Index knownCommit(const MemberLog& log, DatabaseFile* database) {
    if (database == nullptr) return log.state.commit;
    const raft::Index applied = database->consistentIndex();
    const raft::Term term = database->consistentTerm();
    const bool fits = log.termAt(applied) != 0 && (term == 0 || term == log.termAt(applied));
    return std::max(log.state.commit, fits ? applied : 0);
}

std::optional<Log> readLog(const std::string& path, std::optional<raft::Index> from, const ProgressCallback& progress) {
    const auto files = findMemberFiles(path);
    if (!files || files->walDirectory.empty()) return std::nullopt;
    const auto database = openMemberDatabase(*files);
    const raft::Index applied = database ? (*database)->consistentIndex() : 0;
    auto log = MemberLog::read(files->walDirectory, from.value_or(applied), progress);
    if (!log) return std::nullopt;
    const raft::Index commit = knownCommit(*log, database ? &**database : nullptr);
    return Log{std::move(*log), commit};
}

}  // namespace tail_fate

std::uint64_t readKnownCommit(const MemberLog& log) {
    if (log.segments.empty()) return log.state.commit;
    const auto files = findMemberFiles(std::filesystem::path(log.segments.front().path).parent_path());
    if (!files || files->inUse) return log.state.commit;
    const auto database = openMemberDatabase(*files);
    return tail_fate::knownCommit(log, database ? &**database : nullptr);
}

TailFate::TailFate(const MemberLog& own, std::uint64_t ownCommit)
    : committedUpTo(ownCommit), lastIndex(own.lastIndex), termStarts(own.termStarts) {}

TailFate TailFate::read(const std::string& path, const std::vector<std::string>& paths,
                        const ProgressCallback& progress) {
    const auto own = paths.size() > 1 ? tail_fate::readLog(path, std::nullopt, progress) : std::nullopt;
    if (!own) return {};
    TailFate fate(own->entries, own->commit);
    for (const std::string& peer : paths) {
        const raft::Index before = fate.committedUpTo;
        if (before >= std::min(fate.lastIndex, fate.lostFrom - 1)) break;
        if (const auto other = peer != path ? tail_fate::readLog(peer, own->commit, progress) : std::nullopt)
            fate.compare(own->entries, other->entries, other->commit);
        if (fate.committedUpTo > before) fate.witness = peer;
    }
    return fate;
}

void TailFate::compare(const MemberLog& own, const MemberLog& other, std::uint64_t otherCommit) {
    if (other.metadata.clusterId != own.metadata.clusterId) return;
    const raft::Index conflict = firstConflict(own, other);
    // After a second bootstrap or --force-new-cluster, both entries may have been committed.
    if (conflict != 0 && (conflict <= committedUpTo || own.termAt(conflict) == other.termAt(conflict) ||
                          other.discarded.contains(conflict)))
        return;
    if (conflict != 0 && conflict <= otherCommit) lostFrom = std::min(lostFrom, conflict);
    const raft::Index shared =
        std::min({otherCommit, other.lastIndex, conflict != 0 ? conflict - 1 : own.lastIndex, lostFrom - 1});
    if (own.termAt(shared) != 0 && own.termAt(shared) == other.termAt(shared))
        committedUpTo = std::max(committedUpTo, shared);
}

std::optional<telemetry::EntryFate> TailFate::fateOf(std::uint64_t index, std::uint64_t term) const {
    const auto next = termStarts.upper_bound(index);
    if (index > lastIndex || next == termStarts.begin() || std::prev(next)->second != term) return std::nullopt;
    if (index >= lostFrom) return telemetry::EntryFate::superseded;
    return index <= committedUpTo ? std::optional(telemetry::EntryFate::committed) : std::nullopt;
}

OfflineOptions TailFate::appliedTo(OfflineOptions options) const {
    if (!options.peers.empty() || !options.backup.empty() || options.repair) return options;  // they choose another log
    if (lostFrom <= lastIndex || !witness.empty())
        options.lastIndex = std::min({options.lastIndex, lastIndex, lostFrom - 1});
    if (!witness.empty()) options.peers = {witness};
    return options;
}

}  // namespace raftarium::inspect
