// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/wal/wal_overview.h"

namespace raftarium::inspect {

void WalOverview::add(const WalMark& mark) {
    const std::size_t record = m_entries.size();
    const bool entry = mark.kind == WalRecordKind::entry;
    if (entry) {
        if (m_runs.empty() || m_runs.back().term != mark.term ||
            m_runs.back().firstIndex + m_runs.back().count != mark.index)
            m_runs.push_back({m_entries.count(), 0, mark.index, mark.term});
        ++m_runs.back().count;
    }
    m_entries.append(entry);
    m_withoutHardStates.append(mark.kind != WalRecordKind::state || !mark.crcOk);
    if (!mark.crcOk) return;
    if (mark.kind == WalRecordKind::state) m_hardState = mark;
    if (mark.kind == WalRecordKind::snapshot && mark.index != 0) m_snapshots.push_back({record, mark.index});
    if (!entry || mark.index == 0) return;
    if (m_terms.empty() || m_terms.back().value != mark.term) m_terms.push_back({record, mark.term});
    if (m_firstIndex == 0 || mark.index < m_firstIndex) m_firstIndex = mark.index;
    m_overwrites.add({mark.segment, mark.offset}, mark.index);
}

bool WalOverview::isOverwritten(const WalMark& mark) const {
    return mark.kind == WalRecordKind::entry && mark.crcOk &&
           m_overwrites.isOverwritten({mark.segment, mark.offset}, mark.index);
}

std::optional<std::size_t> WalOverview::recordOfEntry(std::uint64_t index, std::uint64_t term) const {
    for (auto run = m_runs.rbegin(); run != m_runs.rend(); ++run)
        if (index >= run->firstIndex && index - run->firstIndex < run->count && (term == 0 || term == run->term))
            return m_entries.recordAt(run->firstEntry + static_cast<std::size_t>(index - run->firstIndex));
    return std::nullopt;
}

}  // namespace raftarium::inspect
