// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include "cluster/control/client/etcd_client.h"

namespace raftarium::client {

// Asks the server for the progress of an EtcdClient watch. The response is an update without events.
void requestProgress(WatchHandle& watch);

}  // namespace raftarium::client
