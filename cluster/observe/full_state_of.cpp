// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/full_state_of.h"

#include "cluster/observe/storage/storage_models.h"

namespace raftarium::observe {

namespace {

constexpr std::size_t kMaxTailEntries = 256;  // entries; the same limit as in a member's stream

}  // namespace

FullState fullStateOf(const NodeState& node) {
    FullState out;
    out.name = node.name;
    out.version = node.version;
    out.lacksRule = node.lacksRule;
    out.evidence = node.evidence;
    out.incarnation = node.incarnation;
    out.pid = node.pid;
    out.role = node.role;
    out.term = node.term;
    out.votedFor = node.votedFor;
    out.leader = node.leader;
    out.firstIndex = node.log.firstIndex;
    out.lastIndex = node.log.lastIndex;
    out.durableIndex = node.log.durableIndex;
    out.commitIndex = node.log.commitIndex;
    out.appliedIndex = node.log.appliedIndex;
    const std::uint64_t last = node.log.lastIndex, first = last < kMaxTailEntries ? 1 : last - kMaxTailEntries + 1;
    for (std::uint64_t index = first; index <= last; ++index) {
        if (const LogEntry* entry = node.log.find(index))
            out.tail.push_back(*entry);
        else
            out.tail.clear();  // the tail must be contiguous and end at the last index
    }
    out.configuration = node.configuration;
    out.progress = node.progress;
    out.deadline = node.deadline;
    out.revision = node.revision;
    out.compactRevision = node.compactRevision;
    for (const auto* links : {&node.faults, &node.inboundFaults})
        for (const auto& [other, faults] : *links) out.faults.push_back(faults);
    out.pace = node.pace;
    for (const auto& [key, watcher] : node.watchers) out.watchers.push_back(watcher);
    for (const auto& [id, lease] : node.leases) out.leases.push_back(lease);
    out.alarms = node.alarms;
    out.disk = node.disk;
    addStorage(node, out);
    return out;
}

}  // namespace raftarium::observe
