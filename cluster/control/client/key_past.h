// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// All that a cluster still knows of a key: through all its generations, back to the last compaction.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_types.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::client {

class EtcdClient;
struct KeyRows;

struct KeyPast {
    // Newest first. A delete is a pair with version 0, which has only key and modRevision.
    std::vector<KeyValue> changes;
    // Reads below it are refused; of the key the newest put at or below it is kept. 0: nothing is compacted, or nobody
    // had to ask.
    std::int64_t compactRevision = 0;
    bool whole = true;      // false if more changes exist, or may exist
    bool confirmed = true;  // false if a search ended early, so that recent changes may be missing too
    // The revisions that were searched for deletions. Both are 0 if no search is needed, as for files.
    std::int64_t searchedFrom = 0, searchedTo = 0;
    std::int64_t upTo = 0;  // later changes are left out; 0 if the list begins with the latest
};

// Without `values` these are left out, but for their keys, versions and leases.
// `known`: what was read before, if nothing was compacted since; then only what is newer is read.
//
// A server reads its history of all keys to find the earlier generations of one key. `scanFrom` limits that to the
// revisions from there on, and `whole` is false if older ones are still stored. `known` must be null if `upTo` is set.
base::Result<KeyPast> readKeyPast(EtcdClient& client, const std::string& key, std::size_t max, bool values,
                                  const KeyPast* known = nullptr, std::int64_t scanFrom = 1, std::int64_t upTo = 0);

// The same at once, from what a node of ours says of the key (store_reader.h), asked for `max` rows. It does not tell
// what was compacted.
KeyPast pastOfRows(EtcdClient& client, const std::string& key, const KeyRows& rows, std::size_t max,
                   const KeyPast* known = nullptr);

}  // namespace raftarium::client
