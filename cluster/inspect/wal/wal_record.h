// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One record of the write-ahead log, decoded as far as possible, because a tool should show damaged records, too.
#pragma once

#include "cluster/inspect/wal/wal_values.h"
#include "cluster/server/storage/wal/wal_format.h"

#include <optional>
#include <string>

namespace raftarium::inspect {

// `raw`: the whole frame, from which the data is taken. The segment, and the CRC that the data has, are the caller's to
// fill in.
WalRecordInfo recordOf(storage::WalFrame frame, std::string raw);

// The same from the bytes alone, whose CRC is not checked. Nullopt if they are no record.
std::optional<WalRecordInfo> recordOfBytes(std::string raw);

}  // namespace raftarium::inspect
