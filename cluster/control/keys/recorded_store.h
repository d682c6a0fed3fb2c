// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RecordedStore holds the keys that changed during a recording, with the start of each value, and serves range requests
// as a node does. It has no locks, so it must not change once it is shared.
#pragma once

#include "cluster/control/client/key_past.h"
#include "cluster/control/keys/key_page.h"
#include "cluster/control/keys/key_search.h"
#include "cluster/observe/event.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace raftarium::keys {

class RecordedStore {
public:
    // Each member reports each change; the first report counts.
    void add(const observe::KeyChanged& change);
    void compacted(std::int64_t revision) { m_compacted = std::max(m_compacted, revision); }

    base::Result<client::RangeResult> range(const std::string& key, const client::RangeOptions& options) const;
    client::KeyPast past(const std::string& key, std::size_t max, std::int64_t upTo = 0) const;
    KeyChanges changesUpTo(std::int64_t revision) const;  // 0: the latest
    // In bytes, of the value that was put at this revision; the recording has its beginning only. 0: it was not put
    // then.
    std::size_t valueSize(const std::string& key, std::int64_t revision) const;
    std::int64_t revision() const { return m_revision; }
    bool empty() const { return m_changes.empty(); }

private:
    // Of a key, oldest first; version 0: a delete.
    std::map<std::string, std::vector<client::KeyValue>, std::less<>> m_changes;
    std::map<std::pair<std::string, std::int64_t>, std::size_t> m_longValues;  // sizes of those that were cut
    std::int64_t m_revision = 0, m_compacted = 0;
};

}  // namespace raftarium::keys
