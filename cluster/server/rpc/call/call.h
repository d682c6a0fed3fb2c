// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Calls as handlers see them, whatever speaks the wire (gRPC over HTTP/2, or JSON over any HTTP). A handler decides
// how to read a request and write a response, so that frequent requests are read in place and forwarded without
// building messages. Handlers run on the edge thread (edge/edge_thread.h).
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/server/rpc/call/call_status.h"
#include "cluster/server/rpc/call/handler_guard.h"
#include "cluster/server/rpc/call/payload.h"
#include "cluster/server/rpc/edge/edge_thread.h"

#include <atomic>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

namespace raftarium::rpc {

struct Method;

// Who is at the other end of a connection. It lives as long as any of its calls.
struct PeerInfo {
    std::string address;     // "127.0.0.1:40000", "[::1]:40000"; "@" for a unix socket
    bool tls = false;        // the connection is encrypted
    std::string commonName;  // of the client's certificate, if it was verified; else empty
};

// What a call brings besides its messages.
struct CallInfo {
    const Method* method = nullptr;
    std::shared_ptr<const PeerInfo> peer;
    std::string token;  // metadata "token", else "authorization"
    std::string clientApiVersion;
    bool hasLeader = false;    // metadata "hasleader: true": the caller wants no answer from a member without leader
    bool background = false;   // the app makes this call for its own panels (telemetry/app_watch.h)
    std::uint64_t appKey = 0;  // a named client's number for this call, or else 0
    base::Nanoseconds deadline = 0;  // on the monotonic clock; 0 = none

    bool isFromOtherProgram() const { return !background && appKey == 0; }
};

inline CallStatus clientLeft() { return {StatusCode::cancelled, "context canceled"}; }

// One unary call. The handler calls reply() or fail() exactly once, at once or later, on any thread. The object lives
// until then, also when the client has left meanwhile.
class UnaryCall : Task {
public:
    // For handlers that go on later: when they were asked, if they noted it.
    base::Nanoseconds askedNs = 0;

    std::string_view request() const { return m_request; }
    const CallInfo& info() const { return m_info; }
    // The client has left, or its deadline has passed: the answer will not be sent. Any thread.
    bool abandoned() const { return m_abandoned.load(std::memory_order_relaxed); }
    // `work` runs if that happens before the answer, on the edge thread; for handlers that would wait on. The call is
    // still to be answered. Edge thread.
    void whenAbandoned(std::function<void()> work);
    // `observer` gets the outcome once, on the edge thread, as soon as the call is answered or abandoned.
    void whenEnded(std::function<void(const CallStatus&)> observer) { m_whenEnded = std::move(observer); }
    // Fails the call and returns false if the request does not parse.
    bool parse(google::protobuf::Message& message);

    void reply(Payload response);
    void reply(const google::protobuf::MessageLite& message) { reply(encode(message)); }
    void fail(CallStatus status);
    void fail(const base::Error& error) { fail(toStatus(error)); }
    // Runs `work` on the edge thread, for handlers that continue there after another thread has answered.
    void resume(std::function<void(UnaryCall&)> work);
    // Before a handler reads a large answer, on the edge thread. False: the client has not taken what it was sent
    // before, and `work` runs when it has, or has left.
    bool keepsUp(std::function<void(UnaryCall&)> work);

protected:
    explicit UnaryCall(EdgeThread& edge) : m_edge(edge) {}
    ~UnaryCall() override = default;
    // Edge thread, once for each call: the outcome is known. The object is the transport's again.
    virtual void deliver(const CallStatus& status, Payload&& response) = 0;
    // Edge thread: may the work of resume() run now? If not, the transport calls continueNow() later, in any case.
    virtual bool mayContinue() { return true; }
    void continueNow();
    // Edge thread, for the transport.
    void abandon();

    EdgeThread& m_edge;
    std::string m_request;
    CallInfo m_info;
    std::atomic<bool> m_abandoned{false};

private:
    void run() override;
    void end();
    void notifyEnd(const CallStatus& status) {
        if (m_whenEnded) std::exchange(m_whenEnded, nullptr)(status);
    }

    CallStatus m_status;
    Payload m_response;
    std::function<void(UnaryCall&)> m_work;
    std::function<void()> m_whenAbandoned;
    std::function<void(const CallStatus&)> m_whenEnded;
};

// What carries a StreamCall. Edge thread only.
class StreamTransport {
public:
    virtual ~StreamTransport() = default;
    virtual void sendHeaders() = 0;
    virtual void read() = 0;                     // the next message, or the end, may be given to the call
    virtual void write(Payload message) = 0;     // one at a time; StreamCall::written() follows
    virtual void finish(CallStatus status) = 0;  // after the write in progress
};

// One streaming call. The transport owns the object from the client's opening until release(). All functions run on the
// edge thread. No virtual function is called from within a call of read(), write() or finish().
class StreamCall {
public:
    virtual ~StreamCall() = default;

    // --- For the transport ---
    void begin(StreamTransport& transport, EdgeThread& edge, CallInfo info);
    void deliverMessage(std::string_view message);
    void deliverHalfClose();
    void deliverWritten();
    // The call has ended: by the client, its connection, its deadline, or finish(). Calls cancelled(), then release().
    void end();

    const CallInfo& info() const { return m_info; }
    void finish(CallStatus status);               // after the write in progress; only the first finish() counts
    bool finished() const { return m_finished; }  // by finish(), or the call has ended

protected:
    virtual void opened() = 0;                            // reading starts with read()
    virtual void received(std::string_view message) = 0;  // read() asks for the next one
    virtual void halfClosed() = 0;                        // the client will send no more
    virtual void written() = 0;                           // the last write() is done, and the next one is allowed
    virtual void cancelled() {}                           // the call has ended
    // The transport has forgotten the object. The default deletes it; a call that others still use does so later.
    virtual void release() { delete this; }

    void sendHeaders();  // at once, before the first write
    void read();
    void write(Payload message);  // one at a time
    bool writing() const { return m_writing; }
    EdgeThread& edge() { return *m_edge; }
    // Runs `work`, which must not delete the call, and finishes the call with an internal error if it throws.
    template <typename Work>
    void guarded(Work&& work) {
        if (CallStatus status = runGuarded(std::forward<Work>(work)); !status.ok()) finish(std::move(status));
    }

private:
    StreamTransport* m_transport = nullptr;
    EdgeThread* m_edge = nullptr;
    CallInfo m_info;
    bool m_writing = false;
    bool m_finished = false;
};

}  // namespace raftarium::rpc
