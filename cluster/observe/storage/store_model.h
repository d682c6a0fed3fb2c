// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StoreModel records, for one node, which revisions each key has, and the latest read, transactions, lease changes and
// compaction. Its size is bounded.
#pragma once

#include "cluster/observe/cluster_state.h"
#include "cluster/observe/storage/store_rows.h"

namespace raftarium::observe {

struct StoreRequest {
    std::uint64_t id = 0;
    SharedOperation operation;
    std::int64_t revision = 0;  // of the response
    std::string error{};        // or kCompareFailed
    TimeNs atNs = 0;
    friend bool operator==(const StoreRequest&, const StoreRequest&) = default;
};

struct LeaseUpdate {
    LeaseChanged change;  // the kind stays `expired` when an expired lease is revoked
    TimeNs atNs = 0;
    std::int64_t revision = 0;  // of the store at the time
    friend bool operator==(const LeaseUpdate&, const LeaseUpdate&) = default;
};

struct CompactionProgress {
    std::int64_t previous = 0, scheduled = 0, finished = 0;
    std::int64_t storeRevision = 0;  // when it finished
    TimeNs scheduledNs = 0, finishedNs = 0;
    friend bool operator==(const CompactionProgress&, const CompactionProgress&) = default;
};

struct BackendSizes {
    std::uint64_t size = 0, inUse = 0, previousSize = 0, previousInUse = 0, largest = 0;  // in bytes
    TimeNs changedNs = 0;
    friend bool operator==(const BackendSizes&, const BackendSizes&) = default;
};

struct StoreModel {
    StoreRows store;
    TimeNs writtenNs = 0, previousWriteNs = 0;  // of the newest two revisions; 0 if they came in a full state

    std::optional<KeyRead> read;  // until the next write
    TimeNs readNs = 0;
    std::vector<StoreRequest> openRequests;     // the newest few writes without a response
    std::vector<StoreRequest> transactions;     // the last two with a response
    std::optional<StoreRequest> rejectedWrite;  // until the next write
    std::vector<LeaseUpdate> leaseUpdates;      // the last one of each of a few leases, oldest first
    CompactionProgress compaction;
    BackendSizes sizes;

    bool hasFullState = false;
    std::uint64_t clusterId = 0;
    // The start of the latest run of revisions that can have several changes. If events are lost, the last changes of
    // such a revision can be missing without leaving a hole in the numbering.
    std::int64_t multiChangeFrom = 0;
    TimeNs multiChangeNs = 0;
    friend bool operator==(const StoreModel&, const StoreModel&) = default;
};

// Called for each of the node's events, after the rest of `node` has been updated.
void reduceStoreModel(NodeState& node, const Event& event);
// Adds the model to the full state that opens an excerpt of a recording.
void addStoreModel(const NodeState& node, FullState& full);

}  // namespace raftarium::observe
