// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Every phase and every reason that an event can name. The numbers stand in telemetry.proto too (and in trace.proto for
// what the supervisor sees); the codec checks that they agree.
#pragma once

#include <cstdint>

namespace raftarium::telemetry {

enum class Role : std::uint8_t { follower, candidate, leader, preCandidate, learner };

// Why a member took its role, or learned of another leader.
enum class RoleCause : std::uint8_t {
    unknown,
    electionTimeout,
    preVoteWon,
    voteWon,
    voteLost,
    higherTerm,  // in a message
    leaderSeen,  // an append, heartbeat or snapshot of the leader of this term
    quorumLost,  // CheckQuorum: no contact with a majority for an election timeout
    removed,
    transfer,  // the leader told this member to campaign at once
    campaignAsked,
    forgotLeader,
};

enum class VoteResult : std::uint8_t { granted, alreadyVoted, logBehind, leaderKnown, leaderLease, oldTerm };
enum class TallyResult : std::uint8_t { pending, lost, won };
enum class DropReason : std::uint8_t { unknown, linkCut, loss, unreachable, queueFull, byHand, stepRefused };
enum class ProgressState : std::uint8_t { probe, replicate, snapshot };
enum class SnapshotPhase : std::uint8_t { created, sending, sent, failed, receiving, installed };

// A victim's batch of events waits because its client reads too slowly.
enum class WatcherGroup : std::uint8_t { none, synced, unsynced, victim };
enum class WatcherCause : std::uint8_t {
    unknown,
    created,
    caughtUp,
    queueFull,
    queueHasRoom,
    cancelledByClient,
    revisionCompacted,  // the revision that it needs next
    storeReplaced,      // by a snapshot
};

enum class LeaseChange : std::uint8_t { granted, renewed, revoked, expired, checkpoint, deadlineMoved };
// Why the remaining time is what it is now.
enum class LeaseCause : std::uint8_t {
    unknown,
    grant,
    keepAlive,
    newLeader,     // a new leader counts from the granted time, or from the last checkpoint
    checkpoint,    // the leader noted the remaining time in the log
    expirySpread,  // moved so that not too many leases end at once
};

enum class AlarmType : std::uint8_t { none, noSpace, corrupt };
enum class RequestPhase : std::uint8_t { received, proposed, forwarded, answered, failed };
enum class LifecyclePhase : std::uint8_t { started, ready, stopping, removed, restarted };
// A remote member is `unreachable` when it does not respond. Its process may well be running.
enum class ProcessState : std::uint8_t { stopped, starting, running, paused, unreachable };
enum class ActionOutcome : std::uint8_t { done, failed };

// A rule of the protocol that decided something: figure 2 of the paper, and what etcd adds. Beside each: its values.
// cluster/observe/rules says what they mean and computes the verdict from them; 0 stands for "none" and "unknown".
enum class Rule : std::uint8_t {
    unknown,
    higherTermStepsDown,   // own term, term seen, sender
    oneVotePerTerm,        // term asked for, voted for, candidate, leader known, own term, 1 if a pre-vote
    logUpToDate,           // candidate's last term and index, own last term and index, candidate
    leaderLease,           // term asked for, candidate, leader, ticks since it was heard, ticks that its lease lasts
    logMatching,           // index and term before an append, own term there, own last index, sender
    conflictTruncated,     // first index removed, its term, the term that replaces it, last index removed
    commitOwnTermOnly,     // index, its term, own term: only an entry of the own term is committed by counting
    majorityCommits,       // index, voters that have it, needed; joint: the same two of the old voters
    checkQuorum,           // voters heard from, needed; joint: the same two of the old voters
    readIndexConfirmed,    // index, members that confirmed the leader, needed
    oldTermIgnored,        // sender, term of the message, own term
    unknownSenderIgnored,  // sender, term of the message, own term
    staleAnswerIgnored,    // sender, term of the message, own term
    transferStarted,       // target
    transferAborted,       // target
    proposalDropped,       // number of raft::ProposalDropReason
    electionTimeout,       // ticks since a leader was heard, ticks drawn, own term
    preVoteFirst,          // own term, term to ask for
    majorityElects,  // term, granted, refused, needed, voters, 1 if a pre-vote; joint: old granted, refused, voters
    leaderOfTerm,    // term, its leader
    learnerWaits,    // ticks since a leader was heard, ticks drawn: a learner does not campaign
    committedStays,  // index before an append, own commit index: what is committed is not compared again
    followLeadersCommit,  // leader's commit index, last index that matches, own commit index before
    snapshotIfNewer,      // the snapshot's index and term, own commit index, sender
    answerMovesMatch,     // follower, index acknowledged, match before
    refusalMovesNext,     // follower, index refused, next before, next now
    snapshotInstead,      // follower, next, first index of the own log
    learnerNotCounted,    // learner, index acknowledged, own commit index
    readNeedsOwnTerm,     // commit index, its term, own term
    oneChangeAtATime,     // index of the last change of members, applied index
    successorHasAll,      // target, its match, own last index
};

}  // namespace raftarium::telemetry
