// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/postmortem/startup.h"

#include "cluster/common/base/coding.h"
#include "cluster/inspect/database/member_database.h"
#include "cluster/server/storage/bbolt/bbolt_reader.h"
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/server/storage/snapshot/snapshot_files.h"

#include <filesystem>

namespace raftarium::inspect {
namespace startup {
namespace {

using enum StartVerdict;
using Kind = storage::BboltDamage::Kind;

struct Problem {
    StartVerdict verdict = willNotStart;
    base::Text cause;
    std::string location, error{};
};
using Outcome = std::optional<Problem>;

std::string snapshotName(const std::pair<raft::Index, raft::Term>& snapshot) {
    return storage::snapshotFileName(snapshot.second, snapshot.first);
}

class Bootstrap {
public:
    explicit Bootstrap(const MemberEvidence& member) : m_member(member), m_log(member.log) {
        std::error_code error;
        m_emptyDatabase = member.files.database.empty() || std::filesystem::is_empty(member.files.database, error);
        if (!member.database() && !m_emptyDatabase && !member.files.database.ends_with(".lmdb")) findPageDamage();
        for (auto snapshot = m_log.snapshots.rbegin(); snapshot != m_log.snapshots.rend() && m_readable == 0;
             ++snapshot) {
            if (snapshot->first == 0 || snapshot->first > m_log.state.commit) continue;
            if (m_recorded.first == 0) m_recorded = *snapshot;
            if (storage::readSnapshotFile(m_fs, member.files.snapDirectory + "/" + snapshotName(*snapshot)))
                m_readable = snapshot->first;
        }
    }

    Diagnosis run(int minor, bool checksV2Data) const {
        Diagnosis diagnosis;
        diagnosis.verdict = willStart;
        const auto step = [&](FileCheck check, const Outcome& problem) {
            diagnosis.setCheck(check, problem ? CheckResult::failed : CheckResult::passed);
            const bool worse =
                problem && (!diagnosis.cause || (diagnosis.verdict == willStart && problem->verdict != willStart) ||
                            (diagnosis.verdict == unknown && problem->verdict == willNotStart));
            if (!worse) return;
            // After a problem with an unknown effect, etcd may fail with a different error.
            diagnosis.expectedError = diagnosis.verdict == unknown ? "" : problem->error;
            diagnosis.verdict = problem->verdict;
            diagnosis.cause = problem->cause;
            diagnosis.location = problem->location;
        };
        step(FileCheck::pages, openDatabase(minor));
        const Outcome wal = scanWal(minor);
        step(FileCheck::wal, wal);
        if (wal && wal->verdict != willStart) return diagnosis;
        // etcd 3.7 no longer reads .snap files.
        const raft::Index snapshot = minor >= 7 ? m_recorded.first : m_readable;
        // A missing database has no index that could pass the check, but it fails if there is a snapshot.
        if (m_member.database() || (m_emptyDatabase && snapshot > 0))
            step(FileCheck::consistentIndex, compareWithSnapshot(snapshot, minor));
        step(FileCheck::snapshots, openWalAt(snapshot));
        if (const Outcome v2 = checksV2Data ? checkV2Data(snapshot, minor) : std::nullopt)
            step(FileCheck::snapshots, v2);
        return diagnosis;
    }

private:
    // etcd stores no free list, so bbolt visits every page when it opens the file. Some damage is certain to stop it.
    void findPageDamage() {
        const auto keepWorst = [this](const storage::BboltDamage& damage) {
            if (!m_damage || (m_damage->kind >= Kind::keyOrder && damage.kind < m_damage->kind)) m_damage = damage;
        };
        const auto reader = storage::BboltReader::open(m_fs, m_member.files.database, {.onDamage = keepWorst});
        if (!reader) return;
        m_pageBytes = (*reader)->pageBytes();
        for (const std::string& bucket : (*reader)->buckets()) {
            (void)(*reader)->scanRange(bucket, {}, {}, [&](std::string_view, std::string_view record) {
                mvcc::KeyValueView kv;
                m_badRecord = m_badRecord || (bucket == "key" && !mvcc::decodeKeyValue(record, kv));
                return !m_damage || m_damage->kind >= Kind::keyOrder;
            });
        }
    }

    std::string databaseName() const {
        return m_member.files.database.ends_with(".lmdb") ? "member/snap/backend.lmdb" : "member/snap/db";
    }

