// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Inference finds out what the entries of a log did when the store before the log is unknown, as after a WAL purge.
//
// Each entry starts with all its possible outcomes and a range of revisions. Three kinds of rules then remove what is
// impossible, until nothing changes:
//   * An entry creates one revision or none, and the last entry leads to the database's revision (inference.cpp).
//   * What earlier entries did to a key decides later comparisons and deletions (inference_forward.cpp).
//   * Some entry wrote each stored row, and each revision that a successful comparison saw (inference_backward.cpp).
// resources/guide/reference/history.md lists the assumptions.
#pragma once

#include "cluster/inspect/load_progress.h"
#include "cluster/inspect/outcomes/possible_key.h"
#include "cluster/inspect/outcomes/rejection_tracker.h"
#include "cluster/inspect/outcomes/version_table.h"

#include <span>

namespace raftarium::inspect {

class Inference {
public:
    // The table's stored versions up to `revision` are the database after the last entry. It has every row after
    // `compactRevision`, and the row of each key that was current then. Without a database, both are kNoRevisionLimit.
    Inference(WriteLog& log, VersionTable& table, std::int64_t revision, std::int64_t compactRevision);

    // Returns false if the log cannot have led to the database. Every outcome is then unknown.
    base::Result<bool> run(const LogEvidence& evidence, const ProgressCallback& progress);

    std::span<const std::uint32_t> writesOf(std::uint32_t keyId) const { return m_writes[keyId]; }
    std::int64_t guardOf(std::uint32_t op) const;        // the mod revision that a write requires of its key, or 0
    std::int64_t storedFrom(std::uint32_t keyId) const;  // the database has the key's versions from this revision on
    // These two bound the revision that an entry created, if it created one.
    std::int64_t minCreated(std::uint32_t entry) const {
        return std::max(m_entries[entry - 1].minRevision + 1, m_entries[entry].minRevision);
    }
    std::int64_t maxCreated(std::uint32_t entry) const {
        return std::min(m_entries[entry - 1].maxRevision + 1, m_entries[entry].maxRevision);
    }

private:
    // A rule gives up after this many writes or rows of a key, which keeps each pass linear.
    static constexpr std::size_t kMaxLookback = 64;

    struct ByKey {
        std::span<const std::uint32_t> operator[](std::uint32_t keyId) const {
            return {items.data() + starts[keyId], items.data() + starts[keyId + 1]};
        }
        std::vector<std::uint32_t> starts, items;
    };
    struct BranchEffect {
        bool possible = true, mayChange = false, mustChange = false;
    };
    // A key is known to have had this revision. It did not change again before `nextRevision`, or before `beforeEntry`.
    struct Sighting {
        std::uint32_t keyId = 0, beforeEntry = 0;
        std::int64_t revision = 0, nextRevision = INT64_MAX;
        const HistoryVersion* row = nullptr;
    };

    bool converge(const ProgressCallback& progress);  // returns false after a cancellation
    std::vector<std::pair<std::uint32_t, std::int64_t>> findGuardRuns() const;
    bool assumeGuardRuns(const ProgressCallback& progress);
    void narrow(std::uint32_t entry, std::int64_t min, std::int64_t max);
    void countRevisions(std::uint32_t entry);
    void keepOutcomes(std::uint32_t entry, unsigned outcomes);
    void setChanged(std::uint32_t entry, Known changed);
    void setChanged(KeyOp& op, Known changed);
    std::span<const std::uint32_t> writesBefore(std::uint32_t keyId, std::uint32_t entry) const;
    std::span<const std::uint32_t> rowsAfter(std::uint32_t keyId, std::int64_t revision) const;
    bool canCreate(std::uint32_t op, std::int64_t revision, const HistoryVersion* row) const;

    void forward();
    void refreshKey(std::uint32_t keyId, std::uint32_t entry);
    std::int64_t leaseOf(const PossibleKey& key) const {
        return key.leaseId == PossibleKey::kUnknown ? 0 : m_table.lease(key.leaseId);
    }
    bool guardWasUsed(const KeyOp& compare) const;
    void decideBranch(std::uint32_t entry);
    void decideEffects(std::uint32_t entry);
    PossibleKey applyToKey(std::uint32_t& op, std::uint8_t outcome, BranchEffect& effect);
    void applyWrite(KeyOp& op, PossibleKey& key, BranchEffect& effect);

    void backward();
    std::uint32_t findWriter(const Sighting& seen);
    void requireRow(std::uint32_t op);
    void requireDeletion(std::uint32_t keyId);

    std::deque<WriteEntry>& m_entries;
    std::deque<KeyOp>& m_ops;
    const VersionTable& m_table;
    const std::deque<HistoryVersion>& m_versions;
    std::int64_t m_revision, m_compactRevision;
    ByKey m_writes, m_rows;
    PossibleKeys m_keys;                            // during forward(), of the keys that are used again
    std::vector<bool> m_isLastUse;                  // by operation
    std::vector<std::uint32_t> m_certainRevisions;  // up to each entry, during backward()
    std::uint32_t m_previousOldRevocation = 0, m_lastOldRevocation = UINT32_MAX;
    bool m_learned = false, m_contradiction = false;
};

}  // namespace raftarium::inspect
