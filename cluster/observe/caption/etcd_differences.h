// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These are the deliberate differences from etcd that can be seen on the stage. A caption that shows one says so.
#pragma once

#include "cluster/base/text.h"

#include <array>
#include <string_view>

namespace raftarium::observe {

struct EtcdDifference {
    std::string_view topic;      // its row under "Differences from etcd" in cluster/README.md
    base::TextTemplate pattern;  // {0} is the sentence about the Raftarium node
};

inline constexpr EtcdDifference kSlowLeaderDisk{
    "a leader with a slow disk",
    RAFTARIUM_TEXT("Caption", "{0}. In etcd, its heartbeats would wait for the disk, and a follower could take over")};
inline constexpr EtcdDifference kLeaderRemoval{
    "removing the leader",
    RAFTARIUM_TEXT("Caption", "{0}. It transfers leadership first, while etcd would wait for an election")};

inline constexpr std::array kEtcdDifferences{kSlowLeaderDisk, kLeaderRemoval};

}  // namespace raftarium::observe
