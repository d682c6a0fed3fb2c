// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// OutcomeTable stores what a run of consecutive log entries did, in 16 bytes per entry. It is thread-safe, so one
// thread can read while another replays the log.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/inspect/offline_values.h"
#include "cluster/inspect/wal/wal_search.h"

#include <cstdint>
#include <deque>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::inspect {

class OutcomeTable {
public:
    struct Coverage {
        std::uint64_t firstIndex = 0, lastIndex = 0;  // the table is empty if lastIndex < firstIndex
        std::int64_t startRevision = 0;               // of the store before the first entry
        std::optional<base::Text> whyNoEarlier, whyNoLater;
        bool hasRevisions = true;  // false if nothing bounds them
        bool isExact = true;       // no entry leaves open which revision it created
    };

    // Empties the table. The next entry is `firstIndex`.
    void restart(std::uint64_t firstIndex, std::int64_t startRevision, std::optional<base::Text> whyNoEarlier);
    void append(const EntryOutcome& outcome, std::uint64_t term);
    void addRevokedKey(std::uint64_t index, std::string_view key);  // which a lease revocation deleted, or may have
    // A store does not know whether a membership change was rejected, so this overrides append() and outlasts
    // restart().
    void setMemberChange(const EntryOutcome& outcome, std::uint64_t term);
    void end(base::Text whyNoLater);
    // These two indexes decide the `origin` of each outcome.
    void setPositions(std::uint64_t consistentIndex, std::uint64_t commit);

    Coverage coverage() const;
    std::uint64_t termAt(std::uint64_t index) const;  // 0 if the entry is not in the table
    std::optional<EntryOutcome> outcome(std::uint64_t index) const;
    std::optional<WalEntry> entryOfRevision(std::int64_t revision) const;
    bool revokesKey(std::uint64_t index, std::string_view partOfKey) const;

private:
    struct Row {
        std::int64_t revision = 0;  // the lowest possible one after the entry, so it never decreases
        // This is the number of deleted keys, or with `hasSpread`, how much higher the revision can be.
        std::uint32_t count = 0;
        std::uint16_t error = 0;  // a position in m_errors
        TxnBranch branch = TxnBranch::none;
        bool changedKeys : 1 = false, mayChangeKeys : 1 = false, mayBeRejected : 1 = false, hasSpread : 1 = false;
    };
    bool contains(std::uint64_t index) const { return index >= m_coverage.firstIndex && index <= m_coverage.lastIndex; }

    mutable std::mutex m_mutex;
    Coverage m_coverage{1, 0, 1, {}, {}};
    std::deque<Row> m_rows;
    std::vector<std::string> m_errors{std::string()};
    std::map<std::uint64_t, std::uint64_t> m_termStarts;
    std::map<std::uint64_t, std::vector<std::string>> m_revokedKeys;
    std::map<std::pair<std::uint64_t, std::uint64_t>, EntryOutcome> m_memberChanges;  // by index and term
    std::uint64_t m_consistentIndex = 0, m_commit = 0;
};

}  // namespace raftarium::inspect
