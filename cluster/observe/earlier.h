// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function defines the total order of events: by time, then by node, then by the node's sequence number.
#pragma once

#include "cluster/observe/event.h"

#include <tuple>

namespace raftarium::observe {

inline bool earlier(const Event& a, const Event& b) {
    return std::tie(a.atNs, a.node, a.sequence) < std::tie(b.atNs, b.node, b.sequence);
}

}  // namespace raftarium::observe
