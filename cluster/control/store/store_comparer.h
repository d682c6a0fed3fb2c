// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// compareStores() finds out whether the running nodes of a cluster have the same data. It compares their revisions at
// one applied index, and their hashes at one revision. The app and `cluster status` both use it.
//
// A false alarm is worse than none. A reading that is ambiguous is therefore left out, and a difference is reported
// only after three readings have divided the nodes in the same way.
#pragma once

#include "cluster/control/cluster_status.h"
#include "cluster/control/store/store_probe.h"
#include "cluster/observe/store_comparison.h"

#include <cstdint>
#include <optional>

namespace raftarium::control {

enum class Hashing : std::uint8_t { never, ifSmall };

struct StoreReport {
    // Each is unset unless at least two nodes could be compared in that way.
    std::optional<observe::StoreComparison> revisions, hashes;
    std::int64_t largestBytes = 0;    // in use in the largest database
    std::int64_t newestRevision = 0;  // of any node, when the comparison began
    bool denied = false;              // a node rejected a request, because it needs a user or the root role
    observe::HashGap gap;
};

StoreReport compareStores(const ClusterStatus& cluster, StoreProbe& probe, Hashing hashing);

}  // namespace raftarium::control
