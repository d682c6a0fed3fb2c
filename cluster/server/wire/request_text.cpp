// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/wire/request_text.h"

#include "cluster/common/telemetry/operation_text.h"
#include "cluster/server/wire/request_operation.h"

namespace raftarium::wire {

static_assert(kRequestTextMax == telemetry::kSummaryBytesMax);

std::string describeRequest(std::string_view request) { return telemetry::summaryOf(operationOfRequest(request)); }

std::string describeEntry(raft::EntryType type, std::string_view data) {
    return telemetry::summaryOf(operationOfEntry(type, data));
}

std::string describeEntry(const raft::Entry& entry) { return describeEntry(entry.type, entry.data.view()); }

}  // namespace raftarium::wire
