// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StoreActions performs actions on keys, leases and the store through the API of the running members. It needs no
// supervisor, only a snapshot of the cluster's status.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/action/action.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/cluster_status.h"
#include "cluster/control/store/node_access.h"

#include <memory>
#include <string>

namespace raftarium::control {

class StoreActions {
public:
    using Outcome = base::Result<ActionOutcome>;

    // `access` must outlive this object.
    StoreActions(ClusterStatus status, const NodeAccess& access) : m_status(std::move(status)), m_access(access) {}

    Outcome perform(const Put& action) const;
    Outcome perform(const DeleteKey& action) const;
    Outcome perform(const KeepVersions& action) const;
    Outcome perform(const EditKey& action) const;
    // Actions on many keys, implemented in many_keys.cpp.
    Outcome perform(const PutBackKeys& action) const;
    Outcome perform(const DeleteKeys& action) const;
    Outcome perform(const ImportKeys& action) const;
    // Actions on leases and on the whole store, implemented in store_maintenance.cpp.
    Outcome perform(const GrantLease& action) const;
    Outcome perform(const RenewLease& action) const;
    Outcome perform(const PutWithLease& action) const;
    Outcome perform(const RevokeLease& action) const;
    Outcome perform(const Compact& action) const;
    Outcome perform(const Defragment& action) const;
    Outcome perform(const DisarmAlarms& action) const;

private:
    using Client = base::Result<std::unique_ptr<client::EtcdClient>>;
    Client keyClient() const;  // connects to the running nodes, leader first
    // Returns a client with a long timeout for maintenance. If `node` is not empty, it connects to that node only.
    Client storeClient(const std::string& node) const;

    const ClusterStatus m_status;
    const NodeAccess& m_access;
};

// The actions that StoreActions performs.
template <typename T>
concept StoreAction = requires(const StoreActions& store, const T& action) { store.perform(action); };

// Parses a lease ID in hex.
base::Result<std::int64_t> leaseOf(const std::string& text);
base::Result<ActionOutcome> outcomeAt(const base::Result<client::Header>& header);

}  // namespace raftarium::control
