// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LockstepTransport hides the timing of the real network from a node in lockstep. The real transport connects to every
// node that the supervisor says is up, whatever the membership, and a message waits here until its stream is really
// open. After lockstep has ended, every call goes straight to the real transport.
#pragma once

#include "cluster/common/clock/clock_file.h"
#include "cluster/server/node/messages/transport.h"

#include <atomic>
#include <map>
#include <memory>
#include <set>
#include <utility>

namespace raftarium::node {

// A process in lockstep derives its incarnation, and so all its random numbers, from the time at which it started.
std::uint64_t incarnationOf(const clock::ClockFile& file, std::uint64_t nodeId, base::Nanoseconds startedNs);

class LockstepTransport final : public Transport {
public:
    // Both references must outlive this object. The other nodes' URLs differ from `ownUrl` only in their ports.
    LockstepTransport(Transport& real, clock::ClockFile& file, std::uint64_t self, const std::string& ownUrl)
        : m_real(real), m_file(file), m_self(self), m_urlPrefix(ownUrl.substr(0, ownUrl.rfind(':') + 1)) {}

    base::Nanoseconds upSince(std::uint64_t id) const;  // 0 if the node is down
    void followSupervisor();                            // call this at the start of each step

    // Messages leave only in turns. This ends a turn, and returns the peers that could not be reached.
    std::set<std::uint64_t> endTurn();
    bool needsTurn() const { return !m_ofThisTurn.empty(); }
    bool flush();  // returns false if a message still waits for its stream, or a snapshot is being uploaded
    void endLockstep();

    // A snapshot is uploaded at once, but its transfer lasts as long as this function says, in cluster time.
    void setTransferEnd(std::function<base::Nanoseconds(std::uint64_t peer)> endOf) { m_endOf = std::move(endOf); }
    base::Nanoseconds nextTransferEndNs() const;
    std::size_t finishTransfers(base::Nanoseconds now);  // calls their `done`, and returns their number

    void send(std::vector<Outgoing>& messages) override;
    void sendSnapshot(Outgoing message, const std::string& path, std::function<void(bool)> done) override;
    void setPeer(std::uint64_t id, const std::vector<std::string>& peerUrls) override;
    void removePeer(std::uint64_t id) override;
    std::int64_t connectedSince(std::uint64_t id) const override;
    MemberProgram programOf(std::uint64_t id) const override {
        return m_active ? Transport::programOf(id) : m_real.programOf(id);
    }
    std::string versionOf(std::uint64_t id) const override {
        return m_active ? Transport::versionOf(id) : m_real.versionOf(id);
    }

private:
    // These messages would wait in the sockets of a frozen process.
    struct Backlog {
        base::Nanoseconds upSinceNs = 0;
        std::vector<Outgoing> messages;
    };
    enum class Upload : std::uint8_t { waiting, running, succeeded, failed };
    struct Transfer {
        Outgoing outgoing;
        std::string path;
        std::function<void(bool)> done;
        base::Nanoseconds endNs = 0;
        std::shared_ptr<std::atomic<Upload>> upload;
    };

    bool hasExited(std::uint64_t peer) const;
    bool isOpen(std::uint64_t peer) const { return m_real.reaches(peer, incarnationOf(m_file, peer, upSince(peer))); }
    bool queue(Outgoing&& outgoing);
    bool flushTransfer(Transfer& transfer);
    void closeRemovedPeers();

    Transport& m_real;
    clock::ClockFile& m_file;
    const std::uint64_t m_self;
    const std::string m_urlPrefix;
    bool m_active = true;
    std::map<std::uint64_t, std::vector<std::string>> m_memberUrls;  // according to the membership
    std::map<std::uint64_t, std::uint16_t> m_ports;                  // of the supervisor's nodes that have been up
    std::map<std::uint64_t, base::Nanoseconds> m_removed;            // when each was first seen down, or 0
    std::vector<Outgoing> m_ofThisTurn, m_unsent;
    std::map<std::uint64_t, Backlog> m_backlogs;
    std::function<base::Nanoseconds(std::uint64_t)> m_endOf;
    std::vector<Transfer> m_transfers;
};

}  // namespace raftarium::node
