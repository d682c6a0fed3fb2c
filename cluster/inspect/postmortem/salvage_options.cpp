// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file finds the best way to rebuild a snapshot from any database, or none, and the entries of all WALs.
#include "cluster/inspect/postmortem/examination.h"
#include "cluster/inspect/postmortem/phrases.h"

namespace raftarium::inspect {
namespace {

MemberPosition ownerOf(const Examination& exam, const MemberLog* log) {
    return *std::ranges::find_if(exam.ranked, [&](MemberPosition position) {
        const MemberEvidence& member = exam.members[position];
        return log == &member.log ||
               std::ranges::any_of(member.fragments, [&](const MemberLog& each) { return log == &each; });
    });
}

base::TextTemplate salvageTitle(const OfflineOptions& source, bool hasWal) {
    if (!source.backup.empty())
        return hasWal ? RAFTARIUM_TEXT("PostMortem", "The backup with the WAL of {1}")
                      : RAFTARIUM_TEXT("PostMortem", "The backup by itself");
    if (source.database == DatabaseMode::none && source.repair)
        return RAFTARIUM_TEXT("PostMortem", "The readable entries in the WAL of {1}");
    if (source.database == DatabaseMode::none) return RAFTARIUM_TEXT("PostMortem", "Replay the WAL of {1}");
    if (source.database == DatabaseMode::previous)
        return hasWal ? RAFTARIUM_TEXT("PostMortem", "{0}’s previous database commit with the WAL of {1}")
                      : RAFTARIUM_TEXT("PostMortem", "{0}’s previous database commit");
    if (source.database == DatabaseMode::readable)
        return hasWal ? RAFTARIUM_TEXT("PostMortem", "{0}’s readable pages with the WAL of {1}")
                      : RAFTARIUM_TEXT("PostMortem", "{0}’s readable pages");
    return source.peers.empty() ? RAFTARIUM_TEXT("PostMortem", "{0}’s database with its WAL replayed")
                                : RAFTARIUM_TEXT("PostMortem", "{0}’s database with the WAL of {1}");
}

// A lower value is better: the current database, its previous commit, the backup, and then the WAL alone.
auto preferenceOf(const RecoveryOption& option) {
    const OfflineOptions& source = option.source;
    return std::tuple(~option.upToIndex, source.database == DatabaseMode::none, !source.backup.empty(), source.database,
                      source.peers.size());
}

}  // namespace

RecoveryOption salvageFrom(const Examination& exam, MemberPosition position, const DatabaseEvidence* database,
                           bool repair) {
    LogChain chain =
        LogChain::after(database ? database->index : 0, database ? database->term : 0, exam.logsAround(position));
    RecoveryOption option;
    if (repair) {
        const auto logs = exam.logsAround(position);
        const LogChain tail =
            LogChain::through((*std::ranges::max_element(logs, {}, &MemberLog::logEnd))->lastIndex, logs);
        option.source.repair = !tail.spans.empty() && tail.lastIndex >= chain.lastIndex;
        if (option.source.repair) chain.spans.insert(chain.spans.end(), tail.spans.begin(), tail.spans.end());
        chain.lastIndex = std::max(chain.lastIndex, tail.lastIndex);
    }
    option.members = {position};
    option.upToIndex = chain.lastIndex;
    option.source.database = database ? database->mode : DatabaseMode::none;
    option.doubtful = database && database->doubt;
    if (exam.backup && database == &*exam.backup) option.source.backup = exam.backup->file->path();
    const bool onlyBackup = !option.source.backup.empty() && chain.spans.empty();
    option.path = onlyBackup ? option.source.backup : exam.members[position].report.directory;
    const auto use = [&](MemberPosition other) {
        if (std::ranges::count(option.members, other) > 0) return;
        option.members.push_back(other);
        option.source.peers.push_back(exam.members[other].report.directory);
    };
    const auto isDoubtful = [&](MemberPosition other) {
        return std::ranges::any_of(exam.members[other].databases,
                                   [](const DatabaseEvidence& each) { return each.doubt.has_value(); });
    };
    const bool borrowsRows = option.source.database == DatabaseMode::readable;
    for (const MemberPosition other : exam.ranked)
        if (borrowsRows && !exam.isSplit() && !exam.members[other].databases.empty() &&
            !exam.members[other].readError && !isDoubtful(other))
            use(other);
    if (borrowsRows && exam.backup && !exam.backup->doubt) option.source.peers.push_back(exam.backup->file->path());
    std::set<std::string> names;
    for (const LogSpan& span : chain.spans) {
        const MemberPosition owner = ownerOf(exam, span.log);
        use(owner);
        names.insert(exam.members[owner].report.name);
        option.doubtful = option.doubtful || (borrowsRows && owner != position && isDoubtful(owner));
    }
    const bool ownFiles = !option.source.repair && option.source.peers.empty() && option.source.backup.empty() &&
                          (!database || database->mode == DatabaseMode::current);
    option.kind = ownFiles ? RecoveryKind::replay : RecoveryKind::salvage;
    option.title = {salvageTitle(option.source, !names.empty()),
                    {exam.nameOf(position), nameListText({names.begin(), names.end()})}};
    return option;
}

std::vector<RecoveryOption> salvageOptions(const Examination& exam, std::size_t side, raft::Index reached) {
    std::vector<RecoveryOption> all, options;
    for (const MemberPosition position : exam.ranked) {
        const MemberEvidence& member = exam.members[position];
        // Without a WAL, it is unknown which side a database belongs to.
        if (member.side != side || (exam.isSplit() && member.log.lastIndex == 0)) continue;
        for (const DatabaseEvidence& database : member.databases)
            if (!database.lacksIndex() &&
                (database.revision > 1 || member.report.usable || database.mode == DatabaseMode::readable))
                all.push_back(salvageFrom(exam, position, &database));
        if (exam.backup && !member.files.dataDirectory.empty())
            all.push_back(salvageFrom(exam, position, &*exam.backup, exam.backupPrecedesRestore));
        if (exam.startedEmpty && !member.log.segments.empty()) all.push_back(salvageFrom(exam, position, nullptr));
    }
    std::ranges::stable_sort(all, {}, preferenceOf);
    const auto isSound = [](const RecoveryOption& each) {
        return !each.doubtful && each.source.database != DatabaseMode::readable;
    };
    const auto best = std::ranges::find_if(all, isSound);
    if (best != all.end() && best->upToIndex > reached) {
        reached = best->upToIndex;
        options.push_back(*best);
    }
    // Damaged or doubtful data, and the entries after a gap, are a last resort for what no sound source reaches.
    const bool hasRows =
        std::ranges::any_of(all, [&](const RecoveryOption& each) { return exam.databaseOf(each) != nullptr; });
    for (auto each = all.begin(); each != all.end(); ++each) {
        if (isSound(*each) && (each != best || (each->upToIndex == 0 && hasRows))) continue;
        RecoveryOption option = salvageFrom(exam, each->members.front(), exam.databaseOf(*each), true);
        if (option.upToIndex > reached || (reached == 0 && hasRows)) options.push_back(std::move(option));
    }
    return options;
}

}  // namespace raftarium::inspect
