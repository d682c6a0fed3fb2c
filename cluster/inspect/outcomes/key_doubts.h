// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyDoubts records which keys of a recovered store may differ from what etcd had.
#pragma once

#include "cluster/inspect/offline_values.h"
#include "cluster/server/mvcc/store.h"

#include <functional>
#include <map>

namespace raftarium::inspect {

class KeyDoubts {
public:
    // Changes up to `revision` were lost, so every key that was last written by then may have changed again.
    void markStale(std::int64_t revision);
    bool isStale(std::int64_t modRevision) const { return modRevision <= m_staleRevision; }
    // Replaces what is known about a key. A doubt without other states confirms the key. With `keepsOld`, the states
    // that were possible before remain so.
    void set(KeyDoubt doubt, bool keepsOld = false);

    // Visits the keys that have other known states first, and then the stale ones.
    base::Status visit(const mvcc::Store& store, const mvcc::KeyRange& range,
                       const std::function<void(const KeyDoubt&)>& visit) const;

private:
    std::map<std::string, KeyDoubt, std::less<>> m_keys;
    std::int64_t m_staleRevision = 0;
};

// Calls `visit` for each current key in a range, without its value.
base::Status visitKeys(const mvcc::Store& store, const mvcc::KeyRange& range,
                       const std::function<void(const mvcc::KeyValueView&)>& visit);
std::optional<mvcc::KeyValue> currentRow(const mvcc::Store& store, std::string_view key);
inline constexpr mvcc::KeyRange kAllKeys{{"\0", 1}, {"\0", 1}};

}  // namespace raftarium::inspect
