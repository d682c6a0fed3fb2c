// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These classes supply what a WalFilter cannot see in a single record. Use each on one thread at a time.
#pragma once

#include "cluster/inspect/outcomes/offline_store.h"
#include "cluster/inspect/wal/wal_marks.h"
#include "cluster/inspect/wal/wal_request.h"

#include <map>
#include <unordered_map>

namespace raftarium::inspect {

class OutcomeReplay;
class OutcomeTable;

// LeasedKeys follows the leases of the keys that contain a text, in order to find the revocations that delete them.
class LeasedKeys {
public:
    explicit LeasedKeys(std::string text) : m_text(std::move(text)) {}

    // The put that attached a key may have been purged from the WAL. A missing or damaged database adds nothing.
    void addFromDatabase(const std::string& walDirectory);
    // Takes each entry in order, and returns true if it revokes a lease that one of the keys may have.
    bool follow(const EntryPayload& entry);

private:
    struct TxnPuts;
    void attach(std::string_view key, std::int64_t lease);

    std::string m_text;
    std::multimap<std::string, std::int64_t, std::less<>> m_leases;
    std::unordered_map<std::int64_t, std::size_t> m_keyCounts;
};

// EntryRevisions finds the revisions that entries created, by a replay or, if the WAL was purged, from the history.
class EntryRevisions {
public:
    using Range = std::pair<std::uint64_t, std::uint64_t>;

    // Reads the files, unless it already knows `lastIndex`. `store` may be null.
    base::Status update(const std::string& walDirectory, std::uint64_t lastIndex,
                        std::shared_ptr<const OfflineStore> store);
    std::optional<Range> of(const WalMark& entry) const;  // the possible revisions

private:
    std::shared_ptr<OutcomeTable> m_table;
    std::shared_ptr<OutcomeReplay> m_replay;
    std::vector<std::pair<std::uint64_t, Range>> m_inferred;  // by index
    std::map<std::uint64_t, std::uint64_t> m_termStarts;
    std::uint64_t m_lastIndex = 0;
};

}  // namespace raftarium::inspect
