// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The receiving end of a stream: it asks another member for its messages, and reads them from the response. Edge thread
// only.
#pragma once

#include "cluster/server/rpc/edge/edge_thread.h"
#include "cluster/server/rpc/edge/http1_response.h"
#include "cluster/server/rpc/edge/protocol.h"
#include "cluster/server/rpc/peers/peer_headers.h"
#include "cluster/server/rpc/peers/stream_frames.h"

#include <memory>
#include <optional>
#include <string>

namespace raftarium::rpc {

class StreamReader final : public Protocol, Http1ResponseReader::Sink {
public:
    class Owner {
    public:
        virtual ~Owner() = default;
        // The other member sends. What it says of itself; 0 = no incarnation, and no counters.
        virtual void readerOpened(StreamReader& reader, const PeerSelf& peer) = 0;
        // False: the message cannot be from there, and the stream ends.
        virtual bool received(raft::Message&& message, std::uint64_t counter) = 0;
        virtual void receivedBytes(std::size_t bytes) = 0;
        virtual void messageUnreadable() = 0;
        virtual bool allowsSilence() const { return false; }  // if so, a silent stream stays open
        // It exists no longer. `status` is that of the response if the stream was refused, else 0.
        virtual void readerEnded(StreamReader& reader, int status, const std::string& why) = 0;
    };
    // `request` is whole. The stream goes from member `from` to member `to`. `counters` is false if the request
    // does not ask for them.
    StreamReader(ProtocolHost& host, Owner& owner, StreamKind kind, std::uint64_t from, std::uint64_t to,
                 std::string request, bool counters = true);
    ~StreamReader() override;

    StreamKind kind() const { return m_kind; }
    const Http1ResponseHead& head() const { return m_head; }  // status 0 until the response begins
    // The incarnation in the keys of this stream's messages; 0 if they carry no counters.
    std::uint64_t messageIncarnation() const { return m_messageIncarnation; }
    void abandon();  // the owner does not want it any more; the connection is closed

    void receive(std::string_view bytes) override;
    void inputEnded() override;
    bool wantsInput() const override { return !m_closing; }
    void produce(std::string& out, std::size_t atMost) override;
    bool closing() const override { return m_closing; }
    bool idle() const override { return false; }
    void drain() override { close("this member is shutting down"); }

private:
    void responseBegan(const Http1ResponseHead& head) override;
    void responseContent(std::string_view part) override;
    void responseEnded() override;
    void close(const std::string& why);
    void look();

    ProtocolHost& m_host;
    Owner* m_owner;  // null: abandoned
    const StreamKind m_kind;
    const std::uint64_t m_from;
    const std::uint64_t m_to;
    std::string m_request;
    const bool m_counters;
    Http1ResponseReader m_response;
    Http1ResponseHead m_head;
    std::uint64_t m_messageIncarnation = 0;
    std::optional<FrameReader> m_frames;  // since the stream was accepted
    int m_refusal = 0;                    // the status
    std::string m_why;
    EdgeTimer m_timer;
    base::Nanoseconds m_heardNs;
    bool m_closing = false;
};

}  // namespace raftarium::rpc
