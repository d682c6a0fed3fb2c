// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include "cluster/server/node/figures.h"

#include <cstdint>

namespace raftarium::node {

// How often something was measured.
inline std::uint64_t countOf(const Histogram& histogram) {
    std::uint64_t count = 0;
    for (const std::uint64_t bucket : histogram.values().counts) count += bucket;
    return count;
}

}  // namespace raftarium::node
