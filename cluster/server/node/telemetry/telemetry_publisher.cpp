// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/telemetry/telemetry_publisher.h"

#include "cluster/common/telemetry/sampling.h"
#include "cluster/server/node/telemetry/telemetry_values.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace raftarium::node {
namespace {

constexpr base::Nanoseconds kGroupNs = 20 * base::kMillisecond;
constexpr std::uint64_t kCalmEventsPerSecond = 2'000;
constexpr std::size_t kEntriesPerEvent = 64;
constexpr std::size_t kEntriesPerJoinedEvent = 8;
constexpr std::size_t kWalRecordsPerJoinedEvent = 4;

// Kinds that a group of joined progress may reach across. All others mark a point in time, and end such a group.
bool isFlowing(const telemetry::EventKind& kind) {
    return telemetry::mayBeLeftOut(kind) || std::holds_alternative<telemetry::ElectionDeadline>(kind) ||
           std::holds_alternative<telemetry::LeaseChanged>(kind) ||
           std::holds_alternative<telemetry::Compacted>(kind) ||
           std::holds_alternative<telemetry::AlarmChanged>(kind) ||
           std::holds_alternative<telemetry::WatcherMoved>(kind) ||
           std::holds_alternative<telemetry::WatcherAdvanced>(kind) ||
           std::holds_alternative<telemetry::WatchQueue>(kind);
}

}  // namespace

TelemetryPublisher::TelemetryPublisher(TelemetryHub& hub, WalReports* wal, const base::Clock* clock)
    : m_hub(hub), m_wal(wal), m_clock(clock), m_budget(hub.budget(), kCalmEventsPerSecond) {}

void TelemetryPublisher::begin(base::Nanoseconds now) {
    m_now = now;
    m_listening = m_hub.hasSubscriber();
    if (m_listening) {
        m_budget.setPerSecond(m_hub.budget());
        m_budget.roll(now);
    }
    // A load can end only here. The events that follow are no longer joined, and would overtake an open group.
    if (!loaded()) closeGroup();
    // Under load, waking the loop for each write would cost too much, and the loop runs often anyway.
    if (m_wal != nullptr) m_wal->setWakeOnWrite(m_listening && !loaded());
}

void TelemetryPublisher::addKeyEvents(std::uint64_t reported, std::uint64_t leftOut) {
    m_leftOut += leftOut;
    const std::uint64_t all = reported + leftOut;
    if (all > 1) m_budget.addSeen(all - 1);
    if (reported > 1) m_budget.spend(reported - 1);
}

void TelemetryPublisher::push(telemetry::EventKind kind, base::Nanoseconds now, const telemetry::Cause& cause) {
    // A joined event is as late as what stands before it: times ascend within a stream.
    if (!m_events.empty()) now = std::max(now, m_events.back().atNs);
    const bool required = !telemetry::mayBeLeftOut(kind);
    m_events.push_back({now, 0, 0, std::move(kind), cause});
    if (required) m_budget.require(1);
}

void TelemetryPublisher::add(telemetry::EventKind kind, base::Nanoseconds now, const telemetry::Cause& cause) {
    if (loaded()) {
        if (join(kind, now)) return;
        if (!isFlowing(kind)) {
            closeGroup();
            m_dueNs = 0;
        }
    }
    if (std::holds_alternative<telemetry::WalSynced>(kind)) pushWalWrites(now);
    push(std::move(kind), now, cause);
}

std::optional<telemetry::WalWritten> TelemetryPublisher::takeWalWrites() {
    if (!m_listening || m_wal == nullptr) return std::nullopt;
    return m_wal->takeWritten(loaded() ? kWalRecordsPerJoinedEvent : telemetry::kMaxWalRecords);
}

void TelemetryPublisher::pushWalWrites(base::Nanoseconds now) {
    if (auto written = takeWalWrites()) push(std::move(*written), now);
}

