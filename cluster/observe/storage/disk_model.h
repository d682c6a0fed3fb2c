// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// DiskModel records, for one node, which records its WAL ends with, how many of them are durable, and what its last
// restart did. cluster/server/storage/FORMATS.md describes the records.
#pragma once

#include "cluster/observe/cluster_state.h"

#include <compare>
#include <optional>
#include <vector>

namespace raftarium::observe {

struct WalOffset {
    std::uint64_t segment = 0, offset = 0;
    friend auto operator<=>(const WalOffset&, const WalOffset&) = default;
};
inline WalOffset endOfRecord(const WalRecord& record) { return {record.segment, record.offset + record.size}; }

struct DiskRecord : WalRecord {
    TimeNs writtenNs = 0;  // 0 if the record was written before the node's stream began
    friend bool operator==(const DiskRecord&, const DiskRecord&) = default;
};

// An index and the time at which something happened to it.
struct TimedIndex {
    std::uint64_t index = 0;
    TimeNs atNs = 0;
    friend bool operator==(const TimedIndex&, const TimedIndex&) = default;
};

struct DiskRestart {
    WalReplay replay;
    TimeNs atNs = 0;          // 0 if the restart itself was not observed
    bool superseded = false;  // by a client's write
    friend bool operator==(const DiskRestart&, const DiskRestart&) = default;
};

// A snapshot that the node sent or received.
struct SnapshotTransfer {
    NodeId from = 0, to = 0;
    SnapshotProgress progress;
    TimeNs beganNs = 0;
    friend bool operator==(const SnapshotTransfer&, const SnapshotTransfer&) = default;
};

struct DiskModel {
    // These limits keep a model under 10 KiB, which is what a checkpoint costs if the node was written to.
    static constexpr std::size_t kMaxRecords = 40;
    static constexpr std::size_t kMaxAppends = 8;
    static constexpr std::size_t kMaxChanges = 6;

    bool reported = false;            // false for remote nodes and old recordings, which do not list their records
    std::vector<DiskRecord> records;  // the newest, in file order and without gaps
    WalOffset written, synced;        // the ends of the data that write() and fsync have covered
    std::uint64_t writtenIndex = 0;   // the node's log is in the WAL up to this entry
    TimeNs syncBeganNs = 0;           // of the fsync in progress; 0 if there is none or its start is unknown
    // The commit index in the last written HardState. It is unset if that record may have been left out.
    std::optional<std::uint64_t> storedCommit;
    std::optional<WalRecord> snapshot;  // the newest; its size is 0 if only the index and term were reported
    std::optional<SnapshotTransfer> transfer;
    std::optional<DiskRestart> restart;
    std::vector<KeyChanged> changes;  // the newest, ascending
    std::uint64_t incarnation = 0;

    // The remaining fields only serve animations.
    std::vector<TimedIndex> appends;  // the first index of each of the newest appends
    TimedIndex lastApply;             // the first index that it applied
    WalOffset syncedBefore;           // until `syncedNs`
    TimeNs syncedNs = 0;
    TimeNs stoppedNs = 0;  // 0 while the node is running

    bool isSynced(const WalRecord& record) const { return endOfRecord(record) <= synced; }
    friend bool operator==(const DiskModel&, const DiskModel&) = default;
};

// True for the operations by which clients change keys and leases, as opposed to a cluster's own entries.
bool isClientWrite(const Operation& operation);

// Called for each of the node's events, after the rest of `node` has been updated.
void reduceDiskModel(NodeState& node, const Event& event);
// Adds the model to the full state that opens an excerpt of a recording.
void addDiskModel(const NodeState& node, FullState& full);

}  // namespace raftarium::observe
