// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions find the WAL records that nodes have reported, so that a record can be linked to its log entry
// without reading the node's files.
#pragma once

#include "cluster/observe/history.h"
#include "cluster/observe/subject.h"

#include <optional>
#include <span>

namespace raftarium::observe {

// The records in a WalWritten event, or at the end of the WAL in a FullState. Other events have none.
std::span<const WalRecord> walRecordsOf(const Event& event);

struct ReportedRecord {
    WalRecord record;
    TimeNs atNs = 0;
    bool fromFullState = false;  // it was written before `atNs`
};
// Searches backward from `at`, through a bounded number of events.
std::optional<ReportedRecord> findWalRecord(const History& history, const WalRecordRef& ref, TimeNs at);

}  // namespace raftarium::observe
