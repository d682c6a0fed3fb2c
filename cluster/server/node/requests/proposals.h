// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Proposals made at this member: which waits for what, and until when. With no leader in sight a client's proposal
// waits for one, until it times out or its client leaves, as in etcd; so it does while leadership is handed over. Then
// it waits for its entry to be applied here.
#pragma once

#include "cluster/server/node/loop/inbox.h"
#include "cluster/server/node/loop/loop_host.h"
#include "cluster/server/node/messages/transport.h"
#include "cluster/server/node/requests/forwards.h"
#include "cluster/server/node/requests/pending_proposals.h"
#include "cluster/server/node/telemetry/telemetry_publisher.h"
#include "cluster/server/raft/raw_node.h"

#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::node {

class Proposals {
public:
    Proposals(LoopHost& host, std::uint64_t self, raft::RawNode& raft, const raft::ConfState& conf,
              const Transport& transport, TelemetryPublisher& telemetry)
        : m_host(host), m_self(self), m_raft(raft), m_conf(conf), m_transport(transport), m_telemetry(telemetry) {}

    // Clients' proposals of one turn, moved from.
    void propose(std::vector<Proposal>& proposals);
    // RaftLoop::abandonProposal. A proposal that the core has taken cannot be called back, and may still commit.
    void abandon(std::uint64_t id);
    // LoopHost::propose.
    void proposeOwn(std::uint64_t id, std::string payload, ProposalDone done);
    // A proposal that another member forwarded, while the core takes none. False: it stays with the caller.
    bool keepForward(raft::Message& message);
    // The entry of this request is applied: who waits for it; null if nobody here does (any more).
    ProposalDone take(std::uint64_t id, base::Nanoseconds& startNs) { return m_pending.take(id, startNs); }

    void leaderElected() { m_leaderElectedAtNs = m_host.now(); }
    // The core may take proposals now: what waits for that goes to it.
    void retry();

    // While it is on, the time that a proposal may take stands still.
    void holdTimeouts(bool on);

    std::size_t pending() const { return m_pending.size(); }
    bool isIdle() const { return pending() == 0 && m_forwards.empty(); }
    void step(base::Nanoseconds now);  // timeouts
    base::Nanoseconds nextDueNs() const {
        const base::Nanoseconds next = m_pending.nextDeadlineNs();
        return m_heldSinceNs != 0 || next == kNever ? kNever : next + m_heldForNs;
    }
    void failAll(const base::Error& error);

private:
    void proposeNow(std::vector<Proposal>& proposals);
    bool stopWaitingForLeader(std::uint64_t id);  // false if the proposal was not waiting for one
    void fail(std::uint64_t id, const ProposalDone& done, const base::Error& error);
    // The clock of the deadlines, which stands while they are held.
    base::Nanoseconds clock() const { return (m_heldSinceNs != 0 ? m_heldSinceNs : m_host.now()) - m_heldForNs; }
    base::Error timeoutError(base::Nanoseconds startNs) const;

    LoopHost& m_host;
    std::uint64_t m_self;
    raft::RawNode& m_raft;
    const raft::ConfState& m_conf;
    const Transport& m_transport;
    TelemetryPublisher& m_telemetry;
    PendingProposals m_pending;
    std::vector<Proposal> m_waitingForLeader;  // these are in m_pending, too
    Forwards m_forwards;
    base::Nanoseconds m_leaderElectedAtNs = 0;
    base::Nanoseconds m_heldSinceNs = 0;  // 0: they are not held
    base::Nanoseconds m_heldForNs = 0;    // earlier, in all
};

}  // namespace raftarium::node
