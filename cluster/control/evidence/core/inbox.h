// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Inbox remembers the messages that were passed to a node. Delivery alone changes nothing, because the node may be
// paused or may ignore the message. When the node reacts, the Inbox finds the message that it reacted to.
#pragma once

#include "cluster/common/telemetry/ids.h"
#include "cluster/server/raft/message.h"

#include <deque>
#include <map>
#include <optional>
#include <utility>

namespace raftarium::evidence {

struct Received {
    raft::MessageType type = raft::MessageType::hup;
    raft::NodeId from = 0;
    raft::Term term = 0, logTerm = 0;
    raft::Index index = 0, lastIndex = 0, commit = 0;  // `lastIndex` is that of the last entry, or `index`
    telemetry::Cause cause{};

    bool isFromLeader() const;
};

// Each lookup may fail, because the observer can learn of a delivery late or never.
class Inbox {
public:
    void add(const raft::Message& message, const telemetry::MessageKey& key);

    // Returns the message that most likely moved the node to `term`, where it voted for `vote` or for nobody.
    const Received* termCause(raft::Term term, raft::NodeId vote) const;
    const Received* latest(raft::MessageType type, raft::NodeId from) const;
    const Received* latestInTerm(raft::MessageType type, raft::Term term) const;
    const Received* appendWithEntry(raft::Index index) const;
    // Returns the MsgApp that this MsgAppResp responds to, and forgets it and all earlier ones.
    std::optional<Received> takeAppend(const raft::Message& response);

private:
    std::deque<Received> m_appends;
    std::map<std::pair<raft::MessageType, raft::NodeId>, Received> m_latest;
    std::map<raft::Term, Received> m_termCauses;
};

inline telemetry::Cause causeOf(const Received* message) { return message ? message->cause : telemetry::Cause(); }

}  // namespace raftarium::evidence
