// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/storage/wal/wal_audit.h"

#include "cluster/common/base/audit.h"
#include "cluster/server/storage/wal/wal_format.h"

namespace raftarium::storage {

base::Status auditCrcChain(std::string_view frames, std::uint32_t crc) {
    WalMemoryBytes bytes(frames);
    WalFrame frame;
    WalFrameProblem problem;
    for (std::uint64_t offset = 0; offset < frames.size(); offset = frame.end(), crc = frame.crc) {
        const auto state = parseWalFrame(bytes, offset, crc, false, frame, problem);
        if (!state) return state.error();
        // The parser checks the CRC of a record with data. A CRC record has none, and repeats the previous value.
        const bool continues = *state == WalFrameState::record && (frame.hasData || frame.crc == crc);
        if (!continues || frame.end() % 8 != 0)
            return base::brokenInvariant("the WAL record at byte " + std::to_string(offset) +
                                         " of this write is malformed or breaks the CRC chain");
    }
    return {};
}

base::Status WalOrderAudit::append(const std::vector<raft::Entry>& entries, const raft::HardState& state) {
    for (const raft::Entry& entry : entries) {
        const auto broken = [&](const std::string& problem) {
            return base::brokenInvariant("WAL entry " + std::to_string(entry.index) + " " + problem);
        };
        // Only the first entry of a write may go back, to replace a conflicting suffix of the log.
        const bool replacesSuffix = &entry == &entries.front() && entry.index <= m_lastIndex;
        if (!replacesSuffix && entry.index != m_lastIndex + 1)
            return broken("follows entry " + std::to_string(m_lastIndex));
        if (entry.index <= m_state.commit) return broken("replaces a committed entry");
        m_lastIndex = entry.index;
    }
    if (state.empty()) return {};
    if (state.term < m_state.term) return base::brokenInvariant("the term in the WAL decreases");
    if (state.commit < m_state.commit) return base::brokenInvariant("the commit index in the WAL decreases");
    if (state.commit > m_lastIndex) return base::brokenInvariant("the commit index in the WAL is past its last entry");
    if (state.term == m_state.term && m_state.vote != raft::kNone && state.vote != m_state.vote)
        return base::brokenInvariant("the vote in the WAL changes within a term");
    m_state = state;
    return {};
}

base::Status WalOrderAudit::installSnapshot(raft::Index index) {
    if (index < m_state.commit) return base::brokenInvariant("a received snapshot is older than the commit index");
    m_lastIndex = index;
    return {};
}

}  // namespace raftarium::storage
