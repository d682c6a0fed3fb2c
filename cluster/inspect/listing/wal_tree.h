// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// walTree() decodes a WAL record into a tree of fields, from its frame down into stored values. Every byte of the
// record belongs to one innermost field. Passwords and tokens are always hidden.
#pragma once

#include "cluster/inspect/listing/wal_node.h"
#include "cluster/inspect/wal/wal_request.h"
#include "cluster/inspect/wal/wal_values.h"

#include <optional>

namespace raftarium::inspect {

WalTree walTree(const WalRecordInfo& record, const MemberNames& names, bool revealSecrets = false);

// Summarizes a record whatever its CRC. Returns nullopt if the bytes are not a record.
std::optional<base::Text> textOfRecordBytes(std::string raw);

}  // namespace raftarium::inspect
