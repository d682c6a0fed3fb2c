// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/laboratory/step_summary.h"

#include "cluster/common/telemetry/operation_text.h"
#include "cluster/observe/feed/feed_parts.h"
#include "cluster/observe/feed/message_names.h"

#include <algorithm>
#include <csignal>
#include <optional>
#include <utility>

namespace raftarium::laboratory {
namespace {

using base::Text;
using observe::ClusterState;
using observe::Event;

// When several things happen in a step, the one with the highest weight is reported.
enum Weight { kMinor = 1, kEntry, kRejection, kVote, kCommit, kRole, kAnswer, kDeath };

using Said = std::optional<std::pair<int, Text>>;

// Returns an entry as the user wrote it, such as "x = 5".
std::string entryText(const observe::LogEntry& entry) {
    constexpr std::size_t kLongest = 24;
    std::string text = telemetry::assignmentText(*entry.operation);
    if (const std::size_t filled = text.find(".."); filled != std::string::npos) text.resize(filled);
    if (text.size() > kLongest) text.resize(kLongest);
    return text;
}
bool isOfClient(const observe::LogEntry& entry) { return entry.operation->kind == telemetry::OperationKind::put; }

Said describe(const observe::RoleChanged& change, const std::string& self, const ClusterState& before,
              const Event& event) {
    const observe::NodeState* const was = before.node(event.node);
    switch (change.role) {
        case observe::Role::leader:
            if (change.cause == observe::RoleCause::higherTerm)
                return {{kRole, {RAFTARIUM_TEXT("Schedule", "{0} stays leader in term {1}"), {self, change.term}}}};
            return {
                {kRole, {RAFTARIUM_TEXT("Schedule", "{0} wins a majority and leads term {1}"), {self, change.term}}}};
        case observe::Role::candidate:
            return {{kRole, {RAFTARIUM_TEXT("Schedule", "{0} votes for itself in term {1}"), {self, change.term}}}};
        case observe::Role::preCandidate:
            return {{kRole, {RAFTARIUM_TEXT("Schedule", "{0} first checks whether it could win an election"), {self}}}};
        default:
            break;
    }
    if (was == nullptr) return std::nullopt;
    if (was->role == observe::Role::leader) return {{kRole, {RAFTARIUM_TEXT("Schedule", "{0} steps down"), {self}}}};
    if (was->role == observe::Role::candidate || was->role == observe::Role::preCandidate)
        return {{kMinor, {RAFTARIUM_TEXT("Schedule", "{0} abandons its election"), {self}}}};
    if (change.leader != 0 && change.leader != was->leader)
        return {{kMinor, {RAFTARIUM_TEXT("Schedule", "{0} follows {1}"), {self, before.nameOf(change.leader)}}}};
    return std::nullopt;
}

Said describe(const observe::VoteCast& cast, const std::string& self, const ClusterState& before, const Event& event) {
    if (cast.candidate == event.node) return std::nullopt;
    const std::string candidate = before.nameOf(cast.candidate);
    switch (cast.result) {
        case observe::VoteResult::granted:
            if (cast.preVote)
                return {{kVote, {RAFTARIUM_TEXT("Schedule", "{0} would vote for {1}"), {self, candidate}}}};
            return {{kVote, {RAFTARIUM_TEXT("Schedule", "{0} votes for {1}"), {self, candidate}}}};
        case observe::VoteResult::alreadyVoted:
            return {{kRejection,
                     {RAFTARIUM_TEXT("Schedule", "{0} rejects {1} because it already voted for {2} in this term"),
                      {self, candidate, before.nameOf(cast.votedFor)}}}};
        case observe::VoteResult::logBehind:
            return {
                {kRejection, {RAFTARIUM_TEXT("Schedule", "{0} rejects {1}, whose log is behind"), {self, candidate}}}};
        case observe::VoteResult::leaderKnown:
        case observe::VoteResult::leaderLease:
            return {{kRejection,
                     {RAFTARIUM_TEXT("Schedule", "{0} already has a leader, so it rejects {1}"), {self, candidate}}}};
        case observe::VoteResult::oldTerm:
            return {{kRejection,
                     {RAFTARIUM_TEXT("Schedule", "{0} rejects {1}, whose term is out of date"), {self, candidate}}}};
    }
    return std::nullopt;
}

Said describe(const observe::VoteTally& tally, const std::string& self, const ClusterState&, const Event&) {
    if (tally.result != observe::TallyResult::pending) return std::nullopt;  // the new role says more
    return {{kMinor,
             {tally.preVote ? RAFTARIUM_TEXT("Schedule", "{0} now has {1} of the {2} pre-votes that it needs")
                            : RAFTARIUM_TEXT("Schedule", "{0} now has {1} of the {2} votes that it needs"),
              {self, tally.granted.size(), tally.needed}}}};
}

Said describe(const observe::LogAppended& appended, const std::string& self, const ClusterState&, const Event&) {
    if (appended.entries.empty()) return std::nullopt;
    const observe::LogEntry& last = appended.entries.back();
    for (auto one = appended.entries.rbegin(); one != appended.entries.rend(); ++one)
        if (isOfClient(*one))
            return {{kEntry, {RAFTARIUM_TEXT("Schedule", "{0} now has {1} in its log"), {self, entryText(*one)}}}};
    return {
        {kMinor,
         {RAFTARIUM_TEXT("Schedule", "{0} now has entry {1} of term {2} in its log"), {self, last.index, last.term}}}};
}

Said describe(const observe::LogTruncated& cut, const std::string& self, const ClusterState& before,
              const Event& event) {
    const observe::NodeState* const was = before.node(event.node);
    for (std::uint64_t index = cut.toIndex; was != nullptr && index > 0 && index >= cut.fromIndex; --index)
        if (const observe::LogEntry* gone = was->log.find(index); gone != nullptr && isOfClient(*gone))
            return {{kCommit, {RAFTARIUM_TEXT("Schedule", "{0} removes {1} from its log"), {self, entryText(*gone)}}}};
    return {{kEntry,
             {RAFTARIUM_TEXT("Schedule", "{0} removes entry {1} of term {2}"), {self, cut.fromIndex, cut.fromTerm}}}};
}

Said describe(const observe::CommitAdvanced& now, const std::string& self, const ClusterState& before,
              const Event& event) {
    const observe::NodeState* const was = before.node(event.node);
    if (was == nullptr || now.index <= was->log.commitIndex) return std::nullopt;
    for (std::uint64_t index = now.index; index > was->log.commitIndex; --index)
        if (const observe::LogEntry* one = was->log.find(index); one != nullptr && isOfClient(*one))
            return {{kCommit, {RAFTARIUM_TEXT("Schedule", "{0} commits {1}"), {self, entryText(*one)}}}};
    return {{kEntry, {RAFTARIUM_TEXT("Schedule", "{0} commits entry {1}"), {self, now.index}}}};
}

Said describe(const observe::ConfigurationChanged& change, const std::string& self, const ClusterState& before,
              const Event& event) {
    const observe::NodeState* const node = before.node(event.node);
    const observe::Configuration& now = change.configuration;
    if (node == nullptr || node->configuration.members.size() != now.members.size()) return std::nullopt;  // starting
    if (now.voters == node->configuration.voters && now.votersOutgoing == node->configuration.votersOutgoing)
        return std::nullopt;
    const std::string voters = observe::namesOf(before, now.voters);
    if (now.votersOutgoing.empty())
        return {{kRole, {RAFTARIUM_TEXT("Schedule", "{0} now counts only {1} as voters"), {self, voters}}}};
    return {{kCommit,
             {RAFTARIUM_TEXT("Schedule", "{0} now has two sets of voters: the old set ({1}) and the new set ({2})"),
              {self, observe::namesOf(before, now.votersOutgoing), voters}}}};
}

Said describe(const observe::ProcessChanged& change, const std::string& self, const ClusterState&, const Event&) {
    if (change.state == observe::ProcessState::running)
        return {{kEntry, {RAFTARIUM_TEXT("Schedule", "{0} starts with only the data on its disk"), {self}}}};
    if (change.state != observe::ProcessState::stopped) return std::nullopt;
    if (change.text.empty() || change.signal == SIGKILL)  // a requested kill has no reason text
        return {{kEntry, {RAFTARIUM_TEXT("Schedule", "{0} loses everything it held in memory"), {self}}}};
    return {{kDeath, {RAFTARIUM_TEXT("Schedule", "{0} finds an inconsistency in its own log and exits"), {self}}}};
}

Said describe(const observe::DiskChanged& change, const std::string& self, const ClusterState&, const Event&) {
    if (change.faults.syncDelayNs == 0) return std::nullopt;
    return {{kMinor, {RAFTARIUM_TEXT("Schedule", "{0} can no longer write to disk"), {self}}}};
}

template <typename T>
Said describe(const T&, const std::string&, const ClusterState&, const Event&) {
    return std::nullopt;
}

}  // namespace

void StepSummary::add(const Event& event, const ClusterState& before) {
    const std::string self = before.nameOf(event.node);
    Said said = std::visit([&](const auto& kind) { return describe(kind, self, before, event); }, event.kind);
    if (said) m_acts.push_back({said->first, self, std::move(said->second)});
    const auto* const sent = std::get_if<observe::MessageSent>(&event.kind);
    if (sent == nullptr) return;
    const observe::MessageKind kind = sent->message.kind;
    if (kind == observe::MessageKind::appendAck || kind == observe::MessageKind::appendReject) {
        m_confirms = kind == observe::MessageKind::appendAck;
        if (m_acts.empty())
            m_acts.push_back({0, self, {RAFTARIUM_TEXT("Schedule", "{0} leaves its log unchanged"), {self}}});
    } else if (kind == observe::MessageKind::append || kind == observe::MessageKind::heartbeat) {
        m_acts.push_back(
            {0, self, {RAFTARIUM_TEXT("Schedule", "{0} sends the next {1}"), {self, observe::nameOf(kind)}}});
    }
}

void StepSummary::add(Text answered) { m_acts.push_back({kAnswer, {}, std::move(answered)}); }

void StepSummary::addWaiting(const std::string& member) {
    m_acts.push_back({kMinor, member, {RAFTARIUM_TEXT("Schedule", "{0} has not responded yet"), {member}}});
}

void StepSummary::addObjection(const std::string& member, Text said) {
    m_objection = Text{RAFTARIUM_TEXT("Schedule", "{0} follows the rule ({1})"), {member, std::move(said)}};
}

Text StepSummary::said() const {
    const auto most =
        std::max_element(m_acts.begin(), m_acts.end(), [](const Act& a, const Act& b) { return a.weight < b.weight; });
    if (m_objection && (most == m_acts.end() || most->weight == 0)) return *m_objection;
    if (most == m_acts.end()) return {RAFTARIUM_TEXT("Schedule", "Nothing changes"), {}};
    if (!m_confirms) return most->text;
    if (*m_confirms) return {RAFTARIUM_TEXT("Schedule", "{0}, and acknowledges the append"), {most->text}};
    return {RAFTARIUM_TEXT("Schedule", "{0}, and rejects the append"), {most->text}};
}

std::vector<std::string> StepSummary::members() const {
    std::vector<std::string> out;
    for (const Act& act : m_acts)
        if (!act.member.empty() && std::find(out.begin(), out.end(), act.member) == out.end())
            out.push_back(act.member);
    return out;
}

std::vector<std::string> StepSummary::acts() const {
    std::vector<std::string> out;
    for (const Act& act : m_acts) out.push_back(act.text.english());
    return out;
}

}  // namespace raftarium::laboratory