void TelemetryPublisher::addEntries(std::span<const raft::Entry> entries, base::Nanoseconds now,
                                    const telemetry::Cause& cause) {
    if (entries.empty()) return;
    const std::size_t most = loaded() ? kEntriesPerJoinedEvent : kEntriesPerEvent;
    const auto newest = entries.end() - static_cast<std::ptrdiff_t>(std::min(entries.size(), most));
    if (loaded() && m_appendedAt) {
        auto& before = std::get<telemetry::LogAppended>(m_events[*m_appendedAt].kind);
        if (before.lastIndex + 1 == entries.front().index) {
            auto& kept = before.entries;
            for (auto entry = newest; entry != entries.end(); ++entry) kept.push_back(valueOf(*entry));
            if (kept.size() > most) kept.erase(kept.begin(), kept.end() - static_cast<std::ptrdiff_t>(most));
            before.lastIndex = entries.back().index;
            before.lastTerm = entries.back().term;
            return;
        }
        closeGroup();
    }
    telemetry::LogAppended appended;
    appended.entries.reserve(static_cast<std::size_t>(entries.end() - newest));
    for (auto entry = newest; entry != entries.end(); ++entry) appended.entries.push_back(valueOf(*entry));
    appended.firstIndex = entries.front().index;
    appended.lastIndex = entries.back().index;
    appended.lastTerm = entries.back().term;
    push(std::move(appended), now, loaded() ? telemetry::Cause() : cause);
    if (loaded()) m_appendedAt = m_events.size() - 1;
}

bool TelemetryPublisher::join(const telemetry::EventKind& kind, base::Nanoseconds now) {
    if (const auto* synced = std::get_if<telemetry::WalSynced>(&kind)) {
        telemetry::WalSynced before;
        before.syncs = 0;
        if (m_synced) before = m_synced->value;
        m_synced = {now, *synced};
        m_synced->value.bytes += before.bytes;
        m_synced->value.entries += before.entries;
        m_synced->value.syncs += before.syncs;
        m_synced->value.durationNs = std::max(synced->durationNs, before.durationNs);
        return true;
    }
    if (const auto* applied = std::get_if<telemetry::Applied>(&kind)) {
        const auto first = m_applied ? m_applied->value.firstIndex : applied->firstIndex;
        m_applied = {now, *applied};
        m_applied->value.firstIndex = first;
        return true;
    }
    if (const auto* commit = std::get_if<telemetry::CommitAdvanced>(&kind)) {
        m_commit = {now, *commit};
        return true;
    }
    if (const auto* saved = std::get_if<telemetry::BackendSaved>(&kind)) {
        m_saved = {now, *saved};
        return true;
    }
    if (const auto* changed = std::get_if<telemetry::ProgressChanged>(&kind)) {
        m_progress[changed->progress.peer] = {now, *changed};
        return true;
    }
    return false;
}

template <typename T>
void TelemetryPublisher::put(std::optional<Joined<T>>& joined) {
    if (!joined) return;
    push(std::move(joined->value), joined->atNs);
    joined.reset();
}

void TelemetryPublisher::closeGroup() {
    m_appendedAt.reset();
    if (groupEmpty()) return;
    if (m_synced) pushWalWrites(m_synced->atNs);
    put(m_synced);
    for (auto& each : m_progress) put(each.second);  // before the commit that these acknowledgments allowed
    m_progress.clear();
    put(m_commit);
    put(m_applied);
    put(m_saved);
}

void TelemetryPublisher::publish(base::Nanoseconds now, bool all) {
    if (loaded() && !all && now < m_dueNs) return;
    closeGroup();
    const auto stamp = [&] { return m_clock != nullptr ? m_clock->stamp() : now; };
    if (auto written = takeWalWrites()) push(std::move(*written), stamp());
    if (m_events.empty() && m_leftOut == 0) return;
    if (m_leftOut > 0) m_events.push_back({stamp(), 0, 0, telemetry::Lost{std::exchange(m_leftOut, 0), true}});
    m_hub.publish(m_events);
    m_dueNs = now + kGroupNs;
}

base::Nanoseconds TelemetryPublisher::nextDueNs() const {
    const bool waits = !m_events.empty() || !groupEmpty() || m_leftOut > 0;
    return waits ? m_dueNs : std::numeric_limits<base::Nanoseconds>::max();
}

}  // namespace raftarium::node
