// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file decides which databases can be trusted. A database has no checksums, but the WAL does, so the WAL decides
// first, then the majority of the databases, and then etcd's CORRUPT alarm, which can name the wrong member.
#include "cluster/inspect/database/row_comparison.h"
#include "cluster/inspect/outcomes/backup_fit.h"
#include "cluster/inspect/outcomes/replayed_store.h"
#include "cluster/inspect/postmortem/examination.h"
#include "cluster/inspect/postmortem/phrases.h"

namespace raftarium::inspect {
namespace {

base::Result<RowDifferences> compareFile(const Examination& exam, DatabaseFile& file, mvcc::ReadView& other,
                                         const ComparedRevisions& revisions) {
    RowDifferences found;
    const base::Status compared = file.withProgress(exam.progress, [&] {
        found = compareRows(file, other, revisions);
        return base::Status();
    });
    if (!compared) return compared.error();
    return found;
}

class DataComparison {
public:
    DataComparison(Examination& exam, std::size_t side) : m_exam(exam) {
        for (const MemberPosition position : exam.ranked) {
            MemberEvidence& member = exam.members[position];
            if (member.side != side || member.report.inUse) continue;
            if (m_logs.empty()) m_logs = exam.logsAround(position);
            m_etcd = m_etcd && exam.runsEtcd(member);
            const bool accused =
                std::ranges::count(exam.alarms, mvcc::Alarm{member.report.id, mvcc::AlarmType::corrupt}) > 0;
            for (DatabaseEvidence& database : member.databases)
                if (!database.lacksIndex())
                    m_sources.push_back({&database, member.report.name, position, accused && member.report.id != 0});
        }
        if (exam.backup && !exam.backupPrecedesRestore)
            m_sources.push_back({&*exam.backup, exam.backup->file->path(), exam.members.size()});
    }

    base::Status run() {
        if (auto checked = checkAgainstReplay(); !checked) return checked;
        for (Source& source : m_sources)
            if (auto checked = checkAgainstWrites(*source.database); !checked) return checked;
        for (auto a = m_sources.begin(); a != m_sources.end(); ++a)
            for (auto b = a + 1; b != m_sources.end(); ++b)
                if (auto compared = compare(*a, *b); !compared) return compared;
        for (Source& source : m_sources) judge(source);
        return {};
    }

private:
    struct Source {
        DatabaseEvidence* database;
        std::string name;
        MemberPosition owner;
        bool accused = false;  // by the CORRUPT alarm
        std::vector<const Source*> agrees{};
        std::vector<std::pair<const Source*, RowDifferences>> differs{};
    };

    // A bound on a key's versions removes rows without a compaction.
    static bool dropsRows(mvcc::ReadView& view) { return view.get(mvcc::Bucket::keyBounds, "dropped").has_value(); }
    static bool hasAllRows(const DatabaseEvidence& database) {
        return database.mode != DatabaseMode::readable && !dropsRows(*database.file);
    }

    static void contradict(DatabaseEvidence& database, std::vector<std::string> keys) {
        database.againstWal = CheckResult::failed;
        database.doubt = {RAFTARIUM_TEXT("PostMortem", "Its database does not match the writes in the WAL."), {}};
        database.differingKeys = std::move(keys);
    }

