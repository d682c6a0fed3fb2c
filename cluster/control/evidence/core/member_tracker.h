// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MemberTracker reconstructs the cluster's configuration as one node knows it, from the node's snapshots and from the
// committed entries that change or name members.
#pragma once

#include "cluster/control/evidence/core/event_output.h"
#include "cluster/inspect/outcomes/membership_history.h"
#include "cluster/server/raft/tracker/quorum.h"

#include <deque>
#include <optional>

namespace raftarium::evidence {

class MemberTracker {
public:
    MemberTracker(raft::NodeId self, EventOutput& output) : m_self(self), m_output(output) {}

    void addChange(const raft::Entry& entry) { addPending({entry, std::nullopt}); }
    // The entry at `index` publishes a member's name and client URLs.
    void addAttributes(raft::Index index, wire::Member member) {
        addPending({{.index = index, .data = {}}, std::move(member)});
    }
    void forgetFrom(raft::Index index);
    // Entries are missing, so the configuration is unknown until the next snapshot.
    void setUnknown() { m_current.reset(); }
    bool known() const { return m_current.has_value(); }
    void restore(const raft::Snapshot& snapshot);
    // Applies the pending entries up to `index`, and returns whether the configuration has changed.
    bool commit(raft::Index index);

    // All three are empty if the configuration is unknown.
    raft::JointVoters voters() const;
    std::vector<raft::NodeId> ids() const;
    telemetry::Configuration configuration() const;
    bool isSoleVoter() const { return m_soleVoter; }
    bool isRemoved(raft::NodeId id) const { return m_current && m_current->membership.removed.contains(id); }

private:
    struct Pending {
        raft::Entry entry;
        std::optional<wire::Member> attributes;
    };
    void addPending(Pending pending);
    bool apply(const Pending& pending);
    void publish(raft::Index index);

    const raft::NodeId m_self;
    EventOutput& m_output;
    std::optional<inspect::Configuration> m_current = inspect::Configuration();  // a log starts without members
    std::deque<Pending> m_pending;
    bool m_soleVoter = false;
};

}  // namespace raftarium::evidence
