// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The one way through the records of a log directory, for all that read one here. It goes on after damage where
// possible.
#pragma once

#include "cluster/common/base/file_system.h"
#include "cluster/common/base/result.h"
#include "cluster/inspect/wal/wal_values.h"
#include "cluster/server/storage/wal/wal_format.h"
#include "cluster/server/storage/wal/wal_reader.h"

#include <functional>
#include <vector>

namespace raftarium::inspect {

struct WalSeen {
    const storage::WalFrame& frame;  // its data is valid until `bytes` is read
    std::uint64_t sequence = 0;      // of the segment
    std::uint32_t crcComputed = 0;   // frame.crc, unless the two differ
    storage::WalBytes& bytes;        // of the segment
};
enum class WalNext : std::uint8_t { goOn, stop };
using WalVisitor = std::function<base::Result<WalNext>(const WalSeen&)>;

struct WalWalked {
    std::vector<WalProblem> problems;
    WalPosition next;   // behind the last record that was visited
    bool more = false;  // recordsMax was reached, or the visitor stopped
};

base::Result<WalWalked> walkSegments(base::FileSystem& fs, const std::vector<storage::WalSegment>& segments,
                                     const WalPosition& from, std::size_t recordsMax, const WalVisitor& visit);
// Those that the directory has now.
base::Result<WalWalked> walkWal(base::FileSystem& fs, const std::string& directory, const WalPosition& from,
                                std::size_t recordsMax, const WalVisitor& visit);

}  // namespace raftarium::inspect
