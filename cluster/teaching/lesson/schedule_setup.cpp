// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/schedule_setup.h"

#include "cluster/common/base/version.h"
#include "cluster/control/action/timer_actions.h"

#include <algorithm>
#include <string>

namespace raftarium::lesson {
namespace schedule_setup {
namespace {

// A new leader needs heartbeats to announce its commit index. They are turned off after the setup.
constexpr control::PaceSpec kSetupPace{50, 10'000, 0};
constexpr std::int64_t kSlowHeartbeatMs = 25'000, kSlowElectionMs = 50'000;

// Returns whether the members have published their attributes and agreed on the cluster version. After that, no member
// proposes entries by itself.
bool hasStarted(const observe::ClusterState& state, std::size_t members, bool setsVersion) {
    const std::string version = base::clusterVersionText(base::kEtcdLevel);
    const observe::NodeState* leader = state.node(state.leader);
    if (leader == nullptr || state.nodes.size() < members) return false;
    for (const observe::Progress& follower : leader->progress)
        if (follower.peer != leader->id && follower.match != leader->log.lastIndex) return false;
    bool hasVersion = !setsVersion;
    for (std::uint64_t index = leader->log.lastIndex; index > 0 && !hasVersion; --index) {
        const observe::LogEntry* const entry = leader->log.find(index);
        hasVersion = entry != nullptr && entry->operation->kind == telemetry::OperationKind::clusterVersion &&
                     entry->operation->name == version;
    }
    return hasVersion && std::all_of(state.nodes.begin(), state.nodes.end(), [&](const auto& node) {
               const observe::NodeState& one = node.second;
               return one.ready && one.leader == state.leader && one.log.lastIndex == leader->log.lastIndex &&
                      one.log.commitIndex == leader->log.lastIndex && one.log.appliedIndex == leader->log.lastIndex;
           });
}

// Returns whether all members see this many voters and no pending membership change.
bool allSeeVoters(const observe::ClusterState& state, std::size_t voters) {
    return std::all_of(state.nodes.begin(), state.nodes.end(), [voters](const auto& node) {
        const observe::Configuration& known = node.second.configuration;
        return known.voters.size() == voters && known.votersOutgoing.empty();
    });
}

base::Status resetNodes(ScheduleCluster& cluster, const schedule::Schedule& schedule, bool withRule) {
    const control::ClusterStatus status = cluster.status();
    std::vector<control::Action> actions;
    for (const control::NodeStatus& node : status.nodes)
        if (node.process != observe::ProcessState::stopped) actions.emplace_back(control::KillNode{node.spec.name});
    if (status.spec.missingRule.empty())
        actions.emplace_back(control::WipeNode{"*"});
    else
        actions.emplace_back(control::SwitchRule{withRule});
    for (const control::NodeStatus& node : status.nodes) actions.emplace_back(control::HealDisk{node.spec.name});
    const auto isBack = [&](schedule::MissingRule rule) { return withRule && schedule.without == rule; };
    const control::SetProtocol protocol{schedule.preVote || isBack(schedule::MissingRule::preVote),
                                        schedule.checkQuorum || isBack(schedule::MissingRule::checkQuorum)};
    actions.insert(actions.end(),
                   {control::HealAll{}, control::SetPace{kSetupPace}, protocol, control::holdTimers(true)});
    for (const control::Action& action : actions)
        if (auto applied = cluster.apply(action); !applied) return applied;
    return {};
}

base::Status holdMessages(ScheduleCluster& cluster, std::int64_t messageMs) {
    if (auto held = cluster.apply(control::HoldLink{"*", "*", false, true}); !held) return held;
    return cluster.apply(control::SetPace{{kSlowHeartbeatMs, kSlowElectionMs, messageMs}});
}

using CurrentState = std::function<const observe::ClusterState&()>;

base::Status electLeader(ScheduleCluster& cluster, const schedule::Schedule& schedule, bool withRule,
                         const CurrentState& currentState) {
    if (auto asked = cluster.nodeCalls().runOutTimer(schedule.leader); !asked) return asked;
    // A leader sets the cluster version once it has applied its empty entry.
    const bool setsVersion = withRule || schedule.without != schedule::MissingRule::firstEntry;
    const auto members = static_cast<std::size_t>(schedule.members);
    const auto awaitVoters = [&](std::size_t voters) {
        return cluster.runUntil("the election of " + schedule.leader, [&] {
            const observe::ClusterState& state = currentState();
            return hasStarted(state, members, setsVersion) && allSeeVoters(state, voters);
        });
    };
    if (auto started = awaitVoters(members); !started || schedule.voters.empty()) return started;
    if (auto asked = cluster.nodeCalls().setVoters(schedule.leader, schedule.voters); !asked) return asked;
    return awaitVoters(schedule.voters.size());
}

}  // namespace
}  // namespace schedule_setup

base::Status setUpSchedule(ScheduleCluster& cluster, const schedule::Schedule& schedule,
                           const laboratory::PlayOptions& options, laboratory::StepReporter& reporter) {
    if (auto reset = schedule_setup::resetNodes(cluster, schedule, options.withRule); !reset) return reset;
    const auto currentState = [&, beganNs = cluster.clock().stamp()]() -> const observe::ClusterState& {
        std::vector<observe::Event> events = cluster.takeEvents();
        std::erase_if(events, [beganNs](const observe::Event& event) { return event.atNs < beganNs; });
        reporter.addSetup(events);
        return reporter.state();
    };
    base::Status status;
    if (schedule.leader.empty()) status = schedule_setup::holdMessages(cluster, options.messageMs);
    if (status) status = cluster.start("*");
    if (status) status = cluster.settle();
    if (status && !schedule.leader.empty()) {
        status = schedule_setup::electLeader(cluster, schedule, options.withRule, currentState);
        if (status) status = schedule_setup::holdMessages(cluster, options.messageMs);
    }
    for (const control::NodeStatus& node : cluster.status().nodes)
        if (status) status = cluster.stopTicks(node.spec.name);
    if (status) status = cluster.settle();
    if (!status) return status;
    // The last heartbeats and their responses carry nothing new.
    if (auto dropped = cluster.nodeCalls().resolveHeld({}, observe::HeldAction::drop); !dropped) return dropped.error();
    status = cluster.settle();
    currentState();
    return status;
}

}  // namespace raftarium::lesson