    base::Status checkAgainstReplay() {
        const LogChain chain = LogChain::after(0, 0, m_logs);
        raft::Index last = 0;
        for (const Source& source : m_sources)
            if (source.database->index <= chain.lastIndex) last = std::max(last, source.database->index);
        for (const auto& [from, to] : chain.discarded()) last = std::min(last, from - 1);
        ReplayedStore replay(nullptr);
        if (m_etcd) replay.followEtcd();
        if (auto opened = replay.open(); !opened) return opened;
        bool canceled = false;
        raft::Index reached = 0;
        const base::Status read = chain.visitEntries(1, last, [&](const raft::Entry& entry) {
            canceled = m_exam.progress && !m_exam.progress({LoadPhase::replaying, entry.index, last});
            if (!canceled && replay.apply(entry) && replay.possible().firstIndex() == 0) reached = entry.index;
            return reached == entry.index;
        });
        if (canceled || !read) return canceled ? loadCanceled() : read;

        const auto view = replay.backend().readView();
        std::vector<std::pair<DatabaseEvidence*, RowDifferences>> different;
        bool hasMore = false;
        for (Source& source : m_sources) {
            DatabaseEvidence& database = *source.database;
            if (database.index > reached) continue;
            const std::int64_t revision = replay.revisionAfter(database.index);
            const bool complete = hasAllRows(database) && !dropsRows(*view);
            auto found =
                compareFile(m_exam, *database.file, *view, {database.file->compactRevision(), revision, complete});
            if (!found) return found.error();
            const bool ahead = database.revision > revision && database.mode != DatabaseMode::readable;
            hasMore = hasMore || (ahead && source.owner < m_exam.members.size());
            source.database->equalsReplay = found->keys.empty() && !ahead && complete;
            if (source.database->equalsReplay) database.againstWal = CheckResult::passed;
            if (!found->keys.empty() || ahead) different.emplace_back(&database, std::move(*found));
        }
        // A member can bootstrap on top of an existing database. A replay would then lose that database's keys.
        if (hasMore && std::ranges::none_of(m_sources, [](const Source& each) {
                return each.database->equalsReplay && each.database->revision > 1;
            })) {
            m_exam.startedEmpty = false;
            return {};
        }
        for (auto& [database, found] : different) contradict(*database, std::move(found.keys));
        return {};
    }

    base::Status checkAgainstWrites(DatabaseEvidence& database) const {
        if (database.againstWal != CheckResult::notChecked || database.mode == DatabaseMode::readable) return {};
        const auto compared = compareWithWrites(*database.file, m_logs, m_exam.progress);
        if (!compared) return compared.error();
        const std::optional<RowDifferences>& found = *compared;
        if (found) database.againstWal = CheckResult::passed;
        if (found && !found->keys.empty()) contradict(database, found->keys);
        return {};
    }

    base::Status compare(Source& a, Source& b) const {
        if (a.owner == b.owner) return {};
        const DatabaseEvidence &first = *a.database, &second = *b.database;
        // The database with the higher index must have every revision of the other.
        const std::int64_t last = std::max(first.index <= second.index ? first.revision : 0,
                                           second.index <= first.index ? second.revision : 0);
        const std::int64_t compacted = std::max(first.file->compactRevision(), second.file->compactRevision());
        const bool proven = a.database->equalsReplay && b.database->equalsReplay,
                   complete = hasAllRows(first) && hasAllRows(second) && compacted <= last;
        const auto found =
            proven ? RowDifferences() : compareFile(m_exam, *first.file, *second.file, {compacted, last, complete});
        if (!found) return found.error();
        if (auto unchanged = second.file->status(); !unchanged) return unchanged;
        for (const auto& [one, other] : {std::pair(&a, &b), std::pair(&b, &a)}) {
            if (!found->keys.empty()) one->differs.emplace_back(other, *found);
            if (found->keys.empty() && (complete || proven) && last > 1) one->agrees.push_back(other);
        }
        return {};
    }

    static auto credibility(const Source& source, std::int64_t revision) {
        const auto supporters = std::ranges::count_if(
            source.agrees, [&](const Source* other) { return other->database->revision >= revision; });
        const DatabaseEvidence& database = *source.database;
        return std::tuple(database.againstWal != CheckResult::failed, source.database->equalsReplay, supporters,
                          database.mode == DatabaseMode::current, !source.accused);
    }

    static void judge(Source& source) {
        DatabaseEvidence& database = *source.database;
        if (!source.agrees.empty()) database.againstMembers = CheckResult::passed;
        std::vector<std::string> stronger, equal;
        RowDifferences all{.keys = std::move(database.differingKeys)};
        for (const auto& [other, found] : source.differs) {
            const auto order = credibility(*other, found.firstRevision) <=> credibility(source, found.firstRevision);
            // A damaged file is more likely to be wrong, but that is no proof.
            if (std::is_lt(order) && !source.database->equalsReplay && source.agrees.empty() &&
                other->database->againstWal != CheckResult::failed && other->database->mode != DatabaseMode::current)
                database.warnings.push_back(
                    {RAFTARIUM_TEXT("PostMortem", "The damaged database of {0} has a different version of {1}."),
                     {base::byteText(other->name), base::byteText(found.keys.front())}});
            if (std::is_lt(order)) continue;
            (std::is_gt(order) ? stronger : equal).push_back(other->name);
            database.againstMembers = CheckResult::failed;
            for (const std::string& key : found.keys) all.add(key, 0);
        }
        database.differingKeys = std::move(all.keys);
        if (database.doubt) return;
        if (!stronger.empty()) {
            database.doubt = {RAFTARIUM_TEXT("PostMortem", "Its data differs from that of {0}."),
                              {nameListText(stronger)}};
        } else if (!equal.empty()) {
            database.undecided = true;
            database.doubt = {
                RAFTARIUM_TEXT("PostMortem",
                               "Its data differs from that of {0}, and the files cannot show which is right."),
                {nameListText(equal)}};
        } else if (source.accused && !source.database->equalsReplay && source.agrees.empty()) {
            database.doubt = {
                RAFTARIUM_TEXT("PostMortem", "etcd found its data to be corrupt, and no other file confirms the data."),
                {}};
        }
    }

