// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A PostMortemReport holds what the data directories of a stopped cluster show, as plain values (see postmortem.h).
// A field of type MemberPosition is an index into PostMortemReport::members.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/common/telemetry/operation.h"
#include "cluster/inspect/offline_values.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::inspect {

using MemberPosition = std::size_t;

// Both ends are included. The default range is empty.
struct IndexRange {
    std::uint64_t first = 1, last = 0;
    std::uint64_t size() const { return last < first ? 0 : last - first + 1; }
    friend bool operator==(const IndexRange&, const IndexRange&) = default;
};

struct TermRange {
    std::uint64_t term = 0;
    IndexRange entries;
};

// A torn WAL ends in an incomplete write. It counts as intact, because a member repairs it at startup.
enum class WalHealth : std::uint8_t { intact, torn, damaged, missing, unreadable };

enum class StartVerdict : std::uint8_t { willStart, willNotStart, unknown };
enum class FileCheck : std::uint8_t { wal, snapshots, pages, consistentIndex, dataAgainstWal, dataAgainstMembers };
inline constexpr std::size_t kFileCheckCount = 6;
enum class CheckResult : std::uint8_t { notChecked, passed, failed };

// A Diagnosis predicts, from the files alone, what happens when a member is started.
struct Diagnosis {
    StartVerdict verdict = StartVerdict::unknown;
    std::optional<base::Text> cause;  // "Its database is older than its newest snapshot."; nullopt if all is well
    std::string location;             // a path within the data directory, with any page or offset
    std::string expectedError;        // a part of the message that etcd prints; empty if unknown
    std::vector<base::Text> details;
    std::array<CheckResult, kFileCheckCount> checks{};

    void setCheck(FileCheck check, CheckResult result) { checks[static_cast<std::size_t>(check)] = result; }
};

struct MemberReport {
    std::string name;       // as recorded, so display it with base::byteText(); the folder if no name is recorded
    std::string directory;  // absolute
    std::string folder;     // relative to PostMortemReport::workingDirectory
    std::uint64_t id = 0, clusterId = 0;  // 0 if unknown
    std::vector<std::string> peerUrls, clientUrls;
    bool learner = false;
    bool inUse = false;
    bool excluded = false;  // belongs to another cluster, was removed, or is an older copy of another directory
    bool usable = false;    // is not excluded, will start, and no evidence contradicts its data

    WalHealth walHealth = WalHealth::missing;
    // These describe the log up to the first damage. Entries before `firstIndex` were replaced by a snapshot.
    std::uint64_t firstIndex = 0, lastTerm = 0, lastIndex = 0, commit = 0;
    std::vector<TermRange> terms;
    std::uint64_t divergesAt = 0;  // the first index that conflicts with the newest log; 0 if there is none

    DatabaseFormat format = DatabaseFormat::none;  // none if the database is missing or unreadable
    std::string databasePath;
    std::uint64_t consistentIndex = 0;
    std::int64_t revision = 0;

    Diagnosis diagnosis;
    std::vector<std::string> differingKeys;  // the first keys on which the WAL or other members disagree

    base::Text walStatus;  // "CRC valid"
    base::Text remark;     // "1516 entries behind"

    bool lacksConsistentIndex() const { return consistentIndex == 0 && revision > 1; }
    std::uint64_t termAt(std::uint64_t index) const;  // 0 if the WAL does not have the entry
};

enum class WarningKind : std::uint8_t {
    differentClusters,
    inUse,
    missingMember,
    damagedWal,
    damagedDatabase,
    duplicateMember,
    removedMember,
    splitHistory,
    dataMismatch,
    alarm,
    unusableBackup,
    unknownMembership,
    membershipChange,
    conflictingTail,
    tornWal,
    learner,
};

struct ReportWarning {
    WarningKind kind = WarningKind::missingMember;
    base::Text text;
    std::optional<MemberPosition> member{};  // set if the warning elaborates on this member's diagnosis
    bool precedesVerdict() const { return kind <= WarningKind::unknownMembership; }
};

struct RecordedVote {
    std::string voter, candidate;
};

struct TermReport {
    std::uint64_t term = 0;
    IndexRange entries;  // in the newest log; empty if that log has no entries of this term
    bool bootstrap = false;
    std::string leader;  // empty unless the recorded votes show a majority
    std::vector<RecordedVote> votes;
};

enum class WriteStatus : std::uint8_t {
    committed,          // a member has recorded a commit index at or beyond the entry
    maybeAcknowledged,  // the entry is, or may be, on a majority of disks
    minority,           // too few disks have the entry for it to have been committed
    conflicting,        // the newest log has a different entry at this index
};

