// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/table/log_columns.h"

#include "cluster/common/base/check.h"
#include "cluster/observe/placeholder_write.h"
#include "gui/kit/canvas/short_names.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/views/table/log_text.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace raftarium::gui {
namespace log_columns {
namespace {

using Index = std::uint64_t;

// These are multiples of the text size.
struct Spacing {
    qreal cellPadding, gap, foldWidth, snapshotWidth, maxNamedValue, maxNotes, maxChances;
};
// The planner takes the first one in which all key indexes fit. A snapshot's width is without its number.
constexpr Spacing kSpacings[] = {{0.6, 0.2, 1.2, 8.2, 14, 11, 16}, {0.5, 0.12, 0.8, 8.2, 14, 8, 10.4},
                                 {0.45, 0.1, 0.6, 8.2, 7, 4, 6.2}, {0.3, 0.06, 0.4, 8.2, 5, 0, 6.2},
                                 {0.3, 0.06, 0.4, 1.5, 4, 0, 6.2}, {0.25, 0.06, 0.4, 1.5, 4, 0, 1.6}};
constexpr std::size_t kRoomySpacings = 2;  // the others show no neighbors
constexpr qreal kMaxWriteWidth = 10, kMaxLabelWidth = 12;
constexpr Index kMaxReach = 64;  // from a key index to a neighbor

class Planner {
public:
    Planner(const std::vector<const LogRows*>& runs, const TableLayout& layout, const ColumnRequest& request)
        : m_runs(runs), m_layout(layout), m_request(request) {
        for (const LogRows* run : runs) {
            m_first = std::min(m_first, run->firstIndex);
            m_last = std::max(m_last, run->lastIndex);
            for (const observe::NodeState& node : run->nodes)
                if (node.has(observe::Facet::log)) addLog(node.log);
        }
        while (request.startsAtFirstWrite && m_startupEnd < std::min(m_last, kMaxReach) && !isWrite(m_startupEnd + 1))
            ++m_startupEnd;
        findKeyIndexes();
    }

    LogColumns plan() {
        const auto fitsWith = [this](const Spacing& spacing, bool withNeighbors) {
            m_spacing = spacing;
            return showKeyIndexes() && (!withNeighbors || showAll(neighbors()));
        };
        std::size_t level = 0;
        if (!fitsWith(kSpacings[0], true) && fitsWith(kSpacings[1], true)) level = 1;
        const auto fitsValuesWith = [&](const Spacing& spacing) {
            return fitsWith(spacing, false) && showNewestValues();
        };
        if (m_request.prefersValues && !fitsValuesWith(kSpacings[0]) && fitsValuesWith(kSpacings[1])) level = 1;
        while (level < std::size(kSpacings) && !fitsWith(kSpacings[level], false)) ++level;
        const Cells keyCells = m_cells;
        if (level < kRoomySpacings)
            showNeighbors();
        else
            unfoldSingleEntries();
        const Index min = std::min(std::max(m_first, m_startupEnd + 1), m_last);
        Index max = m_last;
        while (max > min && m_cells.contains(max - 1)) --max;
        const Index position = std::clamp(m_request.scroll.value_or(max), min, max);
        if (position < max) {
            m_cells = keyCells;
            // The scrolled entries get their values only once there are enough of them.
            constexpr Index kMinScrolled = 10;
            Index end = position;
            while (end <= m_last && end < position + kMinScrolled && show(end, false)) ++end;
            for (Index index = position; index <= m_last; ++index)
                if (!show(index, true)) break;
        }
        LogColumns result{widened(columns()),
                          m_keys,
                          m_startupEnd,
                          gap(),
                          {static_cast<double>(min), static_cast<double>(max), static_cast<double>(position),
                           static_cast<double>(m_last - max + 1)}};
        result.isCramped = level >= kRoomySpacings;
        result.hasAllKeyIndexes = level < std::size(kSpacings);
        if (!result.all.empty())
            result.scroll.pitch = result.all.back().right() / static_cast<qreal>(result.all.size());
        return result;
    }

private:
    using Cells = std::map<Index, LogColumn>;

    void addLog(const observe::LogView& log) {
        m_logs.push_back(&log);
        m_startupEnd = std::max(m_startupEnd, lastBootstrapIndex(log));
        if (log.firstIndex > 1 && (m_snapshot == 0 || log.firstIndex <= m_snapshot)) m_snapshot = log.firstIndex - 1;
    }

