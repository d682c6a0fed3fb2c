// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// doubtsAtRevision() says how far a history can be trusted about the keys at one revision. `db get --from-wal` and the
// app's "As of" both report this.
#pragma once

#include "cluster/inspect/history/store_history.h"

namespace raftarium::inspect {

struct RevisionDoubts {
    std::size_t uncertainKeys = 0;
    std::vector<base::Text> whyKeysMayBeMissing;
};

RevisionDoubts doubtsAtRevision(const StoreHistory& history, std::string_view key, bool asPrefix,
                                std::int64_t revision);

class OfflineStore;
// Visits each key whose state at the query's revision the files do not prove, because they are damaged or record no
// commit of its last write. Every read of a store's files that can lead to a write takes its doubts from here.
base::Status visitDoubtsAt(const OfflineStore& store, const RangeQuery& query,
                           const std::function<void(const KeyDoubt&)>& visit);

}  // namespace raftarium::inspect
