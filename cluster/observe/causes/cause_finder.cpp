// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/causes/cause_finder.h"

#include "cluster/observe/action_names.h"
#include "cluster/observe/store_comparison.h"

#include <algorithm>

namespace raftarium::observe {

namespace {

constexpr std::size_t kGrantsMax = 64, kMaxActions = 16;
constexpr TimeNs kActionNs = 1'000'000'000;  // what comes of an action comes within it

// What the log no longer has from `index` on is forgotten with it.
template <typename Steps>
void forgetFrom(Steps& steps, std::uint64_t index) {
    while (!steps.empty() && steps.back().index >= index) steps.pop_back();
}

template <typename Steps, typename Step>
void reach(Steps& steps, Step step) {
    if (steps.empty() || steps.back().index < step.index) steps.push_back(step);
}

}  // namespace

// The latest write that has `index`.
CauseFinder::MaybePlace CauseFinder::covering(const std::vector<Range>& ranges, std::uint64_t index) {
    for (auto it = ranges.rbegin(); it != ranges.rend(); ++it) {
        if (it->first <= index && index <= it->last) return it->place;
        if (it->last < index) break;
    }
    return std::nullopt;
}

// The first step that reached `index`.
CauseFinder::MaybePlace CauseFinder::reached(const std::vector<Reached>& steps, std::uint64_t index) {
    const auto it = std::lower_bound(steps.begin(), steps.end(), index,
                                     [](const Reached& step, std::uint64_t wanted) { return step.index < wanted; });
    return it == steps.end() ? std::nullopt : MaybePlace(it->place);
}

// One overload a kind of event. Each appends the causes, then notes what later events may follow from.
struct CauseFinder::Visitor {
    CauseFinder& all;
    Node& self;
    const Event& event;
    Place place;
    std::vector<Place>& causes;
    bool complete = true;

    bool add(const MaybePlace& cause) {
        if (!cause) return false;
        if (std::find(causes.begin(), causes.end(), *cause) == causes.end()) causes.push_back(*cause);
        return true;
    }
    template <typename Map, typename Key>
    bool addFrom(const Map& places, const Key& key) {
        const auto found = places.find(key);
        return found != places.end() && add(found->second);
    }
    void need(bool found) { complete = complete && found; }
    bool addLatest(NodeId from, MessageKind kind) { return addFrom(self.latest, std::pair(from, kind)); }
    // Adds the latest recent action that is of one of these kinds. During a pause, all actions are recent.
    void addAction(std::initializer_list<ActionKind> kinds, bool onAnyNode = false) {
        for (auto it = all.m_actions.rbegin(); it != all.m_actions.rend() && event.atNs - it->atNs < kActionNs; ++it)
            if ((onAnyNode || it->node == event.node || it->node == 0) &&
                std::ranges::count(kinds, actionKindOf(it->action)) > 0)
                return void(add(it->place));
    }

    // --- messages
    void operator()(const MessageSent& sent) {
        const Message& m = sent.message;
        all.m_sent[m.key] = place;
        const auto answers = [&](MessageKind asked) { need(addLatest(m.to, asked)); };
        switch (m.kind) {
            case MessageKind::append:
                if (m.entryCount > 0)
                    add(covering(self.appended, m.firstEntry + m.entryCount - 1));
                else if (m.commit > self.sentCommit[m.to])
                    add(reached(self.committed, m.commit));
                else
                    addLatest(m.to, MessageKind::heartbeatAck);
                self.sentCommit[m.to] = m.commit;
                break;
            case MessageKind::appendAck:
                if (!add(reached(self.synced, m.index))) add(covering(self.received, m.index));
                if (causes.empty()) add(latestAppend(m.to));
                break;
            case MessageKind::appendReject:
                add(latestAppend(m.to));
                break;
            case MessageKind::voteRequest:
            case MessageKind::preVoteRequest:
                need(add(self.campaign));
                break;
            case MessageKind::voteGranted:
            case MessageKind::voteRefused:
                if (!addFrom(self.votes, m.to))
                    answers(m.preVote ? MessageKind::preVoteRequest : MessageKind::voteRequest);
                break;
            case MessageKind::heartbeatAck:
                answers(MessageKind::heartbeat);
                break;
            case MessageKind::readIndexAnswer:
                answers(MessageKind::readIndex);
                break;
            case MessageKind::proposal:
                add(std::exchange(self.forwarded, std::nullopt));
                break;
            case MessageKind::timeoutNow:
                add(self.transfer);
                addLatest(m.to, MessageKind::appendAck);
                break;
            case MessageKind::snapshot:
                if (!addLatest(m.to, MessageKind::appendReject)) addLatest(m.to, MessageKind::appendAck);
                break;
            default:
                break;
        }
    }
    MaybePlace latestAppend(NodeId from) const {
        const auto found = self.latest.find(std::pair(from, MessageKind::append));
        return found == self.latest.end() ? std::nullopt : MaybePlace(found->second);
    }

