// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/capabilities.h"

namespace raftarium::control {

const Capabilities& capabilitiesOf(EngineKind engine) {
    static constexpr Capabilities kRaftarium{.localProcess = true,
                                             .telemetry = true,
                                             .linkFaults = true,
                                             .liveSettings = true,
                                             .timerControl = true,
                                             .diskFaults = true,
                                             .storeInternals = true,
                                             .jointConsensus = true};
    // The proxy on the peer port provides the telemetry and the link faults.
    static constexpr Capabilities kEtcd{.localProcess = true, .telemetry = true, .linkFaults = true};
    static constexpr Capabilities kRemote;
    if (engine == EngineKind::foreign) return kRemote;
    return engine == EngineKind::etcd ? kEtcd : kRaftarium;
}

}  // namespace raftarium::control
