// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// VersionTable collects versions of keys from any source, and gives their keys, leases and users small numbers.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/inspect/outcomes/history_version.h"

#include <deque>
#include <memory>
#include <optional>
#include <string_view>

namespace raftarium::inspect {

class RowArena;

class VersionTable {
public:
    explicit VersionTable(std::size_t expectedKeys = 0);
    VersionTable(const VersionTable&) = delete;
    VersionTable& operator=(const VersionTable&) = delete;
    ~VersionTable();

    // Within a layer, the versions of a key must be added oldest first.
    std::deque<HistoryVersion>& versions() { return m_versions; }
    base::Result<std::string_view> copyValue(std::string_view value);

    // A key that outlives the table is not copied.
    std::uint32_t keyId(std::string_view key, bool outlivesTable = false);
    std::optional<std::uint32_t> findKey(std::string_view key);
    void freeKeyTable();  // once the two functions above are no longer needed
    std::string_view key(std::uint32_t id) const { return m_keys[id]; }
    std::size_t keyCount() const { return m_keys.size(); }
    const std::vector<std::uint32_t>& keysInOrder();

    std::uint32_t leaseId(std::int64_t lease);
    std::int64_t lease(std::uint32_t id) const { return m_leases[id]; }
    std::uint16_t userId(std::string_view user);
    const std::string& user(std::uint16_t id) const { return m_users[id]; }

    // An entry's ID is its index minus this number, which setLastIndex() chooses so that IDs fit in 32 bits.
    std::uint64_t indexBase() const { return m_indexBase; }
    void setLastIndex(std::uint64_t index);

private:
    friend class HistoryBuilder;  // which moves the tables into a StoreHistory
    struct Lookup;

    std::deque<std::string> m_keyBytes;
    std::vector<std::string_view> m_keys;
    std::deque<HistoryVersion> m_versions;
    std::vector<std::int64_t> m_leases{0};
    std::vector<std::string> m_users{""};
    std::uint64_t m_indexBase = 0;
    std::unique_ptr<RowArena> m_arena;
    std::unique_ptr<Lookup> m_lookup;
    std::vector<std::uint32_t> m_order;
};

}  // namespace raftarium::inspect
