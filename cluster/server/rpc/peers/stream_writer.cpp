// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/peers/stream_writer.h"

#include <utility>

namespace raftarium::rpc {
namespace {

// How much may wait for one peer. etcd's stream has room for 4096 messages; the bytes limit the memory for a slow peer.
constexpr std::size_t kQueuedMessagesMax = 4096;
constexpr std::size_t kQueuedBytesMax = 64 << 20;
// etcd gives a stream up that is silent for 5 s, and says three times in that time that it is there.
constexpr base::Nanoseconds kSignEvery = 5 * base::kSecond / 3;
constexpr int kUnwrittenLooksMax = 3;

}  // namespace

std::size_t roughSize(const raft::Message& message) {
    std::size_t size = 64 + message.context.size();
    for (const raft::Entry& entry : message.entries) size += 24 + entry.data.size();
    return size;
}

StreamWriter::StreamWriter(ProtocolHost& host, Owner& owner, node::PeerFigures& figures, StreamKind kind, bool counters,
                           std::string head)
    : m_host(host),
      m_owner(&owner),
      m_figures(&figures),
      m_kind(kind),
      m_frames(kind, counters),
      m_head(std::move(head)),
      m_timer(host.edge()) {
    m_timer.start(kSignEvery, [this] { look(); });
}

StreamWriter::~StreamWriter() {
    if (m_owner != nullptr) m_owner->writerEnded(*this, m_queue.size());
}

bool StreamWriter::hasRoomFor(const raft::Message& message) const {
    if (m_closing || m_queue.size() >= kQueuedMessagesMax) return false;
    return m_queue.empty() || m_queuedBytes + roughSize(message) <= kQueuedBytesMax;
}

void StreamWriter::setPaused(bool paused) {
    if (std::exchange(m_paused, paused) && !paused) m_host.changed();
}

bool StreamWriter::add(node::Outgoing&& outgoing) {
    if (!hasRoomFor(outgoing.message)) return false;
    m_queuedBytes += roughSize(outgoing.message);
    m_queue.push_back(std::move(outgoing));
    m_host.changed();
    return true;
}

void StreamWriter::produce(std::string& out, std::size_t atMost) {
    if (!m_head.empty()) out += std::exchange(m_head, {});
    const std::size_t before = out.size();
    while ((!m_paused || m_closing) && !m_queue.empty() && out.size() < atMost) {
        const node::Outgoing& next = m_queue.front();
        m_queuedBytes -= roughSize(next.message);
        m_frames.add(next.message, next.counter, out);
        m_queue.pop_front();
    }
    if (std::exchange(m_signDue, false) && out.size() == before) m_frames.addSign(out);
    m_figures->bytesSent.add(out.size() - before);
    m_unwrittenLooks = 0;
}

// The connection asks for output as soon as the peer takes some. If it does not ask, the peer takes none.
void StreamWriter::look() {
    if (m_signDue && ++m_unwrittenLooks >= kUnwrittenLooksMax) return close();
    m_signDue = true;
    m_host.changed();
    m_timer.start(kSignEvery, [this] { look(); });
}

void StreamWriter::abandon() {
    m_owner = nullptr;
    close();
}

void StreamWriter::close() {
    if (std::exchange(m_closing, true)) return;
    m_host.changed();
}

}  // namespace raftarium::rpc
