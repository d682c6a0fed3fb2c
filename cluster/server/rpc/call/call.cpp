// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/call/call.h"

#include "cluster/server/rpc/call/handler_guard.h"
#include "cluster/server/wire/go_messages.h"

namespace raftarium::rpc {

// --- Unary ---------------------------------------------------------------------------------------------------------

bool UnaryCall::parse(google::protobuf::Message& message) {
    if (wire::parse(m_request, message)) return true;
    fail(malformedMessage());
    return false;
}

// Defined here because it needs the complete UnaryCall, and including call.h in handler_guard.cpp would form a cycle.
void UnaryGuard::fail(CallStatus status) {
    if (m_call != nullptr) m_call->fail(std::move(status));
}

void UnaryCall::reply(Payload response) {
    UnaryGuard::release(*this);
    if (m_edge.onThread()) {
        m_whenAbandoned = nullptr;
        notifyEnd({});
        return deliver({}, std::move(response));
    }
    m_response = std::move(response);
    m_edge.post(*this);
}

void UnaryCall::fail(CallStatus status) {
    m_status = std::move(status);
    end();
}

void UnaryCall::end() {
    UnaryGuard::release(*this);
    if (m_edge.onThread()) {
        run();
    } else {
        m_edge.post(*this);
    }
}

void UnaryCall::resume(std::function<void(UnaryCall&)> work) {
    UnaryGuard::release(*this);
    m_work = std::move(work);
    m_edge.post(*this);
}

void UnaryCall::whenAbandoned(std::function<void()> work) {
    if (abandoned()) return work();
    m_whenAbandoned = std::move(work);
}

void UnaryCall::abandon() {
    m_abandoned.store(true, std::memory_order_relaxed);
    notifyEnd(clientLeft());
    if (const auto work = std::exchange(m_whenAbandoned, nullptr)) work();
}

bool UnaryCall::keepsUp(std::function<void(UnaryCall&)> work) {
    m_work = std::move(work);
    if (!mayContinue()) return false;
    m_work = nullptr;
    return true;
}

void UnaryCall::continueNow() {
    const auto work = std::exchange(m_work, nullptr);
    UnaryGuard::run(*this, [&] { work(*this); });
}

void UnaryCall::run() {
    if (m_work) {
        if (mayContinue()) continueNow();
        return;
    }
    m_whenAbandoned = nullptr;
    // The object may be in use for the next call before deliver() returns.
    const CallStatus status = std::exchange(m_status, {});
    notifyEnd(status);
    deliver(status, std::exchange(m_response, {}));
}

// --- Streams -------------------------------------------------------------------------------------------------------

void StreamCall::begin(StreamTransport& transport, EdgeThread& edge, CallInfo info) {
    m_transport = &transport;
    m_edge = &edge;
    m_info = std::move(info);
    guarded([this] { opened(); });
}

void StreamCall::deliverMessage(std::string_view message) {
    if (!m_finished) guarded([&] { received(message); });
}

void StreamCall::deliverHalfClose() {
    if (!m_finished) guarded([this] { halfClosed(); });
}

void StreamCall::deliverWritten() {
    m_writing = false;
    if (!m_finished) guarded([this] { written(); });
}

void StreamCall::end() {
    m_transport = nullptr;
    m_finished = true;
    m_writing = false;
    cancelled();
    release();
}

void StreamCall::sendHeaders() {
    if (m_transport != nullptr) m_transport->sendHeaders();
}

void StreamCall::read() {
    if (m_transport != nullptr && !m_finished) m_transport->read();
}

void StreamCall::write(Payload message) {
    if (m_transport == nullptr || m_finished) return;
    m_writing = true;
    m_transport->write(std::move(message));
}

void StreamCall::finish(CallStatus status) {
    if (std::exchange(m_finished, true) || m_transport == nullptr) return;
    m_transport->finish(std::move(status));
}

}  // namespace raftarium::rpc
