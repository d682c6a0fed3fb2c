// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/wal/wal_search.h"

#include "cluster/inspect/wal/wal_files.h"
#include "cluster/inspect/wal/wal_marks.h"

namespace raftarium::inspect {

namespace {

constexpr std::size_t kSearchedAtOnce = 4096;

// The last segment that begins at or before the entry.
std::optional<WalPlace> segmentOf(base::FileSystem& fs, const std::string& directory, std::uint64_t index) {
    const auto segments = listWalFiles(fs, directory);
    std::optional<WalPlace> begin;
    if (!segments) return begin;
    for (const WalSegmentInfo& segment : *segments)
        if (segment.firstIndex <= index) begin = WalPlace{segment.sequence, 0};
    return begin;
}

}  // namespace

std::optional<WalPlace> findWalEntry(base::FileSystem& fs, const std::string& path, const WalEntry& entry,
                                     const std::optional<WalPlace>& from, const std::atomic<bool>& stop) {
    const auto directory = findWalDirectory(fs, path);
    if (!directory) return std::nullopt;
    const std::optional<WalPlace> begin = from ? from : segmentOf(fs, *directory, entry.index);
    if (!begin) return std::nullopt;
    // The checksum before that place is not known. It is not looked at here.
    WalPosition position{begin->segment, begin->offset, 0, false};
    std::optional<WalPlace> last;
    for (bool more = true; more && !stop;) {
        const auto read = readWalMarks(fs, *directory, position, kSearchedAtOnce);
        if (!read) return std::nullopt;
        for (const WalMark& mark : read->marks) {
            if (mark.kind != WalRecordKind::entry || mark.index != entry.index) continue;
            last = WalPlace{mark.segment, mark.offset};
            if (mark.term == entry.term) return last;
        }
        more = read->more;
        position = read->next;
    }
    return entry.term == 0 && !stop ? last : std::nullopt;
}

std::optional<WalEntry> readWalEntry(base::FileSystem& fs, const std::string& path, const WalPlace& place) {
    const auto directory = findWalDirectory(fs, path);
    if (!directory) return std::nullopt;
    const auto read = readWalRecords(fs, *directory, {place.segment, place.offset, 0, false}, 1);
    if (!read || read->records.empty()) return std::nullopt;
    const WalRecordInfo& record = read->records.front();
    if (record.kind != WalRecordKind::entry || record.sequence != place.segment || record.offset != place.offset)
        return std::nullopt;
    return WalEntry{record.index, record.term};
}

}  // namespace raftarium::inspect
