// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A log of any length in little memory: what is kept of each record, 48 bytes. The rest is read when somebody looks at
// it (readWalRecords() from positionOf()).
#pragma once

#include "cluster/common/base/file_system.h"
#include "cluster/common/base/result.h"
#include "cluster/inspect/wal/wal_values.h"
#include "cluster/inspect/wal/wal_walk.h"

#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::inspect {

struct WalMark {
    std::uint64_t offset = 0;  // of its length word in the segment
    std::uint64_t term = 0;    // as WalRecordInfo has them
    std::uint64_t index = 0;
    std::uint64_t vote = 0;
    std::uint32_t segment = 0;  // sequence number
    std::uint32_t bytes = 0;    // of the whole frame
    std::uint32_t crc = 0;      // as stored
    WalRecordKind kind = WalRecordKind::unknown;
    bool confChange = false;
    bool crcOk = true;

    std::uint64_t end() const { return offset + bytes; }
    friend bool operator==(const WalMark&, const WalMark&) = default;
};

struct WalMarks : WalWalked {
    std::vector<WalMark> marks;
};

WalMark markOf(const WalSeen& seen);

// As readWalRecords().
base::Result<WalMarks> readWalMarks(base::FileSystem& fs, const std::string& directory, const WalPosition& from,
                                    std::size_t recordsMax);

// Where readWalRecords() begins with this record; `before` is the one before it, or null.
WalPosition positionOf(const WalMark& mark, const WalMark* before);

}  // namespace raftarium::inspect
