// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/evidence/core/entry_log.h"

#include <iterator>

namespace raftarium::evidence {

raft::Term EntryLog::termAt(raft::Index index) const {
    const auto after = m_termStarts.upper_bound(index);
    return index > m_lastIndex || after == m_termStarts.begin() ? 0 : std::prev(after)->second;
}

const raft::Entry* EntryLog::find(raft::Index index) const {
    if (m_entries.empty() || index < m_entries.front().index || index > m_lastIndex) return nullptr;
    return &m_entries[index - m_entries.front().index];
}

void EntryLog::append(const raft::Entry& entry) {
    if (entry.term != lastTerm()) m_termStarts[entry.index] = entry.term;
    if (m_termStarts.size() > kEntriesMax) m_termStarts.erase(m_termStarts.begin());
    m_lastIndex = entry.index;
    m_entries.push_back(entry);
    m_bytes += entry.data.size();
    while (m_entries.size() > kEntriesMax || (m_bytes > kBytesMax && m_entries.size() > 1)) {
        m_bytes -= m_entries.front().data.size();
        m_entries.pop_front();
    }
}

void EntryLog::removeFrom(raft::Index index) {
    if (index == 0 || index > m_lastIndex) return;
    while (!m_entries.empty() && m_entries.back().index >= index) {
        m_bytes -= m_entries.back().data.size();
        m_entries.pop_back();
    }
    m_termStarts.erase(m_termStarts.lower_bound(index), m_termStarts.end());
    m_lastIndex = index - 1;
}

void EntryLog::reset(raft::Index index, raft::Term term) {
    *this = {};
    m_lastIndex = index;
    m_termStarts[index] = term;
}

}  // namespace raftarium::evidence
