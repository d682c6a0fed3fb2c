// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function implements --force-new-cluster, which turns the last surviving member into a single-member cluster with
// the same IDs and data. As in etcd, it appends committed entries that remove all other members.
//
// Unlike etcd, it keeps the entries at the end of the log that are not known to be committed, because they may have
// been acknowledged to clients.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/node/loop/start_state.h"
#include "cluster/server/storage/wal/wal.h"

#include <string>

namespace raftarium::node {

// Updates both the log and `start`, and returns a message for the process log. Fails with Errc::invalidArgument if the
// log shows that this member was removed from the cluster.
base::Result<std::string> forceNewCluster(storage::Wal& wal, StartState& start);

}  // namespace raftarium::node
