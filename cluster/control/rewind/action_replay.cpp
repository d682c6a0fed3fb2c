// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/action_replay.h"

namespace raftarium::control {

namespace action_replay {
namespace {

template <typename Kind, typename... Kinds>
constexpr bool kIsOneOf = (std::is_same_v<Kind, Kinds> || ...);

template <typename Kind>
Replay of(const Kind& /*action*/) {
    if constexpr (kIsOneOf<Kind, StartAll, StartNode, StopNode, KillNode, RestartNode, PauseNode, ResumeNode, PowerOff,
                           Campaign, TimeOut, CutLink, HealLink, HealAll, Partition, DelayLink, DropOnLink,
                           RepeatOnLink, HoldLink, ResolveHeld, SlowDisk, FailDisk, HealDisk, StallBackend,
                           StallCatchUp, StallCompaction, Unstall, CatchUp, SetPace, SetProtocol, TrimLog>) {
        return Replay::input;
    } else if constexpr (kIsOneOf<Kind, AddNode, PromoteNode, RemoveNode, UpdateNode>) {
        return Replay::memberChange;
    } else if constexpr (kIsOneOf<Kind, TransferLeadership, Put, DeleteKey, PutBackKeys, DeleteKeys, ImportKeys,
                                  KeepVersions, Compact, Defragment, DisarmAlarms, GrantLease, RenewLease, PutWithLease,
                                  EditKey, RevokeLease>) {
        return Replay::requests;
    } else if constexpr (kIsOneOf<Kind, Checkpoint>) {
        return Replay::readsDisks;
    } else if constexpr (kIsOneOf<Kind, StopClock, RunClock, StepClock, SetClockSpeed>) {
        return Replay::nothing;
    } else if constexpr (kIsOneOf<Kind, RestoreCluster, ForceNewCluster, DamageStore, SwitchRule>) {
        return Replay::replacesData;
    } else {
        static_assert(kIsOneOf<Kind, StopAll>, "declare above how a rewind repeats this kind of action");
        return Replay::stopsCluster;
    }
}

// Wiping all nodes begins a new cluster, and deletes the branches.
Replay of(const WipeNode& action) { return action.node == "*" ? Replay::replacesData : Replay::memberChange; }

}  // namespace
}  // namespace action_replay

Replay replayOf(const Action& action) {
    return std::visit([](const auto& kind) { return action_replay::of(kind); }, action);
}

}  // namespace raftarium::control
