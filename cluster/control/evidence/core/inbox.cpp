// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/evidence/core/inbox.h"

#include <algorithm>

namespace raftarium::evidence {

bool Received::isFromLeader() const {
    return type == raft::MessageType::app || type == raft::MessageType::heartbeat || type == raft::MessageType::snap;
}

void Inbox::add(const raft::Message& message, const telemetry::MessageKey& key) {
    constexpr std::size_t kAppendsMax = 1024, kLatestMax = 1024, kTermsMax = 16;
    const Received received{message.type,   message.from,
                            message.term,   message.logTerm,
                            message.index,  message.index + message.entries.size(),
                            message.commit, telemetry::Cause::ofMessage(key)};
    if (m_latest.size() >= kLatestMax) m_latest.clear();
    m_latest[{message.type, message.from}] = received;
    if (message.type == raft::MessageType::app) m_appends.push_back(received);
    if (m_appends.size() > kAppendsMax) m_appends.pop_front();

    // A pre-vote request and a granted pre-vote carry a future term, which does not move the receiver.
    const bool movesTerm = message.type != raft::MessageType::preVote &&
                           (message.type != raft::MessageType::preVoteResp || message.reject);
    if (!movesTerm || message.term == 0) return;
    // A node that hears from its leader ignores vote requests, so a later message is the likelier cause.
    const auto [known, isFirst] = m_termCauses.try_emplace(message.term, received);
    if (!isFirst && known->second.type == raft::MessageType::vote) known->second = received;
    if (m_termCauses.size() > kTermsMax) m_termCauses.erase(m_termCauses.begin());
}

const Received* Inbox::termCause(raft::Term term, raft::NodeId vote) const {
    if (vote != raft::kNone) {
        const Received* request = latest(raft::MessageType::vote, vote);
        return request && request->term == term ? request : nullptr;
    }
    const auto found = m_termCauses.find(term);
    return found == m_termCauses.end() ? nullptr : &found->second;
}

const Received* Inbox::latest(raft::MessageType type, raft::NodeId from) const {
    const auto found = m_latest.find({type, from});
    return found == m_latest.end() ? nullptr : &found->second;
}

const Received* Inbox::latestInTerm(raft::MessageType type, raft::Term term) const {
    for (auto each = m_latest.lower_bound({type, 0}); each != m_latest.end() && each->first.first == type; ++each)
        if (each->second.term == term) return &each->second;
    return nullptr;
}

const Received* Inbox::appendWithEntry(raft::Index index) const {
    const auto found = std::find_if(m_appends.rbegin(), m_appends.rend(), [index](const Received& append) {
        return append.index < index && index <= append.lastIndex;
    });
    return found == m_appends.rend() ? nullptr : &*found;
}

std::optional<Received> Inbox::takeAppend(const raft::Message& response) {
    const auto found = std::ranges::find_if(m_appends, [&response](const Received& append) {
        return append.term == response.term && (response.reject ? append.index : append.lastIndex) == response.index;
    });
    if (found == m_appends.end()) return std::nullopt;
    const Received append = *found;
    m_appends.erase(m_appends.begin(), found + 1);
    return append;
}

}  // namespace raftarium::evidence
