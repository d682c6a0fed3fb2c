// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Each kind of action declares here what it needs from a cluster. The supervisor, the menus and the check whether a
// lesson can run on etcd all use this, and a new kind does not compile until it has been added.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/control/action/action.h"
#include "cluster/control/capabilities.h"

namespace raftarium::control {

struct ActionNeeds {
    // Each node that the action affects must have this. It is null if etcd's API is enough.
    bool Capabilities::* capability = nullptr;
    // Says why a local node without the capability rejects the action. {0} is the node's name.
    base::TextTemplate refusal{};
    // The action finishes only as the cluster clock advances, so Cluster::apply() blocks during a pause.
    bool waitsForClock = false;

    bool isMetBy(const Capabilities& can) const { return capability == nullptr || can.*capability; }
};

ActionNeeds needsOf(const Action& action);
inline bool isClockAction(const Action& action) { return needsOf(action).capability == &Capabilities::clock; }

}  // namespace raftarium::control
