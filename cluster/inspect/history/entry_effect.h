// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// EntryEffect lists the keys that one log entry created, changed or deleted, with their values before and after.
#pragma once

#include "cluster/inspect/history/comparison_result.h"
#include "cluster/inspect/history/read_history.h"
#include "cluster/inspect/wal/wal_request.h"

namespace raftarium::inspect {

struct KeyEffect {
    // A written key may be new. A compared key is one that a failed transaction tested, and `before` is what it found.
    enum class Kind : std::uint8_t { created, changed, deleted, written, compared };

    std::string key;
    Kind kind = Kind::written;
    std::optional<std::string> before{}, after{};  // nothing if there was no value, or if it is unknown
    std::int64_t leaseBefore = 0, leaseAfter = 0;  // both are 0 unless the lease afterward is known
    std::int64_t revision = 0;                     // of the write, or of the compared value; 0 if it is unknown
    bool isCertain = true;                         // otherwise the write may not have happened, even if it commits
    std::optional<ComparisonResult> comparison{};
};

class EntryEffect {
public:
    EntryEffect() = default;
    // The history must come from the same log as the outcome. This takes time in proportion to the history.
    EntryEffect(SharedHistory history, const EntryOutcome& outcome, const RequestKeys& request = {});

    std::size_t size() const { return m_versions.size() + m_compared.size(); }
    std::size_t writes() const { return m_versions.size(); }
    base::Result<KeyEffect> at(std::size_t position) const;  // the writes in key order, and then the comparisons
    bool isComplete() const { return m_isComplete; }         // otherwise the entry may have changed more keys

private:
    bool isCertain(const HistoryVersion& version) const;
    StoreHistory::KeyState stateBefore(std::size_t version) const;
    void addComparisons(const RequestKeys& request, std::int64_t revision);
    base::Status readValue(const HistoryVersion* version, std::optional<std::string>& value) const;

    SharedHistory m_history;
    std::vector<std::size_t> m_versions;  // positions among all versions
    std::vector<ComparisonResult> m_compared;
    bool m_isComplete = false, m_isExact = false;
};

}  // namespace raftarium::inspect
