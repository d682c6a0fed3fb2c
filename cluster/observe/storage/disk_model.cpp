// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/storage/disk_model.h"

#include <algorithm>

namespace raftarium::observe {
namespace {
namespace disk_events {

template <typename T>
void keepNewest(std::vector<T>& items, std::size_t count) {
    if (items.size() > count) items.erase(items.begin(), items.end() - static_cast<std::ptrdiff_t>(count));
}

bool follows(const WalRecord& record, WalOffset end) {
    return WalOffset{record.segment, record.offset} == end || (record.segment == end.segment + 1 && record.offset == 0);
}

void addRecords(DiskModel& disk, const WalWritten& written, TimeNs atNs) {
    const auto forgetEarlierRecords = [&disk] {
        disk.records.clear();
        disk.storedCommit.reset();
    };
    if (written.omitted > 0) forgetEarlierRecords();
    for (const WalRecord& record : written.records) {
        if (!follows(record, disk.written)) forgetEarlierRecords();
        if (disk.records.size() == DiskModel::kMaxRecords) disk.records.erase(disk.records.begin());
        disk.records.push_back({record, atNs});
        disk.written = endOfRecord(record);
        if (record.type == WalRecordType::hardState) disk.storedCommit = record.index;
        if (record.type == WalRecordType::snapshot && record.index > 0) disk.snapshot = record;
    }
    const WalOffset end{written.segment, written.offset};
    if (disk.written != end) forgetEarlierRecords();
    disk.written = end;
    disk.reported = true;
}

// A write that was in progress when the log was truncated holds entries that the log no longer has.
std::uint64_t writtenPrefix(const LogView& log, const DiskModel& disk, std::uint64_t lastWritten) {
    std::uint64_t newerIndex = lastWritten + 1;
    for (auto record = disk.records.rbegin(); record != disk.records.rend(); ++record) {
        if (record->type != WalRecordType::entry || record->index >= newerIndex) continue;
        const LogEntry* entry = log.find(record->index);
        if (entry == nullptr || entry->term == record->term) break;
        newerIndex = record->index;
    }
    return newerIndex - 1;
}

void advanceSync(DiskModel& disk, WalOffset end, TimeNs atNs) {
    if (end <= disk.synced) return;
    disk.syncedBefore = disk.synced;
    disk.synced = end;
    disk.syncedNs = atNs;
    disk.syncBeganNs = disk.synced < disk.written ? atNs : 0;
}

bool hasClientWriteAfter(const LogView& log, std::uint64_t index) {
    // If the entries after `index` are no longer known, much has happened since.
    if (log.lastIndex > index && log.find(index + 1) == nullptr) return true;
    for (const LogEntry* entry = log.find(index + 1); entry != nullptr; entry = log.find(entry->index + 1))
        if (isClientWrite(*entry->operation)) return true;
    return false;
}

void update(NodeState& node, TimeNs atNs, const FullState& full) {
    const DiskModel& before = *node.storage.disk;
    const bool sameProcess = before.incarnation == full.incarnation && before.stoppedNs == 0;
    DiskModel disk;
    disk.incarnation = full.incarnation;
    if (sameProcess) disk.transfer = before.transfer;
    if (full.recentChanges) {
        const std::vector<KeyChanged>& all = full.recentChanges->changes;
        disk.changes.assign(all.end() - static_cast<std::ptrdiff_t>(std::min(all.size(), DiskModel::kMaxChanges)),
                            all.end());
    }
    if (full.wal) {
        addRecords(disk, full.wal->written, 0);
        disk.writtenIndex = writtenPrefix(node.log, disk, full.wal->written.lastIndex);
        disk.synced = {full.wal->syncedSegment, full.wal->syncedOffset};
        if (full.wal->snapshot && full.wal->snapshot->index > 0) disk.snapshot = full.wal->snapshot;
        if (sameProcess && before.synced == disk.synced) disk.syncBeganNs = before.syncBeganNs;
    }
    if (full.wal && full.wal->replay) {
        const WalReplay& replay = *full.wal->replay;
        const bool observed = !sameProcess && (before.stoppedNs != 0 || before.incarnation != 0);
        const TimeNs earlierNs = sameProcess && before.restart ? before.restart->atNs : 0;
        disk.restart = {replay, observed ? atNs : earlierNs, hasClientWriteAfter(node.log, replay.lastIndex)};
    }
    node.storage.disk.reset();
    node.storage.disk.edit() = std::move(disk);
}

void update(NodeState& node, TimeNs atNs, const WalWritten& written) {
    DiskModel& disk = node.storage.disk.edit();
    const bool wasIdle = disk.written <= disk.synced;
    addRecords(disk, written, atNs);
    disk.writtenIndex = writtenPrefix(node.log, disk, written.lastIndex);
    if (wasIdle && disk.synced < disk.written) disk.syncBeganNs = atNs;
}

void update(NodeState& node, TimeNs atNs, const WalSynced& sync) {
    if (node.storage.disk->reported) advanceSync(node.storage.disk.edit(), {sync.segment, sync.offset}, atNs);
}

void removeEntriesFrom(DiskModel& disk, std::uint64_t index) {
    disk.writtenIndex = std::min(disk.writtenIndex, std::max<std::uint64_t>(index, 1) - 1);
    std::erase_if(disk.appends, [index](const TimedIndex& append) { return append.index >= index; });
}

void update(NodeState& node, TimeNs atNs, const LogAppended& appended) {
    DiskModel& disk = node.storage.disk.edit();
    removeEntriesFrom(disk, appended.firstIndex);
    disk.appends.push_back({appended.firstIndex, atNs});
    keepNewest(disk.appends, DiskModel::kMaxAppends);
    if (!disk.restart || disk.restart->superseded) return;
    disk.restart->superseded = std::any_of(appended.entries.begin(), appended.entries.end(),
                                           [](const LogEntry& entry) { return isClientWrite(*entry.operation); });
}

void update(NodeState& node, TimeNs /*atNs*/, const LogTruncated& truncated) {
    removeEntriesFrom(node.storage.disk.edit(), truncated.fromIndex);
}

void update(NodeState& node, TimeNs atNs, const Applied& applied) {
    node.storage.disk.edit().lastApply = {applied.firstIndex, atNs};
}

void update(NodeState& node, TimeNs /*atNs*/, const KeyChanged& change) {
    std::vector<KeyChanged>& changes = node.storage.disk.edit().changes;
    if (changes.size() == DiskModel::kMaxChanges) changes.erase(changes.begin());
    changes.push_back(change);
}

// A node reports a snapshot only after it has synced the snapshot's record.
void addSnapshot(DiskModel& disk, TimeNs atNs, const SnapshotProgress& progress) {
    if (!disk.snapshot || disk.snapshot->index < progress.index) {
        disk.snapshot = WalRecord{};
        disk.snapshot->type = WalRecordType::snapshot;
        disk.snapshot->index = progress.index;
        disk.snapshot->term = progress.term;
    }
    if (disk.snapshot->index == progress.index) advanceSync(disk, endOfRecord(*disk.snapshot), atNs);
}

void update(NodeState& node, TimeNs atNs, const SnapshotProgress& progress) {
    DiskModel& disk = node.storage.disk.edit();
    if (progress.phase == SnapshotPhase::created) {
        addSnapshot(disk, atNs, progress);
        if (disk.transfer && disk.transfer->progress.phase != SnapshotPhase::sending) disk.transfer.reset();
        return;
    }
    const bool installed = progress.phase == SnapshotPhase::installed;
    const bool incoming = installed || progress.phase == SnapshotPhase::receiving;
    SnapshotTransfer transfer{incoming ? progress.peer : node.id, incoming ? node.id : progress.peer, progress, atNs};
    if (disk.transfer && disk.transfer->to == transfer.to && disk.transfer->progress.index == progress.index) {
        transfer.from = disk.transfer->from;
        transfer.beganNs = disk.transfer->beganNs;
    }
    disk.transfer = transfer;
    if (!installed) return;
    addSnapshot(disk, atNs, progress);
    disk.writtenIndex = std::max(disk.writtenIndex, progress.index);
    disk.changes.clear();
    disk.appends.clear();
    if (disk.restart) disk.restart->superseded = true;
}

void update(NodeState& node, TimeNs atNs, const ProcessChanged& process) {
    const bool down = process.state == ProcessState::stopped || process.state == ProcessState::starting;
    if (!down || node.storage.disk->stoppedNs != 0) return;
    DiskModel& disk = node.storage.disk.edit();
    disk.stoppedNs = atNs;
    disk.syncBeganNs = 0;
    disk.restart.reset();
    disk.transfer.reset();
    disk.appends.clear();
}

template <typename... Kinds>
void dispatch(NodeState& node, const Event& event) {
    const auto updateIfSet = [&](const auto* kind) {
        if (kind != nullptr) update(node, event.atNs, *kind);
    };
    (updateIfSet(std::get_if<Kinds>(&event.kind)), ...);
}

}  // namespace disk_events
}  // namespace

bool isClientWrite(const Operation& operation) {
    return operation.kind >= OperationKind::put && operation.kind <= OperationKind::leaseRevoke;
}

void reduceDiskModel(NodeState& node, const Event& event) {
    if (const auto* full = std::get_if<Shared<FullState>>(&event.kind)) disk_events::update(node, event.atNs, **full);
    disk_events::dispatch<WalWritten, WalSynced, LogAppended, LogTruncated, Applied, KeyChanged, SnapshotProgress,
                          ProcessChanged>(node, event);
}

void addDiskModel(const NodeState& node, FullState& full) {
    const DiskModel& disk = *node.storage.disk;
    if (!disk.reported) return;
    WalTail& tail = full.wal.emplace();
    tail.written.records.assign(disk.records.begin(), disk.records.end());
    tail.written.lastIndex = disk.writtenIndex;
    tail.written.segment = disk.written.segment;
    tail.written.offset = disk.written.offset;
    tail.snapshot = disk.snapshot;
    tail.syncedSegment = disk.synced.segment;
    tail.syncedOffset = disk.synced.offset;
    if (disk.restart) tail.replay = disk.restart->replay;
}

}  // namespace raftarium::observe
