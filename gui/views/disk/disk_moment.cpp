// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/disk/disk_moment.h"

#include "gui/kit/glyphs/node_disc.h"

#include <cmath>
#include <limits>

namespace raftarium::gui::diskview {
namespace {

constexpr int kReplayMs = 2400;
constexpr int kKillMs = 800;
constexpr qreal kLongAgoMs = 1e12;
constexpr std::uint64_t kNoLimit = std::numeric_limits<std::uint64_t>::max();

constexpr int delayOf(WriteStep step) { return static_cast<int>(step) * kStepMs; }

// In the viewer's time. In a still picture, everything happened long ago.
qreal ageMs(const ViewInput& input, observe::TimeNs atNs) {
    if (atNs == 0 || !input.playing || input.reducedMotion || input.speed <= 0) return kLongAgoMs;
    return static_cast<qreal>(input.now - atNs) / 1e6 / input.speed;
}

// A lesson step that shows neither the request nor the entry does not wait for their animations.
qreal writeAgeMs(const ViewInput& input, const observe::TimedIndex& append) {
    const ViewOptions& options = input.options;
    const bool showsFirstSteps = options.layers.empty() || options.names("request") || options.names("entry");
    return ageMs(input, append.atNs) + (showsFirstSteps ? 0 : delayOf(WriteStep::appended));
}

// Single writes cannot be followed under load, so the view then shows the node's state without delay.
bool revealsSteps(const ViewInput& input, const observe::DiskModel& disk) {
    return disk.appends.size() < observe::DiskModel::kMaxAppends ||
           ageMs(input, disk.appends.front().atNs) > delayOf(WriteStep::done);
}

// The last index that may be shown to have reached `step`, `agoMs` before now.
std::uint64_t limitOf(const ViewInput& input, const observe::DiskModel& disk, WriteStep step, qreal agoMs) {
    if (!revealsSteps(input, disk)) return kNoLimit;
    for (const observe::TimedIndex& append : disk.appends)
        if (writeAgeMs(input, append) - agoMs < delayOf(step)) return std::max<std::uint64_t>(append.index, 1) - 1;
    return kNoLimit;
}

// The number of records before the write() that contained the first entry after `limit`.
std::size_t recordsUpTo(const std::vector<observe::DiskRecord>& records, std::uint64_t limit) {
    std::size_t count = 0;
    while (count < records.size() &&
           (records[count].type != observe::WalRecordType::entry || records[count].index <= limit ||
            records[count].writtenNs == 0 || observe::isOverwritten(records, count)))
        ++count;
    if (count == records.size()) return count;
    const observe::TimeNs writtenNs = records[count].writtenNs;
    while (count > 0 && records[count - 1].writtenNs == writtenNs &&
           records[count - 1].type != observe::WalRecordType::entry)
        --count;
    return count;
}

void addPrediction(DiskMoment& moment) {
    moment.replay = observe::predictedReplay(*moment.node);
    if (!moment.replay || !moment.consistentIndex) return;
    moment.replay->consistentIndex = *moment.consistentIndex;
    const std::vector<observe::DiskRecord>& records = moment.disk->records;
    if (moment.writtenRecords == records.size()) return;
    moment.replay->lastIndex = moment.writtenIndex;
    for (std::size_t i = 0; i < moment.writtenRecords; ++i)
        if (records[i].type == observe::WalRecordType::hardState) moment.replay->commitIndex = records[i].index;
}

// The marker passes the skipped entries in the first quarter of the time, and the kept ones in the last.
void addRestart(const Canvas& canvas, DiskMoment& moment) {
    const observe::DiskRestart& restart = *moment.disk->restart;
    const qreal progress = canvas.animate(restart.atNs, kReplayMs);
    if (restart.superseded && progress >= 1) return;
    const observe::WalReplay& replay = restart.replay;
    moment.replay = replay;
    moment.restarted = true;
    moment.replayProgress = progress;
    moment.readIndex = replay.lastIndex;
    if (progress >= 1) return;
    const std::uint64_t skipped = std::max(replay.consistentIndex, replay.snapshotIndex);
    const auto replayed = static_cast<qreal>(std::max(replay.commitIndex, skipped) - skipped);
    const auto applied =
        skipped + static_cast<std::uint64_t>(std::ceil(replayed * std::clamp(2 * progress - 0.5, 0.0, 1.0)));
    if (progress < 0.75) moment.readIndex = applied;
    moment.appliedIndex = applied;
    moment.commitIndex = std::min(moment.commitIndex, std::max(replay.commitIndex, skipped));
    moment.consistentIndex = replay.consistentIndex;
}

DiskMoment momentAt(const Canvas& canvas, const observe::NodeState& node, qreal agoMs) {
    const ViewInput& input = canvas.input;
    const observe::DiskModel& disk = *node.storage.disk;
    const auto limit = [&](WriteStep step) { return limitOf(input, disk, step, agoMs); };
    DiskMoment moment;
    moment.node = &node;
    moment.disk = &disk;
    moment.down = isDown(&node);
    moment.lastIndex = std::min(node.log.lastIndex, limit(WriteStep::appended));
    moment.durableIndex = std::min(node.log.durableIndex, limit(WriteStep::synced));
    moment.writtenIndex = disk.reported ? std::min(disk.writtenIndex, limit(WriteStep::written)) : moment.durableIndex;
    moment.commitIndex = std::min(node.log.commitIndex, limit(WriteStep::committed));
    moment.appliedIndex = std::min(node.log.appliedIndex, limit(WriteStep::applied));
    if (revealsSteps(input, disk) && disk.lastApply.index > 0 && ageMs(input, disk.lastApply.atNs) < agoMs)
        moment.appliedIndex = std::min(moment.appliedIndex, disk.lastApply.index - 1);
    if (node.storage.backend)
        moment.consistentIndex = std::min(node.storage.backend->consistentIndex, limit(WriteStep::saved));
    moment.writtenRecords = recordsUpTo(disk.records, limit(WriteStep::written));
    const observe::WalOffset synced = ageMs(input, disk.syncedNs) < agoMs ? disk.syncedBefore : disk.synced;
    const std::size_t revealed = recordsUpTo(disk.records, limit(WriteStep::synced));
    while (moment.syncedRecords < revealed && observe::endOfRecord(disk.records[moment.syncedRecords]) <= synced)
        ++moment.syncedRecords;
    if (moment.down) moment.memory = 1 - canvas.animate(disk.stoppedNs, kKillMs);
    addPrediction(moment);
    if (disk.restart) addRestart(canvas, moment);
    return moment;
}

const observe::WalRecord* selectedRecord(const ViewInput& input, const DiskMoment& moment) {
    const auto isSelected = [&](const observe::WalRecord& record) {
        return record.size > 0 &&
               input.isSelected(observe::WalRecordRef{moment.node->id, record.segment, record.offset});
    };
    if (input.selection.empty()) return nullptr;
    for (const observe::WalRecord& record : moment.disk->records)
        if (isSelected(record)) return &record;
    return moment.disk->snapshot && isSelected(*moment.disk->snapshot) ? &*moment.disk->snapshot : nullptr;
}

}  // namespace

DiskMotion diskMotion(const Canvas& canvas, const observe::NodeState& node) {
    const observe::DiskModel& disk = *node.storage.disk;
    DiskMotion motion;
    motion.before = motion.now = momentAt(canvas, node, 0);
    if (!revealsSteps(canvas.input, disk)) return motion;
    qreal sinceChangeMs = std::min(ageMs(canvas.input, disk.syncedNs), ageMs(canvas.input, disk.lastApply.atNs));
    for (const observe::TimedIndex& append : disk.appends) {
        const qreal age = writeAgeMs(canvas.input, append);
        if (age < delayOf(WriteStep::done)) sinceChangeMs = std::min(sinceChangeMs, std::fmod(age, kStepMs));
    }
    if (sinceChangeMs >= kStepMs) return motion;
    canvas.output.moving = true;
    motion.before = momentAt(canvas, node, sinceChangeMs + 0.001);
    motion.progress = std::clamp(sinceChangeMs / (0.85 * kStepMs), 0.0, 1.0);
    return motion;
}

qreal stepProgress(const Canvas& canvas, const DiskMoment& moment, std::uint64_t index, WriteStep step) {
    const std::vector<observe::TimedIndex>& appends = moment.disk->appends;
    if (!revealsSteps(canvas.input, *moment.disk)) return 1;
    for (auto append = appends.rbegin(); append != appends.rend(); ++append)
        if (append->index <= index) return canvas.animate(append->atNs, kStepMs, delayOf(step));
    return 1;
}

const observe::LogEntry* focusedEntry(const ViewInput& input, const DiskMoment& moment) {
    constexpr std::size_t kEntriesSearched = 16;
    const observe::LogView& log = moment.node->log;
    std::vector<observe::EntryRef> selected;
    for (const observe::Subject& subject : input.selection)
        if (const auto* entry = std::get_if<observe::EntryRef>(&subject)) selected.push_back(*entry);
    if (const auto* record = selectedRecord(input, moment); record && record->type == observe::WalRecordType::entry)
        selected.push_back({record->index, record->term});
    for (const observe::EntryRef& wanted : selected)
        if (const auto* entry = log.find(wanted.index); entry && entry->term == wanted.term) return entry;
    const observe::LogEntry* newestWrite = nullptr;
    for (std::size_t back = 1; back <= std::min(kEntriesSearched, log.entries.size()); ++back) {
        const observe::LogEntry& entry = log.entries[log.entries.size() - back];
        if (!observe::isClientWrite(*entry.operation)) continue;
        if (input.options.keys.empty() || entry.operation->key == input.options.keys.front()) return &entry;
        if (newestWrite == nullptr) newestWrite = &entry;
    }
    return newestWrite != nullptr || log.entries.empty() ? newestWrite : &log.entries.back();
}

const observe::WalRecord* focusedRecord(const ViewInput& input, const DiskMoment& moment) {
    if (const observe::WalRecord* record = selectedRecord(input, moment)) return record;
    const observe::LogEntry* entry = focusedEntry(input, moment);
    const observe::WalRecord* newest = nullptr;
    for (std::size_t i = moment.writtenRecords; i > 0; --i) {
        const observe::WalRecord& record = moment.disk->records[i - 1];
        if (record.type != observe::WalRecordType::entry) continue;
        if (entry != nullptr && record.index == entry->index && record.term == entry->term) return &record;
        if (newest == nullptr) newest = &record;
    }
    // Until the focused entry is written, the previous record stays open.
    const bool selected = entry != nullptr && input.isSelected(observe::EntryRef{entry->index, entry->term});
    return selected ? nullptr : newest;
}

}  // namespace raftarium::gui::diskview
