// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/mvcc/index/compaction_hash.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/mvcc/backend/backend.h"

namespace raftarium::mvcc {

CompactionHash::CompactionHash(std::int64_t previousCompaction)
    : m_previous(previousCompaction), m_hash(base::crc32c(0, bucketName(Bucket::key))) {}

void CompactionHash::add(const DecodedRevision& row, std::string_view key, std::string_view value, bool kept) {
    m_anyKept |= kept;
    // Members of etcd before 3.5.16 have deleted a tombstone at the compacted revision itself.
    if (row.tombstone && row.revision.main == m_previous) return;
    const auto with = [&](std::uint32_t hash) { return base::crc32c(base::crc32c(hash, key), value); };
    const bool counts = kept || row.revision.main > m_previous;
    if (!counts && !m_all) m_all = m_hash;
    if (m_all && !m_anyKept) m_all = with(*m_all);
    if (counts) m_hash = with(m_hash);
}

}  // namespace raftarium::mvcc