    void operator()(const MessageReceived& received) {
        const Message& m = received.message;
        if (!addFrom(all.m_delayed, m.key)) need(addFrom(all.m_sent, m.key));
        all.m_arrived[m.key] = place;
        self.latest[{m.from, m.kind}] = place;
        if (m.kind == MessageKind::append && m.entryCount > 0)
            self.received.push_back({m.firstEntry, m.firstEntry + m.entryCount - 1, place});
        if (m.kind == MessageKind::appendAck) reach(self.acks[m.from], Reached{m.index, place});
        if (m.kind == MessageKind::proposal) self.proposal = place;
        if (m.kind == MessageKind::voteGranted || m.kind == MessageKind::voteRefused) self.answered = place;
        if (m.kind == MessageKind::voteGranted && self.grants.size() < kGrantsMax) self.grants.push_back(place);
    }
    void operator()(const MessageDropped& dropped) {
        const Message& m = dropped.message;
        if (!addFrom(all.m_delayed, m.key)) addFrom(all.m_sent, m.key);
        if (dropped.reason == DropReason::linkCut || dropped.reason == DropReason::loss) add(self.faults);
        if (dropped.reason == DropReason::stepRefused) addFrom(all.m_arrived, m.key);
        if (dropped.reason == DropReason::byHand) addAction({ActionKind::resolveHeld}, true);
        if (dropped.reason == DropReason::unreachable)
            if (const auto to = all.m_nodes.find(m.to); to != all.m_nodes.end()) add(to->second.process);
    }
    void operator()(const MessageDelayed& delayed) {
        addFrom(all.m_sent, delayed.message.key);
        if (delayed.untilNs == 0 || self.delaysDiffer) add(self.faults);
        all.m_delayed[delayed.message.key] = place;
    }

    // --- the log
    void operator()(const LogAppended& appended) {
        bool asked = false;
        for (const LogEntry& entry : appended.entries)
            if (entry.requestId != 0) asked = addFrom(all.m_requests, std::pair(entry.requestId, event.node)) || asked;
        // Of a leader: the first entry of a term is its own, others came from members that forwarded them.
        const bool changesMembers =
            !appended.entries.empty() && isMemberChange(appended.entries.front().operation->kind);
        if (!asked && self.leader == event.node)
            add(std::max(changesMembers ? std::nullopt : self.leads, std::exchange(self.proposal, std::nullopt)));
        else if (causes.empty())
            add(covering(self.received, appended.lastIndex));
        forgetFrom(self.synced, appended.firstIndex);
        while (!self.appended.empty() && self.appended.back().first >= appended.firstIndex) self.appended.pop_back();
        self.appended.push_back({appended.firstIndex, appended.lastIndex, place});
    }
    void operator()(const LogTruncated& cut) {
        add(covering(self.received, cut.fromIndex));
        if (const auto leader = all.m_nodes.find(self.leader); leader != all.m_nodes.end())
            add(covering(leader->second.appended, cut.fromIndex));
        forgetFrom(self.synced, cut.fromIndex);
    }
    void operator()(const LogCompacted&) { addAction({ActionKind::trimLog}); }
    void operator()(const WalSynced& sync) {
        if (sync.entries > 0) need(add(covering(self.appended, sync.index)));
        reach(self.synced, Reached{sync.index, place});
    }
    void operator()(const CommitAdvanced& commit) {
        if (self.leader == event.node && !self.acks.empty())
            majority(commit.index);
        else if (causes.empty())
            add(self.latest.empty() ? std::nullopt : latestAppend(self.leader));
        reach(self.committed, Reached{commit.index, place});
    }
    // The acknowledgements that made the majority, the own disk among them; those that came later did not matter.
    void majority(std::uint64_t index) {
        std::vector<Place> stored;
        const auto counts = [this](NodeId id) {
            return all.m_voters.empty() ||
                   std::find(all.m_voters.begin(), all.m_voters.end(), id) != all.m_voters.end();
        };
        if (const MaybePlace own = reached(self.synced, index); own && counts(event.node)) stored.push_back(*own);
        for (const auto& [peer, steps] : self.acks)
            if (const MaybePlace ack = reached(steps, index); ack && counts(peer)) stored.push_back(*ack);
        std::sort(stored.begin(), stored.end());
        const std::size_t needed = all.m_voters.size() / 2 + 1;
        if (!all.m_voters.empty() && stored.size() > needed) stored.resize(needed);
        need(stored.size() >= needed || all.m_voters.empty());
        for (const Place one : stored) add(one);
    }
    void operator()(const Applied& applied) { need(add(reached(self.committed, applied.lastIndex))); }
    void operator()(const ConfigurationChanged& change) {
        add(reached(self.committed, change.index));
        if (!change.configuration.voters.empty()) all.m_voters = change.configuration.voters;
    }
    void operator()(const SnapshotProgress& step) {
        if (step.phase == SnapshotPhase::receiving || step.phase == SnapshotPhase::installed)
            addLatest(self.leader, MessageKind::snapshot);
        if (step.phase == SnapshotPhase::sending) addLatest(step.peer, MessageKind::appendReject);
    }

