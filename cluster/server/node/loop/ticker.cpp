// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/loop/ticker.h"

#include "cluster/server/raft/raft.h"

#include <algorithm>

namespace raftarium::node {

void Ticker::step(base::Nanoseconds now) {
    if (now < m_nextTickNs) return;
    m_raft.tick();
    // After a pause of the process the missed ticks do not come all at once: the core did not see that time pass.
    m_nextTickNs += m_pace.tickNs;
    if (m_nextTickNs <= now) m_nextTickNs = now + m_pace.tickNs;
}

base::Nanoseconds Ticker::quietUntilNs() const { return m_nextTickNs + m_raft.core().quietTicks() * m_pace.tickNs; }

void Ticker::setPace(const Pace& pace, base::Nanoseconds now) {
    const base::Nanoseconds untilTick = std::max<base::Nanoseconds>(m_nextTickNs - now, 0);
    m_nextTickNs = now + std::min(untilTick, pace.tickNs);
    if (pace.electionTicks != m_pace.electionTicks || pace.heartbeatTicks != m_pace.heartbeatTicks)
        m_raft.setTicks(static_cast<int>(pace.electionTicks), static_cast<int>(pace.heartbeatTicks));
    if (pace.preVote != m_pace.preVote) m_raft.setPreVote(pace.preVote);
    if (pace.checkQuorum != m_pace.checkQuorum) m_raft.setCheckQuorum(pace.checkQuorum);
    m_pace = pace;
    setTimer(m_held, m_apartNs);
}

void Ticker::setTimer(bool held, base::Nanoseconds apartNs) {
    constexpr base::Nanoseconds kTicksMore = 2;  // two members' ticks may lie one apart
    m_held = held;
    m_apartNs = apartNs;
    m_raft.core().holdElectionTimer(held);
    m_raft.core().setDrawsApart(apartNs == 0 ? 0 : static_cast<int>(apartNs / m_pace.tickNs + kTicksMore));
}

void Ticker::staggerByName(const Membership& applied, const Membership& atStart) {
    m_raft.core().setStaggerKeys([&applied, &atStart](std::uint64_t id) {
        const auto& members = applied.members.contains(id) ? applied.members : atStart.members;
        std::uint64_t key = 0;
        if (const auto member = members.find(id); member != members.end())
            for (const char letter : member->second.name) key = key * 257 + static_cast<unsigned char>(letter);
        return key;
    });
}

void Ticker::waitOutLeader(bool on) {
    m_waitsOutLeader = on;
    m_raft.core().waitOutLeader(on);
}

void Ticker::runOut() {
    waitOutLeader(false);
    m_raft.core().holdElectionTimer(false);
    const std::size_t told = m_raft.traceSize();
    // A leader checks its majority once in an election timeout; the others have drawn up to twice that.
    const bool leads = m_raft.status().softState.role == raft::Role::leader;
    for (std::uint32_t ticks = 0; ticks < (leads ? 1 : 2) * m_pace.electionTicks && m_raft.traceSize() == told; ++ticks)
        m_raft.tick();
    m_raft.core().holdElectionTimer(m_held);
}

void FirstElection::step(base::Nanoseconds now) {
    if (m_untilNs == 0) return;
    const auto electionTicks = static_cast<int>(m_ticker.pace().electionTicks);
    if (m_known.members.size() <= 1) {
        // A lone voter cannot campaign before it has applied the changes of members in its log.
        if (m_host.applied().index < m_raft.status().hardState.commit) return;
        m_untilNs = 0;
        for (int i = 0; i < 2 * electionTicks && m_raft.status().softState.role == raft::Role::follower; ++i)
            m_raft.tick();
        return;
    }
    std::size_t connected = 0;
    std::size_t peers = 0;
    for (const auto& [id, member] : m_known.members) {
        if (id == m_self) continue;
        ++peers;
        if (m_transport.connectedSince(id) != 0) ++connected;
    }
    if (m_host.leader() != 0 || now > m_untilNs) {
        m_untilNs = 0;
    } else if (connected >= std::min<std::size_t>(2, peers)) {
        m_untilNs = 0;
        for (int i = 0; i + 2 < electionTicks; ++i) m_raft.tick();
    }
}

}  // namespace raftarium::node
