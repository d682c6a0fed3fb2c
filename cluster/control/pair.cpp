// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/pair.h"

#include "cluster/control/action/action_needs.h"
#include "cluster/control/spec/paths.h"

namespace raftarium::control {

bool isForBoth(const Action& action) {
    const auto* const held = std::get_if<ResolveHeld>(&action);
    return !isClockAction(action) && (held == nullptr || held->message.node.empty()) &&
           !std::holds_alternative<SetProtocol>(action) && !std::holds_alternative<Checkpoint>(action) &&
           !std::holds_alternative<StopAll>(action);
}

base::Result<ActionOutcome> applyToBoth(Cluster& first, Cluster& second, const Action& action) {
    if (!isForBoth(action)) return first.apply(action);
    const auto [outcome, theirs] =
        runOnBoth([&] { return first.apply(action); }, [&] { return second.apply(action); }, *second.clock());
    if (!outcome || theirs) return outcome;
    return base::sayError(
        theirs.error().code,
        {RAFTARIUM_TEXT("Control", "the action succeeded in this cluster but failed in cluster {0}: {1}"),
         {second.status().spec.name, textOf(theirs.error())}});
}

}  // namespace raftarium::control
