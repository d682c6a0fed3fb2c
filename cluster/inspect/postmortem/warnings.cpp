// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file adds the warnings about single members and about what the directories cannot show.
#include "cluster/inspect/postmortem/examination.h"
#include "cluster/inspect/postmortem/phrases.h"

namespace raftarium::inspect {
namespace {

void warnAboutFiles(Examination& exam, MemberPosition position) {
    const MemberEvidence& member = exam.members[position];
    const MemberLog& log = member.log;
    const base::TextValue name = exam.nameOf(position);
    if (member.report.inUse)
        exam.warn(
            WarningKind::inUse,
            {RAFTARIUM_TEXT(
                 "PostMortem",
                 "{0} is still running, so its files can change. Stop the member and examine the directories again."),
             {name}});
    const std::size_t first = exam.report.warnings.size();
    if (member.report.walHealth == WalHealth::unreadable) {
        exam.warn(
            WarningKind::damagedWal,
            {RAFTARIUM_TEXT("PostMortem",
                            "The WAL of {0} could not be read ({1}), so its state is unknown. Examine it again as "
                            "a user who can read it."),
             {name, reasonOf(*member.readError)}});
    } else if (log.damage) {
        exam.warn(WarningKind::damagedWal,
                  {log.lastIndex == 0
                       ? RAFTARIUM_TEXT("PostMortem", "The WAL of {0} is damaged at its start ({2}).")
                       : RAFTARIUM_TEXT(
                             "PostMortem",
                             "The WAL of {0} is damaged after index {1} ({2}). Where its log really ended is unknown."),
                   {name, log.lastIndex, *log.damage}});
    } else if (member.report.walHealth == WalHealth::missing && !member.files.database.empty()) {
        exam.warn(WarningKind::damagedWal,
                  {RAFTARIUM_TEXT(
                       "PostMortem",
                       "{0} has no WAL in member/wal, so its log and its member ID are unknown. If the member used "
                       "--wal-dir, link that directory to member/wal in a copy."),
                   {name}});
    } else if (member.report.walHealth == WalHealth::torn) {
        exam.warn(
            WarningKind::tornWal,
            {RAFTARIUM_TEXT(
                 "PostMortem",
                 "The WAL of {0} ends in a torn write after index {1} ({2}). A restart discards the incomplete part."),
             {name, log.lastIndex, *log.tornTail}});
    }
    if (log.lastIndexAfterDamage > log.lastIndex && !member.report.inUse)
        exam.warn(
            WarningKind::damagedWal,
            {RAFTARIUM_TEXT("PostMortem", "Beyond the unreadable part, the WAL of {0} has entries up to index {1}."),
             {name, log.lastIndexAfterDamage}});
    if (member.databaseProblem)
        exam.warn(WarningKind::damagedDatabase,
                  {RAFTARIUM_TEXT("PostMortem", "The database of {0} cannot be used as it is ({1})."),
                   {name, *member.databaseProblem}});
    for (const base::Text& warning : member.database() ? member.database()->warnings : std::vector<base::Text>())
        exam.warn(WarningKind::damagedDatabase, {RAFTARIUM_TEXT("PostMortem", "Member {0}: {1}"), {name, warning}});
    for (std::size_t i = first; i < exam.report.warnings.size(); ++i) exam.report.warnings[i].member = position;
}

void warnAboutLog(Examination& exam, MemberPosition position) {
    const MemberEvidence& member = exam.members[position];
    const MemberReport& report = member.report;
    const base::TextValue name = exam.nameOf(position);
    if (report.divergesAt != 0 && !exam.isSplit()) {
        const IndexRange tail{report.divergesAt, report.lastIndex};
        exam.warn(WarningKind::conflictingTail, {RAFTARIUM_TEXT("PostMortem",
                                                                "{0} has {1} ({2}) in conflict with the newest log. "
                                                                "The next leader will overwrite that part of the log."),
                                                 {name, entryCountText(tail.size()), indexRangeText(tail)}});
    }
    if (report.learner)
        exam.warn(
            WarningKind::learner,
            {RAFTARIUM_TEXT("PostMortem",
                            "{0} is a learner, so it does not count toward a quorum and cannot become the leader."),
             {name}});
}

void warnAboutMembership(Examination& exam) {
    const PostMortemReport& report = exam.report;
    if (exam.configurations.empty()) {
        exam.warn(
            WarningKind::unknownMembership,
            {RAFTARIUM_TEXT("PostMortem",
                            "The files do not show the cluster's membership, so other members may have newer writes."),
             {}});
        return;
    }
    std::vector<std::string> absent = report.missingMembers;
    for (const MemberPosition position : exam.ranked) std::erase(absent, exam.members[position].report.name);
    if (!absent.empty())
        exam.warn(WarningKind::missingMember,
                  {RAFTARIUM_TEXT("PostMortem", "No data directory was found for {0}."), {nameListText(absent)}});
    if (!exam.hasQuorum && !exam.isSplit())
        exam.warn(WarningKind::missingMember,
                  {RAFTARIUM_TEXT("PostMortem",
                                  "The intact WALs do not form a quorum, so the cluster may have committed writes that "
                                  "are not in these directories."),
                   {}});
    for (std::size_t i = 1; i < exam.configurations.size(); ++i) {
        const Configuration& next = exam.configurations[i];
        std::vector<std::string> voters;
        for (const std::uint64_t id : next.voters()) voters.push_back(exam.nameOfId(id));
        exam.warn(WarningKind::membershipChange,
                  {RAFTARIUM_TEXT("PostMortem",
                                  "A membership change was in flight at index {0}, and whether it was committed is "
                                  "unknown. Voters after the change: {1}."),
                   {next.index, nameListText(voters)}});
    }
    if (!exam.configurations.back().outgoingVoters.empty())
        exam.warn(WarningKind::membershipChange,
                  {RAFTARIUM_TEXT("PostMortem",
                                  "The cluster is in a joint configuration, so a quorum needs a majority of both the "
                                  "old and the new voters."),
                   {}});
}

}  // namespace

void addWarnings(Examination& exam) {
    for (MemberPosition position = 0; position < exam.members.size(); ++position) {
        if (exam.members[position].report.excluded) continue;
        warnAboutFiles(exam, position);
        warnAboutLog(exam, position);
    }
    warnAboutMembership(exam);
}

}  // namespace raftarium::inspect
