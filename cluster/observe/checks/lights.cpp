// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the lights say: green is earned, and says with what; grey says why.
#include "cluster/observe/checks/checker.h"

namespace raftarium::observe {

namespace {

// A stream that breaks is mostly back at once, or its process has ended.
constexpr TimeNs kBreakNs = 1'000'000'000;
// Calls are reported again for so long before the light comes back.
constexpr TimeNs kCalmNs = 5'000'000'000;

}  // namespace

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
        if (!member.running || member.told || member.silentNs == 0 || m_nowNs - member.silentNs < kBreakNs) continue;
        return base::Text{
            RAFTARIUM_TEXT("Checks",
                           "Some telemetry from {0} is missing. The check resumes when {0} reports its log again."),
            {nameOf(id)}};
    }
    const bool noLeader = m_elections.leaders() == 0;
    if (noLeader && (property == Property::electionSafety || property == Property::leaderCompleteness))
        return base::Text{RAFTARIUM_TEXT("Checks", "No leader has been seen yet."), {}};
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
            return {RAFTARIUM_TEXT("Checks", "Entries compared: {0}, across {1} nodes."),
                    {m_logs.compared(), m_members.size()}};
        case Property::leaderCompleteness:
            return {RAFTARIUM_TEXT("Checks", "Leaders checked: {0}. Entries committed: {1}."),
                    {m_commits.leadersChecked(), m_commits.committed()}};
        case Property::stateMachineSafety:
            return {RAFTARIUM_TEXT("Checks", "Entries applied: {0}, across {1} nodes."),
                    {m_stores.entries(), m_members.size()}};
        case Property::linearizability:
            break;
    }
    return {RAFTARIUM_TEXT("Checks", "Requests checked: {0}."), {m_calls.calls()}};
}

Light Checker::light(Property property) const {
    if (m_violation && m_violation->property == property) return {LightState::broken, m_violation->rule};
    if (auto why = whyUnknown(property)) return {LightState::unknown, std::move(*why)};
    return {LightState::kept, whatWasChecked(property)};
}

}  // namespace raftarium::observe
