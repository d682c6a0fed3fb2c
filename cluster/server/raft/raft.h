// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The state machine of one member. RawNode is its interface; tests of the core use this header to look inside.
// The parts: raft.cpp steps by term and drives roles; raft_leader, raft_follower and raft_candidate.cpp handle
// messages by role; raft_replication.cpp sends appends and snapshots; raft_configuration.cpp applies changes;
// raft_vote.cpp grants or rejects votes; raft_rules.cpp tells what rules were decided on.
#pragma once

#include "cluster/common/base/rng.h"
#include "cluster/server/raft/conf/conf_changer.h"
#include "cluster/server/raft/config.h"
#include "cluster/server/raft/log/log.h"
#include "cluster/server/raft/message.h"
#include "cluster/server/raft/read_index.h"
#include "cluster/server/raft/ready.h"
#include "cluster/server/raft/step_error.h"
#include "cluster/server/raft/tracker/tracker.h"

#include <functional>
#include <initializer_list>
#include <utility>
#include <vector>

namespace raftarium::raft {

class Raft {
public:
    explicit Raft(const Config& config);
    Raft(const Raft&) = delete;  // the log points into it
    Raft& operator=(const Raft&) = delete;

    StepError step(Message message);
    void tick();
    int quietTicks() const;  // at least so many of the next ticks will only be counted, unless a message arrives
    StepError campaign(RoleCause cause);
    ConfState applyConfChange(const ConfChangeV2& change);
    std::string confChangeFault(const ConfChangeV2& change) const;

    NodeId id() const { return m_config.id; }
    Term term() const { return m_term; }
    Role role() const { return m_role; }
    NodeId lead() const { return m_lead; }
    SoftState softState() const { return {m_lead, m_role}; }
    HardState hardState() const;
    const Log& log() const { return m_log; }
    const Tracker& tracker() const { return m_tracker; }
    // This member is a voter and no snapshot waits to be written.
    bool promotable() const;

    // For lessons. The timer stands: this member begins no election by itself, and as a leader it does not step down
    // for want of a majority. Whoever asks it to campaign, or for its vote, is answered as ever.
    void holdElectionTimer(bool on) { m_timerHeld = on; }
    // Holds the timer too, but each tick still counts toward the time for which this member ignores candidates after
    // it has heard from a leader. That lets a chosen member time out first, and be listened to.
    void waitOutLeader(bool on) { m_waitsOutLeader = on; }
    int leaderLeaseTicks() const;  // how much longer this member ignores candidates
    // The timeouts that the voters draw in one term lie at least so far apart, as far as the span has room for that:
    // then one of them asks before the others wake. 0: each is drawn from the whole span, as in the paper.
    void setDrawsApart(int ticks) {
        if (std::exchange(m_apartTicks, ticks) != ticks) drawElectionTimeout();
    }
    // Staggered timeouts are ordered by the term and by this key of each voter. The default key is the voter's ID.
    void setStaggerKeys(std::function<std::uint64_t(NodeId)> keyOf) { m_staggerKeyOf = std::move(keyOf); }

private:
    friend class RawNode;

    enum class CampaignKind : std::uint8_t { preElection, election, transfer };

    // raft.cpp
    void send(Message message);
    bool acceptHigherTerm(const Message& message);
    void answerLowerTerm(const Message& message);
    void handleStorageAppendResp(const Message& message);
    void handleStorageApplyResp(const Message& message);
    void tickElection();
    void tickHeartbeat();
    void drawElectionTimeout();
    std::uint64_t inOwnPart(std::uint64_t drawn, std::uint64_t span) const;
    void reset(Term term);
    void becomeFollower(Term term, NodeId lead, RoleCause cause);
    void becomeCandidate(RoleCause cause);
    void becomePreCandidate(RoleCause cause);
    void becomeLeader();
    void appliedTo(Index index, std::uint64_t bytes);
    void appliedSnapshot(const Snapshot& snapshot);

    // raft_vote.cpp
    void handleVoteRequest(const Message& message);

    // raft_candidate.cpp
    void hup(CampaignKind kind, RoleCause cause);
    bool hasUnappliedConfChange() const;
    void startCampaign(CampaignKind kind, RoleCause cause);
    StepError stepCandidate(Message& message);
    void countVote(const Message& message);

    // raft_follower.cpp
    StepError stepFollower(Message& message);
    void leaderSeen(NodeId lead);
    void forgetLeader();
    void handleAppend(Message& message);
    StepError handleHeartbeat(Message& message);
    void handleSnapshot(const Message& message);
    bool restore(const std::shared_ptr<const Snapshot>& snapshot);

