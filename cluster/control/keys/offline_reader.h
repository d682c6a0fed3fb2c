// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// OfflineReader reads keys from a data directory or a snapshot file. Several threads may use it at once.
#pragma once

#include "cluster/control/keys/key_reader.h"
#include "cluster/inspect/outcomes/offline_store.h"

#include <memory>
#include <mutex>
#include <utility>

namespace raftarium::keys {

class OfflineReader : public KeyReader {
public:
    explicit OfflineReader(std::shared_ptr<const inspect::OfflineStore> store) : m_store(std::move(store)) {}

    base::Result<client::RangeResult> range(const std::string& key, const client::RangeOptions& options) const override;
    base::Result<StoredHistory> history(const std::string& key, std::size_t max, const client::KeyPast* known,
                                        std::int64_t scanFrom, std::int64_t upTo = 0) const override;
    base::Result<StoredValue> value(const std::string& key, std::int64_t revision,
                                    std::int64_t compactRevision) const override;
    base::Result<KeyChanges> changesUpTo(std::int64_t revision) const override;
    std::int64_t compactRevision() const override;
    LeaseTime leaseTime(std::int64_t lease) const override;
    base::Result<KeyPage> page(const KeyPageQuery& query) const override;  // leaves large branches uncounted
    std::vector<LaterChange> changedSince(const std::vector<KeyItem>& items, std::int64_t revision) const override;
    std::string keyChangedAt(std::int64_t revision) const override;

private:
    // Reports the count as kUncounted unless it has visited the whole range anyway.
    base::Result<client::RangeResult> uncountedRange(const std::string& key, const client::RangeOptions& options) const;
    base::Result<std::int64_t> countFrom(const inspect::RangeQuery& query) const;

    std::shared_ptr<const inspect::OfflineStore> m_store;
    mutable std::mutex m_mutex;  // guards the next two
    mutable inspect::RangeQuery m_lastCounted;
    mutable std::int64_t m_lastCount = 0;
};

}  // namespace raftarium::keys
