// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file decides which databases can be trusted. A database has no checksums, but the WAL does, so the WAL decides
// first, then the majority of the databases, and then etcd's CORRUPT alarm, which can name the wrong member.
#include "cluster/inspect/offline/replayed_store.h"
#include "cluster/inspect/postmortem/examination.h"
#include "cluster/inspect/postmortem/phrases.h"
#include "cluster/inspect/postmortem/row_comparison.h"

namespace raftarium::inspect {
namespace {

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
        if (exam.backup) m_sources.push_back({&*exam.backup, exam.backup->file->path(), exam.members.size()});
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
        bool accused = false;   // by the CORRUPT alarm
        bool replayed = false;  // equals a replay of the whole log
        std::vector<const Source*> agrees{};
        std::vector<std::pair<const Source*, RowDifferences>> differs{};
    };

    // A bound on a key's versions removes rows without a compaction.
    static bool dropsRows(mvcc::ReadView& view) { return view.get(mvcc::Bucket::keyBounds, "dropped").has_value(); }
    static bool hasAllRows(const DatabaseEvidence& database) {
        return database.mode != DatabaseMode::readable && !dropsRows(*database.file);
    }

    base::Result<RowDifferences> compareFile(DatabaseFile& file, mvcc::ReadView& other,
                                             const ComparedRevisions& revisions) const {
        RowDifferences found;
        const base::Status compared = file.withProgress(m_exam.progress, [&] {
            found = compareRows(file, other, revisions);
            return base::Status();
        });
        if (!compared) return compared.error();
        return found;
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
        ReplayedStore replay(nullptr);
        if (m_etcd) replay.followEtcd();
        if (auto opened = replay.open(); !opened) return opened;
        bool canceled = false;
        raft::Index reached = 0;
        const base::Status read = chain.visitEntries(1, last, [&](const raft::Entry& entry) {
            canceled = m_exam.progress && !m_exam.progress({LoadPhase::replaying, entry.index, last});
            if (!canceled && replay.apply(entry) && replay.firstAmbiguousEntry() == 0) reached = entry.index;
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
            auto found = compareFile(*database.file, *view, {database.file->compactRevision(), revision, complete});
            if (!found) return found.error();
            const bool ahead = database.revision > revision && database.mode != DatabaseMode::readable;
            hasMore = hasMore || (ahead && source.owner < m_exam.members.size());
            source.replayed = found->keys.empty() && !ahead && complete;
            if (source.replayed) database.againstWal = CheckResult::passed;
            if (!found->keys.empty() || ahead) different.emplace_back(&database, std::move(*found));
        }
        // A member can bootstrap on top of an existing database. A replay would then lose that database's keys.
        if (hasMore && std::ranges::none_of(m_sources, [](const Source& each) {
                return each.replayed && each.database->revision > 1;
            })) {
            m_exam.startedEmpty = false;
            return {};
        }
        for (auto& [database, found] : different) contradict(*database, std::move(found.keys));
        return {};
    }

    base::Status checkAgainstWrites(DatabaseEvidence& database) const {
        if (database.againstWal != CheckResult::notChecked || database.mode == DatabaseMode::readable) return {};
        const LogChain chain = LogChain::through(database.index, m_logs);
        if (chain.spans.empty()) return {};
        const auto compared = compareWithWrites(database, chain, m_exam.progress);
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
        const bool proven = a.replayed && b.replayed,
                   complete = hasAllRows(first) && hasAllRows(second) && compacted <= last;
        const auto found =
            proven ? RowDifferences() : compareFile(*first.file, *second.file, {compacted, last, complete});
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
        return std::tuple(database.againstWal != CheckResult::failed, source.replayed, supporters,
                          database.mode == DatabaseMode::current, !source.accused);
    }

    static void judge(Source& source) {
        DatabaseEvidence& database = *source.database;
        if (!source.agrees.empty()) database.againstMembers = CheckResult::passed;
        std::vector<std::string> stronger, equal;
        for (const auto& [other, found] : source.differs) {
            const auto order = credibility(*other, found.firstRevision) <=> credibility(source, found.firstRevision);
            // A damaged file is more likely to be wrong, but that is no proof.
            if (std::is_lt(order) && !source.replayed && source.agrees.empty() &&
                other->database->againstWal != CheckResult::failed && other->database->mode != DatabaseMode::current)
                database.warnings.push_back(
                    {RAFTARIUM_TEXT("PostMortem", "The damaged database of {0} has a different version of {1}."),
                     {base::byteText(other->name), base::byteText(found.keys.front())}});
            if (std::is_lt(order)) continue;
            (std::is_gt(order) ? stronger : equal).push_back(other->name);
            database.againstMembers = CheckResult::failed;
            if (database.differingKeys.empty()) database.differingKeys = found.keys;
        }
        if (database.doubt) return;
        if (!stronger.empty()) {
            database.doubt = {RAFTARIUM_TEXT("PostMortem", "Its data differs from that of {0}."),
                              {nameListText(stronger)}};
        } else if (!equal.empty()) {
            database.doubt = {
                RAFTARIUM_TEXT("PostMortem",
                               "Its data differs from that of {0}, and the files cannot show which is right."),
                {nameListText(equal)}};
        } else if (source.accused && !source.replayed && source.agrees.empty()) {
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
    exam.backup.reset();
}

std::optional<base::Text> whyBackupIsUnusable(const Examination& exam, const DatabaseEvidence& backup) {
    const auto& members = backup.membership.members;
    if (!members.empty() && !exam.known.empty() &&
        std::ranges::none_of(members, [&](const auto& each) { return exam.known.contains(each.first); }))
        return base::Text{RAFTARIUM_TEXT("PostMortem", "It lists none of this cluster’s members."), {}};
    if (!backup.warnings.empty()) return backup.warnings.back();
    // A restore starts the indexes over, so a backup from before it can seem to be ahead of the cluster.
    const MemberEvidence& newest = exam.newestMember();
    const raft::Term term = newest.log.termAt(backup.index);
    if (exam.isSplit() || backup.lacksIndex() || (backup.index > newest.log.lastIndex && newest.hasWholeLog()) ||
        (term != 0 && backup.term != 0 && term != backup.term))
        return base::Text{RAFTARIUM_TEXT("PostMortem",
                                         "It ends at index {0}, and is not known to share the history of the WALs. You "
                                         "can still restore it by itself."),
                          {backup.index}};
    return std::nullopt;
}

}  // namespace

base::Status compareData(Examination& exam) {
    if (auto reason = exam.backup ? whyBackupIsUnusable(exam, *exam.backup) : std::nullopt) dropBackup(exam, *reason);
    for (std::size_t side = 0; side < exam.sides.size(); ++side)
        if (auto compared = DataComparison(exam, side).run(); !compared) return compared;
    if (auto doubt = exam.backup ? exam.backup->doubt : std::nullopt) dropBackup(exam, *doubt);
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
