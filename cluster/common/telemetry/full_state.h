// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A node's whole state, as it stands just before the events that follow it.
#pragma once

#include "cluster/common/telemetry/evidence.h"
#include "cluster/common/telemetry/message.h"
#include "cluster/common/telemetry/parts.h"
#include "cluster/common/telemetry/storage_events.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::telemetry {

// A held link collects heartbeats without limit, and a full state must fit into one gRPC message.
inline constexpr std::size_t kMaxHeldInFullState = 1024;

// First in every stream; also after a gap.
struct FullState {
    std::string name;
    std::string version;  // of the program
    std::uint64_t clusterId = 0, incarnation = 0;
    int pid = 0;
    Role role = Role::follower;
    std::uint64_t term = 0;
    NodeId votedFor = 0, leader = 0;
    std::uint64_t firstIndex = 0, lastIndex = 0, durableIndex = 0, commitIndex = 0, appliedIndex = 0;
    std::vector<LogEntry> tail;  // the newest entries, at most 256, ascending
    Configuration configuration;
    std::vector<Progress> progress;  // leader only
    ElectionDeadline deadline;
    std::int64_t revision = 0, compactRevision = 0;
    std::vector<LinkFaults> faults;
    Pace pace;
    std::vector<Watcher> watchers;
    std::vector<Lease> leases;
    std::vector<Alarm> alarms;
    DiskFaults disk;
    std::optional<RecentChanges> recentChanges;  // older recordings have none of these three
    std::optional<WalTail> wal;
    std::optional<BackendSaved> backend;
    std::vector<WatchQueue> watchQueues;
    Holds holds;
    Evidence evidence;            // the fields of an unknown facet are zero and mean nothing
    std::vector<Message> held;    // by the node's fault gate
    bool heldIsComplete = false;  // otherwise, the node may also hold messages that are not listed
    bool lacksRule = false;       // one of Raft's rules is disabled
    friend bool operator==(const FullState&, const FullState&) = default;
};

}  // namespace raftarium::telemetry
