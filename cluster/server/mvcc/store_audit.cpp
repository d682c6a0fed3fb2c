// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Store::audit() compares everything that the store derives from the backend's rows with those rows.
#include "cluster/common/base/audit.h"
#include "cluster/common/base/coding.h"
#include "cluster/server/mvcc/store.h"
#include "cluster/server/mvcc/store_impl.h"

namespace raftarium::mvcc {
namespace {

base::Error brokenKey(std::string_view key, const std::string& problem) {
    return base::brokenInvariant("key 0x" + base::hexBytes(key) + ": " + problem);
}

// Every change in the index must have a row with the same key, and a live key's counters must match its newest row.
base::Status auditKey(const KeyHistory& history, const Rows& rows, std::int64_t storeRevision) {
    if (history.size() == 0) return brokenKey(history.key(), "it is in the index without any revision");
    if (history.back().main > storeRevision) return brokenKey(history.key(), "it is newer than the store's revision");
    KeyValueView kv;
    for (std::uint32_t i = 0; i < history.size(); ++i) {
        const Change& change = history.change(i);
        const auto row = rows.get(Bucket::key, RowKey(change.revision(), change.tombstone).view());
        kv = {};
        if (!row || !decodeKeyValue(*row, kv) || kv.key != history.key())
            return brokenKey(history.key(), "the backend has no row for its revision " + std::to_string(change.main));
    }
    if (history.live() && (kv.version != history.version() || kv.createRevision != history.createRevision()))
        return brokenKey(history.key(), "the index and the backend differ in its version or create revision");
    return {};
}

// Returns the number of rows. Each change has its own row, so equal counts prove that no row is missing from the index.
base::Result<std::size_t> auditIndex(const StoreCore& core, const Rows& rows) {
    std::size_t changeCount = 0, liveCount = 0, rowCount = 0;
    base::Status status;
    core.index.visit({"", std::string_view("\0", 1)}, [&](const KeyHistory& history) {
        changeCount += history.size();
        if (history.live()) ++liveCount;
        status = core.index.find(history.key()) == &history
                     ? auditKey(history, rows, core.revision)
                     : brokenKey(history.key(), "it is missing from the index's hash table");
        return status.ok();
    });
    if (!status) return status.error();
    rows.scan(Bucket::key, {}, {}, [&](std::string_view, std::string_view) {
        ++rowCount;
        return true;
    });
    if (rowCount != changeCount)
        return base::brokenInvariant("the backend has " + std::to_string(rowCount) + " rows, but the index has " +
                                     std::to_string(changeCount));
    if (liveCount != core.figures.liveKeys) return base::brokenInvariant("the count of live keys is wrong");
    return rowCount;
}

// Revoking a lease deletes its attached keys, so the newest row of each must name that lease.
base::Status auditLeases(const StoreImpl& store, const Rows& rows) {
    for (const LeaseView& lease : store.lessor.views(0)) {
        for (const std::string& key : store.lessor.keysOf(lease.id)) {
            const KeyHistory* history = store.core.index.find(key);
            if (history == nullptr || !history->live()) return brokenKey(key, "it is deleted, but still has a lease");
            const auto kv = rows.record(history->back());
            if (!kv || kv->lease != lease.id) return brokenKey(key, "it is attached to a lease that its row lacks");
        }
    }
    return {};
}

}  // namespace

base::Result<std::size_t> Store::audit() const {
    const auto view = m_impl->core.backend.readView();
    const Rows rows(*view);
    const auto rowCount = auditIndex(m_impl->core, rows);
    if (!rowCount) return rowCount.error();
    if (const auto status = auditLeases(*m_impl, rows); !status) return status.error();
    const auto watcherCount = m_impl->hub.audit();
    if (!watcherCount) return watcherCount.error();
    return *rowCount + *watcherCount;
}

}  // namespace raftarium::mvcc
