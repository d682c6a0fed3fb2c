// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The streams of another member, and its responses. What is heard must not depend on how the bytes arrive, and messages
// that were accepted are heard again when they are written anew.

#include "cluster/server/rpc/edge/http1_response.h"
#include "cluster/server/rpc/peers/stream_frames.h"
#include "cluster/server/wire/message_codec.h"
#include "tests/fuzz/fuzz_target.h"

#include <algorithm>
#include <vector>

using namespace raftarium;
using rpc::StreamKind;

namespace {

constexpr std::size_t kMaxFuzzedBytes = 16 << 10;

struct HeardFrames {
    std::vector<std::string> messages;  // encoded, each with its counter
    std::string written;                // all of them, as a stream
    std::string fault;
};

HeardFrames hear(StreamKind kind, bool counters, std::string_view input, std::size_t piece) {
    HeardFrames out;
    rpc::FrameWriter writer(kind, counters);
    rpc::FrameReader reader(kind, counters, 2, 1, [&](raft::Message&& message, std::uint64_t counter) {
        out.messages.push_back(std::to_string(counter) + ' ');
        wire::encodeMessage(message, out.messages.back());
        writer.add(message, counter, out.written);
    });
    while (!input.empty() && reader.receive(input.substr(0, piece))) input.remove_prefix(std::min(piece, input.size()));
    out.fault = reader.fault();
    return out;
}

void checkFrames(StreamKind kind, bool counters, std::string_view input) {
    const HeardFrames slow = hear(kind, counters, input, 1), quick = hear(kind, counters, input, input.size() + 1);
    if (slow.messages != quick.messages || slow.fault != quick.fault)
        fuzz::finding("what is heard depends on how the bytes arrive: " + slow.fault + " / " + quick.fault);
    // The short form of an append leaves out what no append has.
    if (kind == StreamKind::messages && hear(kind, counters, quick.written, 5).messages != quick.messages)
        fuzz::finding("messages that were accepted are not heard again");
}

struct NotedResponses final : rpc::Http1ResponseReader::Sink {
    void responseBegan(const rpc::Http1ResponseHead& head) override { text += std::to_string(head.status) + '['; }
    void responseContent(std::string_view part) override { text += part; }
    void responseEnded() override { text += ']'; }
    std::string text;
};

std::string responsesIn(std::string_view input, std::size_t piece) {
    NotedResponses sink;
    rpc::Http1ResponseReader reader(sink);
    while (!input.empty() && reader.receive(input.substr(0, piece))) input.remove_prefix(std::min(piece, input.size()));
    return sink.text;
}

}  // namespace

std::vector<std::string> fuzz::seeds() {
    raft::Message append;
    append.type = raft::MessageType::app;
    append.from = 2;
    append.to = 1;
    append.term = append.logTerm = 3;
    append.index = 10;
    raft::Entry entry;
    entry.term = 3;
    entry.index = 11;
    entry.data = base::Bytes(std::string("data"));
    append.entries = {entry};
    std::vector<std::string> out;
    for (const StreamKind kind : {StreamKind::messages, StreamKind::appends}) {
        rpc::FrameWriter writer(kind, false);
        std::string& bytes = out.emplace_back();
        writer.add(append, 0, bytes);
        writer.addSign(bytes);
        raft::Message next = append;
        next.index = next.entries[0].index++;
        writer.add(next, 0, bytes);
    }
    out.emplace_back(
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n0\r\n\r\nHTTP/1.1 204 No\r\n\r\n");
    out.emplace_back("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.0 404 Not Found\r\nContent-Length: 2\r\n\r\nno");
    return out;
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    if (size > kMaxFuzzedBytes) return 0;
    const std::string_view input(reinterpret_cast<const char*>(data), size);
    for (const bool counters : {false, true}) {
        checkFrames(StreamKind::messages, counters, input);
        checkFrames(StreamKind::appends, counters, input);
    }
    if (responsesIn(input, 1) != responsesIn(input, size + 1))
        fuzz::finding("the responses depend on how the bytes arrive");
    return 0;
}
