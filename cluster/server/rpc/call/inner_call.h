// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These classes let a member call its own methods on behalf of a client, to serve a lock, an election or a JSON
// request. The calls pass the same admission and permission checks as the client's own would. Edge thread only.
#pragma once

#include "cluster/server/rpc/call/call.h"
#include "cluster/server/rpc/call/method_table.h"

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::rpc {

// A unary call. It deletes itself once it has been answered.
class InnerCall final : public UnaryCall {
public:
    // Called once, possibly before start() returns.
    using Done = std::function<void(const CallStatus& status, Payload&& response)>;
    // `caller` identifies the client; its method is replaced. If `outer` is not null, this call is abandoned together
    // with it, and replaces the work of its whenAbandoned(). It must not be answered before this call.
    static void start(EdgeThread& edge, const MethodTable& table, const Method& method, std::string request,
                      CallInfo caller, UnaryCall* outer, Done done);

private:
    explicit InnerCall(EdgeThread& edge) : UnaryCall(edge) {}
    ~InnerCall() override = default;
    void deliver(const CallStatus& status, Payload&& response) override;

    UnaryCall* m_outer = nullptr;
    Done m_done;
};

// A streaming call. After each message, its client must call next() to receive another message or the final status.
class InnerStream final : public StreamTransport {
public:
    class Client {
    public:
        virtual ~Client() = default;
        // Neither function is called from within a call to the stream, and either may destroy the stream.
        virtual void received(Payload message) = 0;
        virtual void ended(const CallStatus& status) = 0;
        // The call has read every message that was sent so far. This function must not destroy the stream.
        virtual void allRead() {}
    };
    InnerStream(EdgeThread& edge, const MethodTable& table, const Method& method, CallInfo caller, Client& client);
    ~InnerStream() override;  // cancels the call if it is still running

    void send(std::string message);
    void halfClose();  // no more messages will be sent
    void next();       // call this after received()
    bool hasUnread() const { return !m_toCall.empty(); }

private:
    struct PendingStep;
    void sendHeaders() override {}
    void read() override;
    void write(Payload message) override;
    void finish(CallStatus status) override;
    void scheduleStep();  // posts step() to the edge thread
    void step();

    EdgeThread& m_edge;
    Client& m_client;
    StreamCall* m_call = nullptr;                // owns itself once it has ended
    std::shared_ptr<PendingStep> m_pendingStep;  // detached if the stream is destroyed before it runs
    std::deque<std::string> m_toCall;
    std::optional<Payload> m_toClient;
    std::optional<CallStatus> m_status;  // the final status, delivered after the last message
    bool m_reading = false;              // the call is waiting for a message
    bool m_halfClosed = false;
    bool m_awaitingNext = false;  // the client has received a message and has not called next() yet
};

}  // namespace raftarium::rpc
