// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A proxy sees only the connections that others open to its own member. Notes tell it about the rest of the member's
// traffic. Each proxy listens on a Unix socket in the cluster's notes directory, and the other proxies and our own
// nodes connect to it.
//
// On the wire, a note is its length (8 bytes, big-endian), its numbers as varints, and a raftpb.Message.
#pragma once

#include "cluster/common/telemetry/ids.h"
#include "cluster/server/raft/message.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::rpc {

// What a fault gate has decided about one message. A message that is delayed or held gets several verdicts.
struct Verdict {
    telemetry::MessageKey key;
    std::uint32_t copies = 0;  // how many copies to deliver now
    bool last = true;          // false while the gate still holds a copy
};
using OnVerdict = std::function<void(const Verdict&)>;

enum class NoteKind : std::uint8_t {
    delivered,  // The message is being written to a stream that your member reads.
    submitted,  // Your member sent this message in a request of its own. Apply your faults and send a verdict.
    verdict,    // This is the response to a submitted message, on the same connection.
};

struct Note {
    NoteKind kind = NoteKind::delivered;
    std::uint64_t ticket = 0;  // pairs verdicts with a submitted message
    std::uint64_t bytes = 0;   // the encoded size of a delivered message, including its payloads
    Verdict verdict;           // its key is set in all kinds; counter 0 asks for a new key
    raft::Message message;
};

void encodeNote(const Note& note, std::string& out);
// `body` is a note without its length. Returns nothing if it is malformed.
std::optional<Note> decodeNote(std::string_view body);

// Returns a copy in which the entries and the snapshot have no data.
raft::Message withoutPayloads(const raft::Message& message);
std::string noteSocketPath(const std::string& directory, telemetry::NodeId member);

}  // namespace raftarium::rpc
