// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/server/rpc/fake_call.h"

#include "cluster/common/base/check.h"

#include <chrono>
#include <utility>

namespace raftarium::test {
namespace {

constexpr std::chrono::seconds kPatience{60};

std::string bytesOf(const rpc::Payload& payload) { return payload.tail ? payload.head + *payload.tail : payload.head; }

}  // namespace

// --- Unary ---------------------------------------------------------------------------------------------------------

FakeCall::FakeCall(rpc::EdgeThread& edge, std::string request, rpc::CallInfo info) : UnaryCall(edge) {
    m_request = std::move(request);
    m_info = std::move(info);
}

void FakeCall::start(const rpc::MethodTable& table, const std::string& path) {
    m_edge.runAndWait([&] {
        const rpc::Method* method = table.find(path);
        RAFTARIUM_CHECK_MSG(method != nullptr && method->handle, path);
        m_info.method = method;
        if (rpc::CallStatus refused = table.admit(*method, m_info); !refused.ok()) return fail(std::move(refused));
        table.handle(*this);
    });
}

void FakeCall::catchUp() {
    m_edge.runAndWait([this] {
        m_behind = false;
        if (std::exchange(m_waits, false)) continueNow();
    });
}

Outcome FakeCall::outcome() {
    std::unique_lock lock(m_mutex);
    RAFTARIUM_CHECK(m_changed.wait_for(lock, kPatience, [this] { return m_outcome.has_value(); }));
    return *m_outcome;
}

bool FakeCall::answered() const {
    const std::lock_guard lock(m_mutex);
    return m_outcome.has_value();
}

void FakeCall::deliver(const rpc::CallStatus& status, rpc::Payload&& response) {
    const std::lock_guard lock(m_mutex);
    RAFTARIUM_CHECK(!m_outcome);
    m_outcome = Outcome{status, bytesOf(response)};
    m_changed.notify_all();
}

// --- Streams -------------------------------------------------------------------------------------------------------

FakeStream::FakeStream(rpc::EdgeThread& edge, const rpc::MethodTable& table, const std::string& path,
                       rpc::CallInfo info)
    : m_edge(edge) {
    m_edge.runAndWait([&] {
        const rpc::Method* method = table.find(path);
        RAFTARIUM_CHECK_MSG(method != nullptr && method->open, path);
        info.method = method;
        if (rpc::CallStatus refused = table.admit(*method, info); !refused.ok()) return end(std::move(refused));
        m_call = method->open().release();
        m_call->begin(*this, m_edge, std::move(info));
    });
}

FakeStream::~FakeStream() {
    cancel();
    m_edge.runAndWait([] {});  // what the transport posted to itself before has run
}

void FakeStream::send(std::string message) {
    m_edge.runAndWait([&] { m_toServer.push_back(std::move(message)); });
    m_edge.runAndWait([this] { give(); });
}

void FakeStream::halfClose() {
    m_edge.runAndWait([this] {
        m_halfClosed = true;
        give();
    });
}

void FakeStream::cancel() {
    m_edge.runAndWait([this] { end({rpc::StatusCode::cancelled, "context canceled"}); });
}

void FakeStream::hold(bool held) {
    m_edge.runAndWait([this, held] {
        m_held = held;
        tellWritten();
    });
}

std::optional<std::string> FakeStream::next() {
    std::unique_lock lock(m_mutex);
    RAFTARIUM_CHECK(
        m_changed.wait_for(lock, kPatience, [this] { return !m_toClient.empty() || m_status.has_value(); }));
    if (m_toClient.empty()) return std::nullopt;
    std::string message = std::move(m_toClient.front());
    m_toClient.pop_front();
    return message;
}

rpc::CallStatus FakeStream::status() {
    std::unique_lock lock(m_mutex);
    RAFTARIUM_CHECK(m_changed.wait_for(lock, kPatience, [this] { return m_status.has_value(); }));
    return *m_status;
}

std::size_t FakeStream::waiting() const {
    const std::lock_guard lock(m_mutex);
    return m_toClient.size();
}

void FakeStream::eachOpen(const std::function<void(rpc::StreamCall&)>& work) {
    if (m_call != nullptr) work(*m_call);
}

// A transport does not call the stream from within the stream's own calls.
void FakeStream::read() {
    RAFTARIUM_CHECK(!m_reading);
    m_reading = true;
    m_edge.post([this] { give(); });
}

void FakeStream::give() {
    if (m_call == nullptr || !m_reading) return;
    if (!m_toServer.empty()) {
        const std::string message = std::move(m_toServer.front());
        m_toServer.pop_front();
        m_reading = false;
        m_call->deliverMessage(message);
    } else if (m_halfClosed) {
        m_reading = false;
        m_call->deliverHalfClose();
    }
}

void FakeStream::write(rpc::Payload message) {
    RAFTARIUM_CHECK(!m_writing);
    m_writing = true;
    {
        const std::lock_guard lock(m_mutex);
        m_toClient.push_back(bytesOf(message));
        m_changed.notify_all();
    }
    m_edge.post([this] { tellWritten(); });
}

void FakeStream::tellWritten() {
    if (m_held || m_call == nullptr || !std::exchange(m_writing, false)) return;
    m_call->deliverWritten();
    if (m_lastStatus && m_call != nullptr) end(*m_lastStatus);
}

void FakeStream::finish(rpc::CallStatus status) {
    m_lastStatus = std::move(status);
    m_edge.post([this] {
        if (!m_writing) end(*m_lastStatus);
    });
}

void FakeStream::end(rpc::CallStatus status) {
    if (rpc::StreamCall* call = std::exchange(m_call, nullptr)) call->end();
    const std::lock_guard lock(m_mutex);
    if (!m_status) m_status = std::move(status);
    m_changed.notify_all();
}

Outcome FakeEdge::call(const std::string& path, std::string request, rpc::CallInfo info) {
    FakeCall made(edge, std::move(request), std::move(info));
    made.start(table, path);
    return made.outcome();
}

}  // namespace raftarium::test
