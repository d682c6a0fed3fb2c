// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/storage/store_rows.h"

#include <algorithm>

namespace raftarium::observe {
namespace {

StoreRow* newestStoreRow(std::vector<StoreRow>& rows, std::string_view key) {
    const auto found =
        std::find_if(rows.rbegin(), rows.rend(), [key](const auto& row) { return row.key.view() == key; });
    return found == rows.rend() ? nullptr : &*found;
}

void countStoreKey(StoreRows& store, std::string_view key, int difference) {
    if (difference == 0) return;
    if (store.keys) *store.keys += difference;
    const std::string_view prefix = keyPrefixOf(key);
    if (prefix.empty()) return;
    auto& all = store.prefixes;
    const auto found =
        std::find_if(all.begin(), all.end(), [prefix](const auto& each) { return each.prefix == prefix; });
    if (found == all.end()) {
        // The list is never thinned, because a prefix that was dropped and came back would have a wrong count.
        if (all.size() < kMaxKeyPrefixes) all.push_back({std::string(prefix), std::max(difference, 0)});
    } else {
        found->keys = std::max<std::int64_t>(0, found->keys + difference);
    }
}

int keysAddedBy(const StoreRow& row) { return row.deleted ? -1 : row.version == 1 ? 1 : 0; }

void limitStoreRows(StoreRows& store) {
    store.completeFrom = std::max(store.completeFrom, evictStoreRows(store.rows) + 1);
}

}  // namespace

std::string_view keyPrefixOf(std::string_view key) {
    const std::size_t slash = key.find('/', 1);
    return slash == std::string_view::npos ? std::string_view() : key.substr(0, slash + 1);
}

StoreRows::Lookup StoreRows::lookUp(std::string_view key, std::int64_t at) const {
    if (at > revision) return {};
    bool hasRows = false;
    for (const StoreRow& row : rows) {
        if (row.key.view() != key) continue;
        hasRows = true;
        if (row.revision.main > at) return {.known = at <= 1 || (row.absentFrom != 0 && row.absentFrom <= at)};
        if (at <= row.knownThrough) return {true, &row};
    }
    return {.known = at <= 1 || (!hasRows && completeFrom <= 2)};
}

void StoreRows::append(const KeyChanged& change) {
    StoreRow row{.revision = {change.main, change.sub},
                 .firstSeen = {change.main, change.sub},
                 .key = change.key,
                 .value = change.value,
                 .version = change.version,
                 .createRevision = change.createRevision,
                 .lease = change.lease,
                 .valueSize = change.valueSize,
                 .deleted = change.deleted};
    const bool creates = keysAddedBy(row) > 0;
    if (creates) row.absentFrom = std::min(completeFrom, change.main) - 1;
    if (StoreRow* previous = newestStoreRow(rows, change.key.view())) {
        row.firstSeen = previous->firstSeen;
        row.wasRead = previous->wasRead;
        if (creates) row.absentFrom = std::max(row.absentFrom, previous->revision.main);
        // Consecutive versions of one generation prove that nothing came between them, even across a gap.
        const bool consecutive = previous->version > 0 && previous->version == change.version - 1 &&
                                 previous->createRevision == change.createRevision;
        if (consecutive || previous->knownThrough == kStillCurrent) previous->knownThrough = change.main - 1;
    }
    countStoreKey(*this, change.key.view(), keysAddedBy(row));
    revision = std::max(revision, change.main);
    rows.push_back(std::move(row));
    limitStoreRows(*this);
}

void StoreRows::markGap(std::int64_t from, std::int64_t through) {
    for (StoreRow& row : rows)
        if (row.knownThrough == kStillCurrent) row.knownThrough = std::max(row.revision.main, from - 1);
    completeFrom = std::max(completeFrom, through + 1);
    revision = std::max(revision, through);
    keys.reset();
    prefixesExact = false;
}

void StoreRows::rewind(std::int64_t to) {
    if (to <= 1) {
        *this = {};
        return;
    }
    for (; !rows.empty() && rows.back().revision.main > to; rows.pop_back())
        countStoreKey(*this, rows.back().key.view(), -keysAddedBy(rows.back()));
    for (StoreRow& row : rows)
        if (row.knownThrough >= to) row.knownThrough = kStillCurrent;
    if (completeFrom > to + 1) {
        completeFrom = to + 1;
        keys.reset();
        prefixesExact = false;
    }
    revision = to;
}

void StoreRows::learnFrom(const KeyRead& read) {
    const std::int64_t at = read.requestedRevision > 0 ? read.requestedRevision : read.revision;
    if (!read.rangeEnd.empty()) return;
    const RevisionRef found{read.main, read.sub};
    if (read.outcome == ReadOutcome::found && read.main > 1 && read.main <= at && at <= revision) {
        auto row = std::find_if(rows.begin(), rows.end(), [&](const StoreRow& each) { return each.revision >= found; });
        if (row == rows.end() || row->revision != found) {
            const StoreRow* sibling = newestStoreRow(rows, read.key.view());
            row = rows.insert(row, {.revision = found,
                                    .firstSeen = sibling ? sibling->firstSeen : found,
                                    .key = read.key,
                                    .value = read.value,
                                    .knownThrough = at,
                                    .valueSize = read.valueSize});
        }
        if (row->key.view() == read.key.view())
            row->knownThrough = at == revision ? kStillCurrent : std::max(row->knownThrough, at);
    }
    for (StoreRow& row : rows)
        if (row.key.view() == read.key.view()) row.wasRead = true;
    limitStoreRows(*this);
}

void StoreRows::finishCompaction(std::int64_t at) {
    std::vector<StoreRow> remaining;
    for (auto row = rows.begin(); row != rows.end(); ++row) {
        const bool superseded = std::any_of(row + 1, rows.end(), [&](const StoreRow& later) {
            return later.revision.main <= at && later.key.view() == row->key.view();
        });
        const bool removed = superseded || (row->deleted && row->revision.main < at);
        // A row whose fate is unknown is forgotten, and so is a row that an earlier compaction removed.
        if (row->removed || (!removed && row->knownThrough < at)) {
            completeFrom = std::max(completeFrom, row->revision.main + 1);
            continue;
        }
        remaining.push_back(*row);
        remaining.back().removed = removed;
    }
    rows = std::move(remaining);
}

void StoreRows::recount(std::int64_t total) {
    const auto isLive = [](const StoreRow& row) { return !row.deleted && row.knownThrough == kStillCurrent; };
    const auto live = std::count_if(rows.begin(), rows.end(), isLive);
    if (live == total && total > 0) {
        prefixes.clear();
        prefixesExact = true;
        for (const StoreRow& row : rows)
            if (isLive(row)) countStoreKey(*this, row.key.view(), 1);
    }
    // An excerpt of a recording reports 0 if the number was unknown.
    if (total >= live && total > 0) keys = total;
}

}  // namespace raftarium::observe
