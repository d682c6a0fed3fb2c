// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/peers/stream_reader.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/numbers.h"

#include <utility>

namespace raftarium::rpc {
namespace {

constexpr base::Nanoseconds kSilenceMax = 5 * base::kSecond;  // as in etcd
constexpr std::size_t kRefusalTextMax = 4096;

}  // namespace

StreamReader::StreamReader(ProtocolHost& host, Owner& owner, StreamKind kind, std::uint64_t from, std::uint64_t to,
                           std::string request, bool counters)
    : m_host(host),
      m_owner(&owner),
      m_kind(kind),
      m_from(from),
      m_to(to),
      m_request(std::move(request)),
      m_counters(counters),
      m_response(*this),
      m_timer(host.edge()),
      m_heardNs(host.edge().now()) {
    m_timer.start(kSilenceMax, [this] { look(); });
}

StreamReader::~StreamReader() {
    if (m_owner == nullptr) return;
    const std::string alert = m_host.remoteError();
    m_owner->readerEnded(*this, m_refusal, alert.empty() ? m_why : alert);
}

void StreamReader::receive(std::string_view bytes) {
    if (m_closing) return;
    m_heardNs = m_host.edge().now();
    if (m_owner != nullptr) m_owner->receivedBytes(bytes.size());
    if (!m_response.receive(bytes)) close("the response is not HTTP/1.1");
}

void StreamReader::inputEnded() {
    if (!m_closing) m_response.inputEnded();
    close("the peer closed the stream");
}

void StreamReader::produce(std::string& out, std::size_t) {
    if (!m_closing) out += std::exchange(m_request, {});
}

void StreamReader::responseBegan(const Http1ResponseHead& head) {
    m_head = head;
    if (head.status != 200) {
        m_refusal = head.status;
        return;
    }
    const PeerSelf peer =
        peerSelfOf(base::hexId(m_from), head.header(kIncarnationHeader), head.header(kServerVersionHeader));
    if (m_counters) {
        m_messageIncarnation =
            base::parseNumber<std::uint64_t>(head.header(kMessageIncarnationHeader)).value_or(peer.incarnation);
    }
    m_frames.emplace(m_kind, m_messageIncarnation != 0, m_from, m_to,
                     [this](raft::Message&& message, std::uint64_t counter) {
                         if (m_closing || m_owner == nullptr) return;
                         if (!m_owner->received(std::move(message), counter))
                             close("received a message from an unexpected member");
                     });
    if (m_owner != nullptr) m_owner->readerOpened(*this, peer);
}

void StreamReader::responseContent(std::string_view part) {
    if (m_closing) return;
    if (!m_frames) {
        if (m_why.size() < kRefusalTextMax) m_why += part;
    } else if (!m_frames->receive(part)) {
        if (m_owner != nullptr) m_owner->messageUnreadable();
        close("malformed stream: " + m_frames->fault());
    }
}

void StreamReader::responseEnded() {
    while (m_why.ends_with('\n')) m_why.pop_back();
    close("the peer closed the stream");
}

void StreamReader::look() {
    if (m_owner != nullptr && m_owner->allowsSilence()) m_heardNs = m_host.edge().now();
    const base::Nanoseconds left = m_heardNs + kSilenceMax - m_host.edge().now();
    if (left <= 0) return close("no data received for 5 s");
    m_timer.start(left, [this] { look(); });
}

void StreamReader::abandon() {
    m_owner = nullptr;
    close({});
}

void StreamReader::close(const std::string& why) {
    if (std::exchange(m_closing, true)) return;
    if (m_why.empty()) m_why = why;
    m_host.changed();
}

}  // namespace raftarium::rpc
