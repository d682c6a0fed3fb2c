// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file reads one data directory for a post-mortem.
#include "cluster/base/coding.h"
#include "cluster/inspect/offline/member_database.h"
#include "cluster/inspect/postmortem/examination.h"
#include "cluster/wire/members/membership_json.h"

namespace raftarium::inspect {
namespace {

bool wasCanceled(const base::Error& error) { return error.code == base::Errc::aborted; }

void markWalUnreadable(MemberEvidence& evidence, const base::Error& error) {
    evidence.log.damage = {RAFTARIUM_TEXT("PostMortem", "cannot read the files: {0}"), {reasonOf(error)}};
}

void describeLog(const MemberLog& log, bool exists, MemberReport& report) {
    report.id = log.metadata.nodeId;
    report.clusterId = log.metadata.clusterId;
    report.firstIndex = log.firstIndex;
    report.lastTerm = log.lastTerm();
    report.lastIndex = log.lastIndex;
    report.commit = log.state.commit;
    for (const auto& [index, term] : log.termStarts) {
        if (!report.terms.empty()) report.terms.back().entries.last = index - 1;
        report.terms.push_back({term, {std::max(index, log.firstIndex), log.lastIndex}});
    }
    std::erase_if(report.terms, [](const TermRange& range) { return range.entries.size() == 0; });
    if (log.damage) {
        report.walHealth = WalHealth::damaged;
        report.walStatus = {RAFTARIUM_TEXT("PostMortem", "Damaged"), {}};
    } else if (!exists) {
        report.walStatus = {RAFTARIUM_TEXT("PostMortem", "No WAL"), {}};
    } else if (log.tornTail && !report.inUse) {
        report.walHealth = WalHealth::torn;
        report.walStatus = {RAFTARIUM_TEXT("PostMortem", "Torn tail"), {}};
    } else {
        report.walHealth = WalHealth::intact;
        report.walStatus = {RAFTARIUM_TEXT("PostMortem", "CRC valid"), {}};
    }
}

wire::Membership storedMembership(DatabaseFile& database) {
    wire::Membership membership;
    database.scan(mvcc::Bucket::members, {}, {}, [&](std::string_view, std::string_view json) {
        if (const auto member = wire::memberFromJson(json)) membership.members[member->id] = *member;
        return true;
    });
    database.scan(mvcc::Bucket::membersRemoved, {}, {}, [&](std::string_view hex, std::string_view) {
        if (const auto id = base::parseHexId(hex)) membership.removed.insert(*id);
        return true;
    });
    membership.clusterVersion = database.get(mvcc::Bucket::cluster, "clusterVersion").value_or(std::string_view());
    return membership;
}

struct DatabaseFacts {
    wire::Membership membership;
    raft::Term consistentTerm = 0;
    std::vector<base::Text> warnings;
    bool hasLeases = false;
};

base::Result<DatabaseFacts> describeDatabase(const MemberFiles& files, const ProgressCallback& progress,
                                             MemberReport& report) {
    const auto opened = openMemberDatabase(files);
    if (!opened) return opened.error();
    DatabaseFile& database = **opened;
    const auto revision = database.readRevision(progress);
    if (!revision) return revision.error();
    DatabaseFacts facts{storedMembership(database), database.consistentTerm(), databaseWarnings(database), false};
    // A running member changes its database, so a checksum means something only for a snapshot that was never started.
    if (files.walDirectory.empty()) {
        const auto warning = checksumWarning(database, progress);
        if (!warning) return warning.error();
        if (*warning) facts.warnings.push_back(**warning);
    }
    database.scan(mvcc::Bucket::lease, {}, {}, [&](std::string_view, std::string_view) {
        facts.hasLeases = true;
        return false;
    });
    if (auto status = database.status(); !status) return status.error();
    report.format = database.format();
    report.databasePath = database.path();
    report.consistentIndex = database.consistentIndex();
    report.revision = *revision;
    return facts;
}

}  // namespace

base::Result<MemberEvidence> readEvidence(const std::string& directory, const ProgressCallback& progress) {
    MemberEvidence evidence;
    MemberReport& report = evidence.report;
    report.directory = directory;
    const auto files = findMemberFiles(directory);
    if (!files) {
        markWalUnreadable(evidence, files.error());
        describeLog(evidence.log, true, report);
        return evidence;
    }
    report.inUse = files->inUse;
    // The database comes first, so that it is not ahead of the log if the member is running.
    const auto database = describeDatabase(*files, progress, report);
    if (!database && wasCanceled(database.error())) return database.error();
    if (!files->walDirectory.empty()) {
        auto log = MemberLog::read(files->walDirectory, 0, progress);
        if (!log && wasCanceled(log.error())) return log.error();
        if (log) {
            evidence.log = std::move(*log);
        } else {
            markWalUnreadable(evidence, log.error());
        }
    }
    MemberLog& log = evidence.log;
    if (!database) {
        evidence.databaseProblem = {RAFTARIUM_TEXT("PostMortem", "cannot read the files: {0}"),
                                    {reasonOf(database.error())}};
        evidence.replayable = files->database.empty() && log.firstIndex == 1 && log.lastIndex > 0 && !log.restored;
    } else if (!log.segments.empty()) {
        const auto mismatch = logMismatch(log, report.consistentIndex, database->consistentTerm, report.revision);
        evidence.replayable = !mismatch;
        // A member applies only entries that are durable in its log, so a shorter log has lost its end.
        if (!log.damage) (report.consistentIndex > log.lastIndex ? log.damage : evidence.databaseProblem) = mismatch;
    }
    describeLog(log, !files->walDirectory.empty(), report);
    if (database) evidence.databaseWarnings = database->warnings;
    evidence.hasLeases = database && database->hasLeases;
    report.usable = evidence.hasIntactWal() && !evidence.databaseProblem;
    evidence.history = MembershipHistory::read(
        log, files->snapDirectory, database ? database->membership : wire::Membership(), report.consistentIndex);
    return evidence;
}

}  // namespace raftarium::inspect
