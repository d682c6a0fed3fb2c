// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/mvcc/store_scanner.h"

#include "cluster/server/mvcc/index/read_snapshot.h"
#include "cluster/server/mvcc/store_hash.h"
#include "cluster/server/mvcc/store_impl.h"

#include <optional>

namespace raftarium::mvcc {
namespace {

template <typename Visit>
void forEachRangeOp(const TxnOp& txn, Visit visit) {
    for (const auto* branch : {&txn.success, &txn.failure})
        for (const Operation& operation : *branch)
            if (const auto* range = std::get_if<RangeOp>(&operation.op)) visit(*range);
}

// For callers that keep the writer out themselves.
StoreScanner scannerWithoutGate(const Store& store) {
    return StoreScanner([&store](const std::function<void(const Store&)>& step) { step(store); });
}

}  // namespace

// The Store's own hashes are scans without a gate.
base::Result<HashKvResult> Store::hashKv(std::int64_t revision) const {
    return scannerWithoutGate(*this).hashKv(revision);
}

std::uint32_t Store::hashAll() const { return scannerWithoutGate(*this).hashAll(); }

std::unique_ptr<ReadSnapshot> StoreScanner::takeSnapshot(const Store& store) const {
    return std::make_unique<ReadSnapshot>(
        store.m_impl->core, [this](const std::function<void()>& step) { m_access([&step](const Store&) { step(); }); });
}

base::Result<RangeResult> StoreScanner::range(const RangeOp& op, KeyValueSink& sink, const Authorize& authorize) const {
    base::Status allowed;
    std::unique_ptr<ReadSnapshot> snapshot;
    m_access([&](const Store& store) {
        if (authorize) allowed = authorize(store);
        if (!allowed) return;
        snapshot = takeSnapshot(store);
        snapshot->include(op);
    });
    if (!snapshot) return allowed.error();
    snapshot->core().reads.fetch_add(1, std::memory_order_relaxed);
    return RangeRead(*snapshot).run(op, sink);
}

base::Result<TxnResult> StoreScanner::readOnlyTxn(const TxnOp& op, const Authorize& authorize) const {
    base::Status allowed;
    std::unique_ptr<ReadSnapshot> snapshot;
    m_access([&](const Store& store) {
        if (authorize) allowed = authorize(store);
        if (!allowed) return;
        snapshot = takeSnapshot(store);
        for (const Compare& compare : op.compares) snapshot->include(compare.range);
        forEachRangeOp(op, [&](const RangeOp& range) { snapshot->include(range); });
    });
    if (!snapshot) return allowed.error();
    auto result = runReadOnly(RangeRead(*snapshot), op);
    if (result) snapshot->core().reads.fetch_add(result->results.size(), std::memory_order_relaxed);
    return result;
}

base::Result<HashKvResult> StoreScanner::hashKv(std::int64_t revision) const {
    std::optional<base::Result<HashKvResult>> known;
    std::unique_ptr<ReadSnapshot> snapshot;
    m_access([&](const Store& store) {
        const StoreImpl& impl = *store.m_impl;
        // 0 asks for the newest revision, also in a store that was compacted at 0.
        if (const auto stored = impl.compactor.hashes().at(revision); stored && revision != 0) {
            known.emplace(HashKvResult{stored->hash, impl.core.revision, stored->compactRevision, revision});
        } else if (const base::Status valid = checkHashRevision(impl.core, revision); !valid) {
            known.emplace(valid.error());
        } else {
            snapshot = takeSnapshot(store);
            snapshot->include(kEveryKey);
        }
    });
    if (known) return *known;
    return hashKeyBucket(*snapshot, revision);
}

std::uint32_t StoreScanner::hashAll() const {
    std::unique_ptr<ReadView> view;
    m_access([&](const Store& store) { view = store.m_impl->core.backend.readView(); });
    return hashBuckets(Rows(*view));
}

bool StoreScanner::hasAtMost(const Store& store, const KeyRange& range, std::size_t maxKeys) {
    const KeyIndex& index = store.m_impl->core.index;
    if (index.size() <= maxKeys) return true;
    std::size_t keys = 0;
    index.visit(range, [&](const KeyHistory&) { return ++keys <= maxKeys; });
    return keys <= maxKeys;
}

bool StoreScanner::readsAtMost(const Store& store, const TxnOp& op, std::size_t maxKeys, std::size_t maxBytes) {
    const StoreCore& core = store.m_impl->core;
    const auto view = core.backend.readView();
    std::size_t keys = 0, bytes = 0;
    const auto fits = [&] { return keys <= maxKeys && bytes <= maxBytes; };
    const auto add = [&](const KeyRange& range, std::int64_t revision) {
        core.index.visit(range, [&](const KeyHistory& history) {
            ++keys;
            if (const Change* change = history.at(revision > 0 ? revision : core.revision))
                bytes += view->get(Bucket::key, RowKey(change->revision(), false).view()).value_or("").size();
            return fits();
        });
    };
    for (const Compare& compare : op.compares) add(compare.range, 0);
    forEachRangeOp(op, [&](const RangeOp& range) { add(range.range, range.revision); });
    return fits();
}

}  // namespace raftarium::mvcc
