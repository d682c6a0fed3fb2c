// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The tape is a node's WAL followed by the entries that are not written yet. These functions list its items and fold
// them until they fit.
#pragma once

#include "gui/views/disk/disk_moment.h"

#include <functional>

namespace raftarium::gui::diskview {

// If the page cache is not shown or not reported, everything after the fsync boundary is `unsynced`.
enum class Place : std::uint8_t { disk, cache, process, unsynced };

struct TapeItem {
    // A `run` is a fold that is labeled with its entries, and a `gap` is a fold that is only an ellipsis.
    enum class Kind : std::uint8_t { entry, hardState, snapshot, header, run, gap };
    Kind kind = Kind::entry;
    Place place = Place::disk;
    // The entries that it stands for. Other records have the index of the entry before them in `last`.
    std::uint64_t first = 0, last = 0;
    std::uint64_t term = 0;
    const observe::WalRecord* record = nullptr;
    observe::RestartVerdict verdict = observe::RestartVerdict::unknown;
    bool committed = false;
    bool overwritten = false;
    bool unfolded = false;  // it is visible because the user opened a fold
    qreal keyWidth = 0;     // of the key that an entry writes, in multiples of the text size
    QRectF rect{};

    bool hasEntries() const { return first != 0; }
    bool isSameAs(const TapeItem& other) const {
        return kind == other.kind && first == other.first &&
               (hasEntries() ? term == other.term : record == other.record);
    }
};
using TapeItems = std::vector<TapeItem>;

// Returns null if the item is not an entry, or if the log no longer has it.
const observe::LogEntry* logEntryOf(const DiskMoment& moment, const TapeItem& item);
TapeItem entryItem(const Canvas& canvas, const DiskMoment& moment, std::uint64_t index);

// Opens as many records as `fits` accepts, starting with those next to the consistent index, the commit line and the
// fsync boundary. The entries in one fold all have the same place and the same verdict.
TapeItems foldedTape(const Canvas& canvas, const DiskMoment& moment, const std::function<bool(const TapeItems&)>& fits);

// The number of items before the commit line.
std::size_t committedItems(const TapeItems& items);

// The HitArea::fold that opens the records up to the entry at `index`, and the one that is open now, if any.
std::string foldName(std::uint64_t index);
std::string openFoldName(const ViewOptions& options);

}  // namespace raftarium::gui::diskview