    void findKeyIndexes() {
        const auto add = [this](Index index) {
            if (index > 0 && index <= m_last && std::ranges::count(m_keys, index) == 0) m_keys.push_back(index);
        };
        std::ranges::for_each(m_request.named, add);
        if (std::ranges::any_of(m_keys, [this](Index index) { return index <= m_startupEnd; })) m_startupEnd = 0;
        std::ranges::for_each(m_request.marked, add);
        const Index hidden = m_request.startsAtFirstWrite ? m_startupEnd : 0;
        for (const observe::LogView* log : m_logs)
            if (log->lastIndex > hidden) add(log->lastIndex);
        // The edge of the startup fold shows the commit index as well as a cell would.
        for (const LogRows* run : m_runs)
            if (run->commitIndex > hidden && run->commitIndex != m_startupEnd) add(run->commitIndex);
        std::vector<Index> divergences;
        for (std::size_t a = 0; a < m_logs.size(); ++a)
            for (std::size_t b = 0; b < a; ++b) divergences.push_back(divergenceOf(*m_logs[a], *m_logs[b]));
        std::ranges::sort(divergences);
        std::ranges::for_each(divergences, add);
    }

    bool showKeyIndexes() {
        m_cells.clear();
        // They are added together, because a missing neighbor costs a fold.
        for (const Index index : m_keys)
            m_cells[index] = cellAt(index, !m_request.named.empty() && index == m_request.named.front());
        const bool allFit = fits();
        for (auto key = m_keys.rbegin(); key != m_keys.rend() && !fits(); ++key) m_cells.erase(*key);
        for (const Index index : m_request.named)
            if (m_cells.contains(index)) show(index, true);
        return allFit;
    }

    bool hasEntryOf(Index index, bool (*isOfKind)(observe::OperationKind)) const {
        return std::ranges::any_of(m_logs, [&](const observe::LogView* log) {
            const observe::LogEntry* const entry = log->find(index);
            return entry != nullptr && !observe::isPlaceholder(*entry) && isOfKind(entry->operation->kind);
        });
    }

    // Returns the other indexes that are worth a cell, the nearest to a key index first.
    std::vector<Index> neighbors() const {
        const bool unfoldsStartup =
            std::ranges::any_of(m_request.named, [this](Index index) { return hasEntryOf(index, isStartupOperation); });
        std::vector<Index> found;
        for (Index reach = 1; reach <= kMaxReach && found.size() < kMaxReach; ++reach)
            for (const Index key : m_keys)
                for (const Index index : {key - std::min(key, reach), key + reach}) {
                    if (index <= m_startupEnd || index < m_first || index > m_last || m_cells.contains(index)) continue;
                    if ((unfoldsStartup || !isRestart(index)) && std::ranges::count(found, index) == 0)
                        found.push_back(index);
                }
        return found;
    }

    bool isRestart(Index index) const {
        return hasEntryOf(index, isStartupOperation) &&
               !hasEntryOf(index, [](auto kind) { return !isStartupOperation(kind); });
    }

    bool isWrite(Index index) const {
        return hasEntryOf(index, [](auto kind) { return changesKeys(kind); });
    }

    bool showAll(const std::vector<Index>& indexes) {
        if (static_cast<qreal>(indexes.size()) * m_layout.text > room()) return false;
        const Cells before = m_cells;
        for (const Index index : indexes) m_cells[index] = cellAt(index, false);
        if (fits()) return true;
        m_cells = before;
        return false;
    }

    bool isRoutine(Index index) const {
        return isRestart(index) || !hasEntryOf(index, [](auto kind) { return kind != observe::OperationKind::noop; });
    }

    // Returns whether the newest writes fit.
    bool showNewestValues() {
        constexpr int kCount = 2;
        if (m_last > m_startupEnd && hasEntryOf(m_last, [](auto kind) { return isMemberChange(kind); }))
            show(m_last, true);
        int shown = 0;
        bool allFit = true;
        for (Index index = m_last; index > m_startupEnd && m_last - index < kMaxReach && shown < kCount; --index)
            if (isWrite(index)) {
                const bool fitsWhole = show(index, true);
                if (!fitsWhole && shown == 0) showShortened(index);
                allFit = fitsWhole && allFit;
                if (++shown == 1 && !isRoutine(m_last)) show(m_last, true);
            }
        if (shown == 0 && m_last > m_startupEnd && !isRoutine(m_last)) show(m_last, true);
        return allFit;
    }

    // The beginning of the newest write says more than the whole of an older one.
    void showShortened(Index index) {
        constexpr int kMinWidth = 6;
        while (--m_maxWriteWidth >= kMinWidth && !show(index, true)) {
        }
        m_maxWriteWidth = kMaxWriteWidth;
    }

