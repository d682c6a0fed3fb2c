// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/rules/message_decision.h"

#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/paper_differences.h"
#include "cluster/observe/rules/rule_prediction.h"
#include "cluster/observe/waits/waits.h"

#include <algorithm>

namespace raftarium::observe {
namespace message_decision {
namespace {

using base::Text;
using Verdict = MessageVerdict;

// Checklist puts the rules for one message into words. Under load, a node reports only some of its rules, so the
// verdict is unknown if a rule is missing that the message must have passed through.
class Checklist {
public:
    // `state` is the one before the message arrives.
    Checklist(const ClusterState& state, const NodeState& receiver, const Message& message,
              std::vector<RuleFired> rules)
        : m_state(state),
          m_receiver(receiver),
          m_message(message),
          m_rules(std::move(rules)),
          m_self(state.nameOf(message.to)),
          m_sender(state.nameOf(message.from)) {}

    MessageDecision decide() {
        m_decision.verdict = verdict();
        return m_decision;
    }

private:
    // The values of a rule are listed in telemetry/causes.h.
    struct Values {
        const RuleFired* fired = nullptr;
        explicit operator bool() const { return fired != nullptr; }
        std::uint64_t operator[](std::size_t place) const {
            return place < fired->values.size() ? fired->values[place] : 0;
        }
        RuleOutcome outcome() const { return outcomeOf(fired->rule, fired->values); }
        bool passed() const { return outcome() == RuleOutcome::passed; }
    };
    Values valuesOf(Rule rule) const {
        const auto found = std::ranges::find(m_rules, rule, &RuleFired::rule);
        return {found == m_rules.end() ? nullptr : &*found};
    }
    void add(RuleOutcome outcome, Text question, Text detail) {
        m_decision.checks.push_back({std::move(question), std::move(detail), outcome});
    }
    bool check(bool passed, Text question, Text detail) {
        add(passed ? RuleOutcome::passed : RuleOutcome::refused, std::move(question), std::move(detail));
        return passed;
    }

    Verdict unlikePaper(base::TextTemplate note, Verdict result) {
        m_decision.paperNote = {note, {}};
        return result;
    }

    Verdict verdict();
    Verdict onRequestToLeader();
    Verdict onReadIndex();
    Verdict onCampaignRequest();
    bool checkTerm();
    bool checkLease();
    Verdict onVoteRequest();
    Verdict onVote();
    Verdict onAppend();
    Verdict onSnapshot();
    Verdict onFollowersResponse();
    Verdict onAcknowledgment();
    void addCommitNotice();

