// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file decides which directories belong to the examined cluster, names their members, and ranks them.
#include "cluster/common/base/coding.h"
#include "cluster/inspect/database/member_database.h"
#include "cluster/inspect/postmortem/examination.h"
#include "cluster/inspect/postmortem/phrases.h"

#include <algorithm>
#include <numeric>
#include <tuple>

namespace raftarium::inspect {
namespace {

using KnownMembers = std::map<std::uint64_t, wire::Member>;

// The rule for the verdict: last term, then last index, then consistent index. A voter wins a tie with a learner.
bool ranksHigher(const MemberEvidence& a, const MemberEvidence& b) {
    const auto rank = [](const MemberEvidence& each) {
        return std::tuple(each.report.usable, each.logEnd(), each.report.consistentIndex, !each.report.learner);
    };
    return rank(a) > rank(b);
}

// A member that is behind may not know its own name, so the members of a cluster pool what they know.
std::map<std::uint64_t, KnownMembers> nameMembers(std::vector<MemberEvidence>& members) {
    std::map<std::uint64_t, KnownMembers> clusters;
    std::stable_sort(members.begin(), members.end(),
                     [](const auto& a, const auto& b) { return a.logEnd() < b.logEnd(); });
    for (const MemberEvidence& member : members) {
        for (const auto& [id, known] : member.history.known) updateMember(clusters[member.report.clusterId][id], known);
    }
    for (MemberEvidence& member : members) {
        MemberReport& report = member.report;
        const wire::Member known = report.id != 0 ? clusters[report.clusterId][report.id] : wire::Member();
        report.name = known.name.empty() ? report.folder : known.name;
        report.peerUrls = known.peerUrls;
        report.clientUrls = known.clientUrls;
    }
    std::sort(members.begin(), members.end(), [](const auto& a, const auto& b) {
        return std::tie(a.report.name, a.report.folder) < std::tie(b.report.name, b.report.folder);
    });
    return clusters;
}

void exclude(MemberEvidence& member, base::Text remark) {
    member.report.excluded = true;
    member.report.usable = false;
    member.report.remark = std::move(remark);
}

// Returns the cluster that most members belong to, 0 if no WAL names a cluster, or nullopt if there is a tie.
std::optional<std::uint64_t> largestCluster(const std::vector<MemberEvidence>& members) {
    std::map<std::uint64_t, MemberIds> clusters;
    for (const MemberEvidence& member : members) {
        if (member.report.clusterId != 0) clusters[member.report.clusterId].insert(member.report.id);
    }
    std::optional<std::uint64_t> largest = 0;
    std::size_t size = 0;
    for (const auto& [id, ids] : clusters) {
        if (ids.size() >= size) largest = ids.size() > size ? std::optional(id) : std::nullopt;
        size = std::max(size, ids.size());
    }
    return largest;
}

std::int64_t storedRevision(const MemberEvidence& member) {
    return member.databases.empty() ? 0 : member.databases.back().revision;
}

// Members that lose their volumes can form a new cluster under the same names. They must not outvote the survivor.
bool hasReplacedSurvivor(const Examination& exam) {
    const auto inCluster = [&](const MemberEvidence& each) { return each.report.clusterId == exam.report.clusterId; };
    return std::ranges::any_of(exam.members, [&](const MemberEvidence& survivor) {
        const auto isNamed = [&](const auto& known) { return known.second.name == survivor.report.name; };
        const auto knows = [&](const MemberEvidence& other) {
            return inCluster(other) && std::ranges::any_of(survivor.history.known, [&](const auto& known) {
                       return known.second.name == other.report.name;
                   });
        };
        const auto hasDirectory = [&](const MemberEvidence& other) {
            return inCluster(other) && other.report.name == survivor.report.name;
        };
        const auto hasMore = [&](const MemberEvidence& other) {
            return inCluster(other) && storedRevision(other) >= storedRevision(survivor);
        };
        return survivor.report.clusterId != 0 && std::ranges::none_of(exam.members, hasDirectory) &&
               std::ranges::none_of(exam.members, hasMore) &&
               (std::ranges::any_of(exam.known, isNamed) || std::ranges::any_of(exam.members, knows));
    });
}

// Without a WAL, a directory belongs to the member that its folder names, or to the only member that is left.
void nameMembersWithoutWal(Examination& exam) {
    KnownMembers left = exam.known;
    std::vector<MemberReport*> unnamed;
    for (MemberEvidence& member : exam.members) {
        left.erase(member.report.id);
        if (member.report.id == 0 && !member.report.excluded) unnamed.push_back(&member.report);
    }
    for (MemberReport* report : unnamed) {
        for (const auto& [id, known] : left) {
            const bool named = known.name == report->folder.substr(0, report->folder.find('/'));
            if (known.name.empty() || (!named && (left.size() > 1 || unnamed.size() > 1))) continue;
            report->name = known.name;
            report->peerUrls = known.peerUrls;
            report->clientUrls = known.clientUrls;
        }
    }
}

// Without a WAL there is no cluster ID, so the member IDs in the database decide.
bool belongsToCluster(const MemberEvidence& member, const Examination& exam) {
    if (member.report.clusterId != 0) return member.report.clusterId == exam.report.clusterId;
    const KnownMembers& own = member.history.known;
    return own.empty() || exam.known.empty() ||
           std::any_of(own.begin(), own.end(), [&](const auto& each) { return exam.known.contains(each.first); });
}

void excludeOtherClusters(Examination& exam, bool tie) {
    std::map<std::uint64_t, std::vector<std::string>> folders;
    std::map<std::uint64_t, std::int64_t> revisions;
    for (MemberEvidence& member : exam.members) {
        if (!tie && belongsToCluster(member, exam)) continue;
        exclude(member, {RAFTARIUM_TEXT("PostMortem", "Different cluster"), {}});
        const auto isNamed = [&](const auto& known) { return known.second.name == member.report.name; };
        if (!tie && member.log.restored && std::ranges::any_of(exam.known, isNamed)) {
            exam.hasSuccessor = true;
            exam.warn(WarningKind::differentClusters,
                      {RAFTARIUM_TEXT("PostMortem",
                                      "{0} was restored from a snapshot, so this cluster may have been recovered "
                                      "already. No option has the writes that were made there."),
                       {base::byteText(member.report.folder)}});
        }
        folders[member.report.clusterId].push_back(member.report.folder);
        revisions[member.report.clusterId] = std::max(revisions[member.report.clusterId], storedRevision(member));
    }
    for (const auto& [id, names] : folders) {
        const std::string cluster = id != 0 ? base::hexId(id) : "?";
        exam.warn(
            WarningKind::differentClusters,
            tie ? base::Text{revisions[id] == 0
                                 ? RAFTARIUM_TEXT("PostMortem", "Cluster {0} has its data in {1}.")
                                 : RAFTARIUM_TEXT("PostMortem", "Cluster {0} has its data in {1}, at revision {2}."),
                             {cluster, nameListText(names), revisions[id]}}
                : base::Text{RAFTARIUM_TEXT("PostMortem",
                                            "The data in {0} is from a different cluster ({1}) and was ignored."),
                             {nameListText(names), cluster}});
    }
}

// A member exits when it learns of its removal, either from its own files or from the first peer that it contacts.
void diagnoseRemoval(MemberEvidence& member, bool etcd) {
    member.report.usable = false;
    Diagnosis& diagnosis = member.report.diagnosis;
    if (diagnosis.verdict == StartVerdict::willNotStart || member.report.inUse) return;
    const Configuration* own = member.history.at(member.knownCommit());
    const bool knows = own != nullptr && own->membership.removed.contains(member.report.id);
    diagnosis.verdict = knows ? StartVerdict::willNotStart : StartVerdict::unknown;
    diagnosis.cause = {
        knows ? RAFTARIUM_TEXT("PostMortem", "It was removed from the cluster.")
              : RAFTARIUM_TEXT("PostMortem",
                               "It was removed from the cluster, so it exits when it reaches another member."),
        {}};
    diagnosis.location.clear();
    diagnosis.expectedError = etcd ? "the member has been permanently removed from the cluster" : "";
}

void applyMembership(Examination& exam) {
    const wire::Membership membership =
        exam.configurations.empty() ? wire::Membership() : exam.configurations.front().membership;
    const bool hasCurrentData =
        std::ranges::any_of(exam.ranked,
                            [&](MemberPosition each) {
                                return !membership.removed.contains(exam.members[each].report.id) &&
                                       storedRevision(exam.members[each]) > 1;
                            }) ||
        std::ranges::none_of(exam.ranked, [&](MemberPosition each) { return storedRevision(exam.members[each]) > 1; });
    std::map<std::pair<std::uint64_t, std::size_t>, MemberPosition> best;  // by ID and side
    for (const MemberPosition position : exam.ranked) {
        MemberEvidence& member = exam.members[position];
        const std::uint64_t id = member.report.id;
        member.report.learner = membership.members.contains(id) && membership.members.at(id).learner;
        if (id != 0 && !best.try_emplace({id, member.side}, position).second) {
            exclude(member, {RAFTARIUM_TEXT("PostMortem", "Duplicate directory"), {}});
            exam.warn(
                WarningKind::duplicateMember,
                {RAFTARIUM_TEXT("PostMortem",
                                "The folders {0} and {1} contain the same member, {2}, so the folder {1} was ignored."),
                 {base::byteText(exam.members[best[{id, member.side}]].report.folder),
                  base::byteText(member.report.folder), base::byteText(member.report.name)}});
        } else if (membership.removed.contains(id) && !exam.isSplit()) {
            diagnoseRemoval(member, exam.runsEtcd(member));
            if (hasCurrentData) {
                exclude(member, {RAFTARIUM_TEXT("PostMortem", "Removed from the cluster"), {}});
                exam.removed.push_back(position);
            }
            exam.warn(
                WarningKind::removedMember,
                {hasCurrentData
                     ? RAFTARIUM_TEXT("PostMortem", "{0} was removed from the cluster, so no option uses its data.")
                     : RAFTARIUM_TEXT("PostMortem",
                                      "{0} was removed from the cluster, so it lacks any later writes. Its data is "
                                      "used because no current member’s data is here."),
                 {exam.nameOf(position)}});
        }
    }
}

}  // namespace

void rankMembers(Examination& exam) {
    exam.ranked.resize(exam.members.size());
    std::iota(exam.ranked.begin(), exam.ranked.end(), MemberPosition{0});
    std::erase_if(exam.ranked, [&](MemberPosition each) { return exam.members[each].report.excluded; });
    std::stable_sort(exam.ranked.begin(), exam.ranked.end(),
                     [&](MemberPosition a, MemberPosition b) { return ranksHigher(exam.members[a], exam.members[b]); });
    if (exam.ranked.empty()) return;
    exam.newest = *std::max_element(exam.ranked.begin(), exam.ranked.end(), [&](MemberPosition a, MemberPosition b) {
        return exam.members[a].logEnd() < exam.members[b].logEnd();
    });
    exam.report.commit = exam.report.consistentIndex = 0;
    for (const MemberPosition position : exam.ranked) {
        const MemberReport& member = exam.members[position].report;
        exam.report.commit = std::max(exam.report.commit, member.commit);
        for (const MemberLog& fragment : exam.members[position].fragments)
            exam.report.commit = std::max(exam.report.commit, fragment.state.commit);
        exam.report.consistentIndex = std::max(exam.report.consistentIndex, member.consistentIndex);
    }
    exam.configurations = exam.newestMember().history.from(std::max(exam.report.commit, exam.report.consistentIndex));
}

void selectCluster(Examination& exam) {
    auto clusters = nameMembers(exam.members);
    const auto cluster = largestCluster(exam.members);
    exam.report.clusterId = cluster.value_or(0);
    const auto knownCount = [](const MemberEvidence& member) { return member.history.known.size(); };
    exam.known = exam.report.clusterId != 0 ? clusters[exam.report.clusterId]
                                            : std::ranges::max_element(exam.members, {}, knownCount)->history.known;
    const bool unclear = !cluster || hasReplacedSurvivor(exam);
    if (unclear) exam.report.clusterId = 0;
    excludeOtherClusters(exam, unclear);
    for (const MemberEvidence& member : exam.members) {
        if (member.report.excluded) continue;
        if (minorVersionOf(member.history.clusterVersion) > minorVersionOf(exam.report.clusterVersion))
            exam.report.clusterVersion = member.history.clusterVersion;
        for (const auto& [id, known] : member.history.known)
            if (exam.known[id].clientUrls.empty()) updateMember(exam.known[id], known);
    }
    nameMembersWithoutWal(exam);
}

void selectMembers(Examination& exam) {
    // The newest log shows who was removed and who is a learner, and both change the ranking.
    applyMembership(exam);
    rankMembers(exam);
    if (exam.ranked.empty() || exam.configurations.empty()) return;
    MemberIds present, intact;
    for (const MemberPosition position : exam.ranked) {
        const MemberEvidence& member = exam.members[position];
        present.insert(member.report.id);
        if (member.hasWholeLog()) intact.insert(member.report.id);
    }
    for (const auto& [id, member] : exam.configurations.front().membership.members) {
        if (!present.contains(id)) exam.report.missingMembers.push_back(exam.nameOfId(id));
    }
    std::sort(exam.report.missingMembers.begin(), exam.report.missingMembers.end());
    exam.report.voters = exam.configurations.front().voters().size();
    exam.hasQuorum = std::all_of(exam.configurations.begin(), exam.configurations.end(),
                                 [&](const Configuration& each) { return each.hasQuorum(intact) && !exam.isSplit(); });
}

}  // namespace raftarium::inspect
