// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/node/lockstep/lockstep_transport.h"

#include <algorithm>

namespace raftarium::node {

std::uint64_t incarnationOf(const clock::ClockFile& file, std::uint64_t nodeId, base::Nanoseconds startedNs) {
    // Nodes that start at one instant must not draw the same numbers.
    const std::uint64_t offset = nodeId % static_cast<std::uint64_t>(clock::kInstantNs);
    return file.seed + static_cast<std::uint64_t>(startedNs - file.originNs) + offset;
}

base::Nanoseconds LockstepTransport::upSince(std::uint64_t id) const {
    for (const clock::ClockFile::Member& member : m_file.members)
        if (member.id == id) return member.upSinceNs;
    return 0;
}

std::int64_t LockstepTransport::connectedSince(std::uint64_t id) const {
    if (!m_active) return m_real.connectedSince(id);
    const base::Nanoseconds peerNs = upSince(id);
    return peerNs == 0 ? 0 : std::max(peerNs, upSince(m_self));
}

void LockstepTransport::send(std::vector<Outgoing>& messages) {
    if (!m_active) return m_real.send(messages);
    std::ranges::move(messages, std::back_inserter(m_ofThisTurn));
    messages.clear();
}

std::set<std::uint64_t> LockstepTransport::endTurn() {
    std::set<std::uint64_t> unreachable;
    for (Outgoing& outgoing : m_ofThisTurn) {
        if (upSince(outgoing.message.to) == 0)
            unreachable.insert(outgoing.message.to);
        else
            m_unsent.push_back(std::move(outgoing));
    }
    m_ofThisTurn.clear();
    return unreachable;
}

bool LockstepTransport::flush() {
    std::vector<Outgoing> ready;
    for (Outgoing& outgoing : std::exchange(m_unsent, {})) {
        const std::uint64_t peer = outgoing.message.to;
        const bool hasExited = std::ranges::none_of(m_file.nodeIds, [peer](const auto& id) { return id == peer; });
        if (hasExited) continue;
        const bool isOpen = m_real.reaches(peer, incarnationOf(m_file, peer, upSince(peer)));
        (isOpen ? ready : m_unsent).push_back(std::move(outgoing));
    }
    if (!ready.empty()) m_real.send(ready);
    return m_unsent.empty();
}

void LockstepTransport::endLockstep() {
    m_active = false;
    m_real.send(m_unsent);
    m_real.send(m_ofThisTurn);
    m_unsent.clear();
    m_ofThisTurn.clear();
}

}  // namespace raftarium::node