    const ClusterState& m_state;
    const NodeState& m_receiver;
    const Message& m_message;
    const std::vector<RuleFired> m_rules;
    const std::string m_self, m_sender;
    MessageDecision m_decision;
};

Verdict Checklist::verdict() {
    switch (m_message.kind) {
        case MessageKind::preVoteRequest:
            m_decision.paperNote = {paper::kPreVote, {}};
            return checkTerm() ? onVoteRequest() : Verdict::rejected;
        case MessageKind::voteRequest:
            return checkTerm() ? onVoteRequest() : unlikePaper(paper::kNoReplyToOldTerm, Verdict::ignored);
        case MessageKind::voteGranted:
        case MessageKind::voteRefused:
            return checkTerm() ? onVote() : Verdict::ignored;
        case MessageKind::append:
        case MessageKind::heartbeat:
            // With either option, an outdated leader could otherwise stay in its term forever.
            if (!checkTerm())
                return m_receiver.pace.checkQuorum || m_receiver.pace.preVote
                           ? Verdict::rejected
                           : unlikePaper(paper::kNoReplyToOldLeader, Verdict::ignored);
            if (m_message.kind == MessageKind::append) return onAppend();
            addCommitNotice();
            return unlikePaper(paper::kHeartbeatCommit, Verdict::accepted);
        case MessageKind::snapshot:
            return checkTerm() ? onSnapshot() : Verdict::ignored;
        case MessageKind::appendAck:
        case MessageKind::appendReject:
        case MessageKind::heartbeatAck:
            return checkTerm() ? onFollowersResponse() : Verdict::ignored;
        case MessageKind::proposal:
            return unlikePaper(paper::kForwarding, onRequestToLeader());
        case MessageKind::readIndex:
            return onRequestToLeader();
        case MessageKind::transferRequest:
            return checkTerm() ? onRequestToLeader() : Verdict::ignored;
        case MessageKind::readIndexAnswer:
            return checkTerm() ? onReadIndex() : Verdict::ignored;
        case MessageKind::timeoutNow:
            return checkTerm() ? onCampaignRequest() : Verdict::ignored;
        case MessageKind::other:
            break;
    }
    return Verdict::unknown;
}

Verdict Checklist::onRequestToLeader() {
    const NodeId leader = m_receiver.leader;
    if (!check(m_receiver.role == Role::leader, {RAFTARIUM_TEXT("Checks", "Is {0} the leader?"), {m_self}},
               {leader == 0 ? RAFTARIUM_TEXT("Checks", "it knows no leader")
                            : RAFTARIUM_TEXT("Checks", "{0} is the leader"),
                {m_state.nameOf(leader)}}))
        return leader != 0                               ? Verdict::forwarded
               : m_message.kind == MessageKind::proposal ? Verdict::postponed
                                                         : Verdict::ignored;
    if (m_message.kind == MessageKind::proposal) {
        const NodeId target = transfereeOf(m_receiver);
        const bool accepts = check(target == 0, {RAFTARIUM_TEXT("Checks", "Does {0} accept writes?"), {m_self}},
                                   {target == 0 ? RAFTARIUM_TEXT("Checks", "no transfer in progress")
                                                : RAFTARIUM_TEXT("Checks", "handing over to {0}"),
                                    {m_state.nameOf(target)}});
        return accepts ? Verdict::accepted : Verdict::postponed;
    }
    const auto term = m_receiver.log.termAt(m_receiver.log.commitIndex);
    if (m_message.kind != MessageKind::readIndex || term.value_or(0) == 0) return Verdict::accepted;
    const bool knows = term == m_receiver.term;
    add(knows ? RuleOutcome::passed : RuleOutcome::waits,
        {RAFTARIUM_TEXT("Checks", "Has {0} committed an entry of its term?"), {m_self}},
        {knows ? RAFTARIUM_TEXT("Checks", "yes, entry {0}") : RAFTARIUM_TEXT("Checks", "not yet"),
         {m_receiver.log.commitIndex}});
    return knows ? Verdict::accepted : Verdict::postponed;
}

Verdict Checklist::onReadIndex() {
    const bool hasApplied = m_receiver.log.appliedIndex >= m_message.index;
    add(hasApplied ? RuleOutcome::passed : RuleOutcome::waits,
        {RAFTARIUM_TEXT("Checks", "Has {0} applied entry {1}?"), {m_self, m_message.index}},
        {RAFTARIUM_TEXT("Checks", "applied up to {0}"), {m_receiver.log.appliedIndex}});
    return hasApplied ? Verdict::accepted : Verdict::postponed;
}

Verdict Checklist::onCampaignRequest() {
    const bool follows = m_receiver.role == Role::follower;
    check(follows, {RAFTARIUM_TEXT("Checks", "Is {0} a follower?"), {m_self}},
          {follows ? RAFTARIUM_TEXT("Checks", "it campaigns without a pre-vote")
                   : RAFTARIUM_TEXT("Checks", "not anymore"),
           {}});
    return follows ? Verdict::accepted : Verdict::ignored;
}

bool Checklist::checkTerm() {
    const std::uint64_t own = m_receiver.term;
    const bool passed = m_message.term >= own;
    return check(passed, {RAFTARIUM_TEXT("Checks", "Is the message's term current?"), {}},
                 {passed ? RAFTARIUM_TEXT("Checks", "term {0} ≥ {1}") : RAFTARIUM_TEXT("Checks", "term {0} < {1}"),
                  {m_message.term, own}});
}

bool Checklist::checkLease() {
    const Values lease = valuesOf(Rule::leaderLease);
    if (!lease) return true;
    constexpr std::uint64_t kMillisecondNs = 1'000'000;
    const auto tickNs = static_cast<std::uint64_t>(m_receiver.pace.tickNs);
    return check(lease.passed(), {RAFTARIUM_TEXT("Checks", "Is {0} without an active leader?"), {m_self}},
                 {lease[2] == 0              ? RAFTARIUM_TEXT("Checks", "knows no leader")
                  : lease.passed()           ? RAFTARIUM_TEXT("Checks", "nothing from {0} for {1} ms")
                  : lease[2] == m_message.to ? RAFTARIUM_TEXT("Checks", "{0} is the leader")
                                             : RAFTARIUM_TEXT("Checks", "heard from {0} within {1} ms"),
                  {m_state.nameOf(lease[2]), lease[4] * tickNs / kMillisecondNs}});
}

Verdict Checklist::onVoteRequest() {
    if (!checkLease()) return unlikePaper(paper::kLeaderLease, Verdict::ignored);
    if (m_receiver.role == Role::leader && !m_message.preVote && m_message.term > m_receiver.term)
        add(RuleOutcome::waits, {RAFTARIUM_TEXT("Checks", "Does {0} remain the leader?"), {m_self}},
            {RAFTARIUM_TEXT("Checks", "it moves to term {0}"), {m_message.term}});
    const Values vote = valuesOf(Rule::oneVotePerTerm), logs = valuesOf(Rule::logUpToDate);
    if (!vote) return Verdict::unknown;
    Text ballot{RAFTARIUM_TEXT("Checks", "has not voted"), {}};
    if (vote[0] == vote[4] && vote[1] != 0)
        ballot = {RAFTARIUM_TEXT("Checks", "voted for {0}"), {m_state.nameOf(vote[1])}};
    else if (!vote.passed())
        ballot = {RAFTARIUM_TEXT("Checks", "{0} is the leader"), {m_state.nameOf(vote[3])}};
    if (!check(vote.passed(),
               {RAFTARIUM_TEXT("Checks", "May {0} vote for {1} in term {2}?"), {m_self, m_sender, vote[0]}}, ballot))
        return vote[1] == 0 && !m_message.preVote ? unlikePaper(paper::kLeaderKnown, Verdict::rejected)
                                                  : Verdict::rejected;
    if (!logs) return Verdict::unknown;
    const bool passed = logs.passed();
    m_decision.compared = {{m_message.from, logs[1], !passed}, {m_message.to, logs[3], !passed}};
    const Text byTerm{
        passed ? RAFTARIUM_TEXT("Checks", "last term {0} ≥ {1}") : RAFTARIUM_TEXT("Checks", "last term {0} < {1}"),
        {logs[0], logs[2]}};
    const Text byIndex{passed ? RAFTARIUM_TEXT("Checks", "same term, index {0} ≥ {1}")
                              : RAFTARIUM_TEXT("Checks", "same term, index {0} < {1}"),
                       {logs[1], logs[3]}};
    check(passed, {RAFTARIUM_TEXT("Checks", "Is {0}'s log at least as up to date?"), {m_sender}},
          logs[0] != logs[2] ? byTerm : byIndex);
    if (!passed && !m_message.preVote && m_message.term > m_receiver.term && m_receiver.role == Role::follower)
        return unlikePaper(paper::kTimerRestart, Verdict::rejected);
    return passed ? Verdict::accepted : Verdict::rejected;
}

Verdict Checklist::onVote() {
    const Values count = valuesOf(Rule::majorityElects);
    const bool stepsDown = m_message.term > m_receiver.term && (!m_message.preVote || m_message.reject);
    const bool campaigns = m_receiver.role == (m_message.preVote ? Role::preCandidate : Role::candidate);
    if (!count && (stepsDown || !campaigns)) {
        check(false, {RAFTARIUM_TEXT("Checks", "Is {0} still counting these votes?"), {m_self}},
              {stepsDown ? RAFTARIUM_TEXT("Checks", "it moves to term {0}")
                         : RAFTARIUM_TEXT("Checks", "that round is over"),
               {m_message.term}});
        return stepsDown ? Verdict::stepsDown : Verdict::ignored;
    }
    if (!count) return Verdict::unknown;
    add(count.outcome(), {RAFTARIUM_TEXT("Checks", "Does {0} have a majority now?"), {m_self}},
        {RAFTARIUM_TEXT("Checks", "{0} for, {1} against, {2} needed"), {count[1], count[2], count[3]}});
    const bool hasLost = !m_message.preVote && count.outcome() == RuleOutcome::refused;
    return hasLost ? unlikePaper(paper::kLostElection, Verdict::accepted) : Verdict::accepted;
}

Verdict Checklist::onAppend() {
    const Values match = valuesOf(Rule::logMatching);
    // If both were reported, the message was duplicated, and its first copy was compared.
    if (const Values old = valuesOf(Rule::committedStays); old && !match) {
        check(false, {RAFTARIUM_TEXT("Checks", "Does it start after {0}'s commit index?"), {m_self}},
              {RAFTARIUM_TEXT("Checks", "index {0} ≤ {1}"), {old[0] + 1, old[1]}});
        return unlikePaper(paper::kCommittedNotCompared, Verdict::reportsCommit);
    }
    if (!match) return Verdict::unknown;
    m_decision.compared = {{m_message.from, match[0], !match.passed()}, {m_message.to, match[0], !match.passed()}};
    const Text own = match[0] > match[3]
                         ? Text{RAFTARIUM_TEXT("Checks", "its log ends at {0}"), {match[3]}}
                         : Text{RAFTARIUM_TEXT("Checks", "its entry {0} has term {1}"), {match[0], match[2]}};
    if (!check(match.passed(),
               {RAFTARIUM_TEXT("Checks", "Does {0} have entry {1} of term {2}?"), {m_self, match[0], match[1]}}, own))
        return Verdict::rejected;
    if (const Values conflict = valuesOf(Rule::conflictTruncated))
        add(RuleOutcome::waits, {RAFTARIUM_TEXT("Checks", "Do {0}'s later entries match?"), {m_self}},
            {RAFTARIUM_TEXT("Checks", "overwritten from {0} on"), {conflict[0]}});
    addCommitNotice();
    const NodeState* const sender = m_state.node(m_message.from);
    if (sender != nullptr &&
        captions::findEntry(sender->log, match[0], match[0] + m_message.entryCount, captions::isMemberEntry) != nullptr)
        return unlikePaper(paper::kMemberChange, Verdict::accepted);
    return Verdict::accepted;
}

void Checklist::addCommitNotice() {
    if (const Values commit = valuesOf(Rule::followLeadersCommit))
        check(true, {RAFTARIUM_TEXT("Checks", "Has the leader committed more?"), {}},
              {RAFTARIUM_TEXT("Checks", "commit index {0} → {1}"), {commit[2], std::min(commit[0], commit[1])}});
}

Verdict Checklist::onSnapshot() {
    const Values newer = valuesOf(Rule::snapshotIfNewer);
    if (!newer) return Verdict::unknown;
    check(newer.passed(), {RAFTARIUM_TEXT("Checks", "Is it ahead of {0}'s commit index?"), {m_self}},
          {newer.passed() ? RAFTARIUM_TEXT("Checks", "index {0} > {1}") : RAFTARIUM_TEXT("Checks", "index {0} ≤ {1}"),
           {newer[0], newer[2]}});
    if (!newer.passed()) return Verdict::reportsCommit;
    // The entry that added a member follows every snapshot that lacks that member.
    if (const NodeState* const sender = m_state.node(m_message.from))
        for (std::uint64_t index = newer[0] + 1; const LogEntry* const entry = sender->log.find(index); ++index) {
            const Operation& change = *entry->operation;
            if (change.member != m_receiver.id ||
                (change.kind != OperationKind::addMember && change.kind != OperationKind::addLearner))
                continue;
            check(false, {RAFTARIUM_TEXT("Checks", "Is {0} a member in it?"), {m_self}},
                  {RAFTARIUM_TEXT("Checks", "added by entry {0}"), {index}});
            return Verdict::reportsCommit;
        }
    const bool lacks = m_receiver.log.termAt(newer[0]) != newer[1];
    check(lacks, {RAFTARIUM_TEXT("Checks", "Does {0} lack entry {1} of term {2}?"), {m_self, newer[0], newer[1]}},
          {lacks ? RAFTARIUM_TEXT("Checks", "its log is replaced")
                 : RAFTARIUM_TEXT("Checks", "it only commits that entry"),
           {}});
    return lacks ? Verdict::accepted : Verdict::reportsCommit;
}

Verdict Checklist::onFollowersResponse() {
    const bool stepsDown = m_message.term > m_receiver.term;
    if (stepsDown || m_receiver.role != Role::leader) {
        check(false, {RAFTARIUM_TEXT("Checks", "Is {0} the leader of that term?"), {m_self}},
              {stepsDown ? RAFTARIUM_TEXT("Checks", "it moves to term {0}") : RAFTARIUM_TEXT("Checks", "not anymore"),
               {m_message.term}});
        return stepsDown ? Verdict::stepsDown : Verdict::ignored;
    }
    if (m_message.kind == MessageKind::heartbeatAck)
        return m_receiver.pace.checkQuorum ? unlikePaper(paper::kCheckQuorum, Verdict::accepted) : Verdict::accepted;
    if (m_message.kind == MessageKind::appendAck) return onAcknowledgment();
    const bool isNews = static_cast<bool>(valuesOf(Rule::refusalMovesNext));
    if (!isNews && !valuesOf(Rule::staleAnswerIgnored)) return Verdict::unknown;
    check(
        isNews, {RAFTARIUM_TEXT("Checks", "Is it about {0}'s current attempt?"), {m_self}},
        {isNews ? RAFTARIUM_TEXT("Checks", "yes, so {0} backs up") : RAFTARIUM_TEXT("Checks", "{0} has retried since"),
         {m_self}});
    return isNews ? unlikePaper(paper::kRejectionHint, Verdict::accepted) : Verdict::ignored;
}

Verdict Checklist::onAcknowledgment() {
    const Text isNew{RAFTARIUM_TEXT("Checks", "Does it acknowledge a new entry?"), {}};
    const Values moved = valuesOf(Rule::answerMovesMatch);
    if (!moved) {
        const auto progress = std::ranges::find(m_receiver.progress, m_message.from, &Progress::peer);
        if (progress == m_receiver.progress.end() || m_message.index > progress->match) return Verdict::unknown;
        check(false, isNew, {RAFTARIUM_TEXT("Checks", "match index is already {0}"), {progress->match}});
        const bool endsProbe = m_message.index == progress->match && progress->state == ProgressState::probe;
        return endsProbe ? Verdict::accepted : Verdict::ignored;
    }
    check(true, isNew, {RAFTARIUM_TEXT("Checks", "match index {0} → {1}"), {moved[2], moved[1]}});
    if (valuesOf(Rule::learnerNotCounted))
        add(RuleOutcome::waits, {RAFTARIUM_TEXT("Checks", "Is {0} a voter?"), {m_sender}},
            {RAFTARIUM_TEXT("Checks", "a learner does not count"), {}});
    if (const Values majority = valuesOf(Rule::majorityCommits)) {
        const std::size_t half = onlyOldVotersLack(Rule::majorityCommits, majority.fired->values) ? 3 : 1;
        add(majority.outcome(), {RAFTARIUM_TEXT("Checks", "Has a majority acknowledged entry {0}?"), {majority[0]}},
            {RAFTARIUM_TEXT("Checks", "{0} of the {1} needed"), {majority[half], majority[half + 1]}});
    }
    if (const Values term = valuesOf(Rule::commitOwnTermOnly))
        add(term.outcome(), {RAFTARIUM_TEXT("Checks", "Is entry {0} from {1}'s own term?"), {term[0], m_self}},
            {term.passed() ? RAFTARIUM_TEXT("Checks", "term {0}, so it commits")
                           : RAFTARIUM_TEXT("Checks", "term {0} < {1}"),
             {term[1], term[2]}});
    return Verdict::accepted;
}

// What is inferred about an etcd member may lag behind, so it does not say what that member compares. A node
// with a disabled rule still reports that rule.
bool reportsRules(const NodeState& node) { return node.known && node.has(Facet::rules) && !node.lacksRule; }

}  // namespace
}  // namespace message_decision

MessageDecision predictDecision(const History& history, const ClusterState& state, const Message& message,
                                TimeNs nowNs) {
    using namespace message_decision;
    const NodeState* const receiver = state.node(message.to);
    if (receiver == nullptr) return {};
    if (receiver->process == ProcessState::stopped) return {{}, Verdict::lost, {}};
    if (!reportsRules(*receiver) || receiver->process != ProcessState::running) return {};
    return Checklist(state, *receiver, message, predictRules(history, state, *receiver, message, nowNs)).decide();
}

// A node receives all messages of a turn before it reports their effects. So the state that this message met is the one
// before its own first effect.
MessageDecision reportedDecision(const History& history, const Message& message, TimeNs receivedNs) {
    using namespace message_decision;
    constexpr std::size_t kMaxEventsVisited = 5000;
    const std::size_t arrival = history.positionAt(receivedNs - 1);
    if (arrival >= history.size()) return {};
    const std::size_t end = std::min(history.positionAt(receivedNs + kMaxRuleLagNs), arrival + kMaxEventsVisited);
    std::optional<std::size_t> firstEffect;
    std::vector<RuleFired> rules;
    for (std::size_t position = arrival; position < end; ++position) {
        const Event& event = history.at(position);
        if (event.node != message.to || event.cause != Cause::ofMessage(message.key)) continue;
        if (!firstEffect) firstEffect = position;
        if (const auto* const fired = std::get_if<RuleFired>(&event.kind)) rules.push_back(*fired);
    }
    const ClusterState before = history.stateBefore(firstEffect.value_or(arrival));
    const NodeState* const receiver = before.node(message.to);
    if (receiver == nullptr || !reportsRules(*receiver)) return {};
    return Checklist(before, *receiver, message, std::move(rules)).decide();
}

}  // namespace raftarium::observe
