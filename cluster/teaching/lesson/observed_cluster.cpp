// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/observed_cluster.h"

#include "cluster/common/base/clock.h"
#include "cluster/control/start_cluster.h"

#include <chrono>
#include <utility>

namespace raftarium::lesson {
namespace {

constexpr std::chrono::milliseconds kPollInterval{50};
constexpr std::int64_t kRetryForMs = 60'000;

}  // namespace

base::Result<std::unique_ptr<ObservedCluster>> ObservedCluster::start(const Options& options) {
    auto own = control::TemporaryCluster::create(options.cluster, options.nodeProgram, options.rewindable);
    if (!own) return own.error();
    std::unique_ptr<ObservedCluster> out(new ObservedCluster(std::move(*own)));
    ObservedCluster& self = *out;
    if (!options.recording.empty()) {
        const base::Clock& clock = *self.m_clock;
        auto writer =
            observe::TraceWriter::create(options.recording, options.title, clock.wallNow(), clock.monotonicNow());
        if (!writer) return writer.error();
        self.m_recording = std::make_shared<control::Recording>(
            std::move(*writer), [&self](const base::Error& error) { self.m_written = error; });
    }
    const std::shared_ptr<control::Cluster>& cluster = self.m_own->cluster();
    if (auto set = cluster->apply(control::SetPace{options.pace}); !set) return set.error();
    if (self.m_clock->isShared())
        if (auto set = cluster->apply(control::SetClockSpeed{options.speed}); !set) return set.error();

    CommandExecutor& executor = self.m_executor.emplace(cluster, kRetryForMs);
    control::LiveFeed::Observer observer = self.m_order.observer();
    observer.onEvents = [&self, &executor](std::vector<observe::Event> events) {
        executor.schedules().noteEvents(events);
        self.m_order.push(std::move(events));
    };
    observer.onEnded = [&self] { self.m_stopped = true; };
    self.m_feed.emplace(cluster, std::move(observer), self.m_recording);
    if (auto started = control::startCluster(*cluster, control::GivenLogsStart::timersHeld, &*self.m_feed); !started)
        return started.error();
    return base::Result<std::unique_ptr<ObservedCluster>>(std::move(out));
}

const observe::ClusterState& ObservedCluster::poll(const std::function<void(const observe::Event&)>& each) {
    for (const observe::Event& event : m_order.take(kPollInterval)) {
        observe::reduce(m_state, event);
        m_checker.add(event);
        if (each) each(event);
    }
    return m_state;
}

void ObservedCluster::catchUp(const std::function<void(const observe::Event&)>& each) {
    const observe::TimeNs nowNs = m_clock->realNow();
    while (m_feed && !m_stopped && m_order.taken().realNs < nowNs) poll(each);
}

base::Status ObservedCluster::flushRecording() {
    if (!m_feed || !m_recording) return {};
    const std::vector<observe::NodeId> late = m_feed->catchUpAndWait().lateNodes;
    m_recording->flush();
    if (late.empty()) return {};
    return base::sayError(
        base::Errc::timeout,
        {RAFTARIUM_TEXT("Course", "the recording is incomplete, because a node has stopped reporting its events"), {}});
}

base::Status ObservedCluster::finishRecording() {
    m_feed.reset();
    m_recording.reset();
    return m_written;
}

base::Status ObservedCluster::end() {
    (void)finishRecording();
    if (m_executor) m_executor->schedules().release();
    if (m_own) m_own->stop();
    m_executor.reset();  // its blocked requests were aborted when the members exited
    return m_written;
}

}  // namespace raftarium::lesson