    Outcome openDatabase(int minor) const {
        if (m_member.database()) return std::nullopt;
        if (m_emptyDatabase)
            return Problem{
                willStart,
                {RAFTARIUM_TEXT(
                     "PostMortem",
                     "Its database is missing or empty, so it would replay its whole WAL and serve the result "
                     "unchecked. A replay can produce different data than the lost database had, for example "
                     "after an upgrade or --force-new-cluster."),
                 {}},
                databaseName()};
        if (!m_damage)
            return Problem{m_badRecord ? willNotStart : unknown,
                           {RAFTARIUM_TEXT("PostMortem", "A record in its database is damaged."), {}},
                           databaseName(),
                           !m_badRecord ? ""
                           : minor < 5  ? "cannot unmarshal event"
                                        : "failed to unmarshal mvccpb.KeyValue"};
        const std::string page = std::to_string(m_damage->page);
        Problem problem{willNotStart,
                        {RAFTARIUM_TEXT("PostMortem", "A page of its database is damaged."), {}},
                        databaseName() + ", page " + page + ", offset 0x" + base::hexId(m_damage->page * m_pageBytes)};
        switch (m_damage->kind) {
            case Kind::noMetaPage:
                problem.cause = {RAFTARIUM_TEXT("PostMortem", "Both meta pages of its database are damaged."), {}};
                problem.error = minor < 5 ? "cannot open database" : "failed to open database";
                break;
            case Kind::missingPage:
                problem.cause = {
                    RAFTARIUM_TEXT("PostMortem", "Its database is truncated, or refers to a page that does not exist."),
                    {}};
                break;
            case Kind::wrongPageId:
                problem.error =
                    "Page expected to be: " + page + ", but self identifies as " + std::to_string(m_damage->foundId);
                break;
            case Kind::wrongPageType:
                problem.error = "has unexpected type/flags";
                break;
            case Kind::keyOrder:
                problem.error = "freepages: failed to get all reachable pages";
                if (minor < 5 && !m_badRecord) problem.verdict = unknown;
                break;
            case Kind::layout:
                if (!m_badRecord) problem.verdict = unknown;
        }
        // The bbolt of older 3.4 releases has no checks of its own for a page's header.
        if (minor < 5 && m_damage->kind != Kind::noMetaPage) problem.error.clear();
        if (minor < 5 && (m_damage->kind == Kind::wrongPageType || m_damage->foundId != 0)) problem.verdict = unknown;
        return problem;
    }

    // etcd takes a record whose length is zero, or exceeds the rest of the last segment, for the end of the log.
    bool looksLikeEnd(const WalProblem& problem) const {
        constexpr std::uint64_t kLengthMask = (std::uint64_t{1} << 56) - 1;
        const auto file = m_fs.open(m_log.segments.back().path, base::OpenMode::read);
        if (problem.sequence != m_log.segments.back().name.sequence || problem.offset == 0 || !file) return false;
        const auto word = (*file)->readAt(problem.offset, 8);
        const auto size = (*file)->size();
        if (!word || !size || word->size() < 8) return true;
        const std::uint64_t length = base::readFixed64Le(word->data()) & kLengthMask;
        return length == 0 || problem.offset + length > *size;
    }

    Outcome scanWal(int minor) const {
        if (m_member.report.walHealth == WalHealth::missing)
            return Problem{unknown,
                           {RAFTARIUM_TEXT("PostMortem",
                                           "It has no WAL, so etcd would bootstrap it again. The result depends on its "
                                           "--initial-cluster flags and on the running members."),
                            {}},
                           "member/wal",
                           "has already been bootstrapped"};
        if (!m_log.damage && m_log.lastIndexAfterDamage > m_log.lastIndex &&
            !m_member.files.database.ends_with(".lmdb"))
            return Problem{
                willStart,
                {RAFTARIUM_TEXT("PostMortem", "Its WAL has a gap, so it discards the entries after index {0}."),
                 {m_log.lastIndex}},
                "member/wal"};
        if (!m_log.damage && m_log.metadata.nodeId == 0 && !m_log.segments.empty())
            return Problem{willNotStart,
                           {RAFTARIUM_TEXT("PostMortem", "Its WAL names no member, so etcd did not write it."), {}},
                           "member/wal"};
        if (!m_log.damage) return std::nullopt;
        Problem problem{willNotStart, {RAFTARIUM_TEXT("PostMortem", "Its WAL is damaged."), {}}, "member/wal"};
        if (m_log.metadata.nodeId == 0 && minor < 7) problem.error = "cannot use none as id";
        if (m_log.state.commit > m_log.lastIndex) problem.error = "is out of range";
        if (!m_log.problem || m_log.problem->unfinished) return problem;
        const WalProblem& first = *m_log.problem;
        problem.location += "/" + first.segment + ", offset 0x" + base::hexId(first.offset);
        const bool gap = first.offset == 0 && m_log.end.second != 0 && first.sequence > m_log.end.first + 1;
        if (gap) problem.cause = {RAFTARIUM_TEXT("PostMortem", "A segment of its WAL is missing."), {}};
        problem.error = first.crcDiffers || gap ? "crc mismatch" : "";
        if (first.crcDiffers || gap || first.sequence != m_log.segments.back().name.sequence) return problem;
        // A damaged length can also make etcd read zeros, which it takes for a torn write.
        problem.verdict = minor >= 6 && looksLikeEnd(first) ? willStart : unknown;
        problem.cause = {
            RAFTARIUM_TEXT("PostMortem", "Its WAL is damaged, and etcd may discard everything after the damage."), {}};
        return problem;
    }

