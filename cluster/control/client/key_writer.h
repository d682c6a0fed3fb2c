// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions write or delete keys in one transaction, provided that the keys have not changed. They block.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_types.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::client {

struct KeyWrite {
    std::string key;
    std::optional<std::string> value;  // nullopt: the key is deleted
    // Only if the key was last changed at this revision; 0: only if it does not exist.
    std::optional<std::int64_t> modRevision;
    bool keepsLease = false;  // the lease of a key that exists stays attached
    std::int64_t lease = 0;   // else it gets this one; 0: none
};

// Returns the store's revision. Errc::aborted means that one of the keys had changed, so nothing was written.
base::Result<std::int64_t> writeKeys(const ClientOptions& options, const std::vector<KeyWrite>& writes);

struct KeySpan {
    std::string key, rangeEnd;  // as in the API: an empty end means this key alone
};
struct SpansDeleted {
    std::int64_t revision = 0, keys = 0;
    bool refused = false;  // a key had changed: nothing was deleted
};
// Deletes at most 100 spans in one transaction. `unchangedSince`: only if none of their keys changed after this
// revision; 0: whenever they changed.
base::Result<SpansDeleted> deleteSpans(const ClientOptions& options, const std::vector<KeySpan>& spans,
                                       std::int64_t unchangedSince);

}  // namespace raftarium::client
