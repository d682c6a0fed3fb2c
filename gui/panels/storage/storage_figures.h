// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What a store's file holds, as one bar, and what the bar becomes by a compaction and by a defragmentation. Pure.
#pragma once

#include "cluster/control/client/store_reader.h"
#include "gui/kit/canvas/size_text.h"

#include <QString>

#include <cstdint>

namespace raftarium::gui {

struct StorageBar {
    std::uint64_t newest = 0;  // newest versions of keys
    std::uint64_t old = 0;     // older versions, and deletions
    std::uint64_t other = 0;   // of the file besides: members, leases, what an empty store has
    std::uint64_t free = 0;    // pages that the file keeps for later
    std::uint64_t used() const { return newest + old + other; }
    std::uint64_t size() const { return used() + free; }
    friend bool operator==(const StorageBar&, const StorageBar&) = default;
};

// Rows stand in pages that are never quite full: so many bytes of the file for each byte of a row.
double bytesInFile(const client::StorageFigures& figures);
StorageBar barOf(const client::StorageFigures& figures);
StorageBar compacted(StorageBar bar);     // old versions become free pages; the size stays
StorageBar defragmented(StorageBar bar);  // free pages go back to the disk

enum class StorageStep : std::uint8_t { none, compact, defragment, disarm };
// What to do next for writes to be taken again: the alarm is ended last, when there is room. None: no need, or none of
// these steps makes room.
StorageStep nextStep(const StorageBar& bar, std::uint64_t quota, bool alarm);

}  // namespace raftarium::gui
