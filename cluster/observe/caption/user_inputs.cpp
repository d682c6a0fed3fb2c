// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/caption/user_inputs.h"

#include "cluster/observe/action_names.h"
#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/open_call.h"

namespace raftarium::observe::captions {

bool isInput(const Event& event) {
    if (const auto* const client = std::get_if<Shared<ClientStatus>>(&event.kind))
        return (*client)->changedNs == (*client)->sentNs;
    const auto* const action = std::get_if<ActionTaken>(&event.kind);
    if (action == nullptr || withdrawsAction(*action)) return false;
    // These wait for the cluster, and are recorded when they have ended.
    const ActionKind kind = actionKindOf(*action);
    return kind != ActionKind::compareStores && kind != ActionKind::transferLeadership && kind != ActionKind::compact;
}

bool isOtherProgramsInput(const ClusterState& state, const Event& event) {
    const auto* const request = std::get_if<ClientRequest>(&event.kind);
    if (request == nullptr || request->phase != RequestPhase::received) return false;
    const auto call = state.calls.find(request->requestId);
    return call != state.calls.end() && isFromOtherProgram(call->second);
}

bool isPausedAt(const History& history, TimeNs timeNs) {
    const auto last = latest(history, timeNs, kindSet<ClockChanged>());
    return last && std::get<ClockChanged>(last->kind).rate == 0;
}

bool isStopMark(const Event& event) {
    const auto* const change = std::get_if<ClockChanged>(&event.kind);
    return change != nullptr && change->requested && change->rate == 0;
}

bool isManualTimeout(const Event& event) {
    const auto* const action = std::get_if<ActionTaken>(&event.kind);
    return action != nullptr && action->outcome == ActionOutcome::done && isAction(*action, ActionKind::timeOut);
}

std::optional<TimeNs> manualTimeoutBefore(const History& history, const Event& event) {
    std::optional<TimeNs> found;
    const auto* const change = std::get_if<RoleChanged>(&event.kind);
    if (change == nullptr || (change->cause != RoleCause::electionTimeout && change->cause != RoleCause::quorumLost))
        return found;
    // The action ends with a report of the clock.
    history.visitBack(event.atNs - 1, kindSet<RoleChanged, ActionTaken, ClockChanged>(), kMaxEventsVisited,
                      [&](const Event& earlier) {
                          if (std::holds_alternative<ClockChanged>(earlier.kind))
                              return event.atNs - earlier.atNs < kBurstNs;
                          if (earlier.node != event.node) return true;
                          if (isManualTimeout(earlier)) found = earlier.atNs;
                          const auto* const role = std::get_if<RoleChanged>(&earlier.kind);
                          return role != nullptr && role->role == Role::follower;
                      });
    return found;
}

bool hasJustStarted(const History& history, const Event& event, TimeNs withinNs) {
    const auto start = latest(history, event.atNs, kindSet<ProcessChanged>(), [&event](const Event& one) {
        return one.node == event.node && std::get<ProcessChanged>(one.kind).state == ProcessState::starting;
    });
    return start && event.atNs - start->atNs < withinNs;
}

std::optional<StepInProgress> stepAt(const History& history, TimeNs nowNs) {
    std::optional<StepInProgress> step;
    std::optional<TimeNs> deliveryNs;
    bool hasHalted = false;
    history.visitBack(nowNs, kindSet<ClockChanged, ActionTaken, Shared<ClientStatus>>(), kMaxEventsVisited,
                      [&](const Event& event) {
                          const auto* const change = std::get_if<ClockChanged>(&event.kind);
                          const bool isOfThisFrame = nowNs - event.atNs < kSameTimeNs;
                          if (change == nullptr) {
                              if (deliveryNs || !isInput(event)) return true;
                              const auto* const action = std::get_if<ActionTaken>(&event.kind);
                              if (action != nullptr && isOfThisFrame && isAction(*action, ActionKind::resolveHeld))
                                  deliveryNs = event.atNs;
                              return deliveryNs.has_value();
                          }
                          if (deliveryNs) {
                              if (change->rate == 0) step = {*deliveryNs - 1, true, true};
                              return false;
                          }
                          hasHalted = hasHalted || nowNs - event.atNs < kMomentNs;
                          if (isOfThisFrame) return true;  // it may be the beginning of what comes next
                          if (isStopMark(event)) step = {event.atNs, false, hasHalted};
                          return !step && change->rate == 0;
                      });
    return step;
}

}  // namespace raftarium::observe::captions