    // --- elections
    void operator()(const RoleChanged& change) {
        switch (change.role) {
            case Role::candidate:
            case Role::preCandidate:
                if (change.cause == RoleCause::preVoteWon)
                    elected();
                else if (change.cause == RoleCause::campaignAsked)
                    addAction({ActionKind::campaign});
                else if (causes.empty())
                    silence();
                self.grants.clear();
                self.campaign = place;
                break;
            case Role::leader:
                elected();
                self.leads = place;
                self.acks.clear();
                break;
            default:
                if (change.cause == RoleCause::quorumLost) add(self.faults);
                break;
        }
        self.leader = change.role == Role::leader ? event.node : change.leader;
    }
    void elected() {
        add(self.campaign);
        for (const Place grant : self.grants) add(grant);
    }
    // No sign of the leader came until the deadline: the last one that did come set it, and what ended the leader or
    // the way to it since then.
    void silence() {
        add(self.deadline);
        const Place since = self.deadline.value_or(0);
        if (self.faults && *self.faults > since) add(self.faults);
        const auto leader = all.m_nodes.find(self.leader);
        if (leader == all.m_nodes.end()) return;
        for (const MaybePlace& end : {leader->second.process, leader->second.faults})
            if (end && *end + 1 > since) add(end);
    }
    void operator()(const TermChanged& change) {
        if (causes.empty() && change.seenFrom == event.node) add(self.deadline);
        if (change.term > change.previous) self.votes.clear();
    }
    void operator()(const VoteCast& vote) {
        if (causes.empty() && vote.candidate != event.node)
            need(addLatest(vote.candidate, vote.preVote ? MessageKind::preVoteRequest : MessageKind::voteRequest));
        if (vote.result == VoteResult::alreadyVoted) addFrom(self.votes, vote.votedFor);
        if (vote.result == VoteResult::leaderKnown || vote.result == VoteResult::leaderLease) add(self.deadline);
        self.votes[vote.candidate] = place;
    }
    void operator()(const VoteTally& tally) {
        add(tally.granted.size() + tally.refused.size() > 1 ? self.answered : self.campaign);
    }
    void operator()(const ElectionDeadline& deadline) {
        MaybePlace sign;
        for (const MessageKind kind : {MessageKind::heartbeat, MessageKind::append, MessageKind::snapshot})
            if (const auto found = self.latest.find({self.leader, kind}); found != self.latest.end())
                sign = std::max(sign.value_or(0), found->second);
        add(sign);
        if (deadline.deadlineNs != 0) self.deadline = place;
    }

