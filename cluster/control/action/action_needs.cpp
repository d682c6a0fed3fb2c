// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/action/action_needs.h"

#include "cluster/control/action/timer_actions.h"

#include <concepts>

namespace raftarium::control {
namespace {

template <typename T, typename... Kinds>
concept OneOf = (std::same_as<T, Kinds> || ...);

constexpr base::TextTemplate kUnsupported = RAFTARIUM_TEXT("Control", "{0} runs etcd, which does not support this");
constexpr ActionNeeds kLinkNeeds{&Capabilities::linkFaults, kUnsupported};
constexpr ActionNeeds kTimerNeeds{
    &Capabilities::timerControl,
    RAFTARIUM_TEXT("Control", "{0} runs etcd, whose election timer cannot be held or delayed")};
constexpr ActionNeeds kStallNeeds{&Capabilities::storeInternals,
                                  RAFTARIUM_TEXT("Control", "{0} runs etcd, whose background work cannot be stalled")};

// There is deliberately no overload for all other kinds.
struct NeedsVisitor {
    template <OneOf<Put, DeleteKey, EditKey, PutBackKeys, DeleteKeys, ImportKeys, Compact, Defragment, DisarmAlarms,
                    GrantLease, RenewLease, PutWithLease, RevokeLease, TransferLeadership>
                  T>
    ActionNeeds operator()(const T&) const {
        return {nullptr, {}, true};
    }

    template <OneOf<StartAll, StopAll, StartNode, StopNode, KillNode, PauseNode, ResumeNode, RestartNode, Checkpoint,
                    RestoreCluster, ForceNewCluster, PowerOff>
                  T>
    ActionNeeds operator()(const T&) const {
        return {&Capabilities::localProcess, kUnsupported};
    }

    template <OneOf<AddNode, PromoteNode, RemoveNode, UpdateNode> T>
    ActionNeeds operator()(const T&) const {
        return {&Capabilities::localProcess, kUnsupported, true};
    }
    ActionNeeds operator()(const WipeNode& a) const {
        return {&Capabilities::localProcess, kUnsupported, a.node != "*"};
    }

    template <OneOf<CutLink, HealLink, HealAll, Partition, DropOnLink, RepeatOnLink, ResolveHeld> T>
    ActionNeeds operator()(const T&) const {
        return kLinkNeeds;
    }
    ActionNeeds operator()(const HoldLink& a) const { return a.hold && targetsTimers(a.to) ? kTimerNeeds : kLinkNeeds; }
    ActionNeeds operator()(const DelayLink& a) const {
        return a.delayMs + a.jitterMs > 0 && targetsTimers(a.to) ? kTimerNeeds : kLinkNeeds;
    }

    template <OneOf<Campaign, TimeOut> T>
    ActionNeeds operator()(const T&) const {
        return {&Capabilities::timerControl,
                RAFTARIUM_TEXT("Control",
                               "{0} runs etcd, which cannot be told to start an election: transfer the "
                               "leadership to {0}, or stop the leader")};
    }

    ActionNeeds operator()(const TrimLog&) const { return {&Capabilities::storeInternals, kUnsupported}; }

    template <OneOf<StopClock, RunClock, StepClock, SetClockSpeed> T>
    ActionNeeds operator()(const T&) const {
        return {&Capabilities::clock,
                RAFTARIUM_TEXT("Control",
                               "{0} runs etcd, which always follows real time: only a cluster of Raftarium nodes has "
                               "a clock that can be paused")};
    }

    template <OneOf<SlowDisk, FailDisk, HealDisk> T>
    ActionNeeds operator()(const T&) const {
        return {&Capabilities::diskFaults,
                RAFTARIUM_TEXT("Control", "{0} runs etcd, which does not support disk faults")};
    }

    // why_not_etcd.cpp has the exceptions for the first two, such as a change while etcd is stopped.
    template <OneOf<SetPace, SetProtocol, SwitchRule> T>
    ActionNeeds operator()(const T&) const {
        return {&Capabilities::liveSettings, kUnsupported};
    }

    template <OneOf<StallBackend, StallCatchUp, StallCompaction, CatchUp> T>
    ActionNeeds operator()(const T&) const {
        return kStallNeeds;
    }
    ActionNeeds operator()(const Unstall& a) const { return a.node == "*" ? ActionNeeds() : kStallNeeds; }

    ActionNeeds operator()(const KeepVersions&) const {
        return {&Capabilities::storeInternals,
                RAFTARIUM_TEXT("Control",
                               "{0} runs etcd, which cannot limit the versions of a single key: compact the "
                               "history instead"),
                true};
    }
    ActionNeeds operator()(const DamageStore&) const {
        return {&Capabilities::storeInternals,
                RAFTARIUM_TEXT("Control", "{0} runs etcd, which does not support corrupting a stored value")};
    }
};

}  // namespace

ActionNeeds needsOf(const Action& action) { return std::visit(NeedsVisitor(), action); }

}  // namespace raftarium::control
