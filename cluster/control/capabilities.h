// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Capabilities say what can be done with a node and what can be asked of it. Callers check a capability instead of
// checking which program the node runs.
#pragma once

#include "cluster/control/spec/cluster_spec.h"

namespace raftarium::control {

struct Capabilities {
    bool localProcess = false;  // it can be killed, paused and restarted, and its data directory can be read
    bool telemetry = false;     // its admin socket streams telemetry; other nodes are polled
    bool linkFaults = false;    // its messages can be dropped, delayed and held
    bool liveSettings = false;  // its pace, PreVote and CheckQuorum can change while it runs
    bool timerControl = false;  // its election timer can be held or expired, and it can be told to campaign
    bool diskFaults = false;
    bool storeInternals = false;  // it reports watchers, leases and backend rows, and can hold background work
    bool jointConsensus = false;
    bool clock = false;    // it can follow a cluster clock
    bool proxied = false;  // a proxy on its peer port provides its telemetry and link faults
};

const Capabilities& capabilitiesOf(EngineKind engine);
// Returns true if any node runs behind a proxy, which means that the cluster has a local etcd member.
bool hasProxiedNode(const ClusterSpec& spec);
// Returns true if all members can follow a cluster clock. Our learner in a remote cluster never gets one.
bool supportsClock(const ClusterSpec& spec);

}  // namespace raftarium::control