    Examination& m_exam;
    std::vector<const MemberLog*> m_logs;
    std::vector<Source> m_sources;
    bool m_etcd = true;
};

void dropBackup(Examination& exam, base::Text reason) {
    exam.warn(WarningKind::unusableBackup,
              {RAFTARIUM_TEXT("PostMortem", "The backup was not used. {0}"), {std::move(reason)}});
    exam.unusedBackup = std::exchange(exam.backup, std::nullopt);
}

// Rules out a backup from elsewhere, before it can cast doubt on the members.
base::Status screenBackup(Examination& exam, DatabaseEvidence& backup) {
    const auto fit = fitBackup(*backup.file, exam.logsAround(exam.newest), exam.progress);
    if (!fit) return fit.error();
    const std::optional<base::Text>& mismatch = fit->mismatch;
    exam.backupPrecedesRestore = fit->restoreIndex != 0;
    if (exam.backupPrecedesRestore) std::tie(backup.index, backup.term) = std::pair(fit->restoreIndex, 1);

    std::optional<base::Text> reason;
    const MemberEvidence& newest = exam.newestMember();
    if (exam.isSplit() || (backup.index > newest.log.lastIndex && newest.hasWholeLog() && exam.hasQuorum))
        reason = {RAFTARIUM_TEXT("PostMortem",
                                 "It ends at index {0}, and is not known to share the history of the WALs. You can "
                                 "still restore it by itself."),
                  {backup.index}};
    if (mismatch && !exam.backupPrecedesRestore)
        reason = {RAFTARIUM_TEXT("PostMortem", "The WALs do not continue it, because {0}."), {*mismatch}};
    if (!backup.warnings.empty()) reason = backup.warnings.back();
    for (const MemberPosition position : exam.ranked) {
        if (reason || fit->confirmed || exam.members[position].databases.empty()) continue;
        const auto found =
            compareFile(exam, *backup.file, *exam.members[position].databases.back().file, {0, backup.revision, false});
        if (!found) return found.error();
        if (found->keys.size() > found->equalRows)
            reason = {
                RAFTARIUM_TEXT("PostMortem",
                               "Most of its revisions differ from those of {0}, so it comes from another cluster."),
                {exam.nameOf(position)}};
    }
    if (reason) dropBackup(exam, *reason);
    return {};
}

}  // namespace

base::Status compareData(Examination& exam) {
    if (auto screened = exam.backup ? screenBackup(exam, *exam.backup) : base::Status(); !screened) return screened;
    for (std::size_t side = 0; side < exam.sides.size(); ++side)
        if (auto compared = DataComparison(exam, side).run(); !compared) return compared;
    if (auto doubt = exam.backup && !exam.backup->undecided ? exam.backup->doubt : std::nullopt)
        dropBackup(exam, *doubt);
    for (const MemberPosition position : exam.ranked) {
        const DatabaseEvidence* database = exam.members[position].database();
        if (!database) continue;
        MemberReport& report = exam.members[position].report;
        Diagnosis& diagnosis = report.diagnosis;
        diagnosis.setCheck(FileCheck::dataAgainstWal, database->againstWal);
        diagnosis.setCheck(FileCheck::dataAgainstMembers, database->againstMembers);
        if (!database->doubt) continue;
        report.usable = false;
        report.differingKeys = database->differingKeys;
        exam.warn(WarningKind::dataMismatch, doubtText(report.name, *database->doubt, database->differingKeys));
        if (diagnosis.cause) diagnosis.details.push_back(*database->doubt);
        if (!diagnosis.cause) diagnosis.cause = database->doubt;
    }
    return {};
}

}  // namespace raftarium::inspect
