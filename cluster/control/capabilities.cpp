// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/capabilities.h"

#include <algorithm>

namespace raftarium::control {

const Capabilities& capabilitiesOf(EngineKind engine) {
    static constexpr Capabilities kRaftarium{.localProcess = true,
                                             .telemetry = true,
                                             .linkFaults = true,
                                             .liveSettings = true,
                                             .timerControl = true,
                                             .diskFaults = true,
                                             .storeInternals = true,
                                             .jointConsensus = true,
                                             .clock = true};
    static constexpr Capabilities kEtcd{.localProcess = true, .telemetry = true, .linkFaults = true, .proxied = true};
    static constexpr Capabilities kRemote;
    if (engine == EngineKind::foreign) return kRemote;
    return engine == EngineKind::etcd ? kEtcd : kRaftarium;
}

bool supportsClock(const ClusterSpec& spec) {
    return !spec.joined &&
           std::ranges::all_of(spec.nodes, [](const NodeSpec& node) { return capabilitiesOf(node.engine).clock; });
}

bool hasProxiedNode(const ClusterSpec& spec) {
    return std::ranges::any_of(spec.nodes, [](const NodeSpec& node) { return capabilitiesOf(node.engine).proxied; });
}

}  // namespace raftarium::control
