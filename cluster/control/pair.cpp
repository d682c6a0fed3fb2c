// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/pair.h"

#include "cluster/client/receipt.h"
#include "cluster/control/action/action_needs.h"
#include "cluster/control/spec/paths.h"

#include <future>

namespace raftarium::control {

bool isForBoth(const Action& action) {
    const auto* const held = std::get_if<ResolveHeld>(&action);
    return !isClockAction(action) && (held == nullptr || held->message.node.empty()) &&
           !std::holds_alternative<SetProtocol>(action) && !std::holds_alternative<Checkpoint>(action) &&
           !std::holds_alternative<StopAll>(action);
}

base::Result<ActionOutcome> applyToBoth(Cluster& first, Cluster& second, const Action& action) {
    if (!isForBoth(action)) return first.apply(action);
    // The action has taken effect once it has in both clusters.
    const client::Receipt both = client::Receipt::current();
    const client::Receipt ofSecond = both.isAwaited() ? client::Receipt::awaited() : client::Receipt();
    auto other = std::async(std::launch::async, [&] {
        const client::Receipt::Scope scope(ofSecond);
        auto outcome = second.apply(action);
        ofSecond.confirm();
        return outcome;
    });
    const auto confirmBoth = [&] {
        ofSecond.await(*second.clock());
        both.confirm();
    };
    const client::Receipt::Scope scope(both.isAwaited() ? client::Receipt::awaited(confirmBoth) : client::Receipt());
    auto outcome = first.apply(action);
    const auto theirs = other.get();
    if (!outcome || theirs) return outcome;
    return base::sayError(
        theirs.error().code,
        {RAFTARIUM_TEXT("Control", "the action succeeded in this cluster but failed in cluster {0}: {1}"),
         {second.status().spec.name, textOf(theirs.error())}});
}

}  // namespace raftarium::control
