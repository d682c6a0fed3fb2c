// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The sending end of a stream. The other member has opened it by a request; the messages are the response, which does
// not end. They are encoded when the connection takes them, all that waits in one write. Edge thread only.
#pragma once

#include "cluster/server/node/figures.h"
#include "cluster/server/node/messages/transport.h"
#include "cluster/server/rpc/edge/edge_thread.h"
#include "cluster/server/rpc/edge/protocol.h"
#include "cluster/server/rpc/peers/stream_frames.h"

#include <cstddef>
#include <deque>
#include <string>

namespace raftarium::rpc {

class StreamWriter final : public Protocol {
public:
    class Owner {
    public:
        virtual ~Owner() = default;
        // It exists no longer; so many messages were not written.
        virtual void writerEnded(StreamWriter& writer, std::size_t lost) = 0;
    };
    // `head` is the response's head. `figures` must outlive it, `owner` too, unless abandon() was called.
    StreamWriter(ProtocolHost& host, Owner& owner, node::PeerFigures& figures, StreamKind kind, bool counters,
                 std::string head);
    ~StreamWriter() override;

    StreamKind kind() const { return m_kind; }
    // False: too much waits already, and the message is dropped.
    bool add(node::Outgoing&& outgoing);
    bool hasRoomFor(const raft::Message& message) const;
    // While the writer is paused, messages stay queued and only link heartbeats are written.
    void setPaused(bool paused);
    void abandon();  // the owner does not want it any more; the connection is closed when all that waits is written

    void receive(std::string_view) override {}
    void inputEnded() override { close(); }
    bool wantsInput() const override { return !m_closing; }
    void produce(std::string& out, std::size_t atMost) override;
    bool closing() const override { return m_closing; }
    bool idle() const override { return false; }
    void drain() override { close(); }

private:
    void close();
    void look();

    ProtocolHost& m_host;
    Owner* m_owner;  // null: abandoned
    node::PeerFigures* m_figures;
    const StreamKind m_kind;
    FrameWriter m_frames;
    std::string m_head;
    std::deque<node::Outgoing> m_queue;
    std::size_t m_queuedBytes = 0;
    EdgeTimer m_timer;
    int m_unwrittenLooks = 0;
    bool m_signDue = false;
    bool m_paused = false;
    bool m_closing = false;
};

// Roughly the bytes of a message, without encoding it.
std::size_t roughSize(const raft::Message& message);

}  // namespace raftarium::rpc
