// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Calls of the method table that this member makes itself, for a client who asked for something that is made of them: a
// lock, a leadership, a request in JSON. They pass the same gate and the same checks as if the client had made them.
// Edge thread only.
#pragma once

#include "cluster/rpc/call/call.h"
#include "cluster/rpc/call/method_table.h"

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::rpc {

// One unary call. It deletes itself when it has been answered.
class InnerCall final : public UnaryCall {
public:
    // Once; perhaps before start() returns.
    using Done = std::function<void(const CallStatus& status, Payload&& response)>;
    // `caller`: of the client; its method is replaced.
    static void start(EdgeThread& edge, const MethodTable& table, const Method& method, std::string request,
                      CallInfo caller, Done done);

private:
    explicit InnerCall(EdgeThread& edge) : UnaryCall(edge) {}
    ~InnerCall() override = default;
    void deliver(const CallStatus& status, Payload&& response) override;

    Done m_done;
};

// One stream. Its client is told of one message, and of the next one, or the end, after it has asked for it.
class InnerStream final : public StreamTransport {
public:
    class Client {
    public:
        virtual ~Client() = default;
        // Neither is called from within a function of the stream. Either may destroy the stream.
        virtual void received(Payload message) = 0;
        virtual void ended(const CallStatus& status) = 0;
        // The call has read every message that was sent so far. This function must not destroy the stream.
        virtual void allRead() {}
    };
    InnerStream(EdgeThread& edge, const MethodTable& table, const Method& method, CallInfo caller, Client& client);
    ~InnerStream() override;  // cancels the call if it has not ended

    void send(std::string message);
    void halfClose();  // nothing more is sent
    void next();       // after received()
    bool hasUnread() const { return !m_toCall.empty(); }

private:
    struct Turn;
    void sendHeaders() override {}
    void read() override;
    void write(Payload message) override;
    void finish(CallStatus status) override;
    void look();  // soon
    void step();

    EdgeThread& m_edge;
    Client& m_client;
    StreamCall* m_call = nullptr;  // owns itself, from its end on
    std::shared_ptr<Turn> m_turn;  // posted; forgets a stream that is destroyed before it runs
    std::deque<std::string> m_toCall;
    std::optional<Payload> m_toClient;
    std::optional<CallStatus> m_status;  // of the call's end, after the message
    bool m_reading = false;              // the call waits for a message
    bool m_halfClosed = false;
    bool m_given = false;  // the client has the last message, and has not asked for the next one
};

}  // namespace raftarium::rpc
