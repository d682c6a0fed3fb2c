// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/storage/disk_verdict.h"

#include <algorithm>

namespace raftarium::observe {

std::optional<WalReplay> predictedReplay(const NodeState& node) {
    const DiskModel& disk = *node.storage.disk;
    if (!disk.storedCommit || !node.storage.backend) return std::nullopt;
    WalReplay replay;
    replay.snapshotIndex = disk.snapshot ? disk.snapshot->index : 0;
    replay.consistentIndex = node.storage.backend->consistentIndex;
    replay.commitIndex = std::max(*disk.storedCommit, replay.snapshotIndex);
    // The WAL can end with entries that the log has dropped and that no record has overwritten yet.
    const auto last = std::find_if(disk.records.rbegin(), disk.records.rend(),
                                   [](const WalRecord& record) { return record.type == WalRecordType::entry; });
    replay.lastIndex = std::max(last == disk.records.rend() ? disk.writtenIndex : last->index, replay.snapshotIndex);
    return replay;
}

RestartVerdict restartVerdict(const WalReplay& replay, std::uint64_t index) {
    if (index > replay.lastIndex) return RestartVerdict::lost;
    if (index <= std::max(replay.consistentIndex, replay.snapshotIndex)) return RestartVerdict::skipped;
    return index <= replay.commitIndex ? RestartVerdict::replayed : RestartVerdict::kept;
}

bool isOverwritten(const std::vector<DiskRecord>& records, std::size_t position) {
    if (records[position].type != WalRecordType::entry) return false;
    return std::any_of(records.begin() + static_cast<std::ptrdiff_t>(position) + 1, records.end(),
                       [&](const WalRecord& later) {
                           return later.type == WalRecordType::entry && later.index <= records[position].index;
                       });
}

}  // namespace raftarium::observe
