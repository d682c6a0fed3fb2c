// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StoreScanner performs the reads whose cost grows with the store: large ranges, counts, read-only transactions and
// hashes. It holds the reader gate only for short steps, so the Raft loop keeps applying entries and sending
// heartbeats. Every result is exactly what the Store would have returned at the scan's first step (see
// index/read_snapshot.h).
//
// Use it on a worker thread, and never while holding the gate.
#pragma once

#include "cluster/server/mvcc/store.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>

namespace raftarium::mvcc {

class ReadSnapshot;

class StoreScanner {
public:
    // Runs a function under the reader gate, as Node::read() does.
    using Access = std::function<void(const std::function<void(const Store&)>&)>;
    // Runs in the first step, so that permissions are checked against the state that is read. May be empty.
    using Authorize = std::function<base::Status(const Store&)>;

    explicit StoreScanner(Access access) : m_access(std::move(access)) {}
    // Scans the store of anything that has a read() function like Node's. `node` must outlive the scanner.
    template <typename Node>
    static StoreScanner of(const Node& node) {
        return StoreScanner([&node](const std::function<void(const Store&)>& step) { node.read(step); });
    }

    // These four behave like the Store's functions with the same names.
    base::Result<RangeResult> range(const RangeOp& op, KeyValueSink& sink, const Authorize& authorize = {}) const;
    base::Result<TxnResult> readOnlyTxn(const TxnOp& op, const Authorize& authorize = {}) const;
    base::Result<HashKvResult> hashKv(std::int64_t revision) const;
    std::uint32_t hashAll() const;

    // These two run under the gate and tell whether a read is small enough to do without a scanner. Their own cost is
    // bounded by the limits. Deleted keys count until they are compacted, because a read has to step over them.
    static bool hasAtMost(const Store& store, const KeyRange& range, std::size_t maxKeys);
    static bool readsAtMost(const Store& store, const TxnOp& op, std::size_t maxKeys, std::size_t maxBytes);

private:
    std::unique_ptr<ReadSnapshot> takeSnapshot(const Store& store) const;

    Access m_access;
};

}  // namespace raftarium::mvcc
