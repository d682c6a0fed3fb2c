// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/postmortem/evidence.h"

#include "cluster/common/base/coding.h"
#include "cluster/inspect/database/member_database.h"
#include "cluster/inspect/outcomes/replayed_store.h"
#include "cluster/inspect/values/kubernetes_object.h"
#include "cluster/server/wire/members/membership_json.h"

namespace raftarium::inspect {
namespace {

bool wasCanceled(const base::Error& error) { return error.code == base::Errc::aborted; }

base::Text unreadableText(const base::Error& error) {
    return {RAFTARIUM_TEXT("PostMortem", "cannot read the files: {0}"), {reasonOf(error)}};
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
    if (!exists) {
        report.walStatus = {RAFTARIUM_TEXT("PostMortem", "No WAL"), {}};
    } else if (log.tornTail && !report.inUse) {
        report.walHealth = WalHealth::torn;
        report.walStatus = {RAFTARIUM_TEXT("PostMortem", "Torn tail"), {}};
    } else {
        report.walHealth = WalHealth::intact;
        report.walStatus = {RAFTARIUM_TEXT("PostMortem", "CRC valid"), {}};
    }
}

bool isKubernetesRow(std::string_view record) {
    mvcc::KeyValueView kv;
    return mvcc::decodeKeyValue(record, kv) && isKubernetesKey(kv.key, kv.value);
}

// Decodes the leases, alarms and users, without the cost of indexing the keys.
base::Status readSmallBuckets(DatabaseFile& file, DatabaseEvidence& database) {
    file.checkSmallBuckets();
    file.skipOlderRevisions(1);
    ReplayedStore store(&file);
    const base::Status opened = store.open();
    file.skipOlderRevisions(std::numeric_limits<std::int64_t>::max());
    database.membership = storedMembership(file);
    database.alarms = store.alarms();
    database.hasLeases = !store.store().leases(0).empty();
    database.hasAuth = store.authEnabled();
    return opened;
}

base::Status readDatabases(MemberEvidence& evidence, const ProgressCallback& progress) {
    for (const DatabaseMode mode : {DatabaseMode::current, DatabaseMode::previous, DatabaseMode::readable}) {
        auto database = readDatabase(evidence.files, mode, progress);
        if (!database && wasCanceled(database.error())) return database.error();
        if (database) evidence.databases.push_back(*database);
        if (mode != DatabaseMode::current) continue;
        if (database) {
            evidence.report.format = database->file->format();
            evidence.report.databasePath = database->file->path();
            evidence.report.consistentIndex = database->index;
            evidence.report.revision = database->revision;
            break;
        }
        evidence.databaseProblem = reasonOf(database.error());
        if (database.error().code == base::Errc::corruption) continue;
        if (!evidence.files.database.empty()) evidence.readError = database.error();
        break;
    }
    return {};
}

base::Status readLogs(MemberEvidence& evidence, const ProgressCallback& progress) {
    auto log = MemberLog::read(evidence.files.walDirectory, 0, progress);
    if (!log) return log.error();
    auto fragments = log->readFragments(progress);
    if (!fragments) return fragments.error();
    evidence.log = std::move(*log);
    evidence.fragments = std::move(*fragments);
    for (const MemberLog& fragment : evidence.fragments)
        if (evidence.log.metadata.nodeId == 0) evidence.log.metadata = fragment.metadata;
    return {};
}

void readMembership(MemberEvidence& evidence) {
    const DatabaseEvidence none, &database = evidence.databases.empty() ? none : evidence.databases.front();
    const auto historyOf = [&](const MemberLog& log) {
        return MembershipHistory::read(log, evidence.files.snapDirectory, database.membership, database.index);
    };
    evidence.history = historyOf(evidence.log);
    for (const MemberLog& fragment : evidence.fragments) {
        MembershipHistory later = historyOf(fragment);
        if (fragment.end <= evidence.log.end) {  // a snapshot replaced this fragment
            std::swap(later.known, evidence.history.known);
            std::swap(later.clusterVersion, evidence.history.clusterVersion);
        }
        for (const auto& [id, member] : later.known) updateMember(evidence.history.known[id], member);
        if (!later.clusterVersion.empty()) evidence.history.clusterVersion = later.clusterVersion;
    }
}

}  // namespace

// The API server can use any prefix, so the start of a value counts too.
bool isKubernetesKey(std::string_view key, std::string_view value) {
    constexpr std::string_view kStarts[] = {{"k8s\0", 4}, "k8s:enc:", R"({"apiVersion":)", R"({"kind":)"};
    const auto starts = [value](std::string_view start) { return value.starts_with(start); };
    return !KubernetesKey::parse(key).root.empty() || key == "compact_rev_key" ||
           (std::ranges::any_of(kStarts, starts) &&
            (value.front() == 'k' || !KubernetesKey::rootOf(key, value).empty()));
}

void markWalDamaged(MemberEvidence& member, base::Text damage) {
    member.log.damage = std::move(damage);
    member.report.walHealth = WalHealth::damaged;
    member.report.walStatus = {RAFTARIUM_TEXT("PostMortem", "Damaged"), {}};
}

base::Result<DatabaseEvidence> readDatabase(const MemberFiles& files, DatabaseMode mode,
                                            const ProgressCallback& progress) {
    auto opened = openMemberDatabase(files, mode);
    if (!opened) return opened.error();
    DatabaseEvidence database;
    database.mode = mode;
    database.file = std::move(*opened);
    DatabaseFile& file = *database.file;
    const base::Status read = file.withProgress(progress, [&] {
        file.scan(mvcc::Bucket::key, {}, {}, [&](std::string_view, std::string_view record) {
            database.isKubernetes = database.isKubernetes || isKubernetesRow(record);
            return true;
        });
        return readSmallBuckets(file, database);
    });
    if (!read) return read.error();
    database.index = file.consistentIndex();
    database.term = file.consistentTerm();
    database.revision = std::max(file.lastRowRevision(), file.compactRevision());
    database.warnings = databaseWarnings(file);
    // A running member changes its database, so a checksum means something only for a snapshot that was never started.
    if (files.walDirectory.empty()) {
        const auto warning = checksumWarning(file, progress);
        if (!warning) return warning.error();
        if (*warning) database.warnings.push_back(**warning);
    }
    return database;
}

base::Result<MemberEvidence> readEvidence(const std::string& directory, const ProgressCallback& progress) {
    MemberEvidence evidence;
    evidence.report.directory = directory;
    base::Status wal;
    if (const auto files = findMemberFiles(directory)) {
        evidence.files = *files;
        evidence.report.inUse = files->inUse;
        // The database comes first, so that it is not ahead of the log if the member is running.
        if (auto read = readDatabases(evidence, progress); !read) return read.error();
        if (!files->walDirectory.empty()) wal = readLogs(evidence, progress);
    } else if (files.error().code != base::Errc::notFound) {
        wal = files.error();
    }
    if (!wal && wasCanceled(wal.error())) return wal.error();
    describeLog(evidence.log, !evidence.files.walDirectory.empty(), evidence.report);
    if (!wal) {
        evidence.readError = wal.error();
        evidence.log.damage = unreadableText(wal.error());
    }
    if (evidence.log.damage) markWalDamaged(evidence, *evidence.log.damage);
    if (!wal) {
        evidence.report.walHealth = WalHealth::unreadable;
        evidence.report.walStatus = {RAFTARIUM_TEXT("PostMortem", "Unreadable"), {}};
    }
    evidence.hasV2Keys = hasV2Keys(evidence.files, &evidence.log);
    readMembership(evidence);
    return evidence;
}

}  // namespace raftarium::inspect
