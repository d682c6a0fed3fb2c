// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These captions give the reason when a Raft rule makes a node reject, ignore or postpone something. The rules of
// elections and of CheckQuorum are described by the votes and role changes that they cause, which etcd shows too.

#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/feed/message_names.h"
#include "cluster/observe/rules/rule_book.h"

#include <algorithm>
#include <array>

namespace raftarium::observe::captions {
namespace {

// The values of each rule are listed in telemetry/causes.h.
using RuleValues = std::array<std::uint64_t, 5>;

// Returns the arrivals of the message that made the rule fire. There are two if it was duplicated.
std::vector<Message> arrivalsOfCause(const Context& context) {
    constexpr TimeNs kRecentNs = 100'000'000;
    std::vector<Message> arrivals;
    const Event& rule = context.event;
    if (!rule.cause.isMessage()) return arrivals;
    context.history.visitBack(rule.atNs, kindSet<MessageReceived>(), kMaxEventsVisited, [&](const Event& event) {
        const Message& message = std::get<MessageReceived>(event.kind).message;
        if (message.key == rule.cause.message()) arrivals.push_back(message);
        return rule.atNs - event.atNs < kRecentNs;
    });
    return arrivals;
}

MaybeCaption describeOldTerm(const Context& context, const NodeState& node, const RuleValues& v) {
    const std::vector<Message> arrivals = arrivalsOfCause(context);
    if (node.term != v[2] || arrivals.empty()) return std::nullopt;
    // Some of these responses are late in every election, whose result matters more.
    using enum MessageKind;
    const Message& message = arrivals.front();
    if (message.kind == heartbeatAck || message.kind == voteGranted || message.kind == voteRefused) return std::nullopt;
    const std::vector<base::TextValue> values{context.self(), context.state.nameOf(v[0]), nameOf(message), v[1], v[2]};
    const bool isFromLeader = message.kind == append || message.kind == heartbeat;
    if (isFromLeader && (node.pace.preVote || node.pace.checkQuorum))
        return context.caption(
            RAFTARIUM_TEXT("Caption",
                           "{0} rejects {1}'s {2} from term {3}, and responds that it is already in term {4}"),
            values);
    const CaptionFact caption = context.caption(
        RAFTARIUM_TEXT("Caption", "{0} does not act on {1}'s {2} from term {3}, because {0} is already in term {4}"),
        values);
    if (isFromLeader || message.kind == voteRequest) return caption;
    return message.kind == preVoteRequest ? std::nullopt : withKind(CaptionKind::aftermath, caption);
}

MaybeCaption describeMatch(const Context& context, const NodeState& node, const RuleValues& v, bool passed) {
    const std::string leader = context.state.nameOf(v[4]);
    if (passed) {
        if (v[0] >= v[3]) return std::nullopt;  // a duplicate finds its entries in the log
        const std::vector<Message> arrivals = arrivalsOfCause(context);
        if (arrivals.empty() || arrivals.front().entryCount == 0) return std::nullopt;
        const std::uint64_t last = v[0] + arrivals.front().entryCount;
        const LogEntry* const entry = node.log.find(last);
        if (entry == nullptr || entry->term != arrivals.front().lastEntryTerm) return std::nullopt;
        if (arrivals.size() < 2) {
            const auto conflict = node.rules.find(Rule::conflictTruncated);
            const bool hasDropped = conflict != node.rules.end() && conflict->second.atNs >= context.event.atNs;
            if (last > v[3] || node.log.lastIndex != v[3] || !context.stepping || hasDropped) return std::nullopt;
            return context.caption(
                CaptionKind::aftermath,
                RAFTARIUM_TEXT("Caption",
                               "{0} already has the entries of {1}'s append, so its log still ends at "
                               "entry {2}. Only conflicting entries are ever deleted"),
                {context.self(), leader, v[3]});
        }
        return context.caption(
            RAFTARIUM_TEXT("Caption", "{0} already has entry {2}, so the second copy of {1}'s append changes nothing"),
            {context.self(), leader, last}, last);
    }
    if (v[0] > v[3]) {
        if (node.log.lastIndex != v[3]) return std::nullopt;
        if (v[3] == 0)
            return context.caption(RAFTARIUM_TEXT("Caption", "{0} rejects {1}'s append, because {0}'s log is empty"),
                                   {context.self(), leader}, v[0]);
        return context.caption(
            RAFTARIUM_TEXT(
                "Caption",
                "{0} rejects {1}'s append, because {0} lacks the previous entry {2}: its log ends at entry {3}"),
            {context.self(), leader, v[0], v[3]}, v[0]);
    }
    const LogEntry* const own = node.log.find(v[0]);
    if (own == nullptr || own->term != v[2]) return std::nullopt;
    return context.caption(
        RAFTARIUM_TEXT(
            "Caption",
            "{0} rejects {1}'s append, because the previous entry {2} has term {4} in {0}'s log instead of term {3}"),
        {context.self(), leader, v[0], v[1], v[2]}, v[0]);
}

MaybeCaption describeOldAppend(const Context& context, const NodeState& node, const RuleValues& v) {
    const std::vector<Message> arrivals = arrivalsOfCause(context);
    // A new or reconnected member gets its entries twice, and that it catches up matters more.
    if (node.log.commitIndex < v[1] || arrivals.empty() || arrivals.front().entryCount == 0) return std::nullopt;
    return context.caption(
        CaptionKind::aftermath,
        RAFTARIUM_TEXT(
            "Caption",
            "{0} has already committed entry {2}, so it responds to {1}'s late append only with its commit index"),
        {context.self(), context.state.nameOf(arrivals.front().from), v[0] + 1});
}

MaybeCaption describeBackingUp(const Context& context, const NodeState& leader, const RuleValues& v) {
    const auto progress = std::ranges::find(leader.progress, v[0], &Progress::peer);
    if (progress == leader.progress.end() || progress->match >= v[3] || progress->state == ProgressState::snapshot)
        return std::nullopt;
    return context.caption(
        RAFTARIUM_TEXT("Caption", "{0} backs up to entry {2} and sends again, because {1} rejected its append"),
        {context.self(), context.state.nameOf(v[0]), v[3]}, v[3]);
}

MaybeCaption describeAbortedTransfer(const Context& context, const NodeState& leader, NodeId target) {
    const auto caption = [&](CaptionKind kind, base::TextTemplate pattern) {
        return context.caption(kind, pattern, {context.self(), context.state.nameOf(target)});
    };
    if (!context.state.isMember(target))
        return caption(
            CaptionKind::change,
            RAFTARIUM_TEXT("Caption", "{0} cancels the leadership transfer, because {1} is no longer a member"));
    // A transfer also ends when a message deposes the leader, and when another transfer begins.
    const auto started = leader.rules.find(Rule::transferStarted);
    if (const NodeId next = transfereeOf(leader);
        next != 0 && next != target && started->second.atNs - context.event.atNs < kMomentNs)
        return caption(CaptionKind::progress,
                       RAFTARIUM_TEXT("Caption", "{0} drops the transfer to {1}, because a newer request replaces it"));
    if (context.event.cause.known() || (started != leader.rules.end() && started->second.atNs > context.event.atNs))
        return std::nullopt;
    const NodeState* const successor = context.state.node(target);
    return caption(
        CaptionKind::decision,
        successor != nullptr && successor->term > leader.term
            ? RAFTARIUM_TEXT("Caption",
                             "{0} gives up the leadership transfer, because it has not heard of {1}'s election")
            : RAFTARIUM_TEXT("Caption", "{0} cancels the leadership transfer, because {1} did not take over in time"));
}

// These rules concern a leader, and their captions end with its leadership.
MaybeCaption describeLeadersRule(const Context& context, const NodeState& leader, Rule rule, const RuleValues& v) {
    const std::string self = context.self(), peer = context.state.nameOf(v[0]);
    switch (rule) {
        case Rule::staleAnswerIgnored:
            return context.caption(
                RAFTARIUM_TEXT("Caption", "{0} ignores {1}'s rejection, because it has already retried that append"),
                {self, peer});
        case Rule::unknownSenderIgnored:
            return context.caption(RAFTARIUM_TEXT("Caption", "{0} ignores {1}, because {1} is not a member"),
                                   {self, peer});
        case Rule::commitOwnTermOnly:
            if (leader.term != v[2] || leader.log.commitIndex >= v[0]) return std::nullopt;
            return context.caption(RAFTARIUM_TEXT("Caption",
                                                  "A majority has entry {1} of term {2}, but {0} may commit it only "
                                                  "together with an entry of its own term {3}"),
                                   {self, v[0], v[1], v[2]}, v[0]);
        case Rule::readNeedsOwnTerm:
            if (leader.term != v[2] || leader.log.commitIndex != v[0]) return std::nullopt;
            return context.caption(RAFTARIUM_TEXT("Caption",
                                                  "{0} postpones a read, because it knows what is committed only after "
                                                  "it commits an entry of its own term {1}"),
                                   {self, v[2]});
        case Rule::oneChangeAtATime:
            if (leader.log.appliedIndex >= v[0]) return std::nullopt;
            return context.caption(
                RAFTARIUM_TEXT(
                    "Caption",
                    "{0} rejects a membership change, because it has not applied entry {1} yet. It appends a no-op "
                    "instead, and Raft has no message to report that, so the request times out and must be sent again"),
                {self, v[0]}, v[0]);
        case Rule::successorHasAll: {
            const auto progress = std::ranges::find(leader.progress, v[0], &Progress::peer);
            if (progress == leader.progress.end() || progress->match >= v[2]) return std::nullopt;
            return context.caption(RAFTARIUM_TEXT("Caption",
                                                  "{0} cannot hand over leadership yet, because it lacks {1}'s "
                                                  "acknowledgment of entry {2}. Writes wait meanwhile"),
                                   {self, peer, v[2]}, v[2]);
        }
        case Rule::transferAborted:
            return describeAbortedTransfer(context, leader, v[0]);
        default:
            return std::nullopt;
    }
}

}  // namespace

MaybeCaption describe(const Context& context, const RuleFired& fired) {
    const NodeState* const node = context.node();
    if (!isRunning(node) || node->lacksRule) return std::nullopt;
    RuleValues v{};
    std::copy_n(fired.values.begin(), std::min(fired.values.size(), v.size()), v.begin());
    const bool passed = outcomeOf(fired.rule, fired.values) == RuleOutcome::passed;
    if (fired.rule == Rule::logMatching) return describeMatch(context, *node, v, passed);
    if (fired.rule == Rule::committedStays) return describeOldAppend(context, *node, v);
    if (fired.rule == Rule::refusalMovesNext) return describeBackingUp(context, *node, v);
    if (passed) return std::nullopt;
    switch (fired.rule) {
        case Rule::oldTermIgnored:
            return describeOldTerm(context, *node, v);
        case Rule::snapshotIfNewer:
            return context.caption(
                RAFTARIUM_TEXT("Caption",
                               "{0} does not install {1}'s snapshot, because {0} has already committed entry {2}"),
                {context.self(), context.state.nameOf(v[3]), v[0]});
        case Rule::learnerWaits:
            if (node->role != Role::learner) return std::nullopt;
            return context.caption(
                RAFTARIUM_TEXT("Caption", "{0} does not start an election, because a learner cannot become leader"),
                {context.self()});
        case Rule::proposalDropped:
            // The app retries a membership change until there is a leader, which the change's row says.
            if (node->leader == 0 && !context.event.cause.isMessage() && !changesAt(context).pending.empty())
                return std::nullopt;
            return context.caption(RAFTARIUM_TEXT("Caption", "A request to {0} is {1}"),
                                   {context.self(), decisionOf(fired.rule, fired.values, context.state).said});
        default:
            return node->role == Role::leader ? describeLeadersRule(context, *node, fired.rule, v) : std::nullopt;
    }
}

}  // namespace raftarium::observe::captions
