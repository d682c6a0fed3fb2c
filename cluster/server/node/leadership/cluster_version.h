// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClusterVersion maintains the version that the members agree on, as etcd does. The leader sets it to the lowest
// version of all members, raises it once all of them are newer, and lowers it by one minor version for a downgrade.
//
// This member normally reports the API level that it serves to clients, but it also understands the log of later
// versions. In a cluster with etcd members it therefore reports the version of the oldest of them, so that it does not
// hold the cluster version back.
#pragma once

#include "cluster/common/base/version.h"
#include "cluster/server/node/loop/loop_host.h"
#include "cluster/server/node/members/membership.h"
#include "cluster/server/node/messages/transport.h"

#include <spdlog/logger.h>

#include <cstdint>
#include <optional>

namespace raftarium::node {

class ClusterVersion {
public:
    // `applied` is the membership according to the applied entries.
    ClusterVersion(LoopHost& host, std::uint64_t self, base::MinorVersion own, const Membership& applied,
                   const Transport& transport, spdlog::logger& log)
        : m_host(host), m_self(self), m_own(own), m_applied(applied), m_transport(transport), m_log(log) {}

    // The version that this member reports to its peers.
    base::MinorVersion peerLevel() const { return m_peerLevel.value_or(m_own); }
    // Call this once this member is the leader and has applied the first entry of its term.
    void leads();
    void lostLeadership() { m_ledSinceNs = 0; }

    void step(base::Nanoseconds now);
    base::Nanoseconds nextDueNs() const { return m_ledSinceNs != 0 && !m_proposing ? m_nextNs : kNever; }
    bool isIdle() const;  // it has nothing to propose, unless a member runs a newer version than this one

private:
    base::MinorVersion versionToReport() const;
    std::optional<base::MinorVersion> lowestOfAll() const;
    std::optional<base::MinorVersion> decide(base::Nanoseconds now) const;
    bool downgradeIsOver() const;
    void propose(const base::MinorVersion& version);
    void endDowngrade();
    void send(std::uint64_t id, std::string request);

    LoopHost& m_host;
    const std::uint64_t m_self;
    const base::MinorVersion m_own;
    const Membership& m_applied;
    const Transport& m_transport;
    spdlog::logger& m_log;
    std::optional<base::MinorVersion> m_peerLevel;
    base::Nanoseconds m_ledSinceNs = 0;  // 0 unless this member is the leader
    base::Nanoseconds m_nextNs = 0;
    bool m_proposing = false;
};

}  // namespace raftarium::node
