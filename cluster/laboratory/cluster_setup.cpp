// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/laboratory/cluster_setup.h"

#include "cluster/base/clock.h"
#include "cluster/base/version.h"
#include "cluster/control/action/timer_actions.h"

#include <algorithm>
#include <string>

namespace raftarium::laboratory {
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

}  // namespace

base::Status ClusterSetup::apply(const control::Action& action) {
    const auto done = m_cluster.apply(action);
    return done ? base::Status() : base::Status(done.error());
}

base::Status ClusterSetup::resetMembers() {
    m_memberControl.refresh();
    for (const std::string& name : m_memberControl.running())
        if (auto killed = apply(control::KillNode{name}); !killed) return killed;
    const bool isMade = !m_memberControl.spec().missingRule.empty();
    if (auto wiped = isMade ? apply(control::SwitchRule{m_options.withRule}) : apply(control::WipeNode{"*"}); !wiped)
        return wiped;
    for (const control::NodeStatus& node : m_memberControl.nodes())
        if (auto healed = apply(control::HealDisk{node.spec.name}); !healed) return healed;
    const control::PaceSpec slow{kSlowHeartbeatMs, kSlowElectionMs, m_options.messageMs};
    const auto isBack = [this](schedule::MissingRule rule) { return m_options.withRule && m_schedule.without == rule; };
    const control::SetProtocol protocol{m_schedule.preVote || isBack(schedule::MissingRule::preVote),
                                        m_schedule.checkQuorum || isBack(schedule::MissingRule::checkQuorum)};
    for (const control::Action& action : std::initializer_list<control::Action>{
             control::HealAll{}, control::SetPace{m_schedule.leader.empty() ? slow : kSetupPace}, protocol,
             control::holdTimers(true)})
        if (auto done = apply(action); !done) return done;
    if (m_schedule.leader.empty())
        if (auto held = apply(control::HoldLink{"*", "*", false, true}); !held) return held;
    m_beganNs = m_cluster.clock()->stamp();
    if (auto started = apply(control::StartAll{}); !started) return started;
    return m_memberControl.awaitConnected();
}

void ClusterSetup::takeEvents(const Follow& follow) {
    Subscriber::Events events = m_subscriber.take();
    std::erase_if(events, [this](const observe::Event& event) { return event.atNs < m_beganNs; });
    for (const observe::Event& event : events) {
        observe::reduce(m_state, event);
        if (const auto* sent = std::get_if<observe::MessageSent>(&event.kind)) m_sent.insert(sent->message.key);
        if (const auto* got = std::get_if<observe::MessageReceived>(&event.kind)) m_ended.insert(got->message.key);
        if (const auto* lost = std::get_if<observe::MessageDropped>(&event.kind)) m_ended.insert(lost->message.key);
    }
    follow(events);
}

base::Status ClusterSetup::elect(const Follow& follow) {
    if (auto heard = m_memberControl.awaitIdle(); !heard) return heard;  // so that no message is missed
    if (auto asked = m_memberControl.control(m_schedule.leader).runOutTimer(); !asked) return asked.error();
    // A leader sets the cluster version once it has applied its empty entry.
    const bool setsVersion = m_options.withRule || m_schedule.without != schedule::MissingRule::firstEntry;
    const auto awaitVoters = [&](std::size_t voters) {
        return m_subscriber.await("the election of " + m_schedule.leader, [&](const Subscriber::Events&) {
            takeEvents(follow);
            return hasStarted(m_state, m_memberControl.nodes().size(), setsVersion) && allSeeVoters(m_state, voters);
        });
    };
    if (auto started = awaitVoters(m_memberControl.nodes().size()); !started) return started;
    if (!m_schedule.voters.empty()) {
        if (auto asked = m_memberControl.setVoters(m_schedule.leader, m_schedule.voters); !asked) return asked;
        if (auto changed = awaitVoters(m_schedule.voters.size()); !changed) return changed;
    }
    if (auto held = apply(control::HoldLink{"*", "*", false, true}); !held) return held;
    return apply(control::SetPace{{kSlowHeartbeatMs, kSlowElectionMs, m_options.messageMs}});
}

// The last heartbeats and their responses carry nothing new. Those in flight are delivered, and held ones are dropped.
base::Status ClusterSetup::clearLinks(const Follow& follow) {
    return m_subscriber.await("the heartbeats to stop", [&](const Subscriber::Events&) {
        for (const std::string& name : m_memberControl.running())
            (void)m_memberControl.control(name).resolveHeld({}, observe::HeldAction::drop);
        const std::size_t before = m_sent.size() + m_ended.size();
        if (!m_memberControl.awaitIdle()) return false;
        takeEvents(follow);
        return before == m_sent.size() + m_ended.size() &&
               std::includes(m_ended.begin(), m_ended.end(), m_sent.begin(), m_sent.end());
    });
}

base::Status ClusterSetup::begin(const Follow& follow) {
    if (auto anew = resetMembers(); !anew) return anew;
    if (!m_schedule.leader.empty())
        if (auto elected = elect(follow); !elected) return elected;
    for (const std::string& name : m_memberControl.running())
        if (auto quiet = m_memberControl.quiet(name); !quiet) return quiet;
    return clearLinks(follow);
}

}  // namespace raftarium::laboratory
