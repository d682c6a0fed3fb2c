// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// HistoryBuilder arranges the versions of a VersionTable as a StoreHistory.
#pragma once

#include "cluster/inspect/history/store_history.h"
#include "cluster/inspect/outcomes/version_table.h"

#include <unordered_map>

namespace raftarium::inspect {

class HistoryBuilder : public VersionTable {
public:
    using VersionTable::VersionTable;

    HistoryInfo& info() { return m_history->m_info; }
    base::Status add(const KeyVersion& stored);  // copies the value
    void keepAlive(std::shared_ptr<const OfflineStore> store) { m_history->m_stores.push_back(std::move(store)); }
    // The history asks this store for the other states of the keys that are marked as doubtful.
    void setDoubtSource(std::shared_ptr<const OfflineStore> store) { m_history->m_doubtSource = std::move(store); }
    void markDoubtful(std::uint32_t id);
    // These two describe the replayed entries after a request that etcd may or may not have applied. The first adds a
    // write that the replay lacks. Its revision is the one after the replay's, until finish() applies the bounds.
    void addPossible(const HistoryVersion& version) { m_possible.push_back(version); }
    void setRevisionBounds(std::uint32_t entryId, std::int64_t min, std::int64_t max) {
        m_bounds[entryId] = {min, max};
    }
    std::shared_ptr<const StoreHistory> finish();  // renumbers the keys, and empties the table

private:
    void sortVersions();
    void completeKey(std::size_t first, std::size_t end);
    void applyBounds(std::size_t first, std::size_t rowsEnd, std::size_t end);

    std::shared_ptr<StoreHistory> m_history = std::make_shared<StoreHistory>();
    std::vector<bool> m_doubtfulKeys;  // by the IDs before finish()
    std::vector<HistoryVersion> m_possible;
    std::unordered_map<std::uint32_t, std::pair<std::int64_t, std::int64_t>> m_bounds;  // by entry ID
};

}  // namespace raftarium::inspect
