// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions search keys, values or deletions in batches, so that a search can report progress and be canceled.
// Call them on a pool thread.
#pragma once

#include "cluster/base/result.h"
#include "cluster/client/etcd_client.h"
#include "gui/keys/source/key_page.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace raftarium::gui {

// KeySearch holds the query and the start of the next batch.
struct KeySearch {
    std::string needle;
    std::string prefix;         // only the keys with this prefix are searched
    bool values = false;        // search values instead of keys
    std::string from;           // empty: the first part
    std::int64_t revision = 0;  // 0: the newest
    std::int64_t atOnce = 0;    // keys in the next batch; 0 for the default
};

// KeyMatches holds the results of one batch.
struct KeyMatches {
    std::vector<KeyItem> items;
    KeySearch next;             // its `from` is empty once all keys have been searched
    std::int64_t searched = 0;  // keys
    std::int64_t left = 0;      // keys that remain to be searched
    std::int64_t revision = 0;
    bool ended() const { return next.from.empty(); }
};
base::Result<KeyMatches> searchKeys(const RangeCall& range, const KeySearch& search);

// KeyChanges lists the changes to all keys in revision order, without values.
struct KeyChanges {
    std::vector<client::KeyValue> changes;  // version 0: a delete
    std::int64_t next = 0;                  // the revision to continue from; 0 at the end
    std::int64_t first = 0, newest = 0;     // the store's oldest available and newest revisions
    // The end of the changes was assumed because no more arrived. A watch from this revision gets any that were late.
    std::int64_t unconfirmedFrom = 0;
};
using ChangesCall = std::function<base::Result<KeyChanges>(std::int64_t from, std::size_t max)>;

// Reads changes with a watch from this revision, or from the oldest available revision. Returns after a few seconds at
// most, possibly with fewer changes than requested.
base::Result<KeyChanges> readChanges(client::EtcdClient& client, const std::string& prefix, std::int64_t from,
                                     std::size_t max);

// Returns the revision of the last compaction, or 0. The user must be allowed to read `prefix`.
std::int64_t readCompactRevision(client::EtcdClient& client, const std::string& prefix);

}  // namespace raftarium::gui
