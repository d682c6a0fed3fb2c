// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions decode the JSON of a recorded action into typed values. The names of actions and of their fields
// (control/action/action_words.h) never change, so recordings of every version decode alike.

#pragma once

#include "cluster/observe/event.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace raftarium::observe {

// Only the actions that an observer has to recognize have a kind of their own.
enum class ActionKind : std::uint8_t {
    other,
    startAll,
    stopAll,
    startNode,
    stopNode,
    killNode,
    powerOff,
    pauseNode,
    resumeNode,
    restartNode,
    wipeNode,
    restoreCluster,
    forceNewCluster,
    damageStore,
    checkpoint,
    addNode,
    promoteNode,
    removeNode,
    updateNode,
    campaign,
    timeOut,
    trimLog,
    transferLeadership,
    cutLink,
    healLink,
    healAll,
    partition,
    delayLink,
    dropOnLink,
    repeatOnLink,
    holdLink,
    resolveHeld,
    setPace,
    setProtocol,
    switchRule,
    compact,
    defragment,
    compareStores,
    reopened,
};

struct RecordedAction {
    ActionKind kind = ActionKind::other;
    std::string from, to;  // the ends of a link, each a node's name or "*"
    std::string sender;    // of the message that resolveHeld names; empty if it names all messages
    std::uint64_t counter = 0;
    std::uint64_t incarnation = 0;  // 0 matches any
    bool addsLearner = false;
    bool duplicatesMessage = false;
    bool targetsAllNodes = false;
    bool targetsTimers = false;  // actions on the election timers are recorded as link faults
    bool hasValue = false;       // it writes a value to the store
};

// A missing or malformed field keeps its default.
RecordedAction decodeAction(const ActionTaken& action);
ActionKind actionKindOf(const ActionTaken& action);  // reads no other field

inline bool isAction(const ActionTaken& action, ActionKind kind) { return actionKindOf(action) == kind; }
bool changesMembers(const ActionTaken& action);

// The app records this after it has reopened a cluster that had faults, because faults end with their supervisor.
inline constexpr std::string_view kReopenedJson = R"({"action":"reopened"})";

// A membership change that has to wait is recorded when it is requested. If it fails later, it is recorded again as
// an action of the supervisor.
inline constexpr const char* kBySupervisor = "supervisor";
inline bool withdrawsAction(const ActionTaken& action) {
    return action.outcome == ActionOutcome::failed && action.by == kBySupervisor;
}

}  // namespace raftarium::observe
