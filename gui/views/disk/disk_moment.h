// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A DiskMoment is a node's state as the Disk view shows it. A write passes through a node in about a millisecond, so
// the view reveals its steps one at a time. A step can appear later than it happened, but never earlier.
#pragma once

#include "cluster/observe/storage/disk_verdict.h"
#include "gui/views/disk/disk_canvas.h"

namespace raftarium::gui::diskview {

inline constexpr int kStepMs = 400;
enum class WriteStep : std::uint8_t { request, entry, appended, written, synced, committed, applied, saved, done };

struct DiskMoment {
    const observe::NodeState* node = nullptr;
    const observe::DiskModel* disk = nullptr;
    bool down = false;
    std::uint64_t lastIndex = 0, writtenIndex = 0, durableIndex = 0, commitIndex = 0, appliedIndex = 0;
    std::optional<std::uint64_t> consistentIndex;
    std::size_t writtenRecords = 0, syncedRecords = 0;  // counted from the start of disk->records
    std::optional<observe::WalReplay> replay;           // what the verdicts are based on
    bool restarted = false;       // `replay` is what the last restart did, as opposed to a prediction
    qreal replayProgress = 1;     // of the marker that reads the WAL
    std::uint64_t readIndex = 0;  // the last entry that the marker has reached
    qreal memory = 1;             // falls to 0 after the process is killed
};

// The view moves from one moment to the next.
struct DiskMotion {
    DiskMoment before, now;
    qreal progress = 1;
};

DiskMotion diskMotion(const Canvas& canvas, const observe::NodeState& node);

// How far the entry's animation of `step` has run, from 0 to 1.
qreal stepProgress(const Canvas& canvas, const DiskMoment& moment, std::uint64_t index, WriteStep step);

// The selected entry, or else the newest write to the step's first key, or else the newest client write, or else the
// newest entry. It is null if the log is empty.
const observe::LogEntry* focusedEntry(const ViewInput& input, const DiskMoment& moment);
// The selected record, or else the record of the focused entry. It is null if that record is not known.
const observe::WalRecord* focusedRecord(const ViewInput& input, const DiskMoment& moment);

}  // namespace raftarium::gui::diskview
