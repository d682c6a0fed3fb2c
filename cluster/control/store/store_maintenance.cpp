// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements the lease and maintenance actions of StoreActions.
#include "cluster/common/base/api_error.h"
#include "cluster/control/store/servers.h"
#include "cluster/control/store/store_actions.h"
#include "cluster/control/why_not.h"

namespace raftarium::control {
namespace {

constexpr std::int64_t kMaintenanceTimeoutMs = 120'000;  // compacting or defragmenting a large store is slow

// These actions are listed on the timeline, so a rewind need not ask before it undoes them.
client::ClientOptions withRequestKey(client::ClientOptions options) {
    if (options.clock->isInLockstep()) options.requestKey = static_cast<std::uint64_t>(options.clock->stamp());
    return options;
}

}  // namespace

StoreActions::Outcome StoreActions::perform(const Compact& action) const {
    auto client = storeClient({});
    if (!client) return client.error();
    std::int64_t revision = action.revision;
    if (revision == 0) {
        const auto status = (*client)->status();
        if (!status) return status.error();
        revision = status->header.revision;
    }
    const auto compacted = (*client)->compact(revision, true);
    if (!compacted && action.revision == 0 && isApiError(compacted.error(), base::ApiError::compacted))
        return base::sayError(
            compacted.error().code,
            {RAFTARIUM_TEXT("Control", "the store is already compacted up to its current revision {0}"), {revision}});
    if (!compacted &&
        (compacted.error().code == base::Errc::unavailable || compacted.error().code == base::Errc::timeout))
        return base::sayError(
            compacted.error().code,
            {RAFTARIUM_TEXT("Control", "the compaction got no response, and may still be committed ({0})"),
             {compacted.error().text}});
    return outcomeAt(compacted);
}

StoreActions::Outcome StoreActions::perform(const Defragment& action) const {
    auto client = storeClient(action.node);
    if (!client) return client.error();
    return outcomeAt((*client)->defragment());
}

StoreActions::Outcome StoreActions::perform(const DisarmAlarms&) const {
    auto client = storeClient({});
    if (!client) return client.error();
    const auto ended = (*client)->disarmAlarms();
    if (!ended) return ended.error();
    return ActionOutcome{};
}

StoreActions::Outcome StoreActions::perform(const GrantLease& action) const {
    const auto servers = storeServers(m_status, m_access);
    if (!servers) return servers.error();
    const auto granted = m_access.etcd(withRequestKey(*servers))->leaseGrant(action.ttlSeconds);
    if (!granted) return granted.error();
    return outcomeAt(granted->header);
}

StoreActions::Outcome StoreActions::perform(const RenewLease& action) const {
    const auto lease = leaseOf(action.lease);
    if (!lease) return lease.error();
    auto client = keyClient();
    if (!client) return client.error();
    const auto renewed = (*client)->leaseKeepAliveOnce(*lease);
    if (!renewed) return renewed.error();
    return outcomeAt(renewed->header);
}

StoreActions::Outcome StoreActions::perform(const PutWithLease& action) const {
    const auto lease = leaseOf(action.lease);
    if (!lease) return lease.error();
    auto client = keyClient();
    if (!client) return client.error();
    client::PutOptions options;
    options.lease = *lease;
    const auto written = (*client)->put(action.key, action.value, options);
    if (!written) return written.error();
    return outcomeAt(written->header);
}

StoreActions::Outcome StoreActions::perform(const RevokeLease& action) const {
    const auto lease = leaseOf(action.lease);
    if (!lease) return lease.error();
    const auto servers = storeServers(m_status, m_access);
    if (!servers) return servers.error();
    return outcomeAt(m_access.etcd(withRequestKey(*servers))->leaseRevoke(*lease));
}

StoreActions::Client StoreActions::storeClient(const std::string& node) const {
    client::ClientOptions options;
    options.credentials = m_status.spec.credentials();
    options.requestTimeoutMs = kMaintenanceTimeoutMs;
    options.clock = m_status.clock;
    std::vector<std::string> names;
    for (const NodeStatus& one : m_status.nodes) {
        names.push_back(one.spec.name);
        if (one.spec.name == node) options.endpoints = {one.spec.clientUrl()};
    }
    if (node.empty())
        for (const NodeSpec& one : runningNodes(m_status, {}, m_access)) options.endpoints.push_back(one.clientUrl());
    if (!options.endpoints.empty()) return m_access.etcd(withRequestKey(options));
    if (!node.empty()) return unknownNode(node, names);
    return noneToAsk();
}

}  // namespace raftarium::control
