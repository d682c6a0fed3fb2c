// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These structs are what the inference core learns from a node's WAL, its Status and a watch on its keys.
#pragma once

#include "cluster/control/client/etcd_types.h"
#include "cluster/server/raft/types.h"
#include "cluster/server/storage/wal/wal_tail.h"

#include <cstdint>
#include <optional>
#include <string_view>
#include <variant>
#include <vector>

namespace raftarium::evidence {

struct WalSnapshot {
    storage::WalSnapshotMark mark;
    std::optional<raft::Snapshot> file;  // the .snap file, which lists the members; unset if it cannot be read
};

struct WalInput {
    storage::WalPosition position;
    std::string_view frame;  // the record's bytes with length word and padding; valid during the call only
    std::variant<std::monostate, storage::WalMetadata, raft::Entry, raft::HardState, WalSnapshot> content;
};

// etcd does not read the fields of a Status atomically, and its `raftTerm` is the term of the last applied entry. Each
// sample is requested only after the core has processed the previous one.
struct StatusSample {
    client::StatusResult status;
    // The previous response had the same applied index, and nothing more is committed. Only then does the revision
    // belong to the applied index.
    bool settled = false;
};

// The store at the moment when a watch starts. The watch then delivers every later change.
struct WatchStart {
    std::int64_t revision = 0;
    std::int64_t keys = 0;
    std::int64_t compactRevision = 0;         // 0 if unknown
    std::vector<client::WatchEvent> history;  // all changes of the last few revisions, up to `revision`
};

struct WatchStop {
    bool refused = false;       // by the node, for example because authentication is enabled
    std::uint64_t skipped = 0;  // changes that were dropped because too many arrived
};

}  // namespace raftarium::evidence
