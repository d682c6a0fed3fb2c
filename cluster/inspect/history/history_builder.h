// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// HistoryBuilder collects versions from any source, and arranges them as a StoreHistory.
#pragma once

#include "cluster/inspect/history/store_history.h"

namespace raftarium::inspect {

class HistoryBuilder {
public:
    explicit HistoryBuilder(std::size_t expectedKeys = 0);
    ~HistoryBuilder();

    HistoryInfo& info() { return m_history->m_info; }
    // Within a layer, the versions of a key must be added oldest first.
    std::deque<HistoryVersion>& versions() { return m_history->m_versions; }
    base::Status add(const KeyVersion& stored);  // copies the value
    base::Result<std::string_view> copyValue(std::string_view value);
    void keepAlive(std::shared_ptr<const OfflineStore> store) { m_history->m_stores.push_back(std::move(store)); }

    // The ID is valid until finish() renumbers the keys. A key that outlives the history is not copied.
    std::uint32_t keyId(std::string_view key, bool outlivesHistory = false);
    void freeKeyTable();  // once keyId() is no longer needed
    std::string_view key(std::uint32_t id) const { return m_history->m_keys[id]; }
    std::size_t keyCount() const { return m_history->m_keys.size(); }
    const std::vector<std::uint32_t>& keysInOrder();
    std::uint32_t leaseId(std::int64_t lease);
    std::int64_t lease(std::uint32_t id) const { return m_history->m_leases[id]; }
    std::uint16_t userId(std::string_view user);
    // An entry's ID is its index minus this number.
    std::uint64_t& indexBase() { return m_history->m_indexBase; }

    std::shared_ptr<const StoreHistory> finish();

private:
    struct Tables;
    void sortVersions();
    void completeKey(std::size_t first, std::size_t end);

    std::shared_ptr<StoreHistory> m_history;
    std::unique_ptr<Tables> m_tables;
    std::vector<std::uint32_t> m_order;
};

}  // namespace raftarium::inspect
