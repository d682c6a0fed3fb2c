// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// readChanges() reads past changes through a watch, which is the only way to find deletions with etcd's API. A watch
// never says that it has caught up, and silence proves nothing, so the result says whether its end was confirmed.
//
// For every 1,000 revisions that it sends, etcd scans its history from there to the present and blocks writes
// meanwhile. Callers therefore start with the newest revisions, and let the user decide whether to go further back.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_types.h"

#include <chrono>
#include <cstdint>
#include <deque>
#include <string>

namespace raftarium::client {

class EtcdClient;

// A search may read this many revisions without asking the user.
inline constexpr std::int64_t kSearchWindowRevisions = 5000;

struct ChangeQuery {
    std::string key, rangeEnd = {};
    std::int64_t from = 1, to = 0;  // both inclusive; the store must have reached `to`
    std::size_t limit = SIZE_MAX;   // only the newest changes are kept
    bool values = false;
    bool changedLater = false;  // the caller knows of a change in this range after `to`, which marks the end
    std::chrono::milliseconds timeout{10'000};
};

struct Changes {
    std::deque<KeyValue> changes;  // oldest first; a deletion has version 0
    bool confirmed = false;        // if false, changes after the last one may be missing
    // Set if `from` was compacted. Changes up to and including this revision may be gone.
    std::int64_t compactRevision = 0;
};

base::Result<Changes> readChanges(EtcdClient& client, const ChangeQuery& query);

// Returns the revision of the last compaction, or 0 if nothing was removed. The user must be allowed to read `key`.
base::Result<std::int64_t> readCompactRevision(EtcdClient& client, const std::string& key);

}  // namespace raftarium::client
