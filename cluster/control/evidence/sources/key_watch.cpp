// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/evidence/sources/key_watch.h"

#include "cluster/common/telemetry/app_watch.h"
#include "cluster/control/evidence/sources/status_poller.h"

#include <algorithm>

namespace raftarium::evidence {
namespace {

constexpr std::chrono::seconds kWatchRetryPause(2);
const std::string kAllKeys(1, '\0');

}  // namespace

void KeyWatch::maintain(const client::StatusResult& status) {
    constexpr std::int64_t kCalmRevisionsPerPoll = 25;
    const std::int64_t before = std::exchange(m_polledRevision, status.header.revision);
    const bool calm = before == 0 || m_polledRevision - before <= kCalmRevisionsPerPoll;
    std::unique_lock lock(m_mutex);
    if (m_running) return;
    const bool due = Clock::now() >= m_retryAt;
    lock.unlock();
    m_watch.reset();
    // An etcd learner refuses all watches.
    if (due && calm && !status.learner) start();
}

void KeyWatch::start() {
    constexpr std::int64_t kHistoryRevisions = 64, kFirstChangeRevision = 2;
    constexpr int kDoublingsMax = 5;
    client::RangeOptions count;
    count.rangeEnd = kAllKeys;
    count.serializable = count.countOnly = true;
    const auto counted = m_client.range(kAllKeys, count);

    const std::lock_guard lock(m_mutex);
    // Counting a very large store keeps the node busy beyond the timeout, so those attempts back off.
    const bool timedOut = !counted && counted.error().code == base::Errc::timeout;
    m_countTimeouts = timedOut ? std::min(m_countTimeouts + 1, kDoublingsMax) : 0;
    if (!counted) return stop({isRefusal(counted.error())}, kWatchRetryPause * (1 << m_countTimeouts));
    const std::int64_t revision = counted->header.revision;
    client::WatchOptions options;
    options.rangeEnd = kAllKeys;
    options.watchId = telemetry::kAppWatchMark;
    options.startRevision = revision + 1;
    if (m_readsHistory) {
        options.startRevision = std::min(
            revision + 1, std::max({revision + 1 - kHistoryRevisions, m_compactRevision + 1, kFirstChangeRevision}));
    }
    m_starting = WatchStart{revision, counted->count, m_compactRevision, {}};
    m_awaitsHistory = options.startRevision <= revision;
    m_running = true;
    m_watch = m_client.watch(
        kAllKeys, options, [this](client::WatchUpdate update) { onUpdate(std::move(update)); },
        [this](const base::Error& error) { onEnd(error); });
}

void KeyWatch::onUpdate(client::WatchUpdate update) {
    const std::lock_guard lock(m_mutex);
    m_compactRevision = std::max(m_compactRevision, update.compactRevision);
    if (!m_running || update.canceled) return;
    std::vector<client::WatchEvent>& events = update.events;
    if (!m_budget.spend(events)) {
        // If the history alone is too large, the next attempt does without it.
        m_readsHistory = !m_starting;
        return stop({false, m_starting ? 0 : events.size()}, kWatchRetryPause);
    }
    if (m_starting) {
        const std::int64_t revision = m_starting->revision;
        if (!events.empty() && events.back().kv.modRevision >= revision) m_awaitsHistory = false;
        const auto live =
            std::ranges::find_if(events, [revision](const auto& e) { return e.kv.modRevision > revision; });
        std::move(events.begin(), live, std::back_inserter(m_starting->history));
        events.erase(events.begin(), live);
        if (m_awaitsHistory) return;
        m_listener.onStarted(*std::exchange(m_starting, std::nullopt));
    }
    if (!events.empty()) m_listener.onChanges(std::move(events));
}

void KeyWatch::onEnd(const base::Error& error) {
    const std::lock_guard lock(m_mutex);
    const bool compacted = error.code == base::Errc::outOfRange;
    if (m_running) stop({!compacted && isRefusal(error)}, compacted ? Clock::duration() : kWatchRetryPause);
}

void KeyWatch::stop(const WatchStop& reason, Clock::duration pause) {
    m_running = false;
    m_retryAt = Clock::now() + pause;
    m_listener.onStopped(reason);
}

}  // namespace raftarium::evidence
