// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LockstepTransport hides the timing of the real network from a node in lockstep. A peer counts as connected exactly
// while the supervisor says that it is up, and a message waits here until its stream is really open. After lockstep
// has ended, every call goes straight to the real transport.
#pragma once

#include "cluster/clock/clock_file.h"
#include "cluster/node/messages/transport.h"

#include <set>
#include <utility>

namespace raftarium::node {

// A process in lockstep derives its incarnation, and so all its random numbers, from the time at which it started.
std::uint64_t incarnationOf(const clock::ClockFile& file, std::uint64_t nodeId, base::Nanoseconds startedNs);

class LockstepTransport final : public Transport {
public:
    // Both references must outlive this object.
    LockstepTransport(Transport& real, const clock::ClockFile& file, std::uint64_t self)
        : m_real(real), m_file(file), m_self(self) {}

    base::Nanoseconds upSince(std::uint64_t id) const;  // 0 if the node is down

    // Messages leave only in turns. This ends a turn, and returns the peers that were down.
    std::set<std::uint64_t> endTurn();
    bool needsTurn() const { return !m_ofThisTurn.empty(); }
    bool flush();  // returns false if a message still waits for its stream
    void endLockstep();

    void send(std::vector<Outgoing>& messages) override;
    void sendSnapshot(Outgoing message, const std::string& path, std::function<void(bool)> done) override {
        m_real.sendSnapshot(std::move(message), path, std::move(done));
    }
    void setPeer(std::uint64_t id, const std::vector<std::string>& peerUrls) override { m_real.setPeer(id, peerUrls); }
    void removePeer(std::uint64_t id) override { m_real.removePeer(id); }
    std::int64_t connectedSince(std::uint64_t id) const override;
    MemberProgram programOf(std::uint64_t id) const override {
        return m_active ? Transport::programOf(id) : m_real.programOf(id);
    }
    std::string versionOf(std::uint64_t id) const override {
        return m_active ? Transport::versionOf(id) : m_real.versionOf(id);
    }

private:
    Transport& m_real;
    const clock::ClockFile& m_file;
    const std::uint64_t m_self;
    bool m_active = true;
    std::vector<Outgoing> m_ofThisTurn, m_unsent;
};

}  // namespace raftarium::node
