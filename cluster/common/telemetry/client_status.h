// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A ClientStatus is what one of the app's named clients knows about its latest request. The client reports it, not a
// node, so it also covers requests that never arrived and members that run etcd. The enums match trace.proto.
#pragma once

#include "cluster/common/telemetry/ids.h"
#include "cluster/common/telemetry/operation.h"

#include <optional>
#include <string>
#include <vector>

namespace raftarium::telemetry {

enum class ClientVerb : std::uint8_t {
    other,
    write,  // any operation that becomes a log entry
    read,
    watch,
    renew,   // the operation has only the lease
    fill,    // the operation's key is a prefix, and its number counts the keys
    backup,  // the operation's name is the file
    // The operation has the lock's key and the client's lease, and its number is the TTL. While the client waits, the
    // result is the key with its holder's name. Afterward, the revision is the one at which the client got the lock,
    // and the phase is that of the latest renewal.
    lock,
};

enum class ClientPhase : std::uint8_t {
    gone,  // the client was removed
    waiting,
    answered,  // for a watch: it is established
    rejected,
    notSent,  // the client could not connect
    timedOut,
    disconnected,
};

// Classifies an error of etcd's API by its text. Only an error that proves that the request had no effect counts as a
// rejection. Returns nothing for any other text.
std::optional<ClientPhase> phaseAfterError(std::string_view text);

enum class EntryFate : std::uint8_t {
    open,
    committed,
    superseded,  // it can no longer commit, but the leader that appended it still has it
    overwritten,
};

// The client cannot know these facts. The observer derives them from the nodes' events.
struct ClientFindings {
    std::uint64_t requestId = 0;
    std::uint64_t entryIndex = 0, entryTerm = 0;  // 0 if no entry was seen
    NodeId appendedBy = 0;
    EntryFate fate = EntryFate::open;
    std::int64_t keyRevision = 0;  // of the newest change to the key that was seen before a read was sent
    friend bool operator==(const ClientFindings&, const ClientFindings&) = default;
};

inline constexpr std::size_t kClientResultsMax = 3;

struct ClientStatus {
    std::string name;
    NodeId node = 0;    // 0 if the client did not choose a node
    TimeNs sentNs = 0;  // identifies the request
    TimeNs changedNs = 0;
    ClientVerb verb = ClientVerb::other;
    Operation operation;
    bool serializable = false;
    ClientPhase phase = ClientPhase::waiting;
    std::int64_t revision = 0;  // of the store, in the response
    // The key that a read found, or a watch's latest events in order. Each is a put or a delete with its revision.
    std::vector<BasicOperation> results;
    std::int64_t count = 0;  // a watch's events, a renewed lease's TTL in seconds, or a backup's bytes
    std::string error;
    ClientFindings findings;

    // The request may or may not have taken effect.
    bool isUnanswered() const { return phase == ClientPhase::timedOut || phase == ClientPhase::disconnected; }
    // The client got the lock and has not learned of losing it. Its lease may have expired all the same.
    bool actsAsLockHolder() const { return verb == ClientVerb::lock && revision > 0 && phase != ClientPhase::rejected; }
    // The key had changed again before this read was sent.
    bool isStale() const {
        return verb == ClientVerb::read && phase == ClientPhase::answered && operation.revision == 0 &&
               findings.keyRevision > revision;
    }
    friend bool operator==(const ClientStatus&, const ClientStatus&) = default;
};

}  // namespace raftarium::telemetry
