// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/evidence/core/log_tracker.h"

#include "cluster/server/node/telemetry/telemetry_values.h"

#include <algorithm>

namespace raftarium::evidence {

bool LogTracker::conflictsWith(EntrySpan entries) const {
    return std::ranges::any_of(entries, [this](const raft::Entry& entry) {
        return entry.index <= m_log.lastIndex() && m_log.termAt(entry.index) != entry.term;
    });
}

EntrySpan LogTracker::addWritten(EntrySpan entries, const Origin& origin) {
    const raft::Index writtenBefore = std::exchange(m_writtenIndex, entries.back().index);
    const auto isKnownFromWire = [&](const raft::Entry& entry) {
        return entry.index > writtenBefore && m_log.termAt(entry.index) == entry.term;
    };
    const EntrySpan added(std::ranges::find_if_not(entries, isKnownFromWire), entries.end());
    if (added.empty()) return added;
    const raft::Entry& first = added.front();
    if (first.index > m_log.lastIndex() + 1) {
        // etcd has purged the older segments.
        m_log.reset(first.index - 1, 0);
        m_firstIndex = first.index;
        m_output.requestState();
    } else if (m_log.termAt(first.index) == first.term) {
        // This is no conflict: --force-new-cluster replaces the uncommitted entries within the same term.
        m_output.flush();
        m_log.removeFrom(first.index);
        m_output.requestState();
    } else {
        truncate(first.index, origin);
    }
    append(added, origin);
    return added;
}

EntrySpan LogTracker::addSent(EntrySpan entries) {
    const raft::Index next = m_log.lastIndex() + 1;
    if (!m_known || entries.front().index > next || entries.back().index < next) return {};
    const EntrySpan added = entries.subspan(next - entries.front().index);
    append(added, {});
    return added;
}

void LogTracker::truncate(raft::Index from, const Origin& origin) {
    if (from > m_log.lastIndex()) return;
    m_output.add(telemetry::LogTruncated{from, m_log.lastIndex(), m_log.termAt(from)}, origin);
    m_log.removeFrom(from);
}

void LogTracker::append(EntrySpan entries, const Origin& origin) {
    constexpr std::size_t kEntriesPerEvent = 64, kEntriesPerEventUnderLoad = 8;
    for (const raft::Entry& entry : entries) m_log.append(entry);
    if (m_output.muted()) return;
    telemetry::LogAppended appended{{}, entries.front().index, entries.back().index, entries.back().term};
    const std::size_t limit = m_output.loaded() ? kEntriesPerEventUnderLoad : kEntriesPerEvent;
    for (const raft::Entry& entry : entries.last(std::min(entries.size(), limit)))
        appended.entries.push_back(node::valueOf(entry));
    m_output.add(std::move(appended), origin);
}

void LogTracker::installSnapshot(raft::Index index, raft::Term term, const Origin& origin) {
    truncate(index + 1, origin);
    m_log.reset(index, term);
    m_firstIndex = index + 1;
    m_writtenIndex = index;
    m_commitIndex = std::max(m_commitIndex, index);
    m_appliedIndex = std::max(m_appliedIndex, index);
    m_output.add(telemetry::SnapshotProgress{telemetry::SnapshotPhase::installed, index, term}, origin);
}

void LogTracker::compact(raft::Index firstIndex, const Origin& origin) {
    if (firstIndex <= m_firstIndex) return;
    m_firstIndex = firstIndex;
    m_output.add(telemetry::LogCompacted{firstIndex}, origin);
}

void LogTracker::commit(raft::Index index, const Origin& origin) {
    if (m_known) index = std::min(index, m_log.lastIndex());
    if (index <= m_commitIndex) return;
    m_commitIndex = index;
    m_output.add(telemetry::CommitAdvanced{index, m_log.termAt(index)}, origin);
}

bool LogTracker::apply(raft::Index index, std::int64_t revision, const Origin& origin) {
    const raft::Index last = std::min(index, m_commitIndex);
    if (last <= m_appliedIndex) return false;
    m_output.add(telemetry::Applied{m_appliedIndex + 1, last, last == index ? revision : 0}, origin);
    m_appliedIndex = last;
    return last == index;
}

void LogTracker::fill(telemetry::FullState& state) const {
    constexpr raft::Index kTailEntries = 256;
    state.commitIndex = m_commitIndex;
    state.appliedIndex = m_appliedIndex;
    if (!m_known) return;
    const raft::Index last = m_log.lastIndex();
    state.firstIndex = m_firstIndex;
    state.lastIndex = last;
    for (raft::Index index = std::max(m_firstIndex, last - std::min(last, kTailEntries) + 1); index <= last; ++index)
        if (const raft::Entry* entry = m_log.find(index)) state.tail.push_back(node::valueOf(*entry));
}

}  // namespace raftarium::evidence