    // raft_leader.cpp
    StepError stepLeader(Message& message);
    void stepLeaderWithPeer(Message& message, Progress& progress);
    StepError handleProposal(Message& message);
    void checkProposedChange(Entry& entry, Index index);
    void checkQuorum();
    void handleReadIndex(Message& message);
    void startRead(Message request);
    void answerRead(Message request, Index index);
    void releaseHeldReads();
    void handleHeartbeatResp(const Message& message, Progress& progress);
    void handleSnapStatus(const Message& message, Progress& progress);
    void handleTransfer(const Message& message, const Progress& progress);
    void abortTransfer();
    void broadcastHeartbeat();
    void broadcastHeartbeatWith(const base::Bytes& context);

    // raft_replication.cpp
    bool appendEntries(std::vector<Entry> entries);
    bool addUncommitted(const std::vector<Entry>& entries);
    void reduceUncommitted(std::uint64_t bytes);
    void sendAppend(NodeId to) { maybeSendAppend(to, true); }
    bool maybeSendAppend(NodeId to, bool evenIfEmpty);
    bool maybeSendSnapshot(NodeId to, Progress& progress);
    void broadcastAppend();
    void handleAppendResp(const Message& message, Progress& progress);
    void handleAcceptedAppend(const Message& message, Progress& progress);
    void handleRejectedAppend(const Message& message, Progress& progress);
    bool maybeCommit();
    bool hasCommittedInTerm() const;
    void sendTimeoutNow(NodeId to);

    // raft_configuration.cpp
    ConfState switchTo(NextConfiguration next);
    void leaveJointIfDue();

    // raft_rules.cpp: the values that rules were tested on, if anybody wants to know them
    void tested(Rule rule, std::initializer_list<std::uint64_t> values);
    template <typename Has>
    void testedOnVoters(Rule rule, std::initializer_list<std::uint64_t> values, const Has& has);
    void traceVoteRules(const Message& request, bool mayVote);
    void traceVoteCount(Term term, bool preVote);
    void tracePreviousEntry(const Message& append);
    void traceReplaced(std::size_t tracedBefore);
    void traceCommitRules(Index acknowledged);
    void traceQuorumCheck();
    void traceReadRule(Index index, const VoterSet& confirmed);

    void addTrace(const TraceEvent& event) { m_trace.push_back(event); }
    void traceRole(RoleCause cause);
    void traceProgress(NodeId id, Progress& progress);
    void traceIgnored(const Message& message, IgnoreReason reason);
    void traceVote(const Message& request, VoteResult result);
    StepError dropProposal(ProposalDropReason reason);

    Config m_config;
    base::Rng m_rng;
    std::vector<TraceEvent> m_trace;  // before m_log, which adds to it
    bool m_rulesTraced = false;
    Log m_log;
    Tracker m_tracker;

    Term m_term = 0;
    NodeId m_vote = kNone;
    Role m_role = Role::follower;
    NodeId m_lead = kNone;
    bool m_learner = false;

    int m_electionElapsedTicks = 0;  // a leader measures the check-quorum interval with it
    int m_heartbeatElapsedTicks = 0;
    int m_electionTimeoutTicks = 0;  // drawn
    int m_apartTicks = 0;
    std::function<std::uint64_t(NodeId)> m_staggerKeyOf;
    bool m_timerHeld = false, m_waitsOutLeader = false;
    int m_waitedOutTicks = 0;  // since the election timer was last reset

    std::vector<Message> m_messages;
    std::vector<Message> m_messagesAfterAppend;  // sent once everything appended so far is stable
    std::vector<ReadState> m_readStates;

    ReadIndexQueue m_reads;
    std::vector<Message> m_heldReads;  // until an entry of this term is committed
    NodeId m_transferee = kNone;
    Index m_pendingConfIndex = 0;  // no change may be proposed until this index is applied
    std::uint64_t m_uncommittedBytes = 0;

    NodeId m_messageFrom = kNone;  // of the message being stepped, for the trace
    RoleCause m_hupCause = RoleCause::campaignAsked;
    SoftState m_tracedRole;
    Index m_tracedFirstIndex = 0;
};

// The context of a vote request during a leader transfer. It overrides the leader lease.
inline constexpr std::string_view kTransferContext = "CampaignTransfer";

}  // namespace raftarium::raft
