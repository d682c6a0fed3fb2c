// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/disk/tape_items.h"

#include "gui/views/disk/disk_text.h"

#include <charconv>
#include <numeric>
#include <set>

namespace raftarium::gui::diskview {
namespace {

using observe::RestartVerdict;
using observe::WalRecordType;
using ItemKind = TapeItem::Kind;

constexpr std::string_view kFoldPrefix = "disk/";
constexpr std::uint64_t kUnfoldedEntries = 3;
constexpr int kPinned = 1000;  // a lower priority only reflects how recent an item is

std::uint64_t openFoldIndex(const ViewOptions& options) {
    const std::string name = openFoldName(options);
    std::uint64_t index = 0;
    if (!name.empty()) std::from_chars(name.data() + kFoldPrefix.size(), name.data() + name.size(), index);
    return index;
}

Place shownPlace(const Canvas& canvas, const DiskMoment& moment, Place place) {
    return place == Place::disk || (canvas.layers.cache && moment.disk->reported) ? place : Place::unsynced;
}

RestartVerdict shownVerdict(const Canvas& canvas, const DiskMoment& moment, std::uint64_t index, bool written) {
    if (!canvas.layers.restart || !moment.disk->reported) return RestartVerdict::unknown;
    if (moment.restarted && (index > moment.readIndex || !written)) return RestartVerdict::unknown;
    if (!written) return RestartVerdict::lost;
    return moment.replay ? observe::restartVerdict(*moment.replay, index) : RestartVerdict::unknown;
}

// Adds entries whose records are not known. Only those that might be opened are listed one by one.
void addEntries(const Canvas& canvas, const DiskMoment& moment, std::uint64_t first, std::uint64_t last,
                TapeItems& items) {
    constexpr std::uint64_t kNewestListed = 10;
    if (first > last || first == 0) return;
    std::set<std::uint64_t> listed{first};
    const auto listUpTo = [&](std::uint64_t end, std::uint64_t count) {
        for (std::uint64_t back = 0; back < std::min(count, end); ++back)
            if (end - back >= first && end - back <= last) listed.insert(end - back);
    };
    listUpTo(last, kNewestListed);
    listUpTo(openFoldIndex(canvas.input.options), kUnfoldedEntries);
    const observe::WalReplay replay = moment.replay.value_or(observe::WalReplay{});
    for (const std::uint64_t boundary :
         {moment.commitIndex, moment.durableIndex, moment.readIndex, replay.snapshotIndex, replay.consistentIndex,
          replay.commitIndex, replay.lastIndex})
        listUpTo(boundary + 1, 2);
    if (const observe::LogEntry* entry = focusedEntry(canvas.input, moment)) listUpTo(entry->index, 1);
    std::uint64_t next = first;
    for (const std::uint64_t index : listed) {
        if (index > next) {
            items.push_back(entryItem(canvas, moment, next));
            items.back().last = index - 1;
            if (index - 1 > next) items.back().kind = ItemKind::run;
        }
        items.push_back(entryItem(canvas, moment, index));
        next = index + 1;
    }
}

TapeItem recordItem(const Canvas& canvas, const DiskMoment& moment, std::size_t position, std::uint64_t previousIndex) {
    const observe::WalRecord& record = moment.disk->records[position];
    TapeItem item{.kind = ItemKind::header, .last = previousIndex, .term = record.term, .record = &record};
    item.place = shownPlace(canvas, moment, position < moment.syncedRecords ? Place::disk : Place::cache);
    if (record.type == WalRecordType::hardState) item.kind = ItemKind::hardState;
    if (record.type == WalRecordType::snapshot && record.index > 0) item.kind = ItemKind::snapshot;
    if (record.type != WalRecordType::entry) return item;
    const observe::LogEntry* entry = moment.node->log.find(record.index);
    item.kind = ItemKind::entry;
    item.first = item.last = record.index;
    item.overwritten = observe::isOverwritten(moment.disk->records, position);
    item.committed = !item.overwritten && record.index <= moment.commitIndex && (!entry || entry->term == record.term);
    if (!item.overwritten) item.verdict = shownVerdict(canvas, moment, record.index, true);
    return item;
}

TapeItems allItems(const Canvas& canvas, const DiskMoment& moment) {
    const observe::DiskModel& disk = *moment.disk;
    const std::uint64_t snapshotIndex = disk.snapshot ? disk.snapshot->index : 0;
    std::uint64_t earlierIndex = moment.writtenIndex;  // of the last entry before the known records
    bool snapshotIsListed = false;
    for (std::size_t i = moment.writtenRecords; i > 0; --i) {
        const observe::WalRecord& record = disk.records[i - 1];
        if (record.type == WalRecordType::entry) earlierIndex = std::min(earlierIndex, record.index - 1);
        snapshotIsListed |= record.type == WalRecordType::snapshot && record.index == snapshotIndex;
    }
    TapeItems items;
    if (disk.snapshot && !snapshotIsListed &&
        (disk.records.empty() || observe::endOfRecord(*disk.snapshot) < observe::endOfRecord(disk.records.front())))
        items.push_back({.kind = ItemKind::snapshot,
                         .last = snapshotIndex,
                         .term = disk.snapshot->term,
                         .record = &*disk.snapshot});
    addEntries(canvas, moment, std::max(snapshotIndex + 1, moment.node->log.firstIndex), earlierIndex, items);
    for (std::size_t i = 0; i < moment.writtenRecords; ++i)
        items.push_back(recordItem(canvas, moment, i, items.empty() ? earlierIndex : items.back().last));
    addEntries(canvas, moment, std::max(moment.writtenIndex + 1, moment.node->log.firstIndex), moment.lastIndex, items);
    // The WAL is synced in file order, which the durable index can lag behind under load.
    for (std::size_t i = items.size(); i > 1; --i)
        items[i - 2].place = std::min(items[i - 2].place, items[i - 1].place);
    return items;
}

// A lesson step folds what its caption is not about: the cluster's own entries, and the HardStates next to them.
bool isBackground(const Canvas& canvas, const DiskMoment& moment, const TapeItem& item, const TapeItem* nextEntry) {
    if (!canvas.isLessonStep() || item.kind == ItemKind::snapshot) return false;
    const auto isClientWrite = [&moment](std::uint64_t index) {
        const observe::LogEntry* entry = moment.node->log.find(index);
        return entry != nullptr && observe::isClientWrite(*entry->operation);
    };
    if (item.hasEntries()) return !isClientWrite(item.first);
    return canvas.layers.snapshot || !isClientWrite(item.last) ||
           (nextEntry != nullptr && !isClientWrite(nextEntry->first));
}

std::vector<int> prioritiesOf(const Canvas& canvas, const DiskMoment& moment, TapeItems& items) {
    const observe::LogEntry* focus = focusedEntry(canvas.input, moment);
    const observe::WalRecord* opened = focusedRecord(canvas.input, moment);
    const std::uint64_t unfolded = openFoldIndex(canvas.input.options);
    std::vector<int> priorities(items.size());
    const TapeItem* nextEntry = nullptr;
    bool foundHardState = false, foundSnapshot = false;
    for (std::size_t i = items.size(); i-- > 0;) {
        TapeItem& item = items[i];
        int& priority = priorities[i];
        const auto pin = [&priority](bool condition, int rank) {
            if (condition) priority = std::max(priority, kPinned + rank);
        };
        const bool background = item.kind == ItemKind::header || isBackground(canvas, moment, item, nextEntry);
        priority = background ? -1 : static_cast<int>(i) + (item.hasEntries() ? 4 : 0);
        if (item.kind == ItemKind::entry && !background) {
            pin(nextEntry == nullptr || nextEntry->place != item.place, moment.restarted ? 0 : 6);
            pin(canvas.layers.restart && moment.replay && item.first == moment.replay->consistentIndex, 3);
            pin(item.verdict == RestartVerdict::replayed && item.first + 2 > moment.replay->commitIndex, 7);
            // While the marker reads on, the entries ahead of it stay where they are.
            pin(moment.restarted && canvas.layers.restart && item.first + 2 > moment.replay->commitIndex &&
                    item.first <= moment.replay->lastIndex,
                8);
            pin(canvas.layers.commit && item.first - moment.commitIndex <= 1, 2);
        } else if (item.kind == ItemKind::hardState && !foundHardState && moment.replay &&
                   item.record->index == moment.replay->commitIndex) {
            foundHardState = true;
            pin(canvas.layers.restart, canvas.accents("restart") ? 9 : 4);
        } else if (item.kind == ItemKind::snapshot && !foundSnapshot) {
            foundSnapshot = true;
            pin(true, canvas.layers.snapshot ? 11 : 1);
        }
        pin(item.kind == ItemKind::entry && focus != nullptr && item.first == focus->index && item.term == focus->term,
            10);
        pin(opened != nullptr && item.record == opened && !canvas.input.selection.empty(), 12);
        item.unfolded = unfolded != 0 && item.kind != ItemKind::run && unfolded - item.last < kUnfoldedEntries;
        pin(item.unfolded, item.hasEntries() ? 14 : 13);
        if (item.kind == ItemKind::run) priority = -1;
        if (item.hasEntries()) nextEntry = &item;
    }
    return priorities;
}

// Nothing more happens to these entries, even on restart.
bool isSettled(const TapeItem& item) {
    return item.place == Place::disk && item.committed && item.verdict <= RestartVerdict::skipped;
}

bool canJoin(const TapeItem& fold, const TapeItem& item) {
    if (fold.place != item.place) return false;
    if (!fold.hasEntries() || !item.hasEntries()) return true;
    return fold.verdict == item.verdict && fold.committed == item.committed && fold.overwritten == item.overwritten;
}

// A fold around a single entry would take the same room as the entry, so the entry is opened instead. The oldest fold
// is exempt, because it can shrink to an ellipsis.
void openLoneEntries(const TapeItems& items, std::vector<char>& open) {
    for (std::size_t begin = 0, end = 0; begin < items.size(); begin = std::max(end, begin + 1)) {
        std::size_t entries = 0, lone = begin;
        for (end = begin; end < items.size() && open[end] == 0 && canJoin(items[lone], items[end]); ++end) {
            if (!items[end].hasEntries()) continue;
            lone = end;
            ++entries;
        }
        if (entries == 1 && items[lone].kind == ItemKind::entry && (begin > 0 || !isSettled(items[lone])))
            open[lone] = 1;
    }
}

void fold(const Canvas& canvas, const TapeItems& items, std::vector<char> open, TapeItems& folded) {
    openLoneEntries(items, open);
    folded.clear();
    bool inFold = false;
    for (std::size_t i = 0; i < items.size(); ++i) {
        const TapeItem& item = items[i];
        if (open[i] != 0 || !inFold || !canJoin(folded.back(), item)) {
            folded.push_back(item);
            inFold = open[i] == 0;
            if (inFold && !item.hasEntries())
                folded.back() = {.kind = ItemKind::gap, .place = item.place, .last = item.last};
            continue;
        }
        TapeItem& run = folded.back();
        if (!run.hasEntries() && item.hasEntries()) run = item;
        if (item.hasEntries()) run.last = item.last;
        run.kind = run.hasEntries() ? ItemKind::run : ItemKind::gap;
        run.record = nullptr;
        run.unfolded = false;
    }
    if (folded.size() < 2 || (canvas.isLessonStep() && folded.front().first == 1)) return;
    TapeItem& oldest = folded.front();
    if (oldest.kind == ItemKind::run && isSettled(oldest)) oldest = {.kind = ItemKind::gap, .last = oldest.last};
}

}  // namespace

const observe::LogEntry* logEntryOf(const DiskMoment& moment, const TapeItem& item) {
    const observe::LogEntry* entry = item.kind == TapeItem::Kind::entry ? moment.node->log.find(item.first) : nullptr;
    return entry != nullptr && entry->term == item.term ? entry : nullptr;
}

TapeItem entryItem(const Canvas& canvas, const DiskMoment& moment, std::uint64_t index) {
    const observe::LogEntry* entry = moment.node->log.find(index);
    const bool written = index <= moment.writtenIndex;
    const Place place = !written ? Place::process : index <= moment.durableIndex ? Place::disk : Place::cache;
    return {.place = shownPlace(canvas, moment, place),
            .first = index,
            .last = index,
            .term = entry ? entry->term : 0,
            .verdict = shownVerdict(canvas, moment, index, written),
            .committed = index <= moment.commitIndex};
}

TapeItems foldedTape(const Canvas& canvas, const DiskMoment& moment,
                     const std::function<bool(const TapeItems&)>& fits) {
    TapeItems items = allItems(canvas, moment);
    const std::vector<int> priorities = prioritiesOf(canvas, moment, items);
    std::vector<std::size_t> order(items.size());
    std::iota(order.rbegin(), order.rend(), 0);
    std::stable_sort(order.begin(), order.end(),
                     [&](std::size_t a, std::size_t b) { return priorities[a] > priorities[b]; });
    std::vector<char> open(items.size());
    TapeItems folded;
    bool full = false;
    for (const std::size_t i : order) {
        if (priorities[i] < (full ? kPinned : 0)) break;
        open[i] = 1;
        if (const observe::LogEntry* entry = logEntryOf(moment, items[i]))
            items[i].keyWidth = keyWidth(canvas, entry->operation->key) / canvas.minPixels;
        fold(canvas, items, open, folded);
        if (i == order.front() || fits(folded)) continue;
        open[i] = 0;
        full = true;
    }
    fold(canvas, items, open, folded);
    return folded;
}

std::size_t committedItems(const TapeItems& items) {
    std::size_t count = items.size();
    while (count > 0 && !items[count - 1].committed) --count;
    return count == 0 && !items.empty() && items.front().kind == ItemKind::gap && items.front().last > 0 ? 1 : count;
}

std::string foldName(std::uint64_t index) { return std::string(kFoldPrefix) + std::to_string(index); }

std::string openFoldName(const ViewOptions& options) {
    for (auto name = options.unfolded.rbegin(); name != options.unfolded.rend(); ++name)
        if (name->starts_with(kFoldPrefix)) return *name;
    return {};
}

}  // namespace raftarium::gui::diskview
