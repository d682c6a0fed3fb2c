// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MemberEvidence holds what one data directory shows, before and after it is compared with the others.
#pragma once

#include "cluster/inspect/database/database_file.h"
#include "cluster/inspect/database/member_files.h"
#include "cluster/inspect/outcomes/membership_history.h"
#include "cluster/inspect/postmortem/report.h"

#include <algorithm>
#include <memory>

namespace raftarium::inspect {

struct DatabaseEvidence {
    DatabaseMode mode = DatabaseMode::current;
    std::shared_ptr<DatabaseFile> file;
    raft::Index index = 0;
    raft::Term term = 0;  // 0 for etcd 3.4
    std::int64_t revision = 0;
    wire::Membership membership;
    std::vector<mvcc::Alarm> alarms;
    std::vector<base::Text> warnings;  // the database is readable, but may be incomplete
    bool hasLeases = false, hasAuth = false, isKubernetes = false;

    // compareData() sets the rest.
    CheckResult againstWal = CheckResult::notChecked, againstMembers = CheckResult::notChecked;
    std::optional<base::Text> doubt;  // why the data cannot be trusted
    bool undecided = false;           // the evidence against the data is no stronger than the data itself
    bool equalsReplay = false;        // of the whole log
    std::vector<std::string> differingKeys;

    bool isForeign = false;  // it was restored from a snapshot, so its index is not one of this log

    bool lacksIndex() const { return (index == 0 && revision > 1) || isForeign; }
};

struct MemberEvidence {
    MemberReport report;
    MemberFiles files;
    std::optional<base::Error> readError;  // a file could not be read, so nothing is known about its content
    MemberLog log;                         // empty if the WAL is missing
    std::vector<MemberLog> fragments;      // see MemberLog::readFragments()
    MembershipHistory history;
    // This has the current database or, if that is damaged, its previous commit and its readable pages.
    std::vector<DatabaseEvidence> databases;
    std::optional<base::TextValue> databaseProblem;
    bool hasV2Keys = false;
    bool mayHaveLostEntries = false;  // although the WAL is readable
    std::size_t side = 0;             // of a split history

    const DatabaseEvidence* database() const {
        return report.format != DatabaseFormat::none ? &databases.front() : nullptr;
    }
    bool hasIntactWal() const { return report.walHealth <= WalHealth::torn; }
    bool hasWholeLog() const { return hasIntactWal() && !mayHaveLostEntries; }
    std::pair<raft::Term, raft::Index> logEnd() const { return log.logEnd(); }
    // The member applies the log up to here when it restarts, without asking any other member.
    raft::Index knownCommit() const { return std::max(report.commit, report.consistentIndex); }
};

// Fails only if it is canceled.
base::Result<MemberEvidence> readEvidence(const std::string& directory, const ProgressCallback& progress);
base::Result<DatabaseEvidence> readDatabase(const MemberFiles& files, DatabaseMode mode,
                                            const ProgressCallback& progress);
void markWalDamaged(MemberEvidence& member, base::Text damage);

bool isKubernetesKey(std::string_view key, std::string_view value);

}  // namespace raftarium::inspect
