// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/outcome_table.h"

#include <algorithm>

namespace raftarium::inspect {

void OutcomeTable::restart(std::uint64_t firstIndex, std::int64_t startRevision,
                           std::optional<base::Text> whyNoEarlier) {
    const std::lock_guard lock(m_mutex);
    m_coverage = {firstIndex, firstIndex - 1, startRevision, std::move(whyNoEarlier), {}};
    m_rows.clear();
    m_termStarts.clear();
    m_revokedKeys.clear();
}

void OutcomeTable::append(const EntryOutcome& outcome, std::uint64_t term) {
    const std::lock_guard lock(m_mutex);
    const auto error = static_cast<std::uint16_t>(std::ranges::find(m_errors, outcome.error) - m_errors.begin());
    if (error == m_errors.size()) m_errors.push_back(outcome.error);
    const auto spread =
        static_cast<std::uint32_t>(std::clamp<std::int64_t>(outcome.maxRevision - outcome.revision, 0, UINT32_MAX));
    m_rows.push_back({outcome.revision, spread > 0 ? spread : outcome.deletedKeys, error, outcome.branch,
                      outcome.changedKeys, outcome.mayChangeKeys, outcome.mayBeRejected, spread > 0});
    m_coverage.hasRevisions = outcome.hasRevisionLimit();
    if (outcome.mayChangeKeys || (outcome.changedKeys && spread > 0)) m_coverage.isExact = false;
    ++m_coverage.lastIndex;
    if (m_termStarts.empty() || m_termStarts.rbegin()->second != term) m_termStarts[m_coverage.lastIndex] = term;
}

void OutcomeTable::addRevokedKey(std::uint64_t index, std::string_view key) {
    const std::lock_guard lock(m_mutex);
    m_revokedKeys[index].emplace_back(key);
}

bool OutcomeTable::revokesKey(std::uint64_t index, std::string_view partOfKey) const {
    const std::lock_guard lock(m_mutex);
    const auto keys = m_revokedKeys.find(index);
    return keys != m_revokedKeys.end() && std::ranges::any_of(keys->second, [&](const std::string& key) {
               return key.find(partOfKey) != std::string::npos;
           });
}

void OutcomeTable::setMemberChange(const EntryOutcome& outcome, std::uint64_t term) {
    const std::lock_guard lock(m_mutex);
    m_memberChanges[{outcome.index, term}] = outcome;
}

void OutcomeTable::end(base::Text whyNoLater) {
    const std::lock_guard lock(m_mutex);
    m_coverage.whyNoLater = std::move(whyNoLater);
}

void OutcomeTable::setPositions(std::uint64_t consistentIndex, std::uint64_t commit) {
    const std::lock_guard lock(m_mutex);
    m_consistentIndex = consistentIndex;
    m_commit = commit;
}

OutcomeTable::Coverage OutcomeTable::coverage() const {
    const std::lock_guard lock(m_mutex);
    return m_coverage;
}

std::uint64_t OutcomeTable::termAt(std::uint64_t index) const {
    const std::lock_guard lock(m_mutex);
    return contains(index) ? std::prev(m_termStarts.upper_bound(index))->second : 0;
}

std::optional<EntryOutcome> OutcomeTable::outcome(std::uint64_t index) const {
    const std::lock_guard lock(m_mutex);
    if (!contains(index)) return std::nullopt;
    const Row& row = m_rows[index - m_coverage.firstIndex];
    EntryOutcome outcome{
        index, row.revision, row.changedKeys, row.branch, row.hasSpread ? 0 : row.count, m_errors[row.error]};
    outcome.mayChangeKeys = row.mayChangeKeys;
    outcome.mayBeRejected = row.mayBeRejected;
    if (const auto change = m_memberChanges.find({index, std::prev(m_termStarts.upper_bound(index))->second});
        change != m_memberChanges.end()) {
        outcome.error = change->second.error;
        outcome.mayBeRejected = change->second.mayBeRejected;
    }
    if (row.hasSpread) outcome.maxRevision = row.count == UINT32_MAX ? kNoRevisionLimit : row.revision + row.count;
    if (index > m_consistentIndex)
        outcome.origin = index <= m_commit ? ChangeOrigin::walCommitted : ChangeOrigin::walBeyondCommit;
    return outcome;
}

std::optional<WalEntry> OutcomeTable::entryOfRevision(std::int64_t revision) const {
    const std::lock_guard lock(m_mutex);
    const auto row = std::ranges::lower_bound(m_rows, revision, {}, &Row::revision);
    if (row == m_rows.end() || row->revision != revision || !row->changedKeys || row->hasSpread) return std::nullopt;
    const std::uint64_t index = m_coverage.firstIndex + static_cast<std::uint64_t>(row - m_rows.begin());
    return WalEntry{index, std::prev(m_termStarts.upper_bound(index))->second};
}

}  // namespace raftarium::inspect