    Outcome compareWithSnapshot(raft::Index snapshot, int minor) const {
        if (snapshot <= m_member.report.consistentIndex) return std::nullopt;
        const bool received =
            m_fs.exists(m_member.files.snapDirectory + "/" + base::hexDigits(snapshot, 16) + ".snap.db");
        return Problem{
            received ? unknown : willNotStart,
            {m_emptyDatabase
                 ? RAFTARIUM_TEXT("PostMortem", "Its database is missing or empty, but it has a snapshot at index {1}.")
                 : RAFTARIUM_TEXT("PostMortem",
                                  "Its database ends at index {0}, which is before its snapshot at index {1}."),
             {m_member.report.consistentIndex, snapshot}},
            databaseName(),
            minor < 5 ? "snap: snapshot file doesn't exist"
                      : "failed to find database snapshot file (snap: snapshot file doesn't exist)"};
    }

    // A cluster that has run 3.6 with v2 keys used the flag that skips this check, and the printed commands have it
    // too.
    Outcome checkV2Data(raft::Index snapshot, int minor) const {
        if (minor >= 7 && m_log.lastV2Request > snapshot)
            return Problem{willNotStart,
                           {RAFTARIUM_TEXT("PostMortem", "Its WAL has a v2 request at index {0}, after its snapshot."),
                            {m_log.lastV2Request}},
                           "member/wal"};
        if (minor == 6 && m_member.hasV2Keys && minorVersionOf(m_member.history.clusterVersion) < 6)
            return Problem{willNotStart,
                           {RAFTARIUM_TEXT("PostMortem", "It has keys of the v2 API."), {}},
                           "member/snap",
                           "detected disallowed custom content in v2store"};
        return std::nullopt;
    }

    Outcome openWalAt(raft::Index snapshot) const {
        const bool skipped = snapshot != m_recorded.first;
        const std::string location = skipped ? "member/snap/" + snapshotName(m_recorded) : "member/wal";
        const bool hasSegment = m_log.segments.front().name.index <= snapshot;
        if (hasSegment && m_log.firstIndex <= snapshot + 1) {
            if (!skipped) return std::nullopt;
            return Problem{
                willStart,
                {RAFTARIUM_TEXT("PostMortem",
                                "Its newest .snap file is missing or damaged, so it replays its WAL from index {0}."),
                 {snapshot + 1}},
                location};
        }
        return Problem{
            willNotStart,
            {skipped ? RAFTARIUM_TEXT("PostMortem",
                                      "Its .snap file is missing or damaged, and its WAL starts only at index {0}.")
                     : RAFTARIUM_TEXT("PostMortem",
                                      "The WAL segments before index {0} are missing, and no snapshot replaces them."),
             {m_log.firstIndex}},
            location,
            hasSegment ? "out of range" : "wal: file not found"};
    }

    const MemberEvidence& m_member;
    const MemberLog& m_log;
    base::FileSystem& m_fs = storage::posixFileSystem();
    bool m_emptyDatabase = false, m_badRecord = false;
    std::optional<storage::BboltDamage> m_damage;
    std::uint64_t m_pageBytes = 0;
    std::pair<raft::Index, raft::Term> m_recorded;  // the newest committed snapshot in the WAL
    raft::Index m_readable = 0;                     // the newest of those that also has an intact .snap file
};

}  // namespace
}  // namespace startup

StartupPrediction predictStartup(const MemberEvidence& member) {
    const startup::Bootstrap bootstrap(member);
    StartupPrediction prediction;
    for (int minor = kOldestEtcdMinor; minor <= kNewestEtcdMinor; ++minor) {
        prediction.releases[minor] = bootstrap.run(minor, true);
        prediction.withoutV2[minor] = bootstrap.run(minor, false).verdict;
    }
    return prediction;
}

}  // namespace raftarium::inspect
