// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file has the part of Inference that interprets Raft messages.
#include "cluster/control/evidence/core/inference.h"

#include <algorithm>

namespace raftarium::evidence {

using raft::MessageType;
using telemetry::Source;

bool Inference::needsWal(const raft::Message& sent) const {
    if (sent.type == MessageType::prop || sent.type == MessageType::readIndex) return false;
    if (!m_walLoaded || sent.term != m_role.term()) return true;
    if (m_role.isLeader() && (sent.type == MessageType::app || sent.type == MessageType::heartbeat))
        return sent.index > m_log.entries().lastIndex() || sent.commit > m_log.writtenIndex();
    if (sent.type == MessageType::appResp && !sent.reject && m_role.leader() == sent.to)
        return sent.index > m_log.commitIndex();
    return true;
}

void Inference::onSent(const raft::Message& message) {
    // Forwarded requests have no term.
    if (message.term == 0) return;
    m_hasSent = true;
    switch (message.type) {
        case MessageType::app:
        case MessageType::heartbeat:
        case MessageType::snap:
        case MessageType::timeoutNow:
            onLeaderSent(message);
            break;
        case MessageType::appResp:
        case MessageType::heartbeatResp:
            onFollowerSent(message);
            break;
        case MessageType::preVote:
        case MessageType::vote:
            m_votes.onRequestSent(message);
            break;
        case MessageType::preVoteResp:
        case MessageType::voteResp:
            m_votes.onResponseSent(message);
            break;
        default:
            break;
    }
    if (message.type == MessageType::vote || message.type == MessageType::voteResp) m_sync.confirmVote(message.term);
    m_sync.confirmOldWrites();
}

void Inference::onLeaderSent(const raft::Message& message) {
    if (!m_role.mayLead(message.term)) return;
    lead(message.term, message.commit, Source::wire);
    const auto isGap = [](const raft::Entry& a, const raft::Entry& b) { return b.index != a.index + 1; };
    const auto& entries = message.entries;
    if (!entries.empty() && std::ranges::adjacent_find(entries, isGap) == entries.end())
        noteEntries(m_log.addSent(entries), {});
    // The leader still sends to a member between committing and applying its removal.
    if (!m_members.isRemoved(message.to)) m_progress.onSent(message);
    // The only voter commits an entry in the same step in which it appends the entry.
    if (!m_members.isSoleVoter()) m_sync.confirmEntries(message.commit, {});
    commit(message.commit, {});
}

void Inference::onFollowerSent(const raft::Message& response) {
    m_role.adoptTerm(response.term, raft::kNone, Source::wire);
    if (response.term < m_role.term()) return;
    if (response.type == MessageType::heartbeatResp) {
        const Received* heartbeat = m_inbox.latestInTerm(MessageType::heartbeat, response.term);
        const Origin origin{Source::wire, causeOf(heartbeat)};
        m_role.follow(response.term, response.to, origin);
        if (heartbeat) commit(heartbeat->commit, origin);
        return;
    }
    // An empty MsgAppResp only tells a deposed leader about the newer term.
    if (response.index == 0 && !response.reject) return;
    const std::optional<Received> append = m_inbox.takeAppend(response);
    const Origin origin{Source::wire, append ? append->cause : telemetry::Cause()};
    m_role.follow(response.term, response.to, origin);
    if (response.reject) return;
    m_sync.confirmEntries(response.index, {});
    if (append) commit(std::min(append->commit, response.index), origin);
}

void Inference::onReceived(const raft::Message& message, const telemetry::MessageKey& key) {
    const auto cause = telemetry::Cause::ofMessage(key);
    const bool isAcknowledgment = message.type == MessageType::appResp || message.type == MessageType::heartbeatResp;
    if (isAcknowledgment && m_role.isLeader() && message.term == m_role.term())
        return m_progress.onReceived(message, cause);
    m_inbox.add(message, key);
    if (message.type == MessageType::voteResp || message.type == MessageType::preVoteResp)
        m_votes.onResponseReceived(message, cause);
    if (message.type != MessageType::snap || !message.snapshot || message.term < m_role.term()) return;
    const raft::SnapshotMetadata& snapshot = message.snapshot->metadata;
    if (snapshot.index > m_log.commitIndex()) {
        m_output.add(telemetry::SnapshotProgress{telemetry::SnapshotPhase::receiving, snapshot.index, snapshot.term,
                                                 message.from},
                     {Source::wire, cause});
    }
}

}  // namespace raftarium::evidence
