// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/wal/wal_overview.h"

#include <algorithm>

namespace raftarium::inspect {

void WalOverview::add(const WalMark& mark) {
    const std::size_t record = m_entries.size();
    const bool entry = mark.kind == WalRecordKind::entry;
    if (entry) {
        if (m_runs.empty() || m_runs.back().term != mark.term ||
            m_runs.back().firstIndex + m_runs.back().count != mark.index)
            m_runs.push_back({m_entries.count(), 0, mark.index, mark.term});
        ++m_runs.back().count;
    }
    m_entries.append(entry);
    m_withoutHardStates.append(mark.kind != WalRecordKind::state || !mark.crcOk);
    if (!mark.crcOk) return;
    if (mark.kind == WalRecordKind::state) m_hardState = mark;
    if (mark.kind == WalRecordKind::snapshot && mark.index != 0) {
        m_snapshots.push_back({record, mark.index});
        if (m_firstIndex != 0 && mark.index >= m_firstIndex && termAt(mark.index) != mark.term)
            m_gaps.push_back({{mark.segment, mark.offset}, m_hardState.index, mark.index, mark.term});
    }
    if (!entry || mark.index == 0) return;
    if (m_terms.empty() || m_terms.back().value != mark.term) m_terms.push_back({record, mark.term});
    if (m_firstIndex == 0 || mark.index < m_firstIndex) m_firstIndex = mark.index;
    m_overwrites.add({mark.segment, mark.offset}, mark.index);
}

bool WalOverview::isOverwritten(const WalMark& mark) const {
    return mark.kind == WalRecordKind::entry && mark.crcOk &&
           m_overwrites.isOverwritten({mark.segment, mark.offset}, mark.index);
}

WalEvidence WalOverview::evidenceOf(const WalMark& mark) const {
    if (mark.kind != WalRecordKind::entry || !mark.crcOk) return {};
    // --force-new-cluster replaces entries with membership changes of the same term, which Raft never does.
    const auto isForcedOver = [&mark](const Run& before, const Run& after) {
        return !mark.confChange && before.term == mark.term && after.term == mark.term &&
               after.firstIndex <= mark.index && mark.index < before.firstIndex + before.count;
    };
    if (isOverwritten(mark))
        return {.isReplaced = true,
                .isWrittenAgain = termAt(mark.index) == mark.term &&
                                  std::ranges::adjacent_find(m_runs, isForcedOver) == m_runs.end()};
    const auto gap = std::ranges::upper_bound(m_gaps, WalOverwrites::Place{mark.segment, mark.offset}, {}, &Gap::place);
    if (gap == m_gaps.end()) return {.isCommitted = mark.index <= m_hardState.index};
    // A leader's entries of its own term stay in its log, so they are part of a snapshot that ends in that term.
    return {.isCommitted =
                mark.index <= gap->commit || (mark.term == gap->snapshotTerm && mark.index <= gap->snapshotIndex)};
}

bool WalOverview::isInSnapshot(std::uint64_t index) const {
    const auto covers = [index](const Gap& gap) { return index > gap.commit && index <= gap.snapshotIndex; };
    const std::uint64_t newestSnapshot = m_snapshots.empty() ? 0 : m_snapshots.back().value;
    return index < m_firstIndex || (m_firstIndex == 0 && index <= newestSnapshot) ||
           std::ranges::any_of(m_gaps, covers);
}

std::uint64_t WalOverview::termAt(std::uint64_t index) const {
    const Run* const run = index <= lastIndex() && !isInSnapshot(index) ? newestRunWith(index, 0) : nullptr;
    return run != nullptr ? run->term : 0;
}

std::optional<std::size_t> WalOverview::overwriterOf(std::size_t record, std::uint64_t index) const {
    const std::size_t entry = m_entries.countBefore(record);
    const auto run = std::ranges::find_if(
        m_runs, [&](const Run& each) { return each.firstEntry > entry && each.firstIndex <= index; });
    return run == m_runs.end() ? std::nullopt : std::optional(m_entries.recordAt(run->firstEntry));
}

const WalOverview::Run* WalOverview::newestRunWith(std::uint64_t index, std::uint64_t term) const {
    for (auto run = m_runs.rbegin(); run != m_runs.rend(); ++run)
        if (index >= run->firstIndex && index - run->firstIndex < run->count && (term == 0 || term == run->term))
            return &*run;
    return nullptr;
}

std::optional<std::size_t> WalOverview::recordOfEntry(std::uint64_t index, std::uint64_t term) const {
    const Run* const run = newestRunWith(index, term);
    if (run == nullptr) return std::nullopt;
    return m_entries.recordAt(run->firstEntry + static_cast<std::size_t>(index - run->firstIndex));
}

std::vector<std::pair<std::uint64_t, std::uint64_t>> WalOverview::skippedEntries() const {
    std::vector<std::pair<std::uint64_t, std::uint64_t>> skipped;
    for (std::size_t i = 1; i < m_runs.size(); ++i) {
        const std::uint64_t first = m_runs[i - 1].firstIndex + m_runs[i - 1].count, next = m_runs[i].firstIndex;
        if (first < next && std::ranges::count(m_gaps, next - 1, &Gap::snapshotIndex) > 0)
            skipped.emplace_back(first, next - 1);
    }
    return skipped;
}

}  // namespace raftarium::inspect
