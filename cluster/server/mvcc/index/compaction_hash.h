// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The hash that a compaction leaves behind, as etcd's since 3.5: members compare it to find out whether their stores
// are equal. It covers the rows that the compaction before kept and this one keeps, too, and all rows that are newer
// than the one before, also those that go now. So each row enters at least one such hash.
//
// Example: compactions at 4 and at 9. The second leaves the hash of the rows up to 4 that live on, and of all from 5 to
// 9. If it keeps no row at all, those up to 4 count that were still there (as in etcd).
#pragma once

#include "cluster/server/mvcc/index/row_key.h"

#include <cstdint>
#include <deque>
#include <optional>
#include <string_view>

namespace raftarium::mvcc {

class CompactionHash {
public:
    explicit CompactionHash(std::int64_t previousCompaction);

    // All rows up to the compaction's revision, in their order.
    void add(const DecodedRevision& row, std::string_view key, std::string_view value, bool kept);
    std::uint32_t value() const { return m_anyKept || !m_all ? m_hash : *m_all; }

private:
    std::int64_t m_previous;
    std::uint32_t m_hash;
    bool m_anyKept = false;
    std::optional<std::uint32_t> m_all;  // with the old rows that go; none: there are none so far
};

struct StoredHash {
    std::int64_t revision = 0;
    std::int64_t compactRevision = 0;  // of the compaction before
    std::uint32_t hash = 0;
};

// The newest ones, in memory only.
class StoredHashes {
public:
    void add(const StoredHash& hash) {
        m_hashes.push_back(hash);
        if (m_hashes.size() > kHashesMax) m_hashes.pop_front();
    }
    std::optional<StoredHash> at(std::int64_t revision) const {
        for (const StoredHash& hash : m_hashes)
            if (hash.revision == revision) return hash;
        return std::nullopt;
    }

    const std::deque<StoredHash>& all() const { return m_hashes; }  // ascending

private:
    static constexpr std::size_t kHashesMax = 10;  // as in etcd
    std::deque<StoredHash> m_hashes;               // ascending
};

}  // namespace raftarium::mvcc
