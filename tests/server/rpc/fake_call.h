// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Calls that no network carries: services are driven through the method table as an edge drives them, on a real edge
// thread. Functions are for the test's thread, unless they say otherwise; what waits gives up after a minute.
#pragma once

#include "cluster/server/rpc/call/method_table.h"

#include <atomic>
#include <condition_variable>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

namespace raftarium::test {

struct Outcome {
    rpc::CallStatus status;
    std::string response;
};

class FakeCall final : public rpc::UnaryCall {
public:
    FakeCall(rpc::EdgeThread& edge, std::string request, rpc::CallInfo info = {});
    // The gate, then the handler. Returns when the handler has.
    void start(const rpc::MethodTable& table, const std::string& path);
    void abandon() {
        m_edge.runAndWait([this] { UnaryCall::abandon(); });
    }
    // As a client that does not read: what it asks for next waits. Then it reads again.
    void fallBehind() { m_behind = true; }
    void catchUp();
    Outcome outcome();  // waits for it
    bool answered() const;

private:
    void deliver(const rpc::CallStatus& status, rpc::Payload&& response) override;
    bool mayContinue() override {
        m_waits = m_behind;
        return !m_behind;
    }

    std::atomic<bool> m_behind{false};
    bool m_waits = false;  // edge thread
    mutable std::mutex m_mutex;
    std::condition_variable m_changed;
    std::optional<Outcome> m_outcome;
};

// A client's end of a stream, and its transport.
class FakeStream final : public rpc::StreamTransport {
public:
    // The gate, then the stream.
    FakeStream(rpc::EdgeThread& edge, const rpc::MethodTable& table, const std::string& path, rpc::CallInfo info = {});
    ~FakeStream() override;  // cancels the call if it has not ended

    void send(std::string message);
    void halfClose();
    void cancel();  // returns when the call has been told
    // While it is held, the transport takes one message and no more, as for a client that does not read.
    void hold(bool held);

    std::optional<std::string> next();  // the next message to the client; none: the call has ended
    rpc::CallStatus status();           // waits for the end
    std::size_t waiting() const;        // messages that next() would return at once
    void eachOpen(const std::function<void(rpc::StreamCall&)>& work);  // edge thread: this call, if it is open

private:
    void sendHeaders() override {}
    void read() override;
    void write(rpc::Payload message) override;
    void finish(rpc::CallStatus status) override;

    // Edge thread.
    void give();
    void tellWritten();
    void end(rpc::CallStatus status);

    rpc::EdgeThread& m_edge;
    // Edge thread.
    rpc::StreamCall* m_call = nullptr;
    std::deque<std::string> m_toServer;
    bool m_halfClosed = false;
    bool m_reading = false;
    bool m_held = false;
    bool m_writing = false;
    std::optional<rpc::CallStatus> m_lastStatus;  // after the write in progress

    mutable std::mutex m_mutex;
    std::condition_variable m_changed;
    std::deque<std::string> m_toClient;
    std::optional<rpc::CallStatus> m_status;
};

// An edge thread and a table; the services are the test's.
struct FakeEdge {
    FakeEdge() { edge.start(); }
    ~FakeEdge() { edge.stop(); }
    Outcome call(const std::string& path, std::string request, rpc::CallInfo info = {});

    rpc::EdgeThread edge{"edge"};
    rpc::MethodTable table;
};

}  // namespace raftarium::test

namespace raftarium::rpc {
inline bool operator==(const CallStatus& a, const CallStatus& b) { return a.code == b.code && a.text == b.text; }
}  // namespace raftarium::rpc
