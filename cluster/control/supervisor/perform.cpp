// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file dispatches each action to the component that performs it, and publishes the action as an event.
#include "cluster/common/base/clock.h"
#include "cluster/control/action/action_needs.h"
#include "cluster/control/client/receipt.h"
#include "cluster/control/store/store_actions.h"
#include "cluster/control/supervisor/action_event.h"
#include "cluster/control/supervisor/local_cluster.h"
#include "cluster/control/supervisor/power_off.h"
#include "cluster/control/supervisor/time_out.h"
#include "cluster/control/why_not.h"

#include <algorithm>
#include <cerrno>

namespace raftarium::control {
namespace {

base::Result<ActionOutcome> outcomeOf(const base::Status& status) {
    if (!status) return status.error();
    return ActionOutcome{};
}

}  // namespace

struct LocalCluster::Performer {
    using Outcome = base::Result<ActionOutcome>;
    using Faults = FaultTable;
    LocalCluster& on;

    // --- Processes
    Outcome operator()(const StartAll&) {
        return begun([&] { return on.m_processes.startAll(); });
    }
    Outcome operator()(const StartNode& a) {
        return begun([&] { return on.m_processes.start(a.node); });
    }
    Outcome operator()(const RestartNode& a) {
        return begun([&] { return on.m_processes.restart(a.node); });
    }
    Outcome operator()(const StopAll&) { return outcomeOf(on.stopNodes()); }
    Outcome operator()(const StopNode& a) { return outcomeOf(on.m_processes.stop(a.node)); }
    Outcome operator()(const KillNode& a) {
        const auto flushed = on.m_marking.flush(a.node);
        return outcomeOf(on.m_processes.kill(a.node));
    }
    Outcome operator()(const PowerOff&) {
        on.m_marking.flush("*").unlock();
        return outcomeOf(powerOff(on.m_table, on.m_processes, on.m_clock));
    }
    Outcome operator()(const PauseNode& a) {
        const auto flushed = on.m_marking.flush(a.node);
        return outcomeOf(on.m_processes.pause(a.node));
    }
    Outcome operator()(const ResumeNode& a) { return outcomeOf(on.m_processes.resume(a.node)); }

    // --- Membership
    Outcome operator()(const AddNode& a) {
        auto name = on.m_members.add(a.learner);
        if (!name) return name.error();
        ActionOutcome outcome;
        outcome.node = std::move(*name);
        return outcome;
    }
    Outcome operator()(const PromoteNode& a) { return outcomeOf(on.m_members.promote(a.node)); }
    Outcome operator()(const RemoveNode& a) { return outcomeOf(on.m_members.remove(a.node)); }
    Outcome operator()(const UpdateNode& a) {
        return outcomeOf(on.m_members.update(a.node, static_cast<std::uint16_t>(a.peerPort)));  // validated by whyNot()
    }
    Outcome operator()(const WipeNode& a) { return outcomeOf(on.m_members.wipe(a.node)); }
    Outcome operator()(const Checkpoint& a) { return outcomeOf(on.m_members.checkpoint(a.name)); }
    Outcome operator()(const RestoreCluster& a) { return outcomeOf(on.m_members.restore(a.file)); }
    Outcome operator()(const DamageStore& a) { return outcomeOf(on.m_members.damage(a.node, a.key)); }
    Outcome operator()(const ForceNewCluster& a) {
        return begun([&] { return on.m_members.forceNew(a.node); });
    }

