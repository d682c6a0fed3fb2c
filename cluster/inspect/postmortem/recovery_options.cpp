// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file works out the ways to recover a cluster, and why the usual ways fail if they do.
#include "cluster/inspect/database/member_database.h"
#include "cluster/inspect/postmortem/examination.h"
#include "cluster/inspect/postmortem/phrases.h"

#include <algorithm>

namespace raftarium::inspect {
namespace {

// A restarted member goes by its own log, which may be behind the cluster's membership.
bool canCampaign(const MemberEvidence& member) {
    const Configuration* own = member.history.at(member.knownCommit());
    return member.report.usable && own != nullptr && own->isVoter(member.report.id) &&
           member.report.consistentIndex <= member.report.lastIndex;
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
    if (best == exam.ranked.end() || exam.configurations.empty()) return std::nullopt;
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
        if (!member.usable || member.consistentIndex > leader.report.lastIndex ||
            std::none_of(configurations.begin(), configurations.end(), needsMember))
            continue;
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
        option.needsFixedRelease = etcd && member.report.consistentIndex > member.report.commit &&
                                   minorVersionOf(exam.report.clusterVersion) <= 6;
        if (!best || firstLostIndex(exam, option) > firstLostIndex(exam, *best)) best = std::move(option);
    }
    return best;
}

std::optional<RecoveryOption> databaseOption(const Examination& exam) {
    std::optional<RecoveryOption> option;
    for (const MemberPosition position : exam.ranked) {
        const MemberReport& member = exam.members[position].report;
        const DatabaseEvidence* database = exam.members[position].database();
        if (!database || database->doubt || (database->revision <= 1 && !member.usable) ||
            (option && member.consistentIndex <= option->upToIndex))
            continue;
        option = databaseFileOption(exam, position);
    }
    return option;
}

RejectedOption rejection(const Examination& exam, RecoveryKind kind) {
    std::vector<std::string> usable;
    for (const MemberPosition position : exam.ranked)
        if (exam.members[position].report.usable) usable.push_back(exam.members[position].report.name);
    RejectedOption option{kind,
                          {RAFTARIUM_TEXT("PostMortem", "Restart the cluster"), {}},
                          {RAFTARIUM_TEXT("PostMortem", "No member can be restarted safely."), {}}};
    if (exam.isSplit()) {
        option.reason = {
            RAFTARIUM_TEXT("PostMortem", "One history would overwrite the other, or the members would crash."), {}};
    } else if (kind == RecoveryKind::databaseOnly) {
        option = {
            kind,
            {RAFTARIUM_TEXT("PostMortem", "Restore a database file"), {}},
            {RAFTARIUM_TEXT("PostMortem", "Each database is missing, damaged or contradicted by other files."), {}}};
    } else if (!usable.empty()) {
        option.reason = {
            kind == RecoveryKind::quorum
                ? RAFTARIUM_TEXT("PostMortem",
                                 "Only {0} can be restarted safely, which is not enough to elect a leader.")
                : RAFTARIUM_TEXT("PostMortem", "This needs a voter whose WAL has every entry that it applied."),
            {nameListText(usable)}};
    }
    if (kind == RecoveryKind::forceNewCluster)
        option.title = {RAFTARIUM_TEXT("PostMortem", "Force a one-member cluster"), {}};
    return option;
}

// A restore gives the cluster new IDs, so a rebuilt snapshot is worth offering only if it keeps more than the others.
void dropNeedlessOptions(std::vector<RecoveryOption>& options) {
    bool hasSound = false, hasPartial = false;
    std::vector<RecoveryOption> kept;
    for (RecoveryOption& option : options) {
        const bool partial = option.kind == RecoveryKind::partial, sound = !partial && !option.doubtful;
        const bool usual = !option.rebuilds();
        if (usual ||
            (partial ? !hasPartial && (kept.empty() || kept.front().lostWrites > 0 || kept.front().source.repair)
                     : !hasSound))
            kept.push_back(std::move(option));
        hasSound = hasSound || sound;
        hasPartial = hasPartial || partial;
    }
    options = std::move(kept);
}

}  // namespace

RecoveryOption databaseFileOption(const Examination& exam, MemberPosition position) {
    RecoveryOption option;
    option.kind = RecoveryKind::databaseOnly;
    option.title = {RAFTARIUM_TEXT("PostMortem", "{0}’s database file only"), {exam.nameOf(position)}};
    option.members = {position};
    option.path = exam.members[position].report.databasePath;
    option.upToIndex = exam.members[position].report.consistentIndex;
    return option;
}

base::Status addRecoveryOptions(Examination& exam) {
    if (exam.hasWarning(WarningKind::inUse)) return {};
    std::vector<RecoveryOption>& options = exam.report.options;
    raft::Index reached = 0;
    const auto offer = [&](RecoveryKind kind, std::optional<RecoveryOption> option) {
        if (!option) return exam.report.rejectedOptions.push_back(rejection(exam, kind));
        reached = std::max(reached, firstLostIndex(exam, *option) - 1);
        if (option->restarts()) option->path = exam.members[option->members.front()].report.directory;
        options.push_back(std::move(*option));
    };
    offer(RecoveryKind::quorum, exam.isSplit() ? std::nullopt : quorumOption(exam));
    if (!exam.isSplit()) {
        offer(RecoveryKind::forceNewCluster, forceNewOption(exam));
        offer(RecoveryKind::databaseOnly, databaseOption(exam));
    }
    for (std::size_t side = 0; side < exam.sides.size(); ++side)
        std::ranges::move(salvageOptions(exam, side, reached), std::back_inserter(options));
    if (auto evaluated = evaluateOptions(exam, options); !evaluated) return evaluated;
    // Entries that no WAL has are lost to every option that ends before them, so they are not held against a repair.
    std::ranges::stable_sort(options, {}, [](const RecoveryOption& each) {
        return std::pair(each.lostWrites, each.rebuilds() ? ~each.upToIndex : 0);
    });
    if (!exam.isSplit()) dropNeedlessOptions(options);
    return compareWithCopies(exam, options);
}

}  // namespace raftarium::inspect
