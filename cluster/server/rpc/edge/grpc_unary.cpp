// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/grpc_unary.h"

#include <utility>

namespace raftarium::rpc {
namespace {

constexpr std::size_t kIdleMax = 1024;
constexpr std::size_t kRequestBytesKept = 4096;
// While all clients together have left so much untaken, a connection that has left more than its share gets no further
// call handled. Its client can go on at any time, by reading.
constexpr std::size_t kOwedBytesMax = 256 << 20;
constexpr std::size_t kOwedShareBytes = 1 << 20;

}  // namespace

GrpcUnaryPool::~GrpcUnaryPool() {
    for (GrpcUnary* call : m_idle) delete call;
}

GrpcUnary& GrpcUnaryPool::take(const EdgeContext& context) {
    m_live.fetch_add(1, std::memory_order_relaxed);
    if (m_idle.empty()) return *new GrpcUnary(context, *this);
    GrpcUnary* call = m_idle.back();
    m_idle.pop_back();
    return *call;
}

void GrpcUnaryPool::giveBack(GrpcUnary& call) {
    if (m_idle.size() < kIdleMax)
        m_idle.push_back(&call);
    else
        delete &call;
    m_live.fetch_sub(1, std::memory_order_release);
}

GrpcUnary::GrpcUnary(const EdgeContext& context, GrpcUnaryPool& pool)
    : UnaryCall(context.edge),
      m_context(context),
      m_pool(pool),
      m_reader(context.limits.receiveMessageBytesMax),
      m_deadline(context.edge) {}

void GrpcUnary::begin(CallInfo&& info, bool wantsReceipt) {
    m_wantsReceipt = wantsReceipt;
    m_info = std::move(info);
    m_began = m_edge.now();
    if (m_context.figures != nullptr) m_context.figures->started(*m_info.method, m_info);
    if (m_info.deadline != 0) {
        m_deadline.start(m_info.deadline - m_began, [this] {
            end({StatusCode::deadlineExceeded, "context deadline exceeded"}, {});
            abandon();
        });
    }
}

void GrpcUnary::data(std::string_view bytes) {
    m_session->consumed(*this, bytes.size());
    // Whatever follows the message is ignored, as in grpc-go.
    if (m_handling || m_waiting || m_ended) return;
    if (m_reader.take(bytes, m_request)) return dispatch();
    if (m_reader.failed()) end(m_reader.error(), {});
}

void GrpcUnary::inputEnded() {
    if (m_handling || m_waiting || m_ended) return;
    const CallStatus cut = m_reader.end();
    end(cut.ok() ? CallStatus{StatusCode::internal, "EOF: the unary call has no request message"} : cut, {});
}

void GrpcUnary::attended() {
    if (!std::exchange(m_waiting, false)) return;
    if (!m_handling) {
        if (!m_ended) dispatch();
    } else if (mayContinue()) {
        continueNow();
    }
}

// Asked before a handler starts, and before it reads what it will answer.
bool GrpcUnary::owedTooMuch() {
    if (m_session == nullptr || m_pool.m_owedBytes < kOwedBytesMax || m_session->owedBytes() <= kOwedShareBytes)
        return false;
    m_waiting = true;
    m_session->awaitLess(*this);
    return true;
}

bool GrpcUnary::mayContinue() { return !owedTooMuch(); }

void GrpcUnary::dispatch() {
    if (owedTooMuch()) return;
    if (m_context.figures != nullptr) {
        m_context.figures->received(*m_info.method);
        m_context.figures->bytesReceived(m_request.size());
    }
    if (const CallStatus admitted = m_context.methods->admit(*m_info.method, m_info); !admitted.ok())
        return end(admitted, {});
    m_handling = true;
    if (m_wantsReceipt) {  // sockets are written at the end of the turn, so the Raft loop gets the request first
        m_sentReceipt = true;
        submitGrpcReceipt(*m_session, *this);
        m_edge.runLoopInThisTurn();
    }
    m_context.methods->handle(*this);
}

// From the handler: it has ended, perhaps long after its client has left.
void GrpcUnary::deliver(const CallStatus& status, Payload&& response) {
    m_handling = false;
    if (m_countedAbandoned) std::exchange(m_countedAbandoned, nullptr)->oneLess();
    if (m_session == nullptr) {
        end(status, {});
        return giveBack();
    }
    end(status, std::move(response));
}

void GrpcUnary::end(const CallStatus& status, Payload&& response) {
    if (std::exchange(m_ended, true)) return;
    m_deadline.stop();
    if (m_context.figures != nullptr) {
        m_context.figures->handled(*m_info.method, status.code, m_edge.now() - m_began);
        if (status.ok()) {
            m_context.figures->sent(*m_info.method);
            m_context.figures->bytesSent(response.size());
        }
    }
    if (m_session == nullptr) return;
    if (status.ok()) {
        owe(response.size());
        m_writer.begin(std::move(response));
    } else if (m_sentReceipt) {
        m_trailers = status;
    } else {
        return submitGrpcStatusOnly(*m_session, m_id, status);
    }
    if (m_sentReceipt) return m_session->resume(*this);
    submitGrpcHeaders(*m_session, *this);
}

Http2Stream::Produced GrpcUnary::produce(char* out, std::size_t length) {
    if (!m_ended) return {0, Produced::Next::wait};
    const std::size_t written = m_trailers.ok() ? m_writer.produce(out, length) : 0;
    if (!m_writer.done()) return {written, Produced::Next::more};
    taken(*m_session);
    submitGrpcTrailers(*m_session, *this, m_trailers);
    return {written, Produced::Next::trailers};
}

void GrpcUnary::owe(std::size_t bytes) {
    m_owedBytes = bytes;
    m_pool.m_owedBytes += bytes;
    m_session->owe(bytes);
}

void GrpcUnary::taken(Http2Session& session) {
    const std::size_t bytes = std::exchange(m_owedBytes, 0);
    m_pool.m_owedBytes -= bytes;
    session.owesLess(bytes);
}

void GrpcUnary::closed(Http2Session& session) {
    taken(session);
    const bool waiting = std::exchange(m_waiting, false);
    if (!m_handling) return giveBack();
    m_countedAbandoned = session.abandoned();
    ++m_countedAbandoned->count;
    abandon();  // deliver() follows, perhaps from within
    if (waiting) continueNow();
}

void GrpcUnary::giveBack() {
    end({StatusCode::cancelled, "context canceled"}, {});
    m_info = {};
    if (m_request.capacity() > kRequestBytesKept) m_request = {};
    m_request.clear();
    m_reader = MessageReader(m_context.limits.receiveMessageBytesMax);
    m_writer.clear();
    m_abandoned.store(false, std::memory_order_relaxed);
    m_ended = false;
    if (std::exchange(m_sentReceipt, false)) m_trailers = {};
    m_pool.giveBack(*this);
}

}  // namespace raftarium::rpc