    void showNeighbors() {
        if (m_request.prefersValues) showNewestValues();
        // A block cannot end inside a fold.
        for (const observe::LogView* log : m_logs)
            if (log->firstIndex > m_snapshot + 1) show(log->firstIndex - 1, false);
        // Next to a lesson's values, a long row of bare terms would look like more values.
        constexpr std::size_t kMaxBareTerms = 2;
        const bool hasValues =
            m_request.prefersValues && !m_layout.isFullSize && std::ranges::any_of(m_cells, [this](const auto& cell) {
                return cell.second.showsValues && isWrite(cell.first);
            });
        if (const std::vector<Index> wanted = neighbors();
            (hasValues && wanted.size() > kMaxBareTerms) || !showAll(wanted)) {
            // A wide table of full size scrolls, so it prefers values to more terms.
            const bool prefersValues =
                m_request.prefersValues || (m_layout.isFullSize && room() > 30 * m_layout.smallText);
            if (prefersValues)
                showValues();
            else if (m_request.named.empty() && isWrite(m_last))
                show(m_last, true);
            for (const Index index : wanted)
                if (!show(index, prefersValues)) break;
        }
        unfoldSingleEntries();
        showValues();
    }

    void unfoldSingleEntries() {
        for (const LogColumn& column : columns())
            if (column.isFolded && column.indexes.first == column.indexes.last) show(column.indexes.first, false);
    }

    // Values are added from the newest entry back, and those of a node's restart come last.
    void showValues() {
        Index newestWrite = 0;
        for (const auto& [index, cell] : m_cells)
            if (isWrite(index)) newestWrite = index;
        for (const Index index : m_request.favored)
            if (m_cells.contains(index)) show(index, true);
        if (newestWrite != 0) show(newestWrite, true);
        for (const bool restarts : {false, true}) {
            if (restarts && m_request.prefersValues && !m_layout.isFullSize) return;
            for (auto cell = m_cells.rbegin(); cell != m_cells.rend() && cell->first > m_startupEnd; ++cell)
                if (isRestart(cell->first) == restarts && !show(cell->first, true)) return;
        }
    }

    // Returns false, and changes nothing, if the cell does not fit.
    bool show(Index index, bool withValue) {
        const auto [cell, isNew] = m_cells.try_emplace(index);
        if (!isNew && (!withValue || cell->second.showsValues)) return true;
        const LogColumn before = std::exchange(cell->second, cellAt(index, withValue));
        if (fits()) return true;
        if (isNew)
            m_cells.erase(cell);
        else
            cell->second = before;
        return false;
    }

    LogColumn cellAt(Index index, bool withValue) const {
        const qreal em = m_layout.text;
        const bool isNamed = std::ranges::count(m_request.named, index) > 0;
        const qreal maxValue = (isNamed          ? m_spacing.maxNamedValue
                                : isWrite(index) ? m_maxWriteWidth
                                                 : kMaxLabelWidth) *
                               em;
        LogColumn cell{.indexes = {index, index},
                       .showsValues = withValue && (m_request.values || (isNamed && m_layout.isFullSize)),
                       .width = (0.65 + m_spacing.cellPadding) * em};
        cell.showsPlaceholders = isNamed && std::ranges::all_of(m_logs, [index](const observe::LogView* log) {
                                     return log->find(index) == nullptr || observe::isPlaceholder(*log->find(index));
                                 });
        bool hasValue = isNamed;
        for (const LogRows* run : m_runs) {
            std::uint64_t measuredTerm = 0;
            for (const observe::NodeState& node : run->nodes) {
                const observe::LogEntry* const entry = node.log.find(index);
                if (entry == nullptr || std::exchange(measuredTerm, entry->term) == entry->term) continue;
                const Lettering look = m_layout.cellLettering();
                cell.width =
                    std::max(cell.width, textWidth(cellTermText(entry->term), look) + m_spacing.cellPadding * em);
                if (!cell.showsValues || (observe::isPlaceholder(*entry) && !cell.showsPlaceholders)) continue;
                hasValue = true;
                const qreal minValue =
                    m_layout.hasTwoLines() ? textWidth(termLine(entry->term), m_layout.noteLettering({})) : 0;
                const qreal value = std::max(minValue, std::min(textWidth(entryLabel(*run, *entry), look), maxValue));
                cell.width =
                    std::max(cell.width, value + (isNamed && m_layout.hasTwoLines() ? em : 0) +
                                             m_layout.termPrefixWidth(entry->term) + 2 * m_layout.cellPadding());
            }
        }
        cell.showsValues = cell.showsValues && hasValue;
        cell.width = std::ceil(cell.width);
        return cell;
    }

