// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/grpc_stream.h"

#include <utility>

namespace raftarium::rpc {

void GrpcStreamList::forEach(const std::function<void(StreamCall&)>& work) const {
    const std::vector<GrpcStream*> streams = m_streams;
    for (GrpcStream* stream : streams) {
        if (stream->m_call != nullptr) work(*stream->m_call);
    }
}

GrpcStream::GrpcStream(const EdgeContext& context, CallInfo&& info)
    : m_context(context),
      m_info(std::move(info)),
      m_began(context.edge.now()),
      m_deadline(context.edge),
      m_reader(context.limits.receiveMessageBytesMax) {
    GrpcStreamList& list = *m_context.streams;
    m_listed = list.m_streams.size();
    list.m_streams.push_back(this);
    list.m_live.fetch_add(1, std::memory_order_relaxed);
    if (m_context.figures != nullptr) m_context.figures->started(*m_info.method, m_info);
}

GrpcStream::~GrpcStream() {
    GrpcStreamList& list = *m_context.streams;
    list.m_streams[m_listed] = list.m_streams.back();
    list.m_streams[m_listed]->m_listed = m_listed;
    list.m_streams.pop_back();
    list.m_live.fetch_sub(1, std::memory_order_release);
}

void GrpcStream::open() {
    m_opened = true;
    if (CallStatus admitted = m_context.methods->admit(*m_info.method, m_info); !admitted.ok())
        return finish(std::move(admitted));
    if (m_info.deadline != 0) {
        m_deadline.start(m_info.deadline - m_began, [this] {
            finish({StatusCode::deadlineExceeded, "context deadline exceeded"});
        });
    }
    if (CallStatus opened = runGuarded([this] { m_call = m_info.method->open().release(); }); !opened.ok())
        return finish(std::move(opened));
    m_call->begin(*this, m_context.edge, m_info);
}

// --- Input ---------------------------------------------------------------------------------------------------------

void GrpcStream::data(std::string_view bytes) {
    if (m_status) return m_session->consumed(*this, bytes.size());
    m_input.append(bytes);
    deliverInput();
}

void GrpcStream::inputEnded() {
    m_inputEnded = true;
    deliverInput();
}

void GrpcStream::deliverInput() {
    std::string_view rest = m_input;
    while (m_reading && m_session != nullptr && m_call != nullptr && !m_status) {
        const std::size_t before = rest.size();
        const bool complete = m_reader.take(rest, m_message);
        m_session->consumed(*this, before - rest.size());
        if (m_reader.failed()) {
            finish(m_reader.error());
            break;
        }
        if (!complete) {
            if (!m_inputEnded) break;
            m_reading = false;
            if (CallStatus cut = m_reader.end(); !cut.ok())
                finish(std::move(cut));
            else
                m_call->deliverHalfClose();
            break;
        }
        m_reader.next();
        m_reading = false;
        if (m_context.figures != nullptr) {
            m_context.figures->received(*m_info.method);
            m_context.figures->bytesReceived(m_message.size());
        }
        m_call->deliverMessage(m_message);
        m_message.clear();
    }
    m_input.erase(0, m_input.size() - rest.size());
}

void GrpcStream::attended() {
    if (!m_opened) return open();
    deliverInput();
}

// --- For the call --------------------------------------------------------------------------------------------------

void GrpcStream::sendHeaders() {
    if (m_session == nullptr || std::exchange(m_headersSent, true)) return;
    submitGrpcHeaders(*m_session, *this);
}

void GrpcStream::read() {
    m_reading = true;
    if (m_session != nullptr && (!m_input.empty() || m_inputEnded)) m_session->attend(*this);
}

void GrpcStream::write(Payload message) {
    if (m_session == nullptr || m_status) return;
    m_writing = true;
    if (m_context.figures != nullptr) {
        m_context.figures->sent(*m_info.method);
        m_context.figures->bytesSent(message.size());
    }
    m_writer.begin(std::move(message));
    if (m_headersSent)
        m_session->resume(*this);
    else
        sendHeaders();
}

void GrpcStream::finish(CallStatus status) {
    if (m_session == nullptr || m_status) return;
    m_deadline.stop();
    m_status = std::move(status);
    end(m_status->code);
    // What was buffered is of no use any more; its window is.
    m_session->consumed(*this, std::exchange(m_input, {}).size());
    if (m_headersSent)
        m_session->resume(*this);
    else
        submitGrpcStatusOnly(*m_session, m_id, *m_status);
}

Http2Stream::Produced GrpcStream::produce(char* out, std::size_t length) {
    std::size_t written = 0;
    while (true) {
        if (m_writing) {
            written += m_writer.produce(out + written, length - written);
            if (!m_writer.done()) return {written, Produced::Next::more};
            m_writer.clear();
            m_writing = false;
            if (m_call != nullptr) m_call->deliverWritten();  // may write the next one
            continue;
        }
        if (m_status) {
            submitGrpcTrailers(*m_session, *this, *m_status);
            return {written, Produced::Next::trailers};
        }
        return {written, Produced::Next::wait};
    }
}

void GrpcStream::end(StatusCode code) {
    if (std::exchange(m_counted, true) || m_context.figures == nullptr) return;
    m_context.figures->handled(*m_info.method, code, m_context.edge.now() - m_began);
}

void GrpcStream::closed(Http2Session&) {
    m_deadline.stop();
    end(StatusCode::cancelled);
    if (StreamCall* call = std::exchange(m_call, nullptr)) call->end();
    delete this;
}

}  // namespace raftarium::rpc
