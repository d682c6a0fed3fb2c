// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/feed/live_feed.h"

#include "cluster/common/base/clock.h"
#include "cluster/control/capabilities.h"
#include "cluster/control/feed/polling_source.h"

#include <algorithm>
#include <utility>

namespace raftarium::control {

using observe::ProcessState;

LiveFeed::LiveFeed(std::shared_ptr<Cluster> cluster, Observer observer, std::shared_ptr<Recording> recording)
    : m_cluster(std::move(cluster)), m_observer(std::move(observer)), m_recording(std::move(recording)) {
    m_telemetry = openTelemetrySource(sourceCallbacks());
    if (const ClusterSpec spec = m_cluster->status().spec; spec.joined) {
        auto* const monitored = dynamic_cast<MonitoredCluster*>(m_cluster.get());
        // Our own learner reports the key changes, if there is one.
        m_polling =
            openPollingSource(monitored ? monitored->monitor() : MemberMonitor::ofJoined(spec, kStagePollInterval),
                              spec.joined->hasLearner ? WatchKeys::no : WatchKeys::yes, sourceCallbacks());
        m_ownNodes.emplace();
        for (const NodeSpec& node : spec.nodes)
            if (capabilitiesOf(node.engine).telemetry) m_ownNodes->push_back(node.id);
    }
    m_cluster->onEvent([this](observe::Event event) { take(std::move(event)); });
    m_cluster->onEnded([this] {
        if (m_observer.onEnded) m_observer.onEnded();
    });
    const ClusterStatus status = m_cluster->status();
    const observe::TimeNs now = m_cluster->clock()->stamp();
    for (const NodeStatus& node : m_observer.knowsProcesses ? std::vector<NodeStatus>() : status.nodes)
        take({now, node.spec.id, 0, observe::ProcessChanged{node.process, node.spec.name, 0, 0, node.message}});
    listen(status);
    m_progress.start();
    m_thread = std::thread([this] { run(); });
}

LiveFeed::~LiveFeed() {
    m_progress.stop();
    m_cluster->onEvent({});
    m_cluster->onEnded({});
    {
        const std::lock_guard lock(m_mutex);
        m_ending = true;
    }
    m_changed.notify_all();
    m_thread.join();
    m_polling.reset();
    m_telemetry.reset();
}

void LiveFeed::take(observe::Event event) {
    if (isOutdated()) {
        const std::lock_guard lock(m_mutex);
        return m_changed.notify_all();
    }
    const auto* process = std::get_if<observe::ProcessChanged>(&event.kind);
    const bool polled = process != nullptr && m_ownNodes && std::ranges::count(*m_ownNodes, event.node) == 0;
    // A member that joins or leaves is seen by its process: it starts, or ends. A remote member's URL can also change.
    if (polled || (process != nullptr && process->state != ProcessState::running)) {
        {
            const std::lock_guard lock(m_mutex);
            m_membersChanged = true;
        }
        m_changed.notify_all();
    }
    if (polled) return;  // the polling source reports this in order with the member's other events
    if (m_recording) m_recording->add(event);
    std::vector<observe::Event> events;
    events.push_back(std::move(event));
    m_progress.deliver(std::move(events), m_observer.onEvents);
}

void LiveFeed::awaitReports() {
    using namespace std::chrono_literals;
    const auto isAwaited = [this](const NodeStatus& node) {
        const std::lock_guard lock(m_mutex);
        return node.process == ProcessState::starting ||
               (node.process == ProcessState::running && !m_reporters.contains(node.spec.id));
    };
    const auto deadline = std::chrono::steady_clock::now() + 20s;
    while (!isOutdated() && std::ranges::any_of(m_cluster->status().nodes, isAwaited) &&
           std::chrono::steady_clock::now() < deadline)
        std::this_thread::sleep_for(10ms);
}

EventCallbacks LiveFeed::sourceCallbacks() {
    EventCallbacks callbacks;
    callbacks.clock = m_cluster->clock();
    callbacks.onEvents = [this](std::uint64_t, std::vector<observe::Event> events) {
        if (isOutdated()) return;
        for (const observe::Event& event : events) {
            const bool inNoBatch = std::holds_alternative<observe::StreamEnded>(event.kind) ||
                                   std::holds_alternative<observe::ProcessChanged>(event.kind);
            if (m_recording && inNoBatch) m_recording->add(event);
            if (!std::holds_alternative<observe::Shared<observe::FullState>>(event.kind)) continue;
            const std::lock_guard lock(m_mutex);
            m_reporters.insert(event.node);
        }
        m_progress.deliver(std::move(events), m_observer.onEvents);
    };
    if (m_recording) {
        callbacks.onBatch = [this](std::uint64_t node, const telemetry::v1::EventBatch& batch) {
            if (!isOutdated()) m_recording->add(node, batch);
        };
    }
    return callbacks;
}

void LiveFeed::listen(const ClusterStatus& status) {
    std::vector<NodeSpec> streamed, polled;
    for (const NodeStatus& node : status.nodes)
        (capabilitiesOf(node.spec.engine).telemetry ? streamed : polled).push_back(node.spec);
    m_telemetry->follow(streamed);
    if (m_polling) m_polling->follow(polled);
}

void LiveFeed::awaitEndOfRewind(std::unique_lock<std::mutex>& lock) {
    lock.unlock();
    if (m_observer.onRewind)
        m_observer.onRewind(false);
    else if (m_observer.onEnded)
        m_observer.onEnded();
    m_telemetry->follow({});  // listening would slow down the replay
    lock.lock();
    m_changed.wait(lock, [this] { return m_ending || !m_cluster->clock()->isRewinding(); });
    if (m_ending || !m_observer.onRewind) return;
    lock.unlock();
    m_observer.onRewind(true);
}

void LiveFeed::run() {
    std::unique_lock lock(m_mutex);
    while (true) {
        m_changed.wait(lock, [this] { return m_ending || m_membersChanged || isOutdated(); });
        if (m_ending) return;
        if (isOutdated()) return awaitEndOfRewind(lock);
        m_membersChanged = false;
        lock.unlock();
        const ClusterStatus status = m_cluster->status();
        // Without a supervisor nobody joins or leaves.
        if (status.problem.empty()) {
            listen(status);
            if (m_observer.onMembers) m_observer.onMembers(status);
        }
        lock.lock();
    }
}

}  // namespace raftarium::control
