// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Leases while this member leads: only the leader counts their time (facts: behaviour, leases). It revokes those that
// are over, logs how much time long ones have left, and renews them for clients. Each of these is done only once a
// majority has confirmed the leadership: a leader that was frozen or cut off does not know that another one was elected
// meanwhile (etcd#12528, etcd#15247).
#pragma once

#include "cluster/server/auth/user_store.h"
#include "cluster/server/mvcc/store.h"
#include "cluster/server/node/leadership/member_programs.h"
#include "cluster/server/node/loop/loop_host.h"
#include "cluster/server/node/loop/reader_gate.h"

#include <cstdint>
#include <functional>
#include <map>
#include <utility>
#include <vector>

namespace raftarium::node {

class LeaseKeeper {
public:
    // `checkpoints`: --experimental-enable-lease-checkpoint. `others`: checkpoints are logged only while it says that
    // all members are ours. Where a member of etcd leads, without that flag, each renewal of a lease with a checkpoint
    // would last only as long as the checkpoint says; so they are taken back once such a member is there. Empty: the
    // others do not matter.
    LeaseKeeper(LoopHost& host, mvcc::Store& store, const auth::UserStore& users, ReaderGate& gate, bool checkpoints,
                std::function<OtherMembers()> others = {})
        : m_host(host),
          m_store(store),
          m_users(users),
          m_gate(gate),
          m_checkpoints(checkpoints),
          m_others(std::move(others)) {}

    // The first entry of this member's own term as leader is applied: from now on it counts. Under the writer's gate.
    void promote();
    // It does not lead any more. Takes the gate.
    void demote();

    // RaftLoop::confirmLeadership and renewLease.
    void confirmLeadership(ReadDone done);
    bool counting() const { return m_counting; }
    void renew(std::int64_t id, RenewDone done);

    // Those who wait for an answer get this error. The last call.
    void failAll(const base::Error& error);

    void step(base::Nanoseconds now);
    base::Nanoseconds nextDueNs() const { return m_counting ? m_nextCheckNs : kNever; }
    bool isIdle() const { return !m_counting || (m_tooLate.empty() && !m_store.hasLeases()); }

private:
    base::Error leaderElsewhere() const;
    void renewConfirmed(std::int64_t id, RenewDone done);
    void answerEnded();
    void check();
    void revoke(const std::vector<std::int64_t>& expired);
    OtherMembers others() const { return m_others ? m_others() : OtherMembers::ours; }
    bool hasCheckpointWork() const;
    void checkpoint();
    void takeCheckpointsBack();
    void proposeCheckpoint(const std::vector<mvcc::LeaseCheckpointOp::Item>& items, ProposalDone done);

    LoopHost& m_host;
    mvcc::Store& m_store;
    const auth::UserStore& m_users;
    ReaderGate& m_gate;
    bool m_checkpoints;
    std::function<OtherMembers()> m_others;
    bool m_counting = false;
    bool m_confirming = false;
    base::Nanoseconds m_nextCheckNs = 0;
    std::map<std::int64_t, base::Nanoseconds> m_revoking;  // lease -> when to try again
    // Renewals that came too late. Until the revocation is applied another leader could still renew the lease.
    std::vector<std::pair<std::int64_t, RenewDone>> m_tooLate;
};

}  // namespace raftarium::node