    // --- Requests to a node's control service
    Outcome operator()(const Campaign& a) { return outcomeOf(on.m_calls.campaign(a.node)); }
    Outcome operator()(const TrimLog& a) { return outcomeOf(on.m_calls.trimLog(a.node)); }
    Outcome operator()(const TimeOut& a) {
        return outcomeOf(timeOutNode(a, on.m_table, on.m_calls, on.m_clock, on.m_settings.faults()));
    }
    Outcome operator()(const TransferLeadership& a) {
        on.m_clock.markStop();  // the action itself is reported only when it has ended
        return outcomeOf(on.m_calls.transferLeadership(a.node));
    }
    Outcome operator()(const ResolveHeld& a) {
        Outcome outcome = on.m_calls.resolveHeld(a.message, a.action);
        if (!outcome || a.message.node.empty() || a.action == HeldAction::drop || !on.clock()->isPaused())
            return outcome;
        if (on.m_keepsDelays) return outcome;
        // A held message still has its link's delay ahead, which would not pass during the pause.
        (void)on.m_clock.whilePaused([](const ClockDriver::Advance& advance) { return advance(0); });
        (void)on.m_calls.resolveHeld(a.message, HeldAction::deliver);
        return outcome;
    }
    Outcome operator()(const StallBackend& a) { return setHolds(a.node, {.backendCommit = a.stall}); }
    Outcome operator()(const StallCatchUp& a) { return setHolds(a.node, {.watchCatchUp = a.stall}); }
    Outcome operator()(const StallCompaction& a) { return setHolds(a.node, {.compaction = a.stall}); }
    Outcome operator()(const Unstall& a) { return outcomeOf(on.m_calls.releaseHolds(a.node)); }
    Outcome operator()(const CatchUp& a) {
        const auto batches = static_cast<std::uint32_t>(std::clamp<std::int64_t>(a.batches, 1, UINT32_MAX));
        return setHolds(a.node, {.catchUpBatches = batches});
    }

    // --- The clock
    Outcome operator()(const StopClock&) { return outcomeOf(on.m_clock.setRunning(false)); }
    Outcome operator()(const RunClock&) { return outcomeOf(on.m_clock.setRunning(true)); }
    Outcome operator()(const SetClockSpeed& a) { return outcomeOf(on.m_clock.setSpeed(a.speed)); }
    Outcome operator()(const StepClock& a) {
        const auto found = on.m_clock.step(a.messages, a.extends);
        if (!found) return found.error();
        ActionOutcome outcome;
        outcome.noEvent = !*found;
        return outcome;
    }

    // --- Settings, links and disks
    Outcome operator()(const SetPace& a) { return outcomeOf(on.m_settings.setPace(a.pace)); }
    Outcome operator()(const SetProtocol& a) { return outcomeOf(on.m_settings.setProtocol(a.preVote, a.checkQuorum)); }
    Outcome operator()(const SwitchRule& a) {
        if (auto wiped = on.m_members.wipe("*"); !wiped) return wiped.error();
        return outcomeOf(on.m_table.changeSpec([&](ClusterSpec& spec) { spec.ruleIsBack = a.on; }));
    }
    Outcome operator()(const HealDisk& a) { return outcomeOf(on.m_settings.setDisk(a.node, {})); }
    Outcome operator()(const FailDisk& a) { return outcomeOf(on.m_settings.setDisk(a.node, {0, true})); }
    Outcome operator()(const SlowDisk& a) {
        return outcomeOf(on.m_settings.setDisk(a.node, {a.delayMs * base::kMillisecond, false}));
    }
    Outcome operator()(const CutLink& a) {
        return faults([&](Faults& faults) { return faults.cut(a.from, a.to, a.bothWays, a.cut); });
    }
    Outcome operator()(const HealLink& a) {
        return faults([&](Faults& faults) { return faults.heal(a.from, a.to, a.bothWays); });
    }
    Outcome operator()(const HealAll&) {
        // A node that fails here is exiting, which ends its stalls too.
        (void)on.m_calls.releaseHolds("*");
        return faults([](Faults& faults) { return faults.healAll(), base::Status(); });
    }
    Outcome operator()(const Partition& a) {
        return faults([&](Faults& faults) { return faults.partition(a.groups); });
    }
    Outcome operator()(const DelayLink& a) {
        return faults([&](Faults& faults) { return faults.delay(a.from, a.to, a.delayMs, a.jitterMs, a.bothWays); });
    }
    Outcome operator()(const DropOnLink& a) {
        return faults([&](Faults& faults) { return faults.drop(a.from, a.to, a.share, a.bothWays); });
    }
    Outcome operator()(const RepeatOnLink& a) {
        return faults([&](Faults& faults) { return faults.repeat(a.from, a.to, a.share, a.bothWays); });
    }
    Outcome operator()(const HoldLink& a) {
        return faults([&](Faults& faults) { return faults.hold(a.from, a.to, a.bothWays, a.hold); });
    }

