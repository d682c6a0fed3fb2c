// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MemberLog summarizes the Raft log that a WAL contains, without keeping its entries in memory. Unlike a starting node,
// it takes no locks, repairs nothing, and accepts damage: the log then ends before the first damaged record.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/inspect/load_progress.h"
#include "cluster/inspect/wal/wal_overwrites.h"
#include "cluster/inspect/wal/wal_values.h"
#include "cluster/server/mvcc/txn/operations.h"
#include "cluster/server/raft/types.h"
#include "cluster/server/storage/wal/wal_reader.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::inspect {

struct MemberLog {
    // Reads the segments that contain the entries from `fromIndex` on; 0 reads all segments.
    static base::Result<MemberLog> read(const std::string& directory, raft::Index fromIndex,
                                        const ProgressCallback& progress);
    // Returns the stretches that snapshots replaced, and the intact ones after the damage, each as a log of its own.
    base::Result<std::vector<MemberLog>> readFragments(const ProgressCallback& progress) const;

    // Reads the files again and visits the entries from `first` to `last` until the visitor returns false.
    base::Status visitEntries(raft::Index first, raft::Index last,
                              const std::function<bool(const raft::Entry&)>& visit) const;

    raft::Term termAt(raft::Index index) const;  // 0 if unknown; also knows the term at `snapshotIndex`
    raft::Term lastTerm() const { return termAt(lastIndex); }

    // Raft's order of logs (section 5.4.1 of the paper).
    std::pair<raft::Term, raft::Index> logEnd() const { return {lastTerm(), lastIndex}; }

    storage::WalMetadata metadata;
    raft::HardState state;
    raft::Index firstIndex = 1, lastIndex = 0;
    raft::Index snapshotIndex = 0;  // of a snapshot from the leader that replaced the log; 0 if there is none
    bool restored = false;          // the log was created by `snapshot restore`
    bool isGiven = false;           // entry 1 adds no member, so term 1 is a term like any other
    // --force-new-cluster overwrote these entries (first and last), which the database may have applied already.
    std::map<raft::Index, raft::Index> discarded;
    std::vector<MemberLog> replaced;  // the log as it was before each snapshot from the leader
    std::map<raft::Index, raft::Term> termStarts;
    std::map<raft::Term, raft::NodeId> votes;
    std::vector<raft::Entry> memberEntries;  // those that change or name members, or set the cluster version

    std::vector<std::pair<raft::Index, mvcc::AlarmOp>> alarms;
    raft::Index lastV2Request = 0;  // etcd 3.7 crashes if it has to replay one
    raft::Index lastV2KeyWrite = 0;
    std::vector<std::pair<raft::Index, raft::Term>> snapshots;  // all snapshot records, in order
    std::vector<std::uint32_t> checksums;                       // of each entry's data, from `firstIndex` on

    std::optional<WalProblem> problem;           // the first record that cannot be read
    std::optional<base::Text> damage, tornTail;  // where and what
    raft::Index lastIndexAfterDamage = 0;        // of the readable entries after the log's end; 0 if there are none

    std::vector<storage::WalSegment> segments;
    WalOverwrites overwrites;
    WalPosition begin;         // of a fragment
    WalOverwrites::Place end;  // just past the last record that belongs to the log
};

}  // namespace raftarium::inspect
