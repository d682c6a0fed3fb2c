// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions search keys, values or deletions in batches, so that a search can report progress and be canceled.
// Call them on a pool thread.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/keys/key_page.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace raftarium::keys {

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

// KeyChanges lists the changes to all keys in a window of revisions, oldest first and without values.
struct KeyChanges {
    std::vector<client::KeyValue> changes;  // version 0: a delete
    std::int64_t from = 0, to = 0;          // both inclusive
    bool hasOlder = false;                  // the store may have changes before `from`
    bool confirmed = true;                  // see client::Changes
};

}  // namespace raftarium::keys
