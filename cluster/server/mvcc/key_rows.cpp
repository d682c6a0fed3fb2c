// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/mvcc/key_rows.h"

#include "cluster/server/mvcc/store_core.h"

#include <algorithm>

namespace raftarium::mvcc {
namespace {

// The changes from `begin` up to `end` are one generation.
KeyGeneration generationOf(const KeyHistory& history, std::uint32_t begin, std::uint32_t end, const Rows& rows) {
    KeyGeneration out;
    out.deleted = history.change(end - 1).tombstone;
    const std::uint32_t puts = end - begin - (out.deleted ? 1 : 0);
    if (puts == 0) return out;
    const Change& first = history.change(begin);
    const auto record = rows.record(first);
    if (!record) return out;
    // Where the beginning is compacted, its place within its transaction is not known any more.
    out.created = record->version == 1 ? first.revision() : Revision{record->createRevision, 0};
    out.version = record->version + puts - 1;
    return out;
}

}  // namespace

KeyRows readKeyRows(const StoreCore& core, const Rows& rows, std::string_view key, std::size_t rowsMax) {
    KeyRows out;
    out.keepVersions = core.bounds.versionsKept(key);
    const KeyHistory* history = core.index.find(key);
    if (history == nullptr) return out;
    std::vector<std::uint32_t> begins;
    for (std::uint32_t i = 0; i < history->size(); ++i)
        if (i == 0 || history->change(i - 1).tombstone) begins.push_back(i);
    const std::size_t oldest = begins.size() - std::min(begins.size(), rowsMax);
    for (std::size_t i = oldest; i < begins.size(); ++i)
        out.generations.push_back(
            generationOf(*history, begins[i], i + 1 < begins.size() ? begins[i + 1] : history->size(), rows));

    const auto count = static_cast<std::uint32_t>(std::min<std::size_t>(history->size(), rowsMax));
    for (std::uint32_t i = history->size() - count; i < history->size(); ++i) {
        const Change& change = history->change(i);
        const RowKey rowKey(change.revision(), change.tombstone);
        const auto value = rows.get(Bucket::key, rowKey.view());
        if (!value) continue;
        out.rows.push_back(
            {std::string(rowKey.view()), std::string(value->substr(0, kRowPreviewBytes)), value->size()});
    }
    return out;
}

}  // namespace raftarium::mvcc
