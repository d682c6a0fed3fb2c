// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Two clusters that are compared side by side: a cluster and its copy. What is done to the first is done to the second,
// at the same moment. Each keeps what it is compared by, PreVote and CheckQuorum, and what is about it alone: its held
// messages, its copies, its end.
#pragma once

#include "cluster/control/client/receipt.h"
#include "cluster/control/controller.h"

#include <future>
#include <utility>

namespace raftarium::control {

// Whether the other cluster of a pair gets the action, too.
bool isForBoth(const Action& action);

// Runs both functions at once, and returns their results. The current receipt is confirmed once both have taken effect.
template <typename First, typename Second>
auto runOnBoth(const First& first, const Second& second, const clock::ClusterClock& secondClock) {
    const client::Receipt both = client::Receipt::current();
    const client::Receipt ofSecond = both.isAwaited() ? client::Receipt::awaited() : client::Receipt();
    auto other = std::async(std::launch::async, [&] {
        const client::Receipt::Scope scope(ofSecond);
        auto result = second();
        ofSecond.confirm();
        return result;
    });
    const auto confirmBoth = [&] {
        ofSecond.await(secondClock);
        both.confirm();
    };
    const client::Receipt::Scope scope(both.isAwaited() ? client::Receipt::awaited(confirmBoth) : client::Receipt());
    auto result = first();
    return std::pair(std::move(result), other.get());
}

// The outcome is the first one's. If only the second refuses, the error says so.
base::Result<ActionOutcome> applyToBoth(Cluster& first, Cluster& second, const Action& action);

}  // namespace raftarium::control
