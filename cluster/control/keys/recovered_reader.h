// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RecoveredReader adds the versions that outlived a compaction to another reader's histories and deletions, and reads
// compacted revisions from them. There it lists the keys of which the files have a trace by then, and changedSince()
// marks the doubtful.
#pragma once

#include "cluster/control/keys/key_reader.h"
#include "cluster/inspect/history/store_history.h"

namespace raftarium::keys {

class RecoveredReader : public KeyReader {
public:
    RecoveredReader(const KeyReader& store, const inspect::StoreHistory& history)
        : m_store(store), m_history(history) {}

    // Goes back to the first version whose outcome, revision or value is unknown.
    base::Result<StoredHistory> history(const std::string& key, std::size_t max, const client::KeyPast* known,
                                        std::int64_t scanFrom, std::int64_t upTo = 0) const override;
    base::Result<StoredValue> value(const std::string& key, std::int64_t revision,
                                    std::int64_t compactRevision) const override;
    // A deletion has revision 0 if its revision is unknown.
    base::Result<KeyChanges> changesUpTo(std::int64_t revision) const override;

    base::Result<client::RangeResult> range(const std::string& key, const client::RangeOptions& options) const override;
    std::int64_t compactRevision() const override { return m_store.compactRevision(); }
    LeaseTime leaseTime(std::int64_t lease) const override { return m_store.leaseTime(lease); }
    std::string keyPrefix() const override { return m_store.keyPrefix(); }
    base::Result<KeyPage> page(const KeyPageQuery& query) const override;
    std::vector<LaterChange> changedSince(const std::vector<KeyItem>& items, std::int64_t revision) const override;
    std::string keyChangedAt(std::int64_t revision) const override;

    // Returns for each version of a key whether history() adds it.
    static std::vector<bool> listed(const inspect::StoreHistory::Versions& versions);

private:
    bool isRecovered(std::int64_t revision) const {
        return revision >= m_history.info().oldestRevision && revision < m_history.info().compactRevision;
    }
    // Without `counts`, the count is kUncounted if the limit was reached.
    base::Result<client::RangeResult> recoveredRange(const std::string& key, const client::RangeOptions& options,
                                                     bool counts) const;

    const KeyReader& m_store;
    const inspect::StoreHistory& m_history;
};

}  // namespace raftarium::keys
