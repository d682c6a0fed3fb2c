// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These are the places where etcd's Raft library, and so a Raftarium node, does not follow Figure 2 of the Raft paper.
// The cards of messages point them out.
#pragma once

#include "cluster/common/base/text.h"

namespace raftarium::observe::paper {

inline constexpr base::TextTemplate kNoReplyToOldTerm =
    RAFTARIUM_TEXT("Caption", "In the paper, it would respond with its term, but etcd does not");
inline constexpr base::TextTemplate kNoReplyToOldLeader = RAFTARIUM_TEXT(
    "Caption", "In the paper, it would respond with its term, but etcd does that only with PreVote or CheckQuorum");
inline constexpr base::TextTemplate kHeartbeatCommit =
    RAFTARIUM_TEXT("Caption",
                   "Unlike the paper's, etcd's heartbeat checks no entry, so its commit index is capped at the "
                   "follower's match index");
inline constexpr base::TextTemplate kCommittedNotCompared =
    RAFTARIUM_TEXT("Caption", "Unlike the paper, etcd does not compare entries that are already committed");
inline constexpr base::TextTemplate kRejectionHint =
    RAFTARIUM_TEXT("Caption", "The paper backs up one entry at a time, but etcd uses the follower's hint");
inline constexpr base::TextTemplate kLeaderLease =
    RAFTARIUM_TEXT("Caption", "This is etcd's CheckQuorum. In the paper's Figure 2, the higher term would be accepted");
inline constexpr base::TextTemplate kPreVote =
    RAFTARIUM_TEXT("Caption", "PreVote is not in the paper, and changes no term or vote");
inline constexpr base::TextTemplate kLeaderKnown =
    RAFTARIUM_TEXT("Caption", "In the paper, it could still vote, but etcd does not once the term has a leader");
inline constexpr base::TextTemplate kTimerRestart =
    RAFTARIUM_TEXT("Caption", "In the paper, its timer would run on, but etcd restarts it for the higher term");
inline constexpr base::TextTemplate kLostElection =
    RAFTARIUM_TEXT("Caption", "In the paper, it would stay a candidate, but etcd makes it a follower");
inline constexpr base::TextTemplate kCheckQuorum = RAFTARIUM_TEXT(
    "Caption",
    "With etcd's CheckQuorum, a leader steps down unless a majority responds. In the paper, it would stay leader");
inline constexpr base::TextTemplate kMemberChange = RAFTARIUM_TEXT(
    "Caption", "In the paper, a membership change takes effect at once, but etcd waits until it is committed");
inline constexpr base::TextTemplate kForwarding =
    RAFTARIUM_TEXT("Caption", "In the paper, a follower redirects the client, but etcd forwards the request");

}  // namespace raftarium::observe::paper
