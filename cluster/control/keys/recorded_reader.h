// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RecordedReader reads the keys that changed during a recording.
#pragma once

#include "cluster/control/keys/key_reader.h"
#include "cluster/control/keys/recorded_store.h"

#include <memory>
#include <utility>

namespace raftarium::keys {

class RecordedReader : public KeyReader {
public:
    explicit RecordedReader(std::shared_ptr<const RecordedStore> store) : m_store(std::move(store)) {}

    base::Result<client::RangeResult> range(const std::string& key,
                                            const client::RangeOptions& options) const override {
        return m_store->range(key, options);
    }
    base::Result<StoredHistory> history(const std::string& key, std::size_t max, const client::KeyPast*, std::int64_t,
                                        std::int64_t upTo = 0) const override {
        return StoredHistory{m_store->past(key, max, upTo)};
    }
    base::Result<StoredValue> value(const std::string& key, std::int64_t revision, std::int64_t) const override {
        client::RangeOptions options;
        options.revision = revision;
        auto found = m_store->range(key, options);
        if (!found) return found.error();
        if (found->kvs.empty()) return StoredValue{};
        return StoredValue{std::move(found->kvs.front().value), m_store->valueSize(key, revision)};
    }
    base::Result<KeyChanges> changesUpTo(std::int64_t revision) const override {
        return m_store->changesUpTo(revision);
    }
    std::int64_t compactRevision() const override { return m_store->past({}, 0).compactRevision; }

private:
    std::shared_ptr<const RecordedStore> m_store;
};

}  // namespace raftarium::keys
