// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/mvcc/index/read_snapshot.h"

#include "cluster/server/mvcc/index/index_rebuild.h"

#include <algorithm>
#include <string>
#include <utility>

namespace raftarium::mvcc {
namespace {
constexpr std::size_t kPrivateIndexBatchRows = 4096;
}  // namespace

ReadSnapshot::ReadSnapshot(const StoreCore& core, Gate gate)
    : m_core(core),
      m_gate(std::move(gate)),
      m_view(core.backend.readView()),
      m_rows(*m_view),
      m_revision(core.revision),
      m_compactRevision(core.compactRevision),
      m_indexGeneration(core.indexGeneration) {}

void ReadSnapshot::include(const RangeOp& op) {
    include(op.range);
    if (op.revision > 0 && m_core.bounds.readNeedsDropped(op.range, op.revision)) m_needDropped.push_back(&op);
}

bool ReadSnapshot::needsDropped(const RangeOp& op) const {
    return std::find(m_needDropped.begin(), m_needDropped.end(), &op) != m_needDropped.end();
}

void ReadSnapshot::withIndex(const KeyRange& range, std::int64_t at, const std::function<void(const KeyIndex&)>& step) {
    if (!m_privateIndex) {
        bool exact = false;
        m_gate([&] {
            exact = m_core.indexGeneration == m_indexGeneration && m_core.compactRevision <= at &&
                    !m_core.bounds.readNeedsDropped(range, at);
            if (exact) step(m_core.index);
        });
        if (exact) return;
        buildPrivateIndex();
    }
    step(*m_privateIndex);
}

void ReadSnapshot::visit(const KeyRange& range, std::int64_t at, const std::function<bool(const Change&)>& visitor) {
    std::string from(range.key), next;
    std::vector<Change> changes;
    for (bool more = true; more; from.swap(next)) {
        more = false;
        changes.clear();
        const KeyRange rest{from, range.end};
        withIndex(rest, at, [&](const KeyIndex& index) {
            std::size_t examined = 0;
            index.visit(rest, [&](const KeyHistory& history) {
                more = examined++ == m_core.options.scanKeysPerStep;
                if (more) {
                    next = history.key();
                } else if (const Change* change = history.at(at)) {
                    changes.push_back(*change);
                }
                return !more;
            });
        });
        if (!std::all_of(changes.begin(), changes.end(), std::cref(visitor))) return;
    }
}

void ReadSnapshot::buildPrivateIndex() {
    IndexRebuild rebuild;
    std::vector<StoredRow> batch;
    m_rows.scan(Bucket::key, {}, {}, [&](std::string_view key, std::string_view value) {
        const auto row = decodeRevision(key);
        KeyValueView kv;
        // Store::open() has rejected a store with rows that do not decode.
        if (!row || !decodeKeyValue(value, kv)) return true;
        const auto hasKey = [&kv](const KeyRange& range) { return contains(range, kv.key); };
        if (std::none_of(m_ranges.begin(), m_ranges.end(), hasKey)) return true;
        batch.push_back({kv.key, row->revision, row->tombstone, kv.createRevision, kv.version, 0});
        if (batch.size() == kPrivateIndexBatchRows) {
            rebuild.add(batch);
            batch.clear();
        }
        return true;
    });
    rebuild.add(batch);
    m_privateIndex = std::make_unique<KeyIndex>();
    (void)rebuild.finish(*m_privateIndex, nullptr);
}

}  // namespace raftarium::mvcc
