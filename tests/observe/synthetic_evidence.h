// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function reduces the events of the model cluster to what can be known of nodes that do not report themselves.
#pragma once

#include "cluster/observe/event.h"

#include <cstdint>
#include <vector>

namespace raftarium::testing {

enum class SyntheticNode : std::uint8_t {
    own,      // a Raftarium node, which reports everything
    proxied,  // an etcd process behind a proxy
    polled,   // a remote member; it is unreachable while the model's node is stopped
    silent,   // a remote member that never responds
};

struct SyntheticEvidence {
    std::vector<SyntheticNode> nodes;  // n1, n2, ...
    // The cluster looks like one in production: its members have host names, and its terms and indexes are large.
    bool aged = false;
};

inline constexpr std::uint64_t kAgedTerms = 48'200, kAgedIndexes = 4'312'345'600;

// `events` comes from synthesize() or withStorageEvents(), and `ids` from syntheticIds(). A watch is open on every
// proxied node and on the first polled one.
std::vector<observe::Event> withEvidence(const std::vector<observe::Event>& events,
                                         const std::vector<observe::NodeId>& ids, const SyntheticEvidence& options);

}  // namespace raftarium::testing
