// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file finds members that committed different entries, as happens after --force-new-cluster, or when members
// bootstrap again with empty volumes. The same flags give such members the same IDs, and often the same terms.
#include "cluster/inspect/postmortem/examination.h"
#include "cluster/inspect/postmortem/phrases.h"

namespace raftarium::inspect {
namespace {

// A committed entry is on a quorum of disks. So if a quorum lacks it, at least one of these members has lost entries.
// Returns those members.
MemberIds quorumWithout(const Examination& exam, const MemberEvidence& member) {
    MemberIds behind;
    for (const MemberPosition position : exam.ranked) {
        const MemberEvidence& other = exam.members[position];
        if (other.hasIntactWal() && !other.report.inUse && other.report.id != member.report.id &&
            other.log.lastIndex < member.report.commit)
            behind.insert(other.report.id);
    }
    const Configuration* configuration = member.history.at(member.report.commit);
    return configuration != nullptr && configuration->hasQuorum(behind) ? behind : MemberIds();
}

// Returns the first index from which the histories differ, 1 if that is unknown, or 0 if they may be the same.
raft::Index forkBetween(const Examination& exam, const MemberEvidence& a, const MemberEvidence& b) {
    if (a.logEnd() < b.logEnd()) return forkBetween(exam, b, a);
    if (const raft::Index conflict = firstConflict(a.log, b.log); conflict != 0)
        return conflict <= (b.hasWholeLog() ? b.knownCommit() : b.report.commit) &&
                       (a.log.lastTerm() > b.log.lastTerm() || conflict <= a.knownCommit())
                   ? conflict
                   : 0;
    // Terms never decrease within one history.
    if (a.log.lastTerm() > b.log.lastTerm() && a.log.lastIndex < std::min(b.report.commit, b.log.lastIndex) &&
        b.log.lastTerm() != 0 && a.log.termAt(a.report.commit) > b.log.lastTerm())
        return 1;
    if (b.log.firstIndex != 1 || b.log.lastIndex >= a.log.firstIndex || b.log.lastTerm() <= 1 || !b.hasWholeLog())
        return 0;
    // The logs don't overlap.
    return b.log.termAt(b.report.commit) > a.log.termAt(a.log.firstIndex) && a.log.termAt(a.log.firstIndex) != 0
               ? 1
               : quorumWithout(exam, a).count(b.report.id);
}

base::Status countOwnWrites(Examination& exam, const MemberEvidence& head, raft::Index fork) {
    std::uint64_t& writes = exam.sides[head.side].ownWrites;
    const base::Status counted =
        visitWrites(exam, {&head.log, fork, head.log.lastIndex}, [&](const raft::Entry&) { ++writes; });
    // Without the old entries, the revision still shows how many writes the other sides cannot have.
    std::int64_t shared = 1;
    for (const MemberPosition position : exam.ranked)
        if (exam.members[position].side != head.side) shared = std::max(shared, exam.members[position].report.revision);
    if (fork < head.log.firstIndex && head.report.revision > shared)
        writes = std::max(writes, static_cast<std::uint64_t>(head.report.revision - shared));
    return counted;
}

void markLostLogs(Examination& exam) {
    for (const MemberPosition position : exam.ranked) {
        MemberEvidence& member = exam.members[position];
        const MemberIds behind = quorumWithout(exam, member);
        for (MemberEvidence& other : exam.members) other.mayHaveLostEntries |= behind.contains(other.report.id);
        for (const DatabaseEvidence& database : member.databases)
            member.mayHaveLostEntries |= database.index > exam.newestMember().log.lastIndex;
    }
}

}  // namespace

base::Status findSplit(Examination& exam) {
    std::vector<MemberPosition> order = exam.ranked;
    std::ranges::stable_sort(order, std::greater(), [&](MemberPosition each) { return exam.members[each].logEnd(); });
    std::vector<const MemberEvidence*> heads;  // the newest log of each side
    for (const MemberPosition position : order) {
        MemberEvidence& member = exam.members[position];
        while (member.side < heads.size() && forkBetween(exam, *heads[member.side], member) != 0) ++member.side;
        if (member.side == heads.size()) heads.push_back(&member);
    }
    exam.sides.resize(heads.size());
    for (const MemberPosition position : order) {
        const MemberEvidence& member = exam.members[position];
        // A member that stopped before the fork fits every history.
        if (std::ranges::none_of(heads,
                                 [&](const MemberEvidence* head) { return forkBetween(exam, *head, member) != 0; }))
            continue;
        const auto hasName = [&](const MemberEvidence& other) { return other.report.name == member.report.name; };
        const bool ambiguous = std::ranges::count_if(exam.members, hasName) > 1;
        if (member.log.lastIndex != 0)
            exam.sides[member.side].names.push_back(ambiguous ? member.report.folder : member.report.name);
    }
    if (!exam.isSplit()) {
        markLostLogs(exam);
        return {};
    }
    for (const MemberEvidence* head : heads) {
        const raft::Index fork = forkBetween(exam, *head, *heads[head == heads[0] ? 1 : 0]);
        if (auto counted = countOwnWrites(exam, *head, fork); !counted) return counted;
        const HistorySide& side = exam.sides[head->side];
        exam.report.findings.push_back(
            {RAFTARIUM_TEXT("PostMortem", "Giving up the history of {0} loses at least {1}."),
             {nameListText(side.names), writeCountText(side.ownWrites)}});
        if (head == heads[0]) continue;
        exam.warn(
            WarningKind::splitHistory,
            {fork > 1 ? RAFTARIUM_TEXT("PostMortem",
                                       "The history of {0} differs from that of {1} from entry {2} on. This happens "
                                       "after --force-new-cluster, or if members bootstrap again with empty volumes.")
                      : RAFTARIUM_TEXT("PostMortem",
                                       "The history of {0} does not fit that of {1}. Members probably bootstrapped "
                                       "again with empty volumes, or were rolled back."),
             {nameListText(side.names), nameListText(exam.sides[0].names), fork}});
    }
    return {};
}

}  // namespace raftarium::inspect
