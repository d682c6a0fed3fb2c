// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions read the history of a running cluster, from a local member's files or through etcd's API.
#pragma once

#include "cluster/control/client/etcd_client.h"
#include "cluster/inspect/history/read_history.h"

namespace raftarium::keys {

struct LiveHistoryQuery {
    std::string dataDirectory{};  // of the client's member, if it is on this machine
    std::string adminSocket{};    // of that member, if it is a Raftarium node
    std::string prefix{};         // limits a scan
    bool scans = true;            // if false, a remote cluster's history has only the size and the quota
    inspect::HistoryOptions options{};
};

// A scan reads every stored version. It leaves the server idle at least half of the time, and reads at most 20 MiB per
// second. If it fails or is canceled, the history is partial.
base::Result<inspect::SharedHistory> readLiveHistory(client::EtcdClient& client, const LiveHistoryQuery& query,
                                                     const inspect::ProgressCallback& progress);

}  // namespace raftarium::keys
