// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A ReadSnapshot lets a long read see the store as it was at one moment while the writer continues.
//
// Rows come from a backend view, which needs no lock. The key index is shared with the writer, so it is read in short
// steps under the reader gate. New writes only append to a key's history and do not disturb such a read. A compaction,
// a version bound or an installed Raft snapshot can remove entries that the read still needs. In that case the read
// builds a private index from its own view and continues there, so it never fails and never delays the writer.
#pragma once

#include "cluster/server/mvcc/store_core.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

namespace raftarium::mvcc {

class ReadSnapshot {
public:
    // Runs a step while the writer is kept out.
    using Gate = std::function<void(const std::function<void()>&)>;

    // Call the constructor and both include() functions within one hold of the gate, and all others without it.
    ReadSnapshot(const StoreCore& core, Gate gate);
    // Declares keys that will be read. The arguments must outlive the snapshot.
    void include(const KeyRange& range) { m_ranges.push_back(range); }
    void include(const RangeOp& op);

    const StoreCore& core() const { return m_core; }
    const Rows& rows() const { return m_rows; }
    std::int64_t revision() const { return m_revision; }
    std::int64_t compactRevision() const { return m_compactRevision; }
    // True if a version bound had already dropped a change that this included operation needs.
    bool needsDropped(const RangeOp& op) const;

    // Visits the change of every key in the range that exists at revision `at`, in key order, until the visitor returns
    // false. The visitor runs without the gate.
    void visit(const KeyRange& range, std::int64_t at, const std::function<bool(const Change&)>& visitor);
    // Runs a short step with an index that is exact for this range at revision `at`.
    void withIndex(const KeyRange& range, std::int64_t at, const std::function<void(const KeyIndex&)>& step);

private:
    void buildPrivateIndex();

    const StoreCore& m_core;
    const Gate m_gate;
    const std::unique_ptr<ReadView> m_view;
    const Rows m_rows;
    const std::int64_t m_revision;
    const std::int64_t m_compactRevision;
    const std::uint64_t m_indexGeneration;
    std::vector<KeyRange> m_ranges;
    std::vector<const RangeOp*> m_needDropped;
    std::unique_ptr<KeyIndex> m_privateIndex;
};

}  // namespace raftarium::mvcc
