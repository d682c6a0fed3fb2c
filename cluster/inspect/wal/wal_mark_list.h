// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalMarkList stores the marks of a WAL in about 9 bytes each, by encoding each as its difference from the one before.
// Reading decodes one block and caches it, so even the const methods must be called from one thread only.
#pragma once

#include "cluster/inspect/wal/wal_marks.h"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::inspect {

class WalMarkList {
public:
    void append(const WalMark& mark);

    std::size_t size() const { return m_blocks.size() * kBlockSize + m_tail.size(); }
    bool empty() const { return size() == 0; }
    WalMark operator[](std::size_t at) const;
    WalPosition positionAt(std::size_t at) const;  // from which reading returns this record first
    // Returns the number of records that start before this offset of the segment.
    std::size_t countBefore(std::uint64_t segment, std::uint64_t offset) const;

private:
    static constexpr std::size_t kBlockSize = 128;

    std::vector<std::string> m_blocks;
    std::vector<WalMark> m_tail;  // the marks that don't fill a block yet
    mutable std::vector<WalMark> m_cache;
    mutable std::optional<std::size_t> m_cachedBlock;
};

}  // namespace raftarium::inspect
