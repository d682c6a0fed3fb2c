// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions write member IDs and stored values for WAL summaries and field trees.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/inspect/wal/wal_request.h"

#include <cstdint>
#include <string_view>

namespace raftarium::inspect {

base::Text memberText(std::uint64_t id, const MemberNames& names);         // the name, or the ID if the name is unknown
base::Text storedValueText(std::string_view key, std::string_view value);  // "bar", "Kubernetes Pod, v1" or "71 bytes"

}  // namespace raftarium::inspect
