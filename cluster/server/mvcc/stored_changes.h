// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions read individual rows of the key bucket for telemetry. Their cost is bounded, whatever the size of the
// store, and they copy only the first kRowPreviewBytes of each value.
#pragma once

#include "cluster/server/mvcc/index/revision.h"
#include "cluster/server/mvcc/txn/operations.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace raftarium::mvcc {

struct StoreCore;
class Rows;

struct StoredChange {
    Revision revision;
    bool deleted = false;
    KeyValue kv;
    std::size_t valueSize = 0;  // of the whole value
};

struct StoredChanges {
    std::vector<StoredChange> changes;  // ascending
    std::int64_t completeFrom = 0;      // every row of this revision or a later one is listed
};

// Returns the rows of as many of the newest revisions as fit into `maxRows`.
StoredChanges readNewestChanges(const Rows& rows, std::int64_t revision, std::size_t maxRows);

// Returns the row of the first key in `range` that exists at `revision`. It gives up after 10,000 other keys.
std::optional<StoredChange> readFirstRow(const StoreCore& core, const Rows& rows, const KeyRange& range,
                                         std::int64_t revision);

}  // namespace raftarium::mvcc