    // --- Keys and the store
    template <typename T>
    Outcome operator()(const T& action) {
        return StoreActions(on.statusWithoutDisk(), on.m_access).perform(action);
    }

private:
    // Starting a node after the cluster was stopped starts a new supervisor.
    template <typename Start>
    Outcome begun(const Start& start) {
        if (auto supervised = on.ensureSupervision(); !supervised) return supervised.error();
        return outcomeOf(start());
    }
    Outcome setHolds(const std::string& node, const client::HoldSettings& holds) {
        return outcomeOf(on.m_calls.setHolds(node, holds));
    }
    Outcome faults(const std::function<base::Status(Faults&)>& change) {
        return outcomeOf(on.m_settings.changeFaults(change));
    }
};

base::Result<ActionOutcome> LocalCluster::apply(const Action& action) {
    return applyBy(action, program_invocation_short_name);
}

base::Result<ActionOutcome> LocalCluster::applyBy(const Action& action, const std::string& by,
                                                  std::shared_future<base::Result<ActionOutcome>>* unfinished) {
    // A change of the clock has an event of its own. As an action, each change of Auto speed would fill the timeline.
    if (isClockAction(action)) {
        const ClusterStatus now = statusWithoutDisk();
        if (const auto refused = whyNot(action, now)) return *refused;
        if (!now.running) return ActionOutcome{};  // the clock may belong to a new supervisor
        return perform(action);
    }
    // A rewindable cluster's session must have begun before its first action.
    const bool startsNodes = std::holds_alternative<StartAll>(action) || std::holds_alternative<StartNode>(action) ||
                             std::holds_alternative<RestartNode>(action) ||
                             std::holds_alternative<ForceNewCluster>(action);
    if (m_rewinder && startsNodes)
        if (auto supervised = ensureSupervision(); !supervised) return supervised.error();
    base::Result<ActionOutcome> outcome = ActionOutcome();
    const auto applyNow = [&] {
        const std::uint32_t rewinds = clock()->rewinds();
        const auto open = needsOf(action).waitsForClock ? nullptr : m_marking.beginAction();
        observe::Event event = takenEvent(action, by);
        if (const auto refused = whyNot(action, statusWithoutDisk()))
            outcome = *refused;
        else
            outcome = m_rewinder ? m_rewinder->perform(action) : perform(action);
        // A forwarded request is delivered instead of duplicated.
        if (const auto* const resolve = std::get_if<ResolveHeld>(&action);
            resolve != nullptr && !resolve->message.node.empty() && outcome && outcome->sentOnce > 0)
            event.kind = takenEvent(ResolveHeld{resolve->message, HeldAction::deliver}, by).kind;
        // A request that waited through a rewind belongs to the branch.
        if (clock()->rewinds() == rewinds)
            reportTaken(std::move(event), outcome ? std::nullopt : std::optional(outcome.error().text));
    };
    if (!m_rewinder) {
        applyNow();
    } else if (const auto later = m_rewinder->runAction(action, applyNow); unfinished != nullptr) {
        *unfinished = later;
    } else if (later.valid()) {
        client::Receipt::current().confirm();
        outcome = later.get();
    }
    if (std::holds_alternative<StopAll>(action)) endSupervision();
    return outcome;
}

base::Result<ActionOutcome> LocalCluster::perform(const Action& action) { return std::visit(Performer{*this}, action); }

base::Status LocalCluster::killAtStart(const std::string& node) {
    const ClockDriver::Hold hold(m_clock);
    const auto killed = m_rewinder ? m_rewinder->perform(KillNode{node}) : perform(KillNode{node});
    return killed ? base::Status() : base::Status(killed.error());
}

// A membership change may have waited for earlier ones, or may come from a saved run, so it is checked again.
base::Result<ActionOutcome> LocalCluster::performInRun(const Action& action) {
    if (replayOf(action) == Replay::memberChange)
        if (auto refused = whyNot(action, statusWithoutDisk())) return std::move(*refused);
    return perform(action);
}

observe::Event LocalCluster::takenEvent(const Action& action, const std::string& by) const {
    return actionEvent(action, m_table.spec(), by, *clock());
}

void LocalCluster::reportTaken(observe::Event event, const std::optional<std::string>& error) {
    finishActionEvent(event, error, *clock());
    report(std::move(event));
}

}  // namespace raftarium::control
