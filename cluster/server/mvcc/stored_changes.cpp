// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/mvcc/stored_changes.h"

#include "cluster/server/mvcc/key_rows.h"
#include "cluster/server/mvcc/store_core.h"

#include <algorithm>
#include <iterator>

namespace raftarium::mvcc {
namespace {

constexpr std::size_t kMaxSkippedKeys = 10'000;

StoredChange storedChangeOf(Revision revision, bool deleted, KeyValueView kv) {
    const std::size_t valueSize = kv.value.size();
    kv.value = kv.value.substr(0, kRowPreviewBytes);
    return {revision, deleted, kv.copy(), valueSize};
}

// Returns the rows of the revisions [from, to), or nothing if there are more than `maxRows`.
std::optional<std::vector<StoredChange>> readRevisions(const Rows& rows, std::int64_t from, std::int64_t to,
                                                       std::size_t maxRows) {
    std::vector<StoredChange> changes;
    const RowKey begin({from, 0}, false), end({to, 0}, false);
    rows.scan(Bucket::key, begin.view(), end.view(), [&](std::string_view key, std::string_view value) {
        const auto row = decodeRevision(key);
        KeyValueView kv;
        if (row && decodeKeyValue(value, kv)) changes.push_back(storedChangeOf(row->revision, row->tombstone, kv));
        return changes.size() <= maxRows;
    });
    if (changes.size() > maxRows) return std::nullopt;
    return changes;
}

}  // namespace

// The backend scans only forward, and compaction leaves long gaps between revisions. So this reads backward in windows
// that double while their rows fit, and then halve.
StoredChanges readNewestChanges(const Rows& rows, std::int64_t revision, std::size_t maxRows) {
    StoredChanges out{{}, revision + 1};
    bool growing = true;
    for (std::int64_t window = 1; window > 0 && out.completeFrom > 1;) {
        const std::int64_t from = std::max<std::int64_t>(out.completeFrom - window, 1);
        if (auto older = readRevisions(rows, from, out.completeFrom, maxRows - out.changes.size())) {
            out.changes.insert(out.changes.begin(), std::make_move_iterator(older->begin()),
                               std::make_move_iterator(older->end()));
            out.completeFrom = from;
        } else {
            growing = false;
        }
        window = growing && window <= revision / 2 ? window * 2 : growing ? window : window / 2;
    }
    return out;
}

std::optional<StoredChange> readFirstRow(const StoreCore& core, const Rows& rows, const KeyRange& range,
                                         std::int64_t revision) {
    const Change* found = nullptr;
    std::size_t skipped = 0;
    core.index.visit(range, [&](const KeyHistory& history) {
        found = history.at(revision);
        return found == nullptr && ++skipped <= kMaxSkippedKeys;
    });
    if (found == nullptr) return std::nullopt;
    const auto kv = rows.record(*found);
    if (!kv) return std::nullopt;
    return storedChangeOf(found->revision(), false, *kv);
}

}  // namespace raftarium::mvcc
