// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions convert the operation of a v1::EntrySummary or v1::ClientRequest. Both messages carry it twice: as
// fields, and as a summary for older readers.
#pragma once

#include "cluster/common/telemetry/old_summaries.h"
#include "cluster/common/telemetry/operation.h"
#include "cluster/common/telemetry/operation_text.h"

#include <string>

namespace raftarium::telemetry {

namespace v1 {
class Operation;
}

void toProto(const Operation& operation, v1::Operation& out);
// An operation of a kind that this version does not know keeps only its `summary`.
Operation fromProto(const v1::Operation& in, const std::string& summary);

// `out` must not have an operation yet.
template <typename Proto>
void encodeOperation(const Operation& operation, Proto& out) {
    if (operation.kind == OperationKind::none) return;
    out.set_text(summaryOf(operation));
    if (operation.originalSummary.empty()) toProto(operation, *out.mutable_operation());
}

template <typename Proto>
SharedOperation decodeOperation(const Proto& in) {
    if (in.has_operation()) return fromProto(in.operation(), in.text());
    if (in.text().empty()) return {};
    return parseOldSummary(in.text());
}

}  // namespace raftarium::telemetry