struct WalOnlyWrite {
    std::uint64_t index = 0, term = 0;
    telemetry::Operation operation;
    std::vector<MemberPosition> storedOn;
    WriteStatus status = WriteStatus::committed;
    std::optional<EntryOutcome> outcome;
};

enum class RecoveryKind : std::uint8_t {
    quorum,           // restart enough members to form a quorum
    forceNewCluster,  // restart one member with --force-new-cluster
    replay,           // restore a snapshot made from a database and its WAL; offered if the other options lose more
    databaseOnly,     // restore a database file
    salvage,          // like replay, but from several members' files, a database's previous commit, or a backup
    partial,          // like salvage, but without the rows on damaged pages or the entries that no WAL has
};

inline constexpr std::array kRecoveryKindNames{"quorum",   "force-new-cluster", "replay",
                                               "database", "salvage",           "partial"};

struct RecoveryStep {
    base::Text title;
    std::vector<std::string> commands;  // lines for /bin/sh, to be run in PostMortemReport::workingDirectory
    bool startsServers = false;         // each command keeps running, so each needs its own terminal
};

struct RecoveryOption {
    RecoveryKind kind = RecoveryKind::quorum;
    base::Text title;                                          // "etcd-3 alone"
    std::vector<MemberPosition> members;                       // the first member's data is the result
    std::string path;                                          // that member's directory or database, or the backup
    OfflineOptions source{.database = DatabaseMode::current};  // builds that data from `path`
    std::uint64_t upToIndex = 0;
    std::optional<std::int64_t> revision;  // of the data; nullopt if it cannot be known, and a note says why
    std::int64_t revisionBump = 0;         // what the restore command adds to it
    std::vector<RevisionGap> gaps;         // of a partial option
    bool doubtful = false;                 // other evidence contradicts the data
    bool lossless = false;                 // the evidence shows that no acknowledged write is lost
    bool lossUnknown = false;
    bool authEnabled = false;        // in the recovered data
    bool needsFixedRelease = false;  // older releases of etcd would skip new entries
    IndexRange lostEntries;          // of the newest log
    std::uint64_t lostWrites = 0, lostCommittedWrites = 0;
    base::Text loses;  // "nothing", "2 writes"
    std::vector<RecoveryStep> steps;
    std::vector<base::Text> notes;
    std::vector<base::Text> copyNotes;    // say what other copies of the data have; `notes` includes them
    std::optional<std::size_t> lossNote;  // the position of the note that says what the option discards

    OfflineOptions dataOptions() const {  // `source`, without the entries that the option discards
        OfflineOptions options = source;
        options.lastIndex = upToIndex;
        return options;
    }
    bool rebuilds() const { return !restarts() && kind != RecoveryKind::databaseOnly; }
    bool restarts() const { return kind <= RecoveryKind::forceNewCluster; }
};

// A RejectedOption is a usual way to recover that would not work here.
struct RejectedOption {
    RecoveryKind kind = RecoveryKind::quorum;
    base::Text title, reason;
};

struct PostMortemReport {
    std::string workingDirectory;             // the closest common parent of the directories
    std::uint64_t clusterId = 0;              // 0 if the directories do not show which cluster to examine
    std::string clusterVersion;               // "3.5.0"; empty if unknown
    std::vector<MemberReport> members;        // sorted by name
    std::vector<std::string> missingMembers;  // members of the cluster whose directories were not given
    std::size_t voters = 0;                   // 0 if unknown

    std::optional<MemberPosition> recommended;  // nullopt if no member's directory is the best source as it is
    bool recommendsFirstOption = false;
    base::Text verdict;                   // "Recover from etcd-3."
    base::Text reason;                    // "It has the most up-to-date log."
    std::vector<base::Text> findings;     // the sentences below the verdict
    std::vector<ReportWarning> warnings;  // sorted by kind

    std::uint64_t commit = 0;           // the highest commit index that any member has recorded
    std::uint64_t consistentIndex = 0;  // the highest in any database
    std::uint64_t divergesAt = 0;       // the first index at which two logs differ; 0 if they agree
    base::Text divergence;
    std::vector<IndexRange> stretches;  // the columns worth showing: around the ends of the logs and their conflicts
    std::vector<TermReport> terms;      // ascending

    std::vector<WalOnlyWrite> walOnlyWrites;  // at most the last kWalOnlyWritesMax of each log
    std::uint64_t walOnlyWriteCount = 0;

    RecoveryStep backup;                  // comes before the steps of any option
    std::vector<RecoveryOption> options;  // the first option loses the least; empty while a directory is in use
    std::vector<RejectedOption> rejectedOptions;
};

inline constexpr std::size_t kWalOnlyWritesMax = 1000;

}  // namespace raftarium::inspect
