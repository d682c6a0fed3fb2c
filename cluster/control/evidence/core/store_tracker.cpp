// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/evidence/core/store_tracker.h"

#include <algorithm>
#include <charconv>
#include <set>

namespace raftarium::evidence {
namespace {

constexpr Origin kFromStatus{telemetry::Source::polled};
constexpr Origin kFromWatch{telemetry::Source::watched};

// Status lists each alarm as an error such as "memberID:123 alarm:NOSPACE ". A member ID of 0 is left out.
std::optional<telemetry::Alarm> alarmInStatusError(std::string_view error) {
    constexpr std::string_view kMember = "memberID:";
    telemetry::Alarm alarm;
    if (error.find("alarm:NOSPACE") != std::string_view::npos) alarm.type = telemetry::AlarmType::noSpace;
    if (error.find("alarm:CORRUPT") != std::string_view::npos) alarm.type = telemetry::AlarmType::corrupt;
    if (alarm.type == telemetry::AlarmType::none) return std::nullopt;
    if (error.starts_with(kMember))
        std::from_chars(error.data() + kMember.size(), error.data() + error.size(), alarm.member);
    return alarm;
}

telemetry::KeyChanged changeOfWatchEvent(const client::WatchEvent& event, std::int64_t sub) {
    constexpr std::size_t kKeptValueBytes = 1024;  // more than the codec's preview
    return {.main = event.kv.modRevision,
            .sub = sub,
            .deleted = event.deleted,
            .key = base::Bytes::copyOf(event.kv.key),
            .value = base::Bytes(event.kv.value.substr(0, kKeptValueBytes)),
            .valueSize = static_cast<std::uint32_t>(event.kv.value.size()),
            .version = event.kv.version,
            .createRevision = event.kv.createRevision,
            .lease = event.kv.lease};
}

template <typename Visit>
void forEachRevision(RevisionEvents events, const Visit& visit) {
    while (!events.empty()) {
        std::size_t count = 1;
        while (count < events.size() && events[count].kv.modRevision == events.front().kv.modRevision) ++count;
        visit(events.first(count));
        events = events.subspan(count);
    }
}

}  // namespace

void StoreTracker::addCompaction(raft::Index index, std::int64_t revision) {
    constexpr std::size_t kCompactionsMax = 64;
    m_compactions.emplace_back(index, revision);
    if (m_compactions.size() > kCompactionsMax) m_compactions.pop_front();
}

void StoreTracker::forgetFrom(raft::Index index) {
    while (!m_compactions.empty() && m_compactions.back().first >= index) m_compactions.pop_back();
    m_replayEnd = std::min(m_replayEnd, index - 1);
}

void StoreTracker::expectReplay(raft::Index index) {
    m_replayEnd = index;
    m_matcher.reset();
}

void StoreTracker::onStatus(const StatusSample& sample) {
    const client::StatusResult& status = sample.status;
    const bool exact = sample.settled && status.raftAppliedIndex >= m_replayEnd;
    updateAlarms(status.errors);
    if (exact) m_matcher.setAnchor(status.raftAppliedIndex, status.header.revision, !m_alarms.empty());
    updateRevision(sample, exact);
    applyCompactions(std::max(m_revision, status.header.revision));
}

void StoreTracker::updateRevision(const StatusSample& sample, bool exact) {
    constexpr int kSamplesBehindMax = 10;
    const std::int64_t revision = sample.status.header.revision;
    // While the watch runs, its changes advance the revision. Status would skip the changes that are still in flight.
    const bool advances = !m_watching && revision > m_revision;
    const bool publishes = exact && (advances || revision == m_revision);
    if (m_log.apply(sample.status.raftAppliedIndex, publishes ? revision : 0, kFromStatus) && publishes)
        m_revision = revision;
    m_samplesBehind = advances && revision > m_revision ? m_samplesBehind + 1 : 0;
    // Applied needs a revision that belongs to its index. A busy node never offers one, but a full state needs none.
    if (m_samplesBehind > 0 && (sample.settled || m_revision == 0 || m_samplesBehind >= kSamplesBehindMax)) {
        m_revision = revision;
        m_samplesBehind = 0;
        m_output.requestState();
    }
}

void StoreTracker::updateAlarms(const std::vector<std::string>& errors) {
    std::vector<telemetry::Alarm> active;
    for (const std::string& error : errors)
        if (const auto alarm = alarmInStatusError(error)) active.push_back(*alarm);
    for (const telemetry::Alarm& alarm : m_alarms)
        if (std::ranges::count(active, alarm) == 0) m_output.add(telemetry::AlarmChanged{alarm, false}, kFromStatus);
    for (const telemetry::Alarm& alarm : active)
        if (std::ranges::count(m_alarms, alarm) == 0) m_output.add(telemetry::AlarmChanged{alarm, true}, kFromStatus);
    m_alarms = std::move(active);
}

void StoreTracker::applyCompactions(std::int64_t revision) {
    for (; !m_compactions.empty() && m_compactions.front().first <= m_log.appliedIndex(); m_compactions.pop_front()) {
        // The node rejects a revision that is in the future or already compacted.
        const std::int64_t requested = m_compactions.front().second;
        if (requested > revision || requested <= m_compactRevision) continue;
        m_compactRevision = requested;
        // Neither the end of the compaction nor the number of removed rows is visible, so a full state follows.
        m_output.add(telemetry::Compacted{requested}, {telemetry::Source::disk});
        m_output.requestState();
    }
}

void StoreTracker::onWatchStarted(const WatchStart& start) {
    m_watching = m_knowsChanges = true;
    m_revision = std::max(m_revision, start.revision);
    m_compactRevision = std::max(m_compactRevision, start.compactRevision);
    m_keys = start.keys;
    m_changes.clear();
    m_completeFrom = start.history.empty() ? start.revision + 1 : start.history.front().kv.modRevision;
    forEachRevision(start.history, [this](RevisionEvents events) {
        std::int64_t sub = 0;
        for (const client::WatchEvent& event : events) remember(changeOfWatchEvent(event, sub++));
    });
    m_output.requestState();
}

void StoreTracker::onChanges(const std::vector<client::WatchEvent>& events) {
    forEachRevision(events, [this](RevisionEvents revision) { addRevision(revision); });
}

void StoreTracker::addRevision(RevisionEvents events) {
    const std::int64_t revision = events.front().kv.modRevision;
    const KeyMatcher::Match match = m_matcher.match(events).value_or(KeyMatcher::Match());
    // Status may have reported this revision while the watch was starting.
    const bool isNew = revision > m_revision;
    if (!isNew) m_output.requestState();
    if (match.index != 0) m_onAppliedEntry(match.index, kFromWatch);
    std::int64_t sub = 0;
    for (const client::WatchEvent& event : events) {
        telemetry::KeyChanged change = changeOfWatchEvent(event, sub++);
        change.index = match.index;
        change.requestId = match.requestId;
        m_keys += event.deleted ? -1 : event.kv.version == 1 ? 1 : 0;
        if (isNew) m_output.add(change, kFromWatch);
        remember(std::move(change));
    }
    m_revision = std::max(m_revision, revision);
    m_log.apply(match.index, isNew ? revision : 0, kFromWatch);
}

void StoreTracker::remember(telemetry::KeyChanged change) {
    m_changes.push_back(std::move(change));
    if (m_changes.size() <= telemetry::kMaxRecentChanges) return;
    m_completeFrom = m_changes.front().main + 1;
    m_changes.pop_front();
}

void StoreTracker::onWatchStopped(const WatchStop& stop) {
    m_watching = false;
    m_matcher.reset();
    if (stop.refused) m_knowsChanges = false;
    if (stop.skipped > 0) m_output.add(telemetry::Lost{stop.skipped, true}, kFromWatch);
}

void StoreTracker::fill(telemetry::FullState& state) const {
    state.revision = m_revision;
    state.compactRevision = m_compactRevision;
    state.alarms = m_alarms;
    if (!m_watching) return;
    telemetry::RecentChanges& recent = state.recentChanges.emplace();
    recent.completeFrom = m_completeFrom;
    recent.keys = static_cast<std::uint64_t>(std::max<std::int64_t>(m_keys, 0));
    recent.finishedCompaction = m_compactRevision;
    // Of the compacted changes, only the newest of each key remains, unless it is a deletion.
    std::set<std::string_view> compactedKeys;
    for (auto change = m_changes.rbegin(); change != m_changes.rend(); ++change) {
        if (change->main <= m_compactRevision && (!compactedKeys.insert(change->key.view()).second || change->deleted))
            continue;
        recent.changes.push_back(*change);
    }
    std::ranges::reverse(recent.changes);
}

}  // namespace raftarium::evidence
