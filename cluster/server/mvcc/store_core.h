// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the parts of the store share: the backend, the index and the present revisions. Internal to this layer.
#pragma once

#include "cluster/server/mvcc/backend/backend.h"
#include "cluster/server/mvcc/index/key_bounds.h"
#include "cluster/server/mvcc/index/key_index.h"
#include "cluster/server/mvcc/index/row_key.h"
#include "cluster/server/mvcc/store_types.h"
#include "cluster/server/mvcc/txn/operations.h"
#include "cluster/server/mvcc/watch/events.h"

#include <atomic>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::mvcc {

// etcd's compact revision of a store that was never compacted.
inline constexpr std::int64_t kNeverCompacted = -1;

struct StoreCore {
    StoreCore(Backend& theBackend, const StoreOptions& theOptions) : backend(theBackend), options(theOptions) {}

    void addTrace(StoreTrace&& item) {
        if (tracing) traces.push_back(std::move(item));
    }
    bool tracesKeys() const { return tracing && tracingKeys; }
    void leaveOutOfTrace() {
        if (tracing) ++untraced;
    }

    Backend& backend;
    const StoreOptions options;
    KeyIndex index;
    std::uint64_t indexGeneration = 0;  // grows whenever the index is rebuilt
    KeyBounds bounds;
    std::int64_t revision = 1;
    std::int64_t compactRevision = kNeverCompacted;
    bool tracing = false;
    bool tracingKeys = true;
    std::uint64_t untraced = 0;
    std::vector<StoreTrace> traces;
    StoreFigures figures;                         // what the writer counts
    mutable std::atomic<std::uint64_t> reads{0};  // ranges of readers
    std::string record;                           // buffer for the record being written
};

// The rows of the writer, or those of a view.
class Rows {
public:
    explicit Rows(Backend& backend) : m_backend(&backend) {}
    explicit Rows(ReadView& view) : m_view(&view) {}

    std::optional<std::string_view> get(Bucket bucket, std::string_view key) const {
        return m_view != nullptr ? m_view->get(bucket, key) : m_backend->get(bucket, key);
    }
    void scan(Bucket bucket, std::string_view from, std::string_view to, const ReadView::Visitor& visit) const {
        if (m_view != nullptr) {
            m_view->scan(bucket, from, to, visit);
        } else {
            m_backend->scan(bucket, from, to, visit);
        }
    }
    // The record of a put. Corruption if it is missing or does not decode.
    base::Result<KeyValueView> record(const Change& change) const;

private:
    Backend* m_backend = nullptr;
    ReadView* m_view = nullptr;
};

base::Error corruptRecord(Revision revision, std::string_view what);

}  // namespace raftarium::mvcc
