// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/database/member_database.h"

#include "cluster/common/archive/file_use.h"
#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/server/storage/snapshot/snapshot_checksum.h"
#include "cluster/server/storage/snapshot/snapshot_files.h"

#include <algorithm>
#include <charconv>

namespace raftarium::inspect {

namespace {

std::optional<raft::Snapshot> readNewestSnapshot(const MemberFiles& files) {
    base::FileSystem& fs = storage::posixFileSystem();
    const auto newest = storage::newestSnapshotFile(fs, files.snapDirectory);
    if (!newest || !*newest) return std::nullopt;
    auto snapshot = storage::readSnapshotFile(
        fs, files.snapDirectory + "/" + storage::snapshotFileName((*newest)->term, (*newest)->index));
    return snapshot ? std::optional(std::move(*snapshot)) : std::nullopt;
}

// A member's database that was emptied or overwritten is damaged, and its keys can be salvaged from the WAL.
base::Result<std::unique_ptr<DatabaseFile>> openOrCallDamaged(const std::string& path, bool inUse, DatabaseMode mode) {
    const archive::FileType type = archive::detectFile(path);
    if (archive::checkFileKind(path, type, archive::FileUse::database)) return DatabaseFile::open(path, inUse, mode);
    return base::sayError(base::Errc::corruption,
                          {RAFTARIUM_TEXT("Offline", "{0} is {1}"), {path, archive::describeFile(type)}});
}

}  // namespace

base::Result<std::unique_ptr<DatabaseFile>> openMemberDatabase(const MemberFiles& files, DatabaseMode mode) {
    if (files.database.empty())
        return base::sayError(base::Errc::notFound,
                              {RAFTARIUM_TEXT("Offline", "{0} has no database in member/snap"), {files.dataDirectory}});
    auto database = openOrCallDamaged(files.database, files.inUse, mode);
    if (!database || files.snapDirectory.empty() || files.walDirectory.empty() || files.inUse) return database;
    base::FileSystem& fs = storage::posixFileSystem();
    const auto newest = storage::newestSnapshotFile(fs, files.snapDirectory);
    if (!newest || !*newest || (*newest)->index <= (*database)->consistentIndex()) return database;
    const raft::Index index = (*newest)->index;
    const std::string received = files.snapDirectory + "/" + base::hexDigits(index, 16) + ".snap.db";
    if (!fs.exists(received)) return database;
    // The files arrive before the WAL records the snapshot, and they count only if it did.
    const auto log = MemberLog::read(files.walDirectory, index, {});
    if (!log || log->snapshotIndex != index) return database;
    return openOrCallDamaged(received, false, mode);
}

std::vector<base::Text> databaseWarnings(DatabaseFile& database) {
    std::vector<base::Text> warnings;
    if (database.hasDamagedMetaPage())
        warnings.push_back(
            {RAFTARIUM_TEXT("Offline", "A meta page of the database is damaged, so its last commit may be missing."),
             {}});
    // Only a compaction or a bound on a key's versions removes rows.
    if (database.lastMissingRevision() > database.compactRevision() &&
        !database.get(mvcc::Bucket::keyBounds, "dropped"))
        warnings.push_back(
            {RAFTARIUM_TEXT("Offline", "Revision {0} is missing from the database, so keys may be missing too."),
             {database.lastMissingRevision()}});
    return warnings;
}

base::Result<std::optional<base::Text>> checksumWarning(const DatabaseFile& database,
                                                        const ProgressCallback& progress) {
    using Warning = std::optional<base::Text>;
    if (database.format() != DatabaseFormat::bbolt) return Warning();
    const base::Status verified = storage::verifySnapshotChecksum(
        storage::posixFileSystem(), database.readablePath(), [&](std::uint64_t done, std::uint64_t total) {
            return !progress || progress({LoadPhase::readingDatabase, done, total}) ? base::Status() : loadCanceled();
        });
    if (verified || verified.error().code == base::Errc::notFound) return Warning();
    if (verified.error().code != base::Errc::corruption) return verified.error();
    return Warning(base::Text{
        RAFTARIUM_TEXT("Offline", "The snapshot's SHA-256 checksum does not match, so keys or values may be damaged."),
        {}});
}

std::optional<base::Text> logMismatch(const MemberLog& log, raft::Index consistentIndex, raft::Term consistentTerm,
                                      std::int64_t revision) {
    if (consistentIndex == 0 && revision > 1)
        return base::Text{RAFTARIUM_TEXT("Offline", "the database has keys but no consistent index"), {}};
    if (consistentIndex + 1 < log.firstIndex)
        return base::Text{RAFTARIUM_TEXT("Offline", "the database ends at index {0}, but the log starts at index {1}"),
                          {consistentIndex, log.firstIndex}};
    // A database that came from the leader can be ahead of its snapshot.
    if (consistentIndex > log.lastIndex && log.snapshotIndex == 0)
        return base::Text{RAFTARIUM_TEXT("Offline", "the database is at index {0}, but the log ends at index {1}"),
                          {consistentIndex, log.lastIndex}};
    const raft::Term logged = log.termAt(consistentIndex);
    if (logged == 0 || consistentTerm == 0 || logged == consistentTerm) return std::nullopt;
    return base::Text{RAFTARIUM_TEXT("Offline", "entry {0} has term {1} in the database, but term {2} in the log"),
                      {consistentIndex, consistentTerm, logged}};
}

// A restore leaves its database at one of the entries that add the first members, which are the only ones of term 1. In
// a cluster that was not restored, the store is still empty there.
std::optional<base::Text> restoreMismatch(DatabaseFile& database, std::int64_t revision, const MemberLog& log) {
    const bool isJustRestored =
        revision > 1 && (database.consistentTerm() == 1 || log.termAt(database.consistentIndex()) == 1);
    const bool listsMember = database.get(mvcc::Bucket::members, base::hexId(log.metadata.nodeId)).has_value();
    bool listsAny = false;
    database.scan(mvcc::Bucket::members, {}, {},
                  [&](std::string_view, std::string_view) { return !(listsAny = true); });
    const bool hasOtherMembers = listsAny && !listsMember && log.metadata.nodeId != 0;
    const bool logOutgrewIt = std::ranges::any_of(log.snapshots, [](const auto& each) { return each.second > 1; });
    if (!isJustRestored || (log.restored && !hasOtherMembers && !logOutgrewIt)) return std::nullopt;
    return base::Text{
        RAFTARIUM_TEXT("Offline", "the database was restored from a snapshot, and does not belong to this WAL"), {}};
}

bool hasV2Keys(const MemberFiles& files, const MemberLog* log) {
    const auto snapshot = readNewestSnapshot(files);
    // The store is JSON, in which a value cannot contain these unescaped quotes.
    if (snapshot && snapshot->data.view().find(R"("Path":"/1/)") != std::string_view::npos) return true;
    const raft::Index index = snapshot ? snapshot->metadata.index : 0;
    if (log != nullptr || files.walDirectory.empty()) return log != nullptr && log->lastV2KeyWrite > index;
    const auto read = MemberLog::read(files.walDirectory, index, {});
    return read && read->lastV2KeyWrite > index;
}

bool lacksSnapshotFile(const MemberFiles& files) {
    // A MemberLog cannot tell, because it omits the segments that the database has already applied.
    const auto segments = storage::listWalSegments(storage::posixFileSystem(), files.walDirectory);
    const bool isPurged = segments && !segments->empty() && segments->front().name.index > 1;
    return isPurged && !readNewestSnapshot(files);
}

int minorVersionOf(std::string_view clusterVersion) {
    int minor = 0;
    if (clusterVersion.starts_with("3."))
        std::from_chars(clusterVersion.data() + 2, clusterVersion.data() + clusterVersion.size(), minor);
    return minor;
}

}  // namespace raftarium::inspect
