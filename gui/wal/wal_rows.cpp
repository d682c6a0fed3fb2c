// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/wal/wal_rows.h"

#include "cluster/base/check.h"

#include <algorithm>

namespace raftarium::gui {

using inspect::WalMark;
using inspect::WalRecordKind;

int WalRows::rowCount() const {
    return m_stretches.empty() ? 0 : m_stretches.back().firstRow + m_stretches.back().rows();
}

WalRows::Row WalRows::at(int row) const {
    RAFTARIUM_CHECK(row >= 0 && row < rowCount());
    const auto after = std::upper_bound(m_stretches.begin(), m_stretches.end(), row,
                                        [](int one, const Stretch& stretch) { return one < stretch.firstRow; });
    const Stretch& stretch = *(after - 1);
    if (stretch.folded) return {stretch.records, true};
    return {{stretch.records.first + static_cast<std::size_t>(row - stretch.firstRow), 1}, false};
}

std::size_t WalRows::placeOf(std::size_t record) const {
    RAFTARIUM_CHECK(record < m_records);
    const auto after =
        std::upper_bound(m_stretches.begin(), m_stretches.end(), record,
                         [](std::size_t one, const Stretch& stretch) { return one < stretch.records.first; });
    return static_cast<std::size_t>(after - m_stretches.begin()) - 1;
}

int WalRows::rowOf(std::size_t record) const {
    const Stretch& stretch = m_stretches[placeOf(record)];
    return stretch.folded ? stretch.firstRow : stretch.firstRow + static_cast<int>(record - stretch.records.first);
}

void WalRows::count(std::size_t from) {
    for (std::size_t i = from; i < m_stretches.size(); ++i)
        m_stretches[i].firstRow = i == 0 ? 0 : m_stretches[i - 1].firstRow + m_stretches[i - 1].rows();
}

bool WalRows::isQuiet(const WalMark& mark) {
    const bool sameTerm = mark.term == m_term;
    const bool sameVote = mark.vote == m_vote;
    if (mark.kind == WalRecordKind::entry || mark.kind == WalRecordKind::state) m_term = mark.term;
    if (mark.kind == WalRecordKind::state) m_vote = mark.vote;
    if (!mark.crcOk || !sameTerm) return false;
    return mark.kind == WalRecordKind::entry ? !mark.confChange : mark.kind == WalRecordKind::state && sameVote;
}

void WalRows::append(std::span<const WalMark> marks) {
    if (marks.empty()) return;
    for (const WalMark& mark : marks) {
        const std::size_t record = m_records++;
        if (isQuiet(mark)) continue;
        if (record > m_runBegin) m_ready.push_back({m_runBegin, record - m_runBegin});
        m_runBegin = record + 1;
    }
    if (m_stretches.empty() || m_stretches.back().folded)
        m_stretches.push_back({{m_records - marks.size(), 0}, false, rowCount()});
    m_stretches.back().records.count += marks.size();
}

std::optional<WalRows::Range> WalRows::nextFold() {
    while (!m_ready.empty()) {
        const Range run = m_ready.front();
        m_ready.pop_front();
        // A part of it may be folded already, or was, and is shown again.
        const std::size_t first = std::max(run.first + kAtEdge, m_folded);
        const std::size_t end = run.first + run.count - std::min(run.count, kAtEdge);
        m_folded = std::max(m_folded, run.first + run.count);
        if (end >= first + kFoldLeast || (end > first && first > run.first + kAtEdge)) return Range{first, end - first};
    }
    const std::size_t first = std::max(m_runBegin + kAtEdge, m_folded);
    if (m_records < first + kFoldLeast + kNewest) return std::nullopt;
    m_folded = m_records - kNewest;
    return Range{first, m_folded - first};
}

bool WalRows::joinsRowBefore(const Range& range) const {
    const std::size_t place = placeOf(range.first);
    return m_stretches[place].records.first == range.first && place > 0 && m_stretches[place - 1].folded;
}

void WalRows::addFolded(const Range& range) {
    const std::size_t place = placeOf(range.first);
    const Stretch whole = m_stretches[place];
    const std::size_t before = range.first - whole.records.first, behind = whole.records.count - before;
    RAFTARIUM_CHECK(!whole.folded && range.count <= behind);
    if (joinsRowBefore(range)) {
        m_stretches[place - 1].records.count += range.count;
        return;
    }
    std::vector<Stretch> parts{{range, true, 0}, {{range.first, behind}, false, 0}};
    if (before > 0) parts.insert(parts.begin(), {{whole.records.first, before}, false, 0});
    const auto at = m_stretches.erase(m_stretches.begin() + static_cast<std::ptrdiff_t>(place));
    m_stretches.insert(at, parts.begin(), parts.end());
    count(place);
}

void WalRows::dropOwn(const Range& range) {
    const std::size_t place = placeOf(range.first);
    Stretch& own = m_stretches[place];
    RAFTARIUM_CHECK(!own.folded && own.records.first == range.first && own.records.count >= range.count);
    own.records = {range.first + range.count, own.records.count - range.count};
    if (own.records.count == 0) m_stretches.erase(m_stretches.begin() + static_cast<std::ptrdiff_t>(place));
    count(place);
}

std::size_t WalRows::placeOfFolded(int row) const {
    const auto folded = std::find_if(m_stretches.begin(), m_stretches.end(), [row](const Stretch& stretch) {
        return stretch.folded && stretch.firstRow == row;
    });
    RAFTARIUM_CHECK(folded != m_stretches.end());
    return static_cast<std::size_t>(folded - m_stretches.begin());
}

void WalRows::addOwn(int row) {
    const std::size_t place = placeOfFolded(row);
    const Range records = m_stretches[place].records;
    m_stretches.insert(m_stretches.begin() + static_cast<std::ptrdiff_t>(place) + 1, {records, false, 0});
    count(place);
}

void WalRows::dropFolded(int row) {
    std::size_t place = placeOfFolded(row);
    m_stretches.erase(m_stretches.begin() + static_cast<std::ptrdiff_t>(place));
    // One stretch with what stands beside it.
    const auto joinNext = [this](std::size_t first) {
        if (first + 1 >= m_stretches.size() || m_stretches[first].folded || m_stretches[first + 1].folded) return;
        m_stretches[first].records.count += m_stretches[first + 1].records.count;
        m_stretches.erase(m_stretches.begin() + static_cast<std::ptrdiff_t>(first) + 1);
    };
    joinNext(place);
    if (place > 0) joinNext(--place);
    count(place);
}

}  // namespace raftarium::gui
