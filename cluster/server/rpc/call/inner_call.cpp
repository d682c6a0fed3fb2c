// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/call/inner_call.h"

#include <utility>

namespace raftarium::rpc {

// --- Unary ---------------------------------------------------------------------------------------------------------

void InnerCall::start(EdgeThread& edge, const MethodTable& table, const Method& method, std::string request,
                      CallInfo caller, UnaryCall* outer, Done done) {
    auto* call = new InnerCall(edge);
    call->m_request = std::move(request);
    call->m_info = std::move(caller);
    call->m_info.method = &method;
    call->m_outer = outer;
    call->m_done = std::move(done);
    if (outer != nullptr) outer->whenAbandoned([call] { call->abandon(); });
    if (CallStatus refused = table.admit(method, call->m_info); !refused.ok()) return call->fail(std::move(refused));
    table.handle(*call);
}

void InnerCall::deliver(const CallStatus& status, Payload&& response) {
    if (m_outer != nullptr) m_outer->whenAbandoned([] {});
    const Done done = std::move(m_done);
    const CallStatus outcome = status;
    delete this;
    done(outcome, std::move(response));
}

// --- Streams -------------------------------------------------------------------------------------------------------

struct InnerStream::PendingStep {
    InnerStream* stream = nullptr;
};

InnerStream::InnerStream(EdgeThread& edge, const MethodTable& table, const Method& method, CallInfo caller,
                         Client& client)
    : m_edge(edge), m_client(client) {
    caller.method = &method;
    if (CallStatus refused = table.admit(method, caller); !refused.ok()) {
        finish(std::move(refused));
        return;
    }
    if (CallStatus opened = runGuarded([&] { m_call = method.open().release(); }); !opened.ok()) {
        finish(std::move(opened));
        return;
    }
    m_call->begin(*this, m_edge, std::move(caller));
}

InnerStream::~InnerStream() {
    if (m_pendingStep) m_pendingStep->stream = nullptr;
    if (StreamCall* call = std::exchange(m_call, nullptr)) call->end();
}

void InnerStream::send(std::string message) {
    m_toCall.push_back(std::move(message));
    scheduleStep();
}

void InnerStream::halfClose() {
    m_halfClosed = true;
    scheduleStep();
}

void InnerStream::next() {
    m_awaitingNext = false;
    scheduleStep();
}

void InnerStream::read() {
    m_reading = true;
    scheduleStep();
}

void InnerStream::write(Payload message) {
    m_toClient = std::move(message);
    scheduleStep();
}

void InnerStream::finish(CallStatus status) {
    m_status = std::move(status);
    scheduleStep();
}

void InnerStream::scheduleStep() {
    if (m_pendingStep) return;
    m_pendingStep = std::make_shared<PendingStep>(PendingStep{this});
    m_edge.post([pending = m_pendingStep] {
        if (pending->stream == nullptr) return;
        pending->stream->m_pendingStep = nullptr;
        pending->stream->step();
    });
}

// Makes one delivery per step, because the callee may destroy the stream.
void InnerStream::step() {
    if (m_call != nullptr && m_reading && !m_status && (!m_toCall.empty() || m_halfClosed)) {
        m_reading = false;
        scheduleStep();
        if (m_toCall.empty()) return m_call->deliverHalfClose();
        const std::string message = std::move(m_toCall.front());
        m_toCall.pop_front();
        if (m_toCall.empty()) m_client.allRead();
        return m_call->deliverMessage(message);
    }
    if (m_toClient && !m_awaitingNext) {
        m_awaitingNext = true;
        Payload message = std::move(*m_toClient);
        m_toClient.reset();
        scheduleStep();
        if (m_call != nullptr) m_call->deliverWritten();
        return m_client.received(std::move(message));
    }
    if (!m_status || m_toClient || m_awaitingNext) return;
    const CallStatus status = std::exchange(m_status, std::nullopt).value_or(CallStatus());
    if (StreamCall* call = std::exchange(m_call, nullptr)) call->end();
    m_client.ended(status);
}

}  // namespace raftarium::rpc
