// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalOverview collects facts about a whole WAL while its marks are read in order: terms, snapshots, the last HardState
// and the record of each entry. Damaged records don't count, because their numbers may be wrong.
#pragma once

#include "cluster/inspect/wal/record_fate.h"
#include "cluster/inspect/wal/record_set.h"
#include "cluster/inspect/wal/wal_marks.h"
#include "cluster/inspect/wal/wal_overwrites.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace raftarium::inspect {

class WalOverview {
public:
    struct Landmark {
        std::size_t record = 0;
        std::uint64_t value = 0;
    };

    void add(const WalMark& mark);

    const std::vector<Landmark>& terms() const { return m_terms; }          // wherever the term of the entries changes
    const std::vector<Landmark>& snapshots() const { return m_snapshots; }  // with their indexes
    const RecordSet& entries() const { return m_entries; }                  // including damaged ones
    const RecordSet& withoutHardStates() const { return m_withoutHardStates; }  // damaged HardStates are included
    const WalMark& hardState() const { return m_hardState; }                    // the last one
    std::uint64_t firstIndex() const { return m_firstIndex; }                   // 0 if there are no entries
    std::uint64_t lastIndex() const { return m_overwrites.lastIndex(); }
    // Returns the first and last index of each stretch that a snapshot from the leader skipped.
    std::vector<std::pair<std::uint64_t, std::uint64_t>> skippedEntries() const;
    bool isOverwritten(const WalMark& mark) const;
    WalEvidence evidenceOf(const WalMark& mark) const;
    // Returns the term of the final log's entry, or 0 if it has none or a leader's snapshot has taken its place.
    std::uint64_t termAt(std::uint64_t index) const;
    bool isInSnapshot(std::uint64_t index) const;  // the log has only a snapshot for this index
    // Returns the first record after `record` that ends the log before `index`.
    std::optional<std::size_t> overwriterOf(std::size_t record, std::uint64_t index) const;
    // Returns the newest record with this index, and with this term unless it is 0.
    std::optional<std::size_t> recordOfEntry(std::uint64_t index, std::uint64_t term) const;

private:
    // A run is a sequence of entries that have one term and consecutive indexes.
    struct Run {
        std::size_t firstEntry = 0, count = 0;  // positions in m_entries
        std::uint64_t firstIndex = 0, term = 0;
    };

    // A snapshot from the leader has replaced the log. Its entries after `commit` may differ from the cluster's.
    struct Gap {
        WalOverwrites::Place place;
        std::uint64_t commit = 0, snapshotIndex = 0, snapshotTerm = 0;
    };

    const Run* newestRunWith(std::uint64_t index, std::uint64_t term) const;

    std::vector<Gap> m_gaps;
    std::vector<Landmark> m_terms, m_snapshots;
    std::vector<Run> m_runs;
    RecordSet m_entries, m_withoutHardStates;
    WalOverwrites m_overwrites;
    WalMark m_hardState;
    std::uint64_t m_firstIndex = 0;
};

}  // namespace raftarium::inspect
