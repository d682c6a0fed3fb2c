// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalFollower reads the WAL of a running node as it grows. It takes no locks and holds only one record in memory.
#pragma once

#include "cluster/control/evidence/core/inputs.h"
#include "cluster/server/storage/wal/wal_reader.h"

#include <functional>
#include <memory>
#include <string>

namespace raftarium::evidence {

class WalFollower {
public:
    using Visitor = std::function<void(WalInput)>;

    WalFollower(base::FileSystem& fs, const std::string& dataDir)
        : m_fs(fs), m_walDirectory(dataDir + "/member/wal"), m_snapDirectory(dataDir + "/member/snap") {}

    // Visits the records that were completed since the last call. The WAL need not exist yet. A half-written record or
    // a read error ends the call, and the next call tries again from the same place.
    void read(const Visitor& visit);

private:
    // Returns false if the segment may still grow.
    bool readSegment(const Visitor& visit);
    std::optional<storage::WalSegment> findNextSegment() const;
    WalInput decode(const storage::WalFrame& frame) const;

    base::FileSystem& m_fs;
    const std::string m_walDirectory, m_snapDirectory;
    std::unique_ptr<base::File> m_file;  // null before the first segment
    storage::WalPosition m_position;
    std::uint32_t m_crc = 0;
    std::uint64_t m_reads = 0;
    std::string m_window;
};

}  // namespace raftarium::evidence