    qreal gap() const { return std::round(m_spacing.gap * m_layout.text); }
    qreal room() const {
        const qreal notes =
            std::min(m_layout.notesWidth,
                     (m_request.showsChances ? m_spacing.maxChances : m_spacing.maxNotes) * m_layout.smallText);
        // The button must not hide the indexes of the neighbors.
        const QRectF button = m_layout.chancesButton();
        const bool isRoomy = m_spacing.maxNotes >= kSpacings[kRoomySpacings - 1].maxNotes;
        const qreal reserved =
            m_layout.hasButton && isRoomy && button.intersects(m_layout.header()) ? button.width() : 0;
        return m_layout.width - m_layout.namesWidth - std::max(notes, reserved);
    }
    bool fits() const { return m_last == 0 || columns().back().right() <= room(); }

    void lineUp(std::vector<LogColumn>& all) const {
        for (std::size_t i = 1; i < all.size(); ++i) all[i].left = all[i - 1].right() + gap();
    }

    std::vector<LogColumn> columns() const {
        std::vector<LogColumn> all;
        Index next = 1;
        const auto foldUpTo = [&](Index last) {
            for (const Index end : {std::min(m_snapshot, m_startupEnd), std::max(m_snapshot, m_startupEnd), last})
                if (end >= next && end <= last && (end == last || end == m_snapshot || isEdge(end)))
                    all.push_back({.indexes = {std::exchange(next, end + 1), end},
                                   .isFolded = true,
                                   .width = std::ceil(m_spacing.foldWidth * m_layout.text)});
        };
        for (const auto& [index, cell] : m_cells) {
            foldUpTo(index - 1);
            all.push_back(cell);
            next = index + 1;
        }
        foldUpTo(m_last);
        if (m_snapshot != 0 && !all.empty()) {
            // The shortest snapshot's block must hold its text.
            qreal missing = (m_spacing.snapshotWidth + 0.65 * static_cast<qreal>(std::to_string(m_last).size())) *
                                m_layout.smallText +
                            gap();
            for (const LogColumn& column : all)
                if (column.indexes.last <= m_snapshot) missing -= column.width + gap();
            all.front().width += std::max(0.0, std::ceil(missing));
        }
        lineUp(all);
        return all;
    }

    bool isEdge(Index index) const { return std::ranges::count(m_runs, index, &LogRows::commitIndex) > 0; }

    // Spare room makes the columns square, and as wide as their indexes.
    std::vector<LogColumn> widened(std::vector<LogColumn> all) const {
        const auto wish = [this](const LogColumn& column) {
            const qreal heading = textWidth(rangeText(column.indexes), m_layout.noteLettering({}));
            return std::max(0.0, std::max(m_layout.cellHeight, heading) - column.width);
        };
        qreal wishes = 0;
        for (const LogColumn& column : all) wishes += wish(column);
        if (wishes == 0) return all;
        const qreal share = std::clamp((room() - all.back().right()) / wishes, 0.0, 1.0);
        for (LogColumn& column : all) column.width += std::floor(share * wish(column));
        lineUp(all);
        return all;
    }

    const std::vector<const LogRows*>& m_runs;
    const TableLayout& m_layout;
    const ColumnRequest& m_request;
    std::vector<const observe::LogView*> m_logs;
    Index m_first = ~Index{0}, m_last = 0, m_startupEnd = 0;
    Index m_snapshot = 0;  // the last index of the shortest snapshot
    std::vector<Index> m_keys;
    Spacing m_spacing = kSpacings[0];
    qreal m_maxWriteWidth = kMaxWriteWidth;
    Cells m_cells;
};

}  // namespace
}  // namespace log_columns

const LogColumn* LogColumns::at(std::uint64_t index) const {
    const auto found =
        std::ranges::find_if(all, [index](const LogColumn& column) { return column.indexes.contains(index); });
    return found == all.end() ? nullptr : &*found;
}

LogColumns planColumns(const std::vector<const LogRows*>& runs, TableLayout& layout, const ColumnRequest& request) {
    LogColumns columns = log_columns::Planner(runs, layout, request).plan();
    while ((columns.isCramped && layout.text > layout.smallText) ||
           (!columns.hasAllKeyIndexes && layout.text > kLeastLetters)) {
        layout.text = std::min(layout.smallText, layout.text - 1);
        columns = log_columns::Planner(runs, layout, request).plan();
    }
    std::uint64_t next = 1;
    for (const LogColumn& column : columns.all) {
        RAFTARIUM_CHECK(column.indexes.first == next && (column.isFolded || column.indexes.last == next));
        next = column.indexes.last + 1;
    }
    for (const LogRows* run : runs) RAFTARIUM_CHECK(run->lastIndex < next);
    return columns;
}

}  // namespace raftarium::gui
