// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions find what the user did in a history: the actions, the clients' requests and the Steps.
#pragma once

#include "cluster/observe/history.h"

#include <optional>

namespace raftarium::observe::captions {

// Each input and each response during a pause takes an instant, so a frame lasts up to this long.
inline constexpr TimeNs kSameTimeNs = 50'000;

bool isInput(const Event& event);     // an action or a request, at the time when it was made
bool isStopMark(const Event& event);  // the user paused the cluster here, or began a Step
bool isManualTimeout(const Event& event);
bool isOtherProgramsInput(const ClusterState& state, const Event& event);  // the arrival of its request
bool isPausedAt(const History& history, TimeNs timeNs);

// If the event is the first change of role after the user expired that node's timer, returns when the user did.
std::optional<TimeNs> manualTimeoutBefore(const History& history, const Event& event);
// The process of the event's node started less than `withinNs` before it.
bool hasJustStarted(const History& history, const Event& event, TimeNs withinNs);

struct StepInProgress {
    TimeNs fromNs = 0;
    bool isDelivery = false;  // of one message that the user picked, so no time passes
    bool hasHalted = false;   // the clock stood still at this frame
};
// Returns the Step that led to this frame, unless the user has done something else since.
std::optional<StepInProgress> stepAt(const History& history, TimeNs nowNs);

}  // namespace raftarium::observe::captions
