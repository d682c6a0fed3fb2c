// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/version_table.h"

#include "cluster/inspect/database/row_arena.h"
#include "cluster/server/mvcc/index/string_table.h"

#include <absl/container/flat_hash_map.h>
#include <absl/container/flat_hash_set.h>

#include <algorithm>
#include <numeric>

namespace raftarium::inspect {

struct VersionTable::Lookup {
    // The set holds only IDs, and looks their keys up.
    struct ByKey {
        std::size_t operator()(std::uint32_t id) const { return std::hash<std::string_view>()((*names)[id]); }
        bool operator()(std::uint32_t a, std::uint32_t b) const { return (*names)[a] == (*names)[b]; }
        const std::vector<std::string_view>* names;
    };
    explicit Lookup(const std::vector<std::string_view>& names) : keys(0, ByKey{&names}, ByKey{&names}) {}

    absl::flat_hash_set<std::uint32_t, ByKey, ByKey> keys;
    absl::flat_hash_map<std::int64_t, std::uint32_t> leases;
    mvcc::StringTable<std::uint16_t> users;
};

VersionTable::VersionTable(std::size_t expectedKeys)
    : m_arena(std::make_unique<RowArena>(1)), m_lookup(std::make_unique<Lookup>(m_keys)) {
    m_lookup->keys.reserve(expectedKeys);
}

VersionTable::~VersionTable() = default;

base::Result<std::string_view> VersionTable::copyValue(std::string_view value) { return m_arena->add(value); }

void VersionTable::setLastIndex(std::uint64_t index) {
    m_indexBase = index - std::min<std::uint64_t>(index, UINT32_MAX - 1);
}

std::uint32_t VersionTable::keyId(std::string_view key, bool outlivesTable) {
    constexpr std::size_t kChunkBytes = 256 << 10;
    m_keys.push_back(key);
    const auto [id, added] = m_lookup->keys.insert(static_cast<std::uint32_t>(m_keys.size() - 1));
    if (added && outlivesTable) return *id;
    m_keys.pop_back();
    if (!added) return *id;
    if (m_keyBytes.empty() || m_keyBytes.back().size() + key.size() > m_keyBytes.back().capacity())
        m_keyBytes.emplace_back().reserve(std::max(kChunkBytes, key.size()));
    m_keyBytes.back() += key;
    m_keys.push_back(std::string_view(m_keyBytes.back()).substr(m_keyBytes.back().size() - key.size()));
    return *id;
}

std::optional<std::uint32_t> VersionTable::findKey(std::string_view key) {
    m_keys.push_back(key);
    const auto found = m_lookup->keys.find(static_cast<std::uint32_t>(m_keys.size() - 1));
    m_keys.pop_back();
    return found != m_lookup->keys.end() ? std::optional(*found) : std::nullopt;
}

void VersionTable::freeKeyTable() {
    m_lookup->keys.clear();
    m_lookup->keys.rehash(0);
}

const std::vector<std::uint32_t>& VersionTable::keysInOrder() {
    if (m_order.size() == keyCount()) return m_order;
    m_order.resize(keyCount());
    std::iota(m_order.begin(), m_order.end(), 0);
    std::ranges::stable_sort(m_order, {}, [this](std::uint32_t id) { return key(id); });
    return m_order;
}

std::uint32_t VersionTable::leaseId(std::int64_t lease) {
    if (lease == 0) return 0;
    const auto [known, added] = m_lookup->leases.try_emplace(lease, static_cast<std::uint32_t>(m_leases.size()));
    if (added) m_leases.push_back(lease);
    return known->second;
}

std::uint16_t VersionTable::userId(std::string_view user) {
    if (const auto known = m_lookup->users.find(user); known != m_lookup->users.end()) return known->second;
    if (user.empty() || m_users.size() > UINT16_MAX) return 0;
    m_users.emplace_back(user);
    return m_lookup->users[m_users.back()] = static_cast<std::uint16_t>(m_users.size() - 1);
}

}  // namespace raftarium::inspect
