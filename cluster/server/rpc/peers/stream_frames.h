// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What goes over the two streams from one member to another, as in etcd. All numbers are big-endian, 8 bytes long.
//
// clang-format off
//   messages = length, raftpb.Message; a MsgHeartbeat from 0 to 0 only says that the link is alive
//   appends  = (msgappv2) one byte, then
//                0  nothing: the link is alive
//                1  count, count * (length, raftpb.Entry), commit index: an append that goes on where the last one ended
//                2  length, raftpb.Message: any other append
// clang-format on
//
// Between two members of this program each message is followed by its counter, 8 bytes: with sender and incarnation,
// which the stream's headers tell, that is its id in telemetry.
#pragma once

#include "cluster/server/raft/message.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace raftarium::rpc {

enum class StreamKind : std::uint8_t { messages, appends };

// A stream's path is followed by the ID of the member that reads it.
inline const char* streamPath(StreamKind kind) {
    return kind == StreamKind::appends ? "/raft/stream/msgapp/" : "/raft/stream/message/";
}

class FrameWriter {
public:
    // `counters`: the receiver understands them.
    FrameWriter(StreamKind kind, bool counters) : m_kind(kind), m_counters(counters) {}
    void add(const raft::Message& message, std::uint64_t counter, std::string& out);
    void addSign(std::string& out) const;  // that the link is alive

private:
    void addAppend(const raft::Message& append, std::string& out);

    StreamKind m_kind;
    bool m_counters;
    raft::Term m_term = 0;    // of the last append
    raft::Index m_index = 0;  // where it ended
};

class FrameReader {
public:
    using Each = std::function<void(raft::Message&& message, std::uint64_t counter)>;
    // A stream from member `from` to member `to`. Without counters each message gets 0.
    FrameReader(StreamKind kind, bool counters, std::uint64_t from, std::uint64_t to, Each each);

    // Bytes as they arrive. False: they are malformed (fault() says how), and nothing more is read.
    bool receive(std::string_view bytes);
    const std::string& fault() const { return m_fault; }

private:
    enum class Part : std::uint8_t { kind, count, entryLength, entry, commit, length, message, counter };
    void expect(Part part, std::size_t bytes) {
        m_part = part;
        m_needed = bytes;
    }
    void expectFrame();
    void take(std::string_view part);
    void takeKind(char kind);
    void takeEntry(std::string_view bytes);
    void takeMessage(std::string_view bytes);
    void expectLong(Part part, std::string_view length);
    void messageDone();
    void deliver(std::uint64_t counter);

    StreamKind m_kind;
    bool m_counters;
    std::uint64_t m_from;
    std::uint64_t m_to;
    Each m_each;
    std::string m_kept;  // bytes of a part that is not complete
    Part m_part = Part::kind;
    std::size_t m_needed = 0;  // bytes of the part that comes next
    raft::Message m_message;
    std::uint64_t m_entriesLeft = 0;
    raft::Term m_term = 0;
    raft::Index m_index = 0;
    std::string m_fault;
};

}  // namespace raftarium::rpc
