// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is done to keys, to leases and to the store, through the API of the running members. It needs no supervisor,
// only what is known of the cluster at the moment.
#pragma once

#include "cluster/base/result.h"
#include "cluster/client/etcd_client.h"
#include "cluster/control/action/action.h"
#include "cluster/control/cluster_status.h"
#include "cluster/control/store/node_access.h"

#include <memory>
#include <string>

namespace raftarium::control {

class StoreActions {
public:
    using Outcome = base::Result<ActionOutcome>;

    // The access must outlive this.
    StoreActions(ClusterStatus status, const NodeAccess& access) : m_status(std::move(status)), m_access(access) {}

    Outcome perform(const Put& action) const;
    Outcome perform(const DeleteKey& action) const;
    Outcome perform(const KeepVersions& action) const;
    Outcome perform(const EditKey& action) const;
    // Of many keys: many_keys.cpp.
    Outcome perform(const PutBackKeys& action) const;
    Outcome perform(const DeleteKeys& action) const;
    Outcome perform(const ImportKeys& action) const;
    // Of leases and of the store as a whole: store_upkeep.cpp.
    Outcome perform(const GrantLease& action) const;
    Outcome perform(const RenewLease& action) const;
    Outcome perform(const PutWithLease& action) const;
    Outcome perform(const RevokeLease& action) const;
    Outcome perform(const Compact& action) const;
    Outcome perform(const Defragment& action) const;
    Outcome perform(const DisarmAlarms& action) const;

private:
    using Client = base::Result<std::unique_ptr<client::EtcdClient>>;
    Client keyClient() const;  // of the running nodes, the leader first
    // For work on the whole store, which may take long; of this node alone, unless it is empty.
    Client storeClient(const std::string& node) const;

    const ClusterStatus m_status;
    const NodeAccess& m_access;
};

// The actions that StoreActions performs.
template <typename T>
concept StoreAction = requires(const StoreActions& store, const T& action) {
    store.perform(action);
};

// A lease as people write it: its id in hex.
base::Result<std::int64_t> leaseOf(const std::string& text);
base::Result<ActionOutcome> outcomeAt(const base::Result<client::Header>& header);

}  // namespace raftarium::control
