// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/schedule_executor.h"

#include "cluster/common/telemetry/hanging_disk.h"
#include "cluster/control/supervisor/local_cluster.h"
#include "cluster/control/supervisor/wal_cut.h"
#include "cluster/observe/feed/message_names.h"
#include "cluster/teaching/lesson/schedule_cluster.h"
#include "cluster/teaching/lesson/schedule_setup.h"

#include <algorithm>
#include <map>
#include <utility>

namespace raftarium::lesson {
namespace schedule_executor {
namespace {

constexpr char kPadding = '.';  // fills a value to the size that a step asks for

std::optional<observe::Message> findHeld(const std::vector<observe::Message>& held, observe::MessageKind kind,
                                         observe::NodeId to, int nth) {
    int count = 0;
    for (const observe::Message& message : held)
        if (message.kind == kind && message.to == to && ++count == nth) return message;
    // With PreVote, a node sends a pre-vote request first.
    if (kind != observe::MessageKind::voteRequest) return std::nullopt;
    return findHeld(held, observe::MessageKind::preVoteRequest, to, nth);
}

std::string withoutPadding(const std::string& value) { return value.substr(0, value.find(std::string(2, kPadding))); }

base::Text describeResponse(const control::TurnClient& client) {
    const control::ClientRequest& request = client.request;
    if (const auto* const put = request.as<control::requests::Put>())
        return {RAFTARIUM_TEXT("Schedule", "The client’s write {1} = {2} is acknowledged"),
                {request.node, put->key, withoutPadding(put->value)}};
    const std::string& key = client.status.operation.key;
    if (client.status.results.empty())
        return {RAFTARIUM_TEXT("Schedule", "{0} responds that {1} does not exist"), {request.node, key}};
    return {RAFTARIUM_TEXT("Schedule", "{0} returns {1} = {2}"),
            {request.node, key, withoutPadding(client.status.results.front().value)}};
}

// A client that waits, or that does not know what became of its write, stays on the stage as it is.
std::string freeClientName(const std::vector<control::TurnClient>& clients) {
    for (std::size_t number = 0;; ++number) {
        std::string name = control::kClientNames.at(number % control::kClientNames.size());
        if (number >= control::kClientNames.size()) name += std::to_string(1 + number / control::kClientNames.size());
        const auto isBusy = [&name](const control::TurnClient& client) {
            return client.request.client == name &&
                   (client.status.phase == telemetry::ClientPhase::waiting ||
                    (client.status.verb == telemetry::ClientVerb::write && client.status.isUnanswered()));
        };
        if (std::ranges::none_of(clients, isBusy)) return name;
    }
}

}  // namespace
}  // namespace schedule_executor

ScheduleExecutor::ScheduleExecutor(const std::shared_ptr<control::Cluster>& supervisor)
    : m_supervisor(std::dynamic_pointer_cast<control::LocalCluster>(supervisor)) {}

ScheduleExecutor::~ScheduleExecutor() = default;

void ScheduleExecutor::noteEvents(const std::vector<observe::Event>& events) {
    const std::lock_guard lock(m_eventsMutex);
    if (m_cluster) m_cluster->noteEvents(events);
}

// The previous one is destroyed outside the lock, because it waits for its clients.
void ScheduleExecutor::setCluster(std::unique_ptr<ScheduleCluster> cluster) {
    std::unique_lock lock(m_eventsMutex);
    m_cluster.swap(cluster);
    lock.unlock();
    if (cluster) cluster->clients().dismissAll();
}

void ScheduleExecutor::release() {
    m_stop.request_stop();
    const std::lock_guard lock(m_playMutex);
    setCluster(nullptr);
    m_supervisor.reset();
}

base::Status ScheduleExecutor::begin(const schedule::Schedule& schedule, const laboratory::PlayOptions& options) {
    const std::lock_guard lock(m_playMutex);
    if (!m_supervisor) return base::Error{base::Errc::unavailable, "this program does not supervise the cluster"};
    const control::ClusterStatus status = m_supervisor->status();
    if (status.nodes.size() != static_cast<std::size_t>(schedule.members))
        return base::sayError(base::Errc::invalidArgument,
                              {RAFTARIUM_TEXT("Schedule", "the schedule needs {0} nodes, but {1} has {2}"),
                               {schedule.members, status.spec.name, status.nodes.size()}});
    setCluster(std::make_unique<ScheduleCluster>(m_supervisor, std::chrono::milliseconds(options.timeoutMs),
                                                 m_stop.get_token()));
    m_reporter = {schedule.without, options.withRule};
    m_messageNs = options.messageMs * base::kMillisecond;
    m_hangingDisks.clear();
    m_waitingClients.clear();
    base::Status ready = setUpSchedule(*m_cluster, schedule, options, m_reporter);
    m_lastStepEndNs = m_cluster->clock().stamp();
    return ready;
}

base::Result<laboratory::StepReport> ScheduleExecutor::play(const schedule::Step& step) {
    const std::lock_guard lock(m_playMutex);
    if (!m_cluster) return base::Error{base::Errc::aborted, "playback was stopped"};
    laboratory::StepOutcome outcome;
    if (auto performed = perform(step, outcome); !performed) return performed.error();
    if (auto settled = m_cluster->settle(); !settled) return settled.error();
    collectResponses(outcome);
    auto held = heldMessages();
    if (!held) return held.error();
    outcome.held = std::move(*held);
    outcome.toNs = m_cluster->clock().stamp();
    outcome.fromNs = std::exchange(m_lastStepEndNs, outcome.toNs);
    return m_reporter.addStep(m_cluster->takeEvents(), std::move(outcome));
}

control::NodeStatus ScheduleExecutor::nodeNamed(const std::string& name) const {
    for (const control::NodeStatus& node : m_cluster->status().nodes)
        if (node.spec.name == name) return node;
    return {};
}

base::Result<std::vector<schedule::MessageChoice>> ScheduleExecutor::heldMessages() const {
    const auto messages = m_cluster->nodeCalls().held();
    if (!messages) return messages.error();
    const observe::ClusterState& state = m_reporter.state();
    std::vector<schedule::MessageChoice> choices;
    std::map<std::tuple<observe::NodeId, observe::NodeId, observe::MessageKind>, int> counts;
    for (const observe::Message& one : *messages)
        choices.push_back(
            {one.kind, state.nameOf(one.from), state.nameOf(one.to), ++counts[{one.from, one.to, one.kind}]});
    return choices;
}

// --- Steps ---------------------------------------------------------------------------------------------------------

base::Status ScheduleExecutor::perform(const schedule::Step& step, laboratory::StepOutcome& outcome) {
    using enum schedule::Act;
    if (step.act == starts) return startNode(step.node, outcome);
    std::vector<std::string> needed{step.act == arrives || step.act == lost ? step.message.from : step.node};
    if (step.act == arrives) needed.push_back(step.message.to);
    for (const std::string& name : needed) {
        if (nodeNamed(name).process != observe::ProcessState::stopped) continue;
        outcome.prevented = {RAFTARIUM_TEXT("Schedule", "{0} is no longer running"), {name}};
        return {};
    }
    switch (step.act) {
        case timer:
            return m_cluster->nodeCalls().runOutTimer(step.node);
        case arrives:
        case lost:
            return resolveMessage(step, outcome);
        case dies:
            return m_cluster->apply(control::KillNode{step.node});
        case hangs:
            m_hangingDisks.insert(step.node);
            if (auto set = m_cluster->apply(control::SlowDisk{step.node, telemetry::kHangingNs / base::kMillisecond});
                !set)
                return set;
            return m_cluster->stopTicks(step.node);  // setting the disk fault has also reset the pace
        case forgets:
            return loseUnsyncedData(step.node);
        case writes:
        case reads:
            return sendRequest(step);
        case voters:
            if (const observe::NodeState* node = m_reporter.state().node(nodeNamed(step.node).spec.id);
                node != nullptr && node->role == observe::Role::leader)
                return m_cluster->nodeCalls().setVoters(step.node, step.voters);
            outcome.prevented = {RAFTARIUM_TEXT("Schedule", "{0} is not the leader"), {step.node}};
            break;
        case starts:
            break;
    }
    return {};
}

base::Status ScheduleExecutor::resolveMessage(const schedule::Step& step, laboratory::StepOutcome& outcome) {
    const schedule::MessageChoice& choice = step.message;
    auto held = m_cluster->nodeCalls().held();
    if (!held) return held.error();
    std::erase_if(*held, [sender = nodeNamed(choice.from).spec.id](const auto& one) { return one.from != sender; });
    const auto message = schedule_executor::findHeld(*held, choice.kind, nodeNamed(choice.to).spec.id, choice.nth);
    if (!message) {
        outcome.prevented = {RAFTARIUM_TEXT("Schedule", "{0} has sent no {1} to {2}"),
                             {choice.from, observe::nameOf(choice.kind), choice.to}};
        return {};
    }
    outcome.message = message->key;
    const bool arrives = step.act == schedule::Act::arrives;
    const observe::TimeNs earliestNs = m_cluster->clock().monotonicNow() + m_messageNs;
    const auto resolved =
        m_cluster->nodeCalls().resolveHeld({choice.from, message->key.counter, message->key.incarnation},
                                           arrives ? observe::HeldAction::deliver : observe::HeldAction::drop);
    if (!resolved) return resolved.error();
    if (!arrives) return {};
    // The node released the message at some time during the call. Sleeping until the latest arrival could last forever,
    // because Step stops the clock at the actual one.
    const observe::TimeNs latestNs = m_cluster->clock().monotonicNow() + m_messageNs;
    if (auto slept = m_cluster->sleepUntil(earliestNs); !slept) return slept;
    // After a slow call, cover the rest in one leap, because settling advances only a millisecond at a time.
    const observe::TimeNs restNs = latestNs - m_cluster->clock().monotonicNow();
    return restNs > base::kMillisecond ? m_cluster->settle(restNs) : base::Status();
}

base::Status ScheduleExecutor::startNode(const std::string& name, laboratory::StepOutcome& outcome) {
    if (auto started = m_cluster->start(name); !started) return started;
    const control::NodeStatus node = nodeNamed(name);
    if (node.process != observe::ProcessState::stopped) return m_cluster->stopTicks(name);
    outcome.prevented = {RAFTARIUM_TEXT("Schedule", "{0} failed to start: {1}"), {name, node.text}};
    return {};
}

base::Status ScheduleExecutor::loseUnsyncedData(const std::string& name) {
    const control::NodeSpec spec = nodeNamed(name).spec;
    const observe::NodeState* const node = m_reporter.state().node(spec.id);
    const observe::DiskModel disk = node == nullptr ? observe::DiskModel() : *node->storage.disk;
    if (auto killed = m_cluster->apply(control::KillNode{name}); !killed) return killed;
    // If the disk did not hang, everything is durable, because the nodes were idle.
    if (m_hangingDisks.erase(name) == 0) return {};
    if (auto healed = m_cluster->apply(control::HealDisk{name}); !healed) return healed;
    const auto cut = control::cutWal(spec.dataDir, disk.synced, disk.written);
    if (!cut) return cut.error();
    if (*cut) return {};
    return base::Error{base::Errc::ioError, "cannot discard " + name + "'s unsynced data: its WAL has changed"};
}

base::Status ScheduleExecutor::sendRequest(const schedule::Step& step) {
    m_newClient = schedule_executor::freeClientName(m_cluster->clients().clients());
    control::ClientRequest request{step.node, control::requests::Get{step.key}, m_newClient};
    if (step.act == schedule::Act::writes) {
        std::string value = step.value;
        value.resize(std::max(value.size(), step.bytes), schedule_executor::kPadding);
        request.body = control::requests::Put{step.key, value};
    }
    m_waitingClients.insert(request.client);
    return m_cluster->clients().send(request);
}

void ScheduleExecutor::collectResponses(laboratory::StepOutcome& outcome) {
    const std::string newClient = std::exchange(m_newClient, {});
    for (const control::TurnClient& client : m_cluster->clients().clients()) {
        const telemetry::ClientPhase phase = client.status.phase;
        if (phase == telemetry::ClientPhase::waiting) {
            if (client.request.client == newClient) outcome.waitingNode = client.request.node;
        } else if (m_waitingClients.erase(client.request.client) > 0 && phase == telemetry::ClientPhase::answered) {
            outcome.responses.push_back(schedule_executor::describeResponse(client));
        }
    }
    // The first response becomes the step's sentence, and a read says more than a write.
    std::ranges::sort(outcome.responses, std::greater(), &base::Text::english);
}

}  // namespace raftarium::lesson
