// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/turns/turn_cluster.h"

#include "cluster/common/telemetry/parts.h"
#include "cluster/control/action/timer_actions.h"
#include "cluster/control/start_cluster.h"
#include "cluster/control/supervisor/local_cluster.h"

#include <algorithm>
#include <cerrno>

namespace raftarium::control {
namespace turn_cluster {
namespace {

constexpr observe::TimeNs kLinkDelayNs = telemetry::kClassroomLinkDelayMs * base::kMillisecond;
constexpr observe::TimeNs kHeartbeatNs = base::kSecond;
// A healed link has its first visible effect after a heartbeat, its response, an empty append and a rejection.
constexpr observe::TimeNs kQuietNs = kHeartbeatNs + 4 * kLinkDelayNs;
// One link delay would do. The rest lets the stage finish showing a lost message.
constexpr observe::TimeNs kQuietWithoutHeartbeatsNs = kLinkDelayNs + 500 * base::kMillisecond;
// This is the slowest heartbeat that a cluster accepts. The few that are still sent wait like any other message.
constexpr PaceSpec kWithoutHeartbeats{25'000, 50'000, telemetry::kClassroomLinkDelayMs};

bool isResponse(const observe::Message& message) {
    using enum observe::MessageKind;
    return message.kind == voteGranted || message.kind == voteRefused || message.kind == appendAck ||
           message.kind == appendReject || message.kind == heartbeatAck || message.kind == readIndexAnswer;
}

}  // namespace
}  // namespace turn_cluster

TurnCluster::TurnCluster(std::unique_ptr<TemporaryCluster> own)
    : m_own(std::move(own)), m_cluster(std::dynamic_pointer_cast<LocalCluster>(m_own->cluster())) {
    m_cluster->keepDelaysOfDeliveries();
    createClients();
}

TurnCluster::~TurnCluster() { endClients(); }

void TurnCluster::createClients() {
    m_clients = std::make_unique<TurnClients>(m_cluster);
    m_cluster->onEvent([this](const observe::Event& event) { m_clients->noteEvent(event); });
}

void TurnCluster::endClients() {
    m_cluster->onEvent({});
    m_clients.reset();
}

base::Result<std::unique_ptr<TurnCluster>> TurnCluster::start(const CreateOptions& options,
                                                              const std::string& nodeProgram) {
    auto own = TemporaryCluster::create(options, nodeProgram, true);
    if (!own) return own.error();
    std::unique_ptr<TurnCluster> cluster(new TurnCluster(std::move(*own)));
    for (const Action& action : std::initializer_list<Action>{StopClock{}, holdTimers(true)})
        if (auto applied = cluster->apply(action); !applied) return applied.error();
    if (auto started = startCluster(*cluster->m_cluster, GivenLogsStart::paused); !started) return started.error();
    if (auto path = cluster->recording(); !path) return path.error();
    return base::Result<std::unique_ptr<TurnCluster>>(std::move(cluster));
}

ClusterStatus TurnCluster::status() const { return m_cluster->status(); }

observe::TimeNs TurnCluster::now() const { return m_cluster->clock()->timerNow(); }

bool TurnCluster::isDisturbed() const { return now() != m_restNs || !m_cluster->clock()->isPaused(); }

base::Result<std::string> TurnCluster::recording() { return m_cluster->rewinder().completeRecording(); }

// --- Inputs --------------------------------------------------------------------------------------------------------

base::Status TurnCluster::apply(const Action& action) {
    if (auto applied = m_cluster->apply(action); !applied) return applied.error();
    // A node reports messages only while it has a listener, so no time may pass until the recording follows it.
    if (std::holds_alternative<StartNode>(action) || std::holds_alternative<StartAll>(action))
        if (auto path = recording(); !path) return path.error();
    return {};
}

void TurnCluster::changeMembers(const Action& action) {
    (void)m_cluster->applyBy(action, program_invocation_short_name, &m_change);
}

base::Status TurnCluster::holdMessages() {
    m_holdsMessages = true;
    if (auto set = apply(SetPace{turn_cluster::kWithoutHeartbeats}); !set) return set;
    return apply(HoldLink{"*", "*"});
}

base::Result<std::vector<observe::Message>> TurnCluster::held() const {
    std::vector<observe::Message> messages;
    if (!m_holdsMessages) return messages;
    const auto states = m_cluster->nodeCalls().states();
    if (!states) return states.error();
    // IDs differ from cluster to cluster, but the order of the nodes does not.
    for (const NodeEntry& node : m_cluster->nodeCalls().listening())
        if (const auto state = states->find(node.spec.id); state != states->end())
            messages.insert(messages.end(), state->second.held.begin(), state->second.held.end());
    return messages;
}

base::Status TurnCluster::resolveHeld(const std::vector<observe::Message>& messages, HeldAction action) {
    for (const NodeEntry& node : m_cluster->nodeCalls().listening()) {
        for (const observe::Message& message : messages) {
            if (message.from != node.spec.id) continue;
            const HeldName name{node.spec.name, message.key.counter, message.key.incarnation};
            if (auto resolved = apply(ResolveHeld{name, action}); !resolved) return resolved;
        }
    }
    return {};
}

// --- Turns ---------------------------------------------------------------------------------------------------------

base::Status TurnCluster::deliverResponses() {
    auto messages = held();
    if (!messages) return messages.error();
    std::erase_if(*messages, [](const observe::Message& message) { return !turn_cluster::isResponse(message); });
    return resolveHeld(*messages, HeldAction::deliver);
}

// The clients and the responses catch up first, so that they act at the instant of their cause.
base::Result<bool> TurnCluster::advanceToEvent(observe::TimeNs limitNs, bool anyMessage) {
    if (auto answered = m_clients->awaitResponses(); !answered) return answered.error();
    if (auto delivered = deliverResponses(); !delivered) return delivered.error();
    return m_cluster->clockDriver().advanceToEvent(limitNs, anyMessage);
}

// Each step of a change has a deadline in cluster time, so this ends.
base::Status TurnCluster::awaitChange() {
    while (m_change.valid() && m_change.wait_for(std::chrono::seconds(0)) != std::future_status::ready) {
        if (auto advanced = advanceToEvent(now() + turn_cluster::kLinkDelayNs, true); !advanced)
            return advanced.error();
        // The recording must follow a new node before its first message arrives.
        if (auto path = recording(); !path) return path.error();
    }
    return {};
}

// The next input then finds no heartbeat in flight, unless two leaders leave no gap between theirs.
base::Status TurnCluster::awaitEmptyLinks() {
    for (const observe::TimeNs limitNs = now() + turn_cluster::kHeartbeatNs; now() < limitNs;) {
        const auto states = m_cluster->nodeCalls().states();
        if (!states) return states.error();
        if (std::ranges::all_of(*states, [](const auto& node) { return node.second.delayed.empty(); })) break;
        if (auto advanced = advanceToEvent(limitNs, true); !advanced) return advanced.error();
    }
    return {};
}

base::Result<TurnEnd> TurnCluster::finishTurn(observe::TimeNs patienceNs) {
    const observe::TimeNs quietNs = m_holdsMessages ? turn_cluster::kQuietWithoutHeartbeatsNs : turn_cluster::kQuietNs;
    if (auto changed = awaitChange(); !changed) return changed.error();
    TurnEnd end{now(), now()};
    // Some states are never quiet: a leader without a quorum repeats a read's heartbeats until the read times out.
    const observe::TimeNs latestNs = now() + patienceNs + kMaxStepNs;
    for (bool isFirst = true; now() < latestNs; isFirst = false) {
        const observe::TimeNs waitNs = isFirst ? std::max(quietNs, patienceNs) : quietNs;
        const auto found = advanceToEvent(std::min(latestNs, now() + waitNs), m_holdsMessages);
        if (!found) return found.error();
        if (!*found) break;
        if (isFirst) end.firstEventNs = now();
        end.lastEventNs = now();
    }
    base::Status status = awaitEmptyLinks();
    if (status) status = noteEnd(end);
    if (!status) return status.error();
    return end;
}

base::Status TurnCluster::noteEnd(TurnEnd& end) {
    if (auto answered = m_clients->awaitResponses(); !answered) return answered;
    // Asking a node for its last event can make it report more, so the stamp is taken afterward.
    if (auto path = recording(); !path) return path.error();
    end.clients = m_clients->clients();
    end.stampNs = m_cluster->clock()->stamp();
    m_restNs = now();
    return {};
}

base::Status TurnCluster::awaitEndOfWatch(const std::string& client, TurnEnd& end) {
    if (auto ended = m_clients->awaitEndOfWatch(client); !ended) return ended;
    return noteEnd(end);
}

base::Status TurnCluster::rewind(const TurnEnd& end) {
    endClients();
    m_restNs = 0;
    const base::Status rewound = m_cluster->rewind({.toNs = end.stampNs});
    createClients();
    if (!rewound) return rewound;
    // Nobody returns to the moves that were taken back.
    if (const auto past = m_cluster->past(); past && past->keptBranch != 0)
        (void)m_cluster->deleteBranch(past->keptBranch);
    if (auto resumed = m_clients->resume(end.clients); !resumed) return resumed;
    m_restNs = now();
    return {};
}

}  // namespace raftarium::control
