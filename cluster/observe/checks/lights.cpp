// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the lights say: green is earned, and says with what; grey says why.
#include "cluster/observe/checks/checker.h"
#include "cluster/observe/facet_set.h"

#include <algorithm>

namespace raftarium::observe {

namespace {

// A stream that breaks is mostly back at once, or its process has ended.
constexpr TimeNs kBreakNs = 1'000'000'000;
// Calls are reported again for so long before the light comes back.
constexpr TimeNs kCalmNs = 5'000'000'000;

bool isCoveredBy(Property property, const CheckedMember& member) {
    const auto has = [&member](FacetSet facets) { return facets.isKnownIn(member.evidence); };
    switch (property) {
        case Property::electionSafety:
            return has({Facet::role});
        case Property::leaderAppendOnly:
            return has({Facet::role, Facet::log});
        case Property::logMatching:
            return has({Facet::log});
        case Property::leaderCompleteness:
            return has({Facet::role, Facet::log, Facet::commitIndex});
        case Property::stateMachineSafety:
            return has({Facet::log, Facet::commitIndex});
        case Property::linearizability:
            break;
    }
    return has({Facet::requests});
}

bool canBecomeLeader(const CheckedMember& member) {
    return member.voters.empty() ||
           std::find(member.voters.begin(), member.voters.end(), member.id) != member.voters.end();
}

base::Text missingEvidenceText(Property property) {
    switch (property) {
        case Property::electionSafety:
            return {RAFTARIUM_TEXT("Checks", "This check needs the nodes’ roles and terms, which are unknown."), {}};
        case Property::leaderAppendOnly:
        case Property::leaderCompleteness:
            return {RAFTARIUM_TEXT("Checks", "This check needs the leader’s log, which is unknown."), {}};
        case Property::logMatching:
        case Property::stateMachineSafety:
            return {
                RAFTARIUM_TEXT("Checks", "This check compares the logs of at least two nodes, but fewer are known."),
                {}};
        case Property::linearizability:
            break;
    }
    return {
        RAFTARIUM_TEXT("Checks", "This check needs the clients’ requests and responses, which etcd does not report."),
        {}};
}

}  // namespace

std::optional<base::Text> Checker::whyNotChecked(Property property) const {
    const bool isAboutLeaders = property == Property::leaderAppendOnly || property == Property::leaderCompleteness;
    const bool compares = property == Property::logMatching || property == Property::stateMachineSafety;
    std::size_t useful = 0;
    bool lacksFacets = false;  // as opposed to nodes that have yet to start
    for (const auto& [id, member] : m_members) {
        if (!isCoveredBy(property, member))
            lacksFacets = lacksFacets || member.running || !member.evidence.isEmpty();
        else if (!isAboutLeaders || canBecomeLeader(member))
            ++useful;
    }
    if (!lacksFacets || useful >= (compares ? 2U : 1U)) return std::nullopt;
    return missingEvidenceText(property);
}

std::optional<base::Text> Checker::whyUnknown(Property property) const {
    if (property == Property::linearizability) {
        if (m_calls.calls() == 0)
            return base::Text{RAFTARIUM_TEXT("Checks", "No client request has completed yet."), {}};
        if (m_calls.lostNs() != 0 && m_nowNs - m_calls.lostNs() < kCalmNs)
            return base::Text{RAFTARIUM_TEXT("Checks",
                                             "There are too many requests to report each one, so this check is paused "
                                             "until the load drops. Requests checked so far: {0}."),
                              {m_calls.calls()}};
        return std::nullopt;
    }
    for (const auto& [id, member] : m_members) {
        if (!isCoveredBy(property, member)) continue;
        if (!member.running || member.told || member.silentNs == 0 || m_nowNs - member.silentNs < kBreakNs) continue;
        return base::Text{
            RAFTARIUM_TEXT("Checks",
                           "Some telemetry from {0} is missing. The check resumes when {0} reports its log again."),
            {nameOf(id)}};
    }
    const bool noLeader = m_elections.leaders() == 0;
    if (noLeader && (property == Property::electionSafety || property == Property::leaderCompleteness))
        return base::Text{RAFTARIUM_TEXT("Checks", "No leader has been seen yet."), {}};
    if (property == Property::leaderCompleteness && m_commits.leadersChecked() == 0)
        return base::Text{RAFTARIUM_TEXT("Checks", "No leader’s log has been seen yet."), {}};
    if (property == Property::leaderAppendOnly && m_logs.byLeaders() == 0)
        return base::Text{RAFTARIUM_TEXT("Checks", "No leader has appended an entry yet."), {}};
    if (property == Property::logMatching && m_logs.compared() == 0)
        return base::Text{RAFTARIUM_TEXT("Checks", "No entry has appeared in more than one log yet."), {}};
    if (property == Property::stateMachineSafety && m_stores.entries() == 0)
        return base::Text{RAFTARIUM_TEXT("Checks", "No entry has been applied yet."), {}};
    return std::nullopt;
}

base::Text Checker::whatWasChecked(Property property) const {
    switch (property) {
        case Property::electionSafety:
            return {RAFTARIUM_TEXT("Checks", "Terms with a leader: {0}. Votes: {1}."),
                    {m_elections.leaders(), m_elections.voteCount()}};
        case Property::leaderAppendOnly:
            return {RAFTARIUM_TEXT("Checks", "Entries appended by leaders: {0}. None was removed or replaced."),
                    {m_logs.byLeaders()}};
        case Property::logMatching:
            return {RAFTARIUM_TEXT("Checks", "Entries compared: {0}."), {m_logs.compared()}};
        case Property::leaderCompleteness:
            return {RAFTARIUM_TEXT("Checks", "Leaders checked: {0}. Entries committed: {1}."),
                    {m_commits.leadersChecked(), m_commits.committed()}};
        case Property::stateMachineSafety:
            return {RAFTARIUM_TEXT("Checks", "Entries applied: {0}."), {m_stores.entries()}};
        case Property::linearizability:
            break;
    }
    return {RAFTARIUM_TEXT("Checks", "Requests checked: {0}."), {m_calls.calls()}};
}

Light Checker::light(Property property) const {
    if (m_violation && m_violation->property == property) return {LightState::broken, m_violation->rule};
    if (auto why = whyNotChecked(property)) return {LightState::notChecked, std::move(*why)};
    const bool isVacuous = property == Property::linearizability
                               ? m_calls.calls() == 0 && m_calls.lostNs() == 0
                               : property == Property::logMatching && m_members.size() == 1;
    if (auto why = whyUnknown(property)) return {LightState::unknown, std::move(*why), isVacuous};
    const auto covered = std::count_if(m_members.begin(), m_members.end(),
                                       [property](const auto& one) { return isCoveredBy(property, one.second); });
    return {LightState::kept,
            {RAFTARIUM_TEXT("Checks", "{0} Nodes covered: {1} of {2}."),
             {whatWasChecked(property), static_cast<std::size_t>(covered), m_members.size()}}};
}

}  // namespace raftarium::observe
