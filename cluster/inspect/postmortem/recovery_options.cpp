// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file works out the ways to recover a cluster, how far each one gets, and what it loses.
#include "cluster/inspect/postmortem/examination.h"
#include "cluster/inspect/postmortem/phrases.h"

#include <algorithm>

namespace raftarium::inspect {
namespace {

bool hasWarning(const Examination& exam, WarningKind kind) {
    return std::any_of(exam.report.warnings.begin(), exam.report.warnings.end(),
                       [&](const ReportWarning& warning) { return warning.kind == kind; });
}

// A restarted member goes by its own log, which may be behind the cluster's membership.
bool canCampaign(const MemberEvidence& member) {
    const Configuration* own = member.history.at(member.knownCommit());
    return member.report.usable && own != nullptr && own->isVoter(member.report.id);
}

bool canWinAmong(const Examination& exam, const MemberEvidence& candidate, const std::vector<MemberPosition>& started) {
    MemberIds supporters;
    for (const MemberPosition position : started) {
        if (exam.members[position].logEnd() <= candidate.logEnd()) supporters.insert(exam.members[position].report.id);
    }
    return canCampaign(candidate) && candidate.history.at(candidate.knownCommit())->hasQuorum(supporters);
}

// Starts no more members than a quorum needs. The winner then needs every vote, so it has the newest of their logs.
std::optional<RecoveryOption> quorumOption(const Examination& exam) {
    const auto best = std::find_if(exam.ranked.begin(), exam.ranked.end(),
                                   [&](MemberPosition each) { return canCampaign(exam.members[each]); });
    if (best == exam.ranked.end() || !exam.hasQuorum || hasWarning(exam, WarningKind::splitHistory))
        return std::nullopt;
    const MemberEvidence& leader = exam.members[*best];
    std::vector<Configuration> configurations = leader.history.from(leader.knownCommit());
    configurations.push_back(exam.configurations.front());
    RecoveryOption option;
    MemberIds ids;
    std::vector<std::string> names;
    for (auto position = best; position != exam.ranked.end(); ++position) {
        const MemberReport& member = exam.members[*position].report;
        const auto needsMember = [&](const Configuration& each) {
            return !each.hasQuorum(ids) && each.isVoter(member.id);
        };
        if (!member.usable || std::none_of(configurations.begin(), configurations.end(), needsMember)) continue;
        option.members.push_back(*position);
        ids.insert(member.id);
        names.push_back(member.name);
    }
    if (!std::all_of(configurations.begin(), configurations.end(),
                     [&](const auto& each) { return each.hasQuorum(ids); }))
        return std::nullopt;
    option.title = {RAFTARIUM_TEXT("PostMortem", "Restart {0}"), {nameListText(names)}};
    option.upToIndex = leader.report.lastIndex;
    for (const MemberPosition position : std::vector(option.members)) {
        const MemberEvidence& rival = exam.members[position];
        if (rival.logEnd() == leader.logEnd() || !canWinAmong(exam, rival, option.members)) continue;
        // Report the worst case, which comes last because the members are ranked.
        std::erase(option.members, position);
        option.members.insert(option.members.begin(), position);
        option.upToIndex = rival.report.lastIndex;
        option.notes = {
            {RAFTARIUM_TEXT(
                 "PostMortem",
                 "The revision cannot be predicted, because members with different logs can win the election. "
                 "The loss shown is the worst case, in which {0} wins."),
             {exam.nameOf(position)}}};
    }
    return option;
}

raft::Index firstLostIndex(const Examination& exam, const RecoveryOption& option) {
    const raft::Index conflict = exam.members[option.members.front()].report.divergesAt;
    return conflict != 0 ? std::min(conflict, option.upToIndex + 1) : option.upToIndex + 1;
}

// The recommended member may have recorded a lower commit than another member, and would then lose more.
std::optional<RecoveryOption> forceNewOption(const Examination& exam) {
    std::optional<RecoveryOption> best;
    for (const MemberPosition position : exam.ranked) {
        const MemberEvidence& member = exam.members[position];
        // etcd cannot force a cluster from a learner, and it discards the entries beyond its recorded commit.
        const bool etcd = member.report.format == DatabaseFormat::bbolt;
        if (!member.report.usable || member.report.lastIndex == 0 || (etcd && !canCampaign(member))) continue;
        RecoveryOption option;
        option.kind = RecoveryKind::forceNewCluster;
        option.title = {RAFTARIUM_TEXT("PostMortem", "{0} alone"), {exam.nameOf(position)}};
        option.members = {position};
        option.upToIndex = etcd ? member.knownCommit() : std::max(member.knownCommit(), member.report.lastIndex);
        if (!best || firstLostIndex(exam, option) > firstLostIndex(exam, *best)) best = std::move(option);
    }
    return best;
}

std::optional<RecoveryOption> databaseOption(const Examination& exam) {
    std::optional<RecoveryOption> option;
    for (const MemberPosition position : exam.ranked) {
        const MemberReport& member = exam.members[position].report;
        if (member.format == DatabaseFormat::none || (option && member.consistentIndex <= option->upToIndex)) continue;
        option.emplace();
        option->kind = RecoveryKind::databaseOnly;
        option->title = {RAFTARIUM_TEXT("PostMortem", "{0}’s database file only"), {exam.nameOf(position)}};
        option->members = {position};
        option->upToIndex = member.consistentIndex;
    }
    return option;
}

std::optional<RecoveryOption> replayOption(const Examination& exam) {
    std::optional<RecoveryOption> option;
    for (const MemberPosition position : exam.ranked) {
        const MemberEvidence& member = exam.members[position];
        if (!member.replayable || (option && member.logEnd() <= exam.members[option->members.front()].logEnd()))
            continue;
        option.emplace();
        option->kind = RecoveryKind::replay;
        option->title = {RAFTARIUM_TEXT("PostMortem", "{0}’s database with its WAL replayed"), {exam.nameOf(position)}};
        option->members = {position};
        option->upToIndex = member.report.lastIndex;
    }
    return option;
}

base::Status countLosses(Examination& exam, std::vector<RecoveryOption>& options) {
    const raft::Index last =
        std::max({exam.newestMember().report.lastIndex, exam.report.commit, exam.report.consistentIndex});
    const raft::Index committed = std::max(exam.report.commit, exam.report.consistentIndex);
    raft::Index first = last + 1;
    for (RecoveryOption& option : options) {
        option.lostEntries = {firstLostIndex(exam, option), last};
        first = std::min(first, option.lostEntries.first);
    }
    const auto counted = visitWrites(exam, exam.newest, first, [&](const raft::Entry& entry) {
        for (RecoveryOption& option : options) {
            if (entry.index < option.lostEntries.first) continue;
            ++option.lostWrites;
            if (entry.index <= committed) ++option.lostCommittedWrites;
        }
    });
    for (RecoveryOption& option : options) {
        const MemberEvidence& source = exam.members[option.members.front()];
        const bool exact = exam.hasQuorum && !hasWarning(exam, WarningKind::splitHistory) &&
                           option.lostEntries.first >= exam.newestMember().report.firstIndex &&
                           source.databaseWarnings.empty();
        if (source.report.lacksConsistentIndex()) {
            option.loses = {RAFTARIUM_TEXT("PostMortem", "unknown"), {}};
        } else if (option.lostWrites == 0) {
            option.loses = {
                exact ? RAFTARIUM_TEXT("PostMortem", "nothing") : RAFTARIUM_TEXT("PostMortem", "no known writes"), {}};
        } else {
            const base::Text writes = writeCountText(option.lostWrites);
            option.loses = exact ? writes : base::Text{RAFTARIUM_TEXT("PostMortem", "at least {0}"), {writes}};
        }
    }
    return counted;
}

base::Status predictRevision(Examination& exam, RecoveryOption& option) {
    const MemberReport& member = exam.members[option.members.front()].report;
    if (!option.notes.empty()) return {};  // the election decides
    if (option.upToIndex <= member.consistentIndex) {
        option.revision = member.revision;
        return {};
    }
    const auto store = exam.storeOf(option.members.front());
    if (!store && store.error().code == base::Errc::aborted) return store.error();
    if (const auto outcome = store ? (*store)->outcome(option.upToIndex) : std::nullopt) {
        option.revision = outcome->revision;
        return {};
    }
    const std::vector<base::Text> warnings = store ? (*store)->info().warnings : std::vector<base::Text>();
    const base::TextValue reason = !store             ? reasonOf(store.error())
                                   : warnings.empty() ? base::TextValue("?")
                                                      : warnings.back();
    option.notes.push_back(
        {RAFTARIUM_TEXT("PostMortem", "The revision cannot be predicted, because the replay failed: {0}"), {reason}});
    return {};
}

}  // namespace

base::Status addRecoveryOptions(Examination& exam) {
    if (hasWarning(exam, WarningKind::inUse)) return {};
    std::vector<RecoveryOption> options;
    for (auto option : {quorumOption(exam), forceNewOption(exam), databaseOption(exam), replayOption(exam)}) {
        if (option) options.push_back(std::move(*option));
    }
    if (auto counted = countLosses(exam, options); !counted) return counted;
    std::stable_sort(options.begin(), options.end(),
                     [](const auto& a, const auto& b) { return a.lostWrites < b.lostWrites; });
    // A restore gives the cluster new IDs, so the replay is worth offering only if it keeps more than any other option.
    if (!options.empty() && options.front().kind != RecoveryKind::replay)
        std::erase_if(options, [](const RecoveryOption& option) { return option.kind == RecoveryKind::replay; });
    for (RecoveryOption& option : options) {
        if (auto predicted = predictRevision(exam, option); !predicted) return predicted;
    }
    exam.report.options = std::move(options);
    return {};
}

}  // namespace raftarium::inspect