    // --- clients and the store
    void operator()(const ClientRequest& request) {
        const std::pair key(request.requestId, event.node);
        if (request.phase != RequestPhase::received) need(addFrom(all.m_requests, key));
        if (request.phase == RequestPhase::answered && request.index != 0) add(reached(self.committed, request.index));
        if (request.phase == RequestPhase::forwarded) self.forwarded = place;
        all.m_requests[key] = place;
    }
    void operator()(const KeyChanged& change) {
        add(reached(self.committed, change.index));
        all.m_revisions[{static_cast<std::uint64_t>(change.main), event.node}] = place;
    }
    void operator()(const WatchDelivered& delivered) {
        need(addFrom(all.m_revisions, std::pair(static_cast<std::uint64_t>(delivered.lastRevision), event.node)));
    }

    // --- the world
    void operator()(const ActionTaken& action) {
        if (action.outcome != ActionOutcome::done || isAction(action, ActionKind::compareStores)) return;
        if (all.m_actions.size() == kMaxActions) all.m_actions.pop_front();
        all.m_actions.push_back({event.atNs, place, event.node, action});
    }
    void operator()(const ProcessChanged& process) {
        const bool hasExitedByItself =
            process.state == ProcessState::stopped && process.signal == 0 && !process.text.empty();
        if (!hasExitedByItself)
            addAction({ActionKind::startAll, ActionKind::stopAll, ActionKind::startNode, ActionKind::stopNode,
                       ActionKind::killNode, ActionKind::powerOff, ActionKind::pauseNode, ActionKind::resumeNode,
                       ActionKind::restartNode, ActionKind::wipeNode, ActionKind::addNode, ActionKind::removeNode,
                       ActionKind::updateNode, ActionKind::restoreCluster, ActionKind::forceNewCluster,
                       ActionKind::damageStore, ActionKind::checkpoint});
        if (process.state == ProcessState::stopped) self = {};
        self.process = place;
    }
    void operator()(const StreamEnded&) { add(self.process); }
    void operator()(const FaultsChanged& change) {
        addAction({ActionKind::partition, ActionKind::cutLink, ActionKind::healLink, ActionKind::healAll,
                   ActionKind::delayLink, ActionKind::dropOnLink, ActionKind::repeatOnLink, ActionKind::holdLink,
                   ActionKind::setPace},
                  true);
        self.faults = areHarmed(change.links) ? MaybePlace(place) : std::nullopt;
        self.delaysDiffer = std::ranges::any_of(
            change.links, [&change](const LinkFaults& link) { return link.delayNs != change.links.front().delayNs; });
    }
    // Links that are all equally slow have the pace of the cluster: nothing comes of that.
    static bool areHarmed(const std::vector<LinkFaults>& links) {
        return std::any_of(links.begin(), links.end(), [&links](const LinkFaults& link) {
            return link.cut || link.hold || link.dropShare > 0 || link.delayNs != links.front().delayNs;
        });
    }
    void operator()(const PaceChanged&) { addAction({ActionKind::setPace, ActionKind::setProtocol}); }
    void operator()(const Shared<FullState>& full) {
        self.leader = full->role == Role::leader ? event.node : full->leader;
        if (all.m_voters.empty()) all.m_voters = full->configuration.voters;
    }
    void operator()(const RuleFired& rule) {
        if (rule.rule != Rule::transferStarted) return;
        addAction({ActionKind::stopNode, ActionKind::restartNode, ActionKind::removeNode, ActionKind::wipeNode});
        addAction({ActionKind::transferLeadership}, true);
        self.transfer = place;
    }
    template <typename Other>
    void operator()(const Other&) {}
};

bool CauseFinder::read(Place place, const Event& event, std::vector<Place>& causes) {
    Node& self = m_nodes[event.node];
    Visitor visitor{*this, self, event, place, causes};
    if (event.cause.isMessage()) {
        visitor.need(visitor.addFrom(m_arrived, event.cause.message()));
    } else if (event.cause.known()) {
        const MaybePlace cause = reached(self.sequences, event.cause.sequence());
        visitor.need(visitor.add(cause));
    }
    std::visit(visitor, event.kind);
    visitor.need(readStorage(place, event, causes));
    if (event.sequence != 0) self.sequences.push_back({event.sequence, place});
    return visitor.complete;
}

}  // namespace raftarium::observe
