// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/notes/note.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/wire/message_codec.h"

#include <array>
#include <utility>

namespace raftarium::rpc {
namespace {

using NoteNumbers = std::array<std::uint64_t, 8>;
constexpr std::uint64_t kMaxVerdictCopies = 16;

}  // namespace

void encodeNote(const Note& note, std::string& out) {
    const telemetry::MessageKey& key = note.verdict.key;
    std::string numbers;
    for (const std::uint64_t number :
         NoteNumbers{static_cast<std::uint64_t>(note.kind), note.ticket, note.bytes, key.sender, key.incarnation,
                     key.counter, note.verdict.copies, note.verdict.last ? 1U : 0U})
        base::putVarint(numbers, number);
    base::putFixed64Be(out, numbers.size() + wire::encodedMessageSize(note.message));
    out += numbers;
    wire::encodeMessage(note.message, out);
}

std::optional<Note> decodeNote(std::string_view body) {
    NoteNumbers numbers{};
    for (std::uint64_t& number : numbers) {
        const auto read = base::readVarint(body);
        if (!read) return std::nullopt;
        number = *read;
    }
    const auto [kind, ticket, bytes, sender, incarnation, counter, copies, last] = numbers;
    auto message = wire::decodeMessage(body);
    if (!message || kind > static_cast<std::uint64_t>(NoteKind::verdict) || copies > kMaxVerdictCopies)
        return std::nullopt;
    const Verdict verdict{{sender, incarnation, counter}, static_cast<std::uint32_t>(copies), last != 0};
    return Note{static_cast<NoteKind>(kind), ticket, bytes, verdict, std::move(*message)};
}

raft::Message withoutPayloads(const raft::Message& message) {
    raft::Message out = message;
    for (raft::Entry& entry : out.entries) entry.data = {};
    if (out.snapshot) out.snapshot = std::make_shared<const raft::Snapshot>(raft::Snapshot{{}, out.snapshot->metadata});
    return out;
}

std::string noteSocketPath(const std::string& directory, telemetry::NodeId member) {
    return directory + "/" + base::hexId(member) + ".notes";
}

}  // namespace raftarium::rpc
