// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// pollLeases() reads leases through etcd's API with a bounded number of requests. None of them adds a Raft entry.
#pragma once

#include "cluster/control/client/etcd_client.h"

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace raftarium::gui {

struct LeaseQuery {
    std::optional<std::vector<std::int64_t>> ids;  // without them, the cluster's leases are listed first
    std::size_t first = 0, count = 0;              // the page to read, in the order of IDs
    bool allKeys = true;                           // otherwise only the keys of `selected` are read
    std::int64_t selected = 0;
};

struct PolledLease {
    client::LeaseInfo info;
    bool hasKeys = false;  // the keys were read
};

struct LeasePoll {
    std::map<std::int64_t, PolledLease> leases;
    std::size_t first = 0, total = 0;  // `first` moves back if the requested page no longer exists
    std::optional<base::Error> error;  // the poll stopped at this error
    bool keysDenied = false;           // the user may not read the keys of some lease
};

LeasePoll pollLeases(client::EtcdClient& client, const LeaseQuery& query);

}  // namespace raftarium::gui
