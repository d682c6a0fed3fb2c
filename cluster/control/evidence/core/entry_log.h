// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// EntryLog is a copy of a node's Raft log in bounded memory. It keeps the newest entries, and the terms of many more.
#pragma once

#include "cluster/server/raft/types.h"

#include <cstddef>
#include <deque>
#include <map>

namespace raftarium::evidence {

class EntryLog {
public:
    static constexpr std::size_t kEntriesMax = 4096;
    static constexpr std::size_t kBytesMax = 32 << 20;

    raft::Index lastIndex() const { return m_lastIndex; }
    raft::Term lastTerm() const { return termAt(m_lastIndex); }
    raft::Term termAt(raft::Index index) const;        // 0 if unknown
    const raft::Entry* find(raft::Index index) const;  // null if the entry is not kept

    // The entry's index must be lastIndex() + 1.
    void append(const raft::Entry& entry);
    void removeFrom(raft::Index index);
    // Empties the log, which then continues after `index`. `term` is 0 if unknown.
    void reset(raft::Index index, raft::Term term);

private:
    std::deque<raft::Entry> m_entries;
    std::size_t m_bytes = 0;
    std::map<raft::Index, raft::Term> m_termStarts;
    raft::Index m_lastIndex = 0;
};

}  // namespace raftarium::evidence
