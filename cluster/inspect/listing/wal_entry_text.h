// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// walEntryText() writes the summary of a log entry for wal_summary.h.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/common/telemetry/operation.h"
#include "cluster/inspect/wal/wal_request.h"

namespace raftarium::inspect {

// `operation` must have been read from `payload`.
base::Text walEntryText(const telemetry::Operation& operation, const EntryPayload& payload, const MemberNames& names);

}  // namespace raftarium::inspect
