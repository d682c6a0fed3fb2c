// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A streaming gRPC call on a stream of HTTP/2. A message is read when the call asks for it, and the client's window is
// given back then; a message is written when the client's window lets it, and the call hears of that. So neither side
// can fill the other's memory. Edge thread only.
#pragma once

#include "cluster/server/rpc/edge/grpc_framing.h"
#include "cluster/server/rpc/edge/grpc_response.h"
#include "cluster/server/rpc/edge/http2_session.h"

#include <memory>
#include <optional>
#include <string>

namespace raftarium::rpc {

class GrpcStream;

// All streams of one edge that are open.
class GrpcStreamList {
public:
    // `work` may end the streams.
    void forEach(const std::function<void(StreamCall&)>& work) const;
    // Any thread.
    int live() const { return m_live.load(std::memory_order_acquire); }

private:
    friend class GrpcStream;
    std::vector<GrpcStream*> m_streams;
    std::atomic<int> m_live{0};
};

class GrpcStream final : public Http2Stream, public StreamTransport {
public:
    GrpcStream(const EdgeContext& context, CallInfo&& info);
    ~GrpcStream() override;

    void data(std::string_view bytes) override;
    void inputEnded() override;
    Produced produce(char* out, std::size_t length) override;
    void attended() override;
    void closed(Http2Session& session) override;

    void sendHeaders() override;
    void read() override;
    void write(Payload message) override;
    void finish(CallStatus status) override;

private:
    friend class GrpcStreamList;
    void open();
    void deliverInput();
    void end(StatusCode code);

    const EdgeContext m_context;
    CallInfo m_info;
    StreamCall* m_call = nullptr;  // owns itself, from its end on
    base::Nanoseconds m_began = 0;
    EdgeTimer m_deadline;
    std::size_t m_listed = 0;  // place in the list

    MessageReader m_reader;
    std::string m_input;  // bytes that the call has not asked for yet
    std::string m_message;
    bool m_opened = false;
    bool m_reading = false;  // the call waits for a message
    bool m_inputEnded = false;
    bool m_headersSent = false;
    bool m_writing = false;
    MessageWriter m_writer;
    std::optional<CallStatus> m_status;  // of the call's end
    bool m_counted = false;              // the end was
};

}  // namespace raftarium::rpc
