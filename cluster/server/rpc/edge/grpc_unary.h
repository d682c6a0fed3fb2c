// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A unary gRPC call on a stream of HTTP/2. The handler starts when the message is complete. Edge thread only, but for
// what call.h says.
#pragma once

#include "cluster/server/rpc/edge/grpc_framing.h"
#include "cluster/server/rpc/edge/grpc_response.h"
#include "cluster/server/rpc/edge/http2_session.h"

#include <atomic>
#include <memory>
#include <vector>

namespace raftarium::rpc {

class GrpcUnary;

// Call objects are used again. It must outlive all calls: see live().
class GrpcUnaryPool {
public:
    GrpcUnaryPool() = default;
    ~GrpcUnaryPool();
    GrpcUnaryPool(const GrpcUnaryPool&) = delete;
    GrpcUnaryPool& operator=(const GrpcUnaryPool&) = delete;

    GrpcUnary& take(const EdgeContext& context);
    // Calls whose handler has not ended, or whose stream is open. Any thread.
    int live() const { return m_live.load(std::memory_order_acquire); }

private:
    friend class GrpcUnary;
    void giveBack(GrpcUnary& call);

    std::size_t m_owedBytes = 0;  // of responses that clients have not taken
    std::vector<GrpcUnary*> m_idle;
    std::atomic<int> m_live{0};
};

class GrpcUnary final : public UnaryCall, public Http2Stream {
public:
    void begin(CallInfo&& info, bool wantsReceipt = false);

    void data(std::string_view bytes) override;
    void inputEnded() override;
    Produced produce(char* out, std::size_t length) override;
    void attended() override;  // it may be handled now
    void closed(Http2Session& session) override;

protected:
    void deliver(const CallStatus& status, Payload&& response) override;
    bool mayContinue() override;

private:
    friend class GrpcUnaryPool;
    GrpcUnary(const EdgeContext& context, GrpcUnaryPool& pool);
    ~GrpcUnary() override = default;
    void dispatch();
    void end(const CallStatus& status, Payload&& response);
    bool owedTooMuch();
    void owe(std::size_t bytes);
    void taken(Http2Session& session);
    void giveBack();

    const EdgeContext m_context;
    GrpcUnaryPool& m_pool;
    base::Nanoseconds m_began = 0;
    MessageReader m_reader;
    MessageWriter m_writer;
    EdgeTimer m_deadline;
    std::shared_ptr<Http2Session::Abandoned> m_countedAbandoned;  // of the connection, once it counts this call
    std::size_t m_owedBytes = 0;                                  // of the response, that the client has not taken
    bool m_waiting = false;   // for the client to take responses, then its handler goes on
    bool m_handling = false;  // the handler has not ended the call
    bool m_ended = false;     // the outcome is known to the client
    bool m_wantsReceipt = false, m_sentReceipt = false;
    CallStatus m_trailers;  // a failure that follows a receipt
};

}  // namespace raftarium::rpc
