// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Write-ahead log directories as plain values: ours or etcd's, of a stopped or a running member. Reads without locks,
// and continues after damage where possible; damage is reported with its place.
#pragma once

#include "cluster/common/base/file_system.h"
#include "cluster/common/base/result.h"
#include "cluster/inspect/wal/wal_values.h"
#include "cluster/inspect/wal/wal_walk.h"
#include "cluster/server/storage/wal/wal_hole.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::inspect {

struct WalRead : WalWalked {
    std::vector<WalRecordInfo> records;
};

// The segments in the order of their sequence numbers, then what is reserved for the next one. How far they are filled
// is known to whoever has read their records.
base::Result<std::vector<WalSegmentInfo>> listWalFiles(base::FileSystem& fs, const std::string& directory);

// The records from `from` on, at most `recordsMax`. If the directory is in use, calling again with `next` gives the
// records written since. A segment that was deleted in between is reported as a problem; reading continues with the
// oldest one.
base::Result<WalRead> readWalRecords(base::FileSystem& fs, const std::string& directory, const WalPosition& from,
                                     std::size_t recordsMax);

// All of a record on a walk (wal_walk.h).
base::Result<WalRecordInfo> readSeen(const WalSeen& seen);

// The app shows offsets in hex. A node's log and `wal dump` print them in decimal.
enum class OffsetFormat : std::uint8_t { decimal, hex };
base::Text recordsBeyondText(const storage::WalRecordsBeyond& beyond, OffsetFormat format);

// Whole records behind the place `end` (the last WalRead::next) where reading stopped: the data in between is lost
// (storage/wal/wal_hole.h). Nullopt if there are none, or if the log has grown meanwhile.
base::Result<std::optional<WalProblem>> findLostPart(base::FileSystem& fs, const std::string& directory,
                                                     const WalPosition& end, OffsetFormat format);
base::Result<std::optional<WalProblem>> findLostPart(base::FileSystem& fs,
                                                     const std::vector<storage::WalSegment>& segments,
                                                     const WalPosition& end, OffsetFormat format);

// The log directory of `path`: `path` itself if it contains segments, or member/wal or wal below it. Errc::notFound if
// there is none.
base::Result<std::string> findWalDirectory(base::FileSystem& fs, const std::string& path);

}  // namespace raftarium::inspect
