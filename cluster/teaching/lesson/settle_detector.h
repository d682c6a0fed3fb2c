// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SettleDetector decides when a cluster has finished reacting to some commands, so that a condition that is still false
// can be assumed to stay false.
#pragma once

#include "cluster/observe/cluster_state.h"

#include <cstdint>
#include <optional>
#include <string>

namespace raftarium::lesson {

class SettleDetector {
public:
    explicit SettleDetector(std::int64_t electionTimeoutMs);

    // Call this regularly after the last command. `facts` describes any other values that must have stopped changing.
    bool hasSettled(const observe::ClusterState& state, const std::string& facts, observe::TimeNs nowNs);

private:
    const observe::TimeNs m_electionTimeoutNs;
    std::optional<observe::TimeNs> m_startNs;
    observe::TimeNs m_changedNs = 0;
    std::string m_summary;
};

}  // namespace raftarium::lesson
