// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An Examination is the working state of examineCluster(). The functions below fill in the report in the order listed,
// and each is defined in the file that its comment names.
#pragma once

#include "cluster/inspect/offline/load_progress.h"
#include "cluster/inspect/offline/log_chain.h"
#include "cluster/inspect/offline/member_files.h"
#include "cluster/inspect/offline/offline_store.h"
#include "cluster/inspect/postmortem/membership_history.h"
#include "cluster/inspect/postmortem/report.h"

#include <memory>
#include <optional>
#include <utility>

namespace raftarium::inspect {

// What one directory shows.
struct MemberEvidence {
    MemberReport report;
    MemberLog log;  // empty if the WAL is missing
    MembershipHistory history;
    std::optional<base::Text> databaseProblem;  // prevents a restart
    std::vector<base::Text> databaseWarnings;   // the database is readable, but may be incomplete
    bool replayable = false;                    // the readable part of the log continues the database
    bool hasLeases = false;                     // in the database

    bool hasIntactWal() const { return report.walHealth <= WalHealth::torn; }
    // Raft's order of logs (section 5.4.1 of the paper).
    std::pair<raft::Term, raft::Index> logEnd() const { return {report.lastTerm, report.lastIndex}; }
    // The member applies the log up to here when it restarts, without asking any other member.
    raft::Index knownCommit() const { return std::max(report.commit, report.consistentIndex); }
};

struct Examination {
    const MemberEvidence& newestMember() const { return members[newest]; }
    base::TextValue nameOf(MemberPosition position) const;  // escaped for display
    std::string nameOfId(std::uint64_t id) const;           // as recorded; the ID in hex if no name is
    void warn(WarningKind kind, base::Text text) { report.warnings.push_back({kind, std::move(text)}); }
    // Returns the member's database with its WAL replayed. Only the last store that was requested stays in memory.
    base::Result<const OfflineStore*> storeOf(MemberPosition position);

    PostMortemReport report;
    ProgressCallback progress;
    std::vector<MemberEvidence> members;          // in the order of the report
    std::map<std::uint64_t, wire::Member> known;  // all members of the examined cluster, past and present
    std::vector<MemberPosition> ranked;           // the members that are not excluded, best first
    MemberPosition newest = 0;                    // has the most up-to-date log, damaged or not
    std::vector<Configuration> configurations;    // of the newest log, from the last known commit on
    bool hasQuorum = false;                       // of intact WALs, so the newest log has every committed entry

    std::unique_ptr<OfflineStore> store;
    MemberPosition storeOwner = 0;
};

base::Result<MemberEvidence> readEvidence(const std::string& directory, const ProgressCallback& progress);  // evidence
// Names, sorts and ranks the members. `ranked` stays empty if it is unclear which cluster to examine.
void selectMembers(Examination& exam);               // member_selection
void compareLogs(Examination& exam);                 // log_comparison
void addTermHistory(Examination& exam);              // log_comparison
void addWarnings(Examination& exam);                 // warnings
base::Status addWalOnlyWrites(Examination& exam);    // wal_only_writes
base::Status addRecoveryOptions(Examination& exam);  // recovery_options
void addRecoveryCommands(Examination& exam);         // recovery_commands
void addVerdict(Examination& exam);                  // verdict

// These are defined in wal_only_writes.cpp.
// Returns the members whose WALs have the entry.
std::vector<MemberPosition> holdersOf(const Examination& exam, raft::Index index, raft::Term term);
WriteStatus statusOfEntry(const Examination& exam, raft::Index index, raft::Term term);
// Visits the entries of a member's log from `first` on that ask to change keys, leases, users or alarms.
base::Status visitWrites(const Examination& exam, MemberPosition member, raft::Index first,
                         const std::function<void(const raft::Entry&)>& visit);

}  // namespace raftarium::inspect
