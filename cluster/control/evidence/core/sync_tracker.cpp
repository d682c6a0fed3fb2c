// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/evidence/core/sync_tracker.h"

#include <algorithm>

namespace raftarium::evidence {

void SyncTracker::addRecord(const WalInput& record) {
    if (const auto* entry = std::get_if<raft::Entry>(&record.content)) m_lastRecordIndex = entry->index;
    if (const auto* snapshot = std::get_if<WalSnapshot>(&record.content))
        m_lastRecordIndex = std::max(m_lastRecordIndex, snapshot->mark.index);
    m_records->add(record.position, record.frame, m_lastRecordIndex);
    m_open.end = {record.position.segment, record.position.offset + record.frame.size()};
    m_open.bytes += record.frame.size();
}

void SyncTracker::endWrite(raft::Term term, std::size_t entries) {
    constexpr std::size_t kUnconfirmedMax = 4096, kRecordsPerEventUnderLoad = 4;
    if (!m_reports || m_open.bytes == 0) return;
    m_unconfirmed.push_back({m_open.end, m_log.writtenIndex(), term, std::exchange(m_open.bytes, 0), entries, m_tick});
    if (m_unconfirmed.size() > kUnconfirmedMax) m_unconfirmed.pop_front();
    if (auto written =
            m_reports->takeWritten(m_output.loaded() ? kRecordsPerEventUnderLoad : telemetry::kMaxWalRecords))
        m_output.add(std::move(*written), {telemetry::Source::disk});
}

void SyncTracker::endLoad() {
    m_reports.emplace(m_records, std::nullopt);
    m_open.bytes = 0;
    m_synced = m_open.end;
    m_durableIndex = m_log.writtenIndex();
}

void SyncTracker::forgetFrom(raft::Index index) {
    m_durableIndex = std::min(m_durableIndex, index - 1);
    for (auto write = m_unconfirmed.rbegin(); write != m_unconfirmed.rend() && write->lastIndex >= index; ++write)
        write->lastIndex = index - 1;
}

void SyncTracker::confirmEntries(raft::Index index, const Origin& origin) {
    index = std::min(index, m_log.writtenIndex());
    // An index that was durable already says nothing about later writes.
    if (index <= m_durableIndex) return;
    std::size_t writes = 0;
    for (std::size_t i = 0; i < m_unconfirmed.size() && m_unconfirmed[i].lastIndex <= index; ++i)
        if (m_unconfirmed[i].entries > 0) writes = i + 1;
    confirm(writes, index, origin);
}

void SyncTracker::confirmVote(raft::Term term) {
    const auto write = std::ranges::find(m_unconfirmed, term, &Write::term);
    // A write with entries came after the vote.
    if (write != m_unconfirmed.end() && write->entries == 0)
        confirm(static_cast<std::size_t>(write - m_unconfirmed.begin()) + 1, 0, {});
}

void SyncTracker::confirmOldWrites() {
    std::size_t writes = 0;
    while (writes < m_unconfirmed.size() && m_unconfirmed[writes].tick + kTicksUntilSendConfirms <= m_tick) ++writes;
    if (writes > 0) confirm(writes, 0, {});
}

void SyncTracker::confirm(std::size_t writes, raft::Index index, const Origin& origin) {
    telemetry::WalSynced synced;
    for (; writes > 0; --writes, m_unconfirmed.pop_front()) {
        const Write& write = m_unconfirmed.front();
        index = std::max(index, write.lastIndex);
        synced.bytes += write.bytes;
        m_synced = write.end;
    }
    synced.index = std::max(index, m_durableIndex);
    synced.term = m_log.entries().termAt(synced.index);
    synced.entries = static_cast<std::uint32_t>(synced.index - m_durableIndex);
    synced.segment = m_synced.segment;
    synced.offset = m_synced.offset;
    m_durableIndex = synced.index;
    if (m_reports) m_reports->setSynced(m_synced);
    m_output.add(synced, origin);
}

void SyncTracker::fill(telemetry::FullState& state) const {
    if (!m_reports) return;
    state.durableIndex = m_durableIndex;
    state.wal = m_reports->tail();
}

}  // namespace raftarium::evidence
