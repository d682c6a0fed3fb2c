// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions return the parts of the flag table that have no header of their own, unlike ports and logging.
#pragma once

#include "cluster/server/node/config/flag.h"

#include <vector>

namespace raftarium::node {

std::vector<Flag> memberFlags();     // this member's identity and its cluster
std::vector<Flag> storeFlags();      // the log, the store and their maintenance
std::vector<Flag> raftariumFlags();  // flags that etcd does not have
std::vector<Flag> ignoredFlags();    // etcd flags that are accepted but have no effect

}  // namespace raftarium::node
