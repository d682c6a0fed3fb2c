// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Publishes this member's name and client URLs to the cluster, as etcd does: until that is applied, it serves no
// clients. Tried again until it succeeds.
#pragma once

#include "cluster/server/node/config/config.h"
#include "cluster/server/node/loop/loop_host.h"
#include "cluster/server/node/members/membership.h"

#include <spdlog/logger.h>

#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::node {

// As Go prints a list of strings: [a b].
std::string goList(const std::vector<std::string>& items);

class Publication {
public:
    // `applied`: the cluster as the applied entries have it. `firstStart`: nothing was stored before this start.
    Publication(LoopHost& host, const Config& config, std::uint64_t self, const Membership& applied, bool firstStart,
                spdlog::logger& log)
        : m_host(host), m_config(config), m_self(self), m_applied(applied), m_firstStart(firstStart), m_log(log) {}

    // Something of this member's log is on disk. Before that it does not publish itself: once the others know it, they
    // take a member without anything stored for one that lost its data.
    void logIsDurable() { m_durable = true; }
    // It is no member any more.
    void removed() { m_removed = true; }

    bool published() const { return m_published; }
    // Nothing was stored before this start, and this run has not published itself. If others know the member already,
    // an earlier run did, and what that run stored is lost.
    bool firstStart() const { return m_firstStart && !needsNoEntry(); }

    void step(base::Nanoseconds now);
    base::Nanoseconds nextDueNs() const;

private:
    // Before the entry that adds this member is applied, the version of the cluster may be an older one.
    bool isAdded() const { return m_applied.members.contains(m_self); }
    bool needsNoEntry() const;
    void becomeReady();
    std::string attributes(std::uint64_t requestId) const;

    LoopHost& m_host;
    const Config& m_config;
    std::uint64_t m_self;
    const Membership& m_applied;
    bool m_firstStart;
    spdlog::logger& m_log;
    bool m_durable = false;
    bool m_removed = false;
    bool m_published = false;
    bool m_publishing = false;
    base::Nanoseconds m_nextTryNs = 0, m_lastStepNs = 0;
};

}  // namespace raftarium::node
