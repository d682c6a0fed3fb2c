// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/postmortem/logs/draw_aligned_logs.h"

#include "gui/kit/glyphs/entry_cell.h"
#include "gui/kit/theme/theme.h"
#include "gui/workspaces/postmortem/report/report_rows.h"

#include <QCoreApplication>

#include <algorithm>

namespace raftarium::gui {
namespace {

class AlignedLogsPainter {
    Q_DECLARE_TR_FUNCTIONS(AlignedLogsPainter)

public:
    AlignedLogsPainter(ShapeList& shapes, const inspect::PostMortemReport& report, const LogLayout& layout)
        : m_shapes(shapes), m_report(report), m_layout(layout) {}

    void draw(const LogCursor& cursor) {
        drawCommit();
        drawLogEnds();
        for (std::size_t row = 0; row < m_layout.members.size(); ++row) drawRow(row, row == cursor.row);
        drawIndexes(cursor.column);
        drawLegend();
        drawDatabaseBracket();
        if (cursor.row >= m_layout.members.size() || !isVisible(cursor.column)) return;
        const qreal margin = 2 * m_unit;
        m_shapes.roundFrame(m_layout.cell(cursor.row, cursor.column).adjusted(-margin, -margin, margin, margin),
                            5 * m_unit, (cursor.focused ? 2 : 1) * m_unit, m_color.text);
    }

private:
    bool isVisible(std::size_t column) const { return column >= m_layout.first && column < m_layout.end; }
    const inspect::MemberReport& memberAt(std::size_t row) const { return m_report.members[m_layout.members[row]]; }
    Lettering lettering(const QColor& color, bool fixed = false, int weight = QFont::Normal) const {
        return {.color = color, .pixels = Theme::instance()->smallSize(), .weight = weight, .fixed = fixed};
    }

    // Draws a label with the given point of its width (0 to 1) at `x`, unless an earlier label is in the way.
    bool label(const QString& text, qreal x, qreal anchor, qreal y, Lettering look) {
        const qreal width = logTextWidth(text, look.fixed) + 2;
        const qreal from = std::max<qreal>(0, std::min(x - anchor * width, m_layout.width - width));
        const QRectF box(from, y, width, m_layout.lineHeight);
        const QRectF needed = box.adjusted(-m_unit, 1, m_unit, -1);
        if (std::ranges::any_of(m_labels, [&](const QRectF& other) { return other.intersects(needed); })) return false;
        m_labels.push_back(box);
        look.isData = look.fixed;
        look.across = anchor == 0 ? Qt::AlignLeft : anchor == 1 ? Qt::AlignRight : Qt::AlignHCenter;
        m_shapes.text(box, text, look);
        return true;
    }

    void drawCommit() {
        const std::size_t column = m_layout.columnOf(m_report.commit);
        const std::size_t next = std::max(column + 1, m_layout.first);
        if (column < m_layout.columns.size() && next < m_layout.end) {
            const QPointF from(m_layout.x(next), m_layout.lineHeight), to(m_layout.x(m_layout.end), m_layout.bottom());
            m_shapes.roundRect({from, to}, 5 * m_unit, withAlpha(m_color.warning, 0.12F));
        }
        if (!isVisible(column)) return;
        const qreal x = m_layout.x(column + 1);
        m_shapes.line({x, 2 * m_unit}, {x, m_layout.bottom()}, 1.5 * m_unit, m_color.text);
        label(tr("last recorded commit"), x - 6 * m_unit, 1, 0, lettering(m_color.text, false, QFont::DemiBold));
        if (const QString disks = disksBeyondCommit();
            !disks.isEmpty() && x + logTextWidth(disks) < m_layout.width - 4 * m_unit)
            label(disks, x + 6 * m_unit, 0, 0, lettering(m_color.warning, false, QFont::DemiBold));
    }

    // Says how many disks have the newest log's entries beyond the commit, unless some disks cannot be read.
    QString disksBeyondCommit() const {
        const bool unreadable = std::ranges::any_of(m_report.members, [](const inspect::MemberReport& member) {
            return !member.excluded && member.walHealth >= inspect::WalHealth::damaged;
        });
        if (unreadable || !m_report.missingMembers.empty()) return {};
        const auto holders = [&](std::uint64_t index) {
            return std::ranges::count_if(m_report.members, [&](const inspect::MemberReport& member) {
                return !member.excluded && member.lastIndex >= index &&
                       (member.divergesAt == 0 || index < member.divergesAt);
            });
        };
        std::uint64_t last = 0;
        for (const inspect::TermReport& term : m_report.terms) last = std::max(last, term.entries.last);
        if (last <= m_report.commit) return {};
        const QString most = QString::number(holders(m_report.commit + 1)), fewest = QString::number(holders(last));
        return tr("%1 of %2 disks").arg(most == fewest ? most : fewest + u'–' + most).arg(m_layout.members.size());
    }

    void drawLogEnds() {
        for (std::size_t row = 0; row < m_layout.members.size(); ++row) {
            const std::uint64_t last = memberAt(row).lastIndex;
            const std::size_t column = m_layout.columnOf(last);
            if (!isVisible(column) || column + 1 == m_layout.columns.size()) continue;
            const qreal x = m_layout.x(column + 1);
            const bool labeled = label(logEndText(m_report, last), x - 6 * m_unit, 1, 0, lettering(m_color.dim));
            const QRectF cell = m_layout.cell(row, column);
            m_shapes.line({x, labeled ? 2 * m_unit : cell.top()}, {x, cell.bottom()}, 1.5 * m_unit, m_color.dim);
        }
    }

    void drawRow(std::size_t row, bool selected) {
        const inspect::MemberReport& member = memberAt(row);
        const QRectF first = m_layout.cell(row, m_layout.first);
        Lettering name = lettering(selected ? m_color.accent : m_color.text, false, QFont::DemiBold);
        name.across = Qt::AlignLeft;
        m_shapes.text({0, first.top(), m_layout.left - 8 * m_unit, first.height()},
                      shortMemberName(m_report, member.name), name);
        for (std::size_t column = m_layout.first; column < m_layout.end; ++column) {
            const inspect::IndexRange& entries = m_layout.columns[column];
            if (entries.size() > 1)
                drawFold(m_layout.cell(row, column), member, entries);
            else
                drawCell(m_layout.cell(row, column), member, entries.first);
        }
    }

    void drawFold(const QRectF& box, const inspect::MemberReport& member, const inspect::IndexRange& entries) {
        const int dots = std::max(3, static_cast<int>(box.width() / (8 * m_unit)));
        for (int dot = 0; dot < dots; ++dot) {
            const qreal share = (dot + 0.5) / dots;
            const std::uint64_t term =
                member.termAt(entries.first + static_cast<std::uint64_t>(share * static_cast<qreal>(entries.size())));
            m_shapes.disc({box.left() + share * box.width(), box.center().y()}, (term != 0 ? 1.7 : 1) * m_unit,
                          term != 0 ? m_color.termEdge(term) : m_color.strongLine);
        }
    }

    void drawCell(const QRectF& box, const inspect::MemberReport& member, std::uint64_t index) {
        EntryLook look{EntryState::onDisk, false, member.termAt(index)};
        if (look.term == 0)
            look.state = index > member.lastIndex ? EntryState::missing : EntryState::compacted;
        else if (index <= member.commit)
            look.state = EntryState::committed;
        const bool conflicts = look.term != 0 && member.divergesAt != 0 && index >= member.divergesAt;
        Lettering number = lettering(m_color.text, true);
        if (conflicts) {
            drawConflict(box, look.term);
            number.halo = m_color.panel;
        } else {
            drawEntry(m_shapes, look, box, m_color);
            if (isFilled(look.state)) number.color = m_color.termText(look.term);
        }
        if (index <= member.consistentIndex)
            drawDatabaseDot({box.center().x(), box.bottom() + 0.15 * m_layout.rowHeight});
        if (look.term != 0)
            m_shapes.text(box, QString::number(look.term), number);
        else if (look.state == EntryState::missing && member.walHealth >= inspect::WalHealth::damaged)
            m_shapes.text(box, QStringLiteral("?"), lettering(m_color.dim, true));
    }

    void drawConflict(const QRectF& box, std::uint64_t term) {
        const QRectF area = box.adjusted(1.5, 1.5, -1.5, -1.5);
        const qreal step = 6 * m_unit;
        for (int stroke = 1; stroke * step < area.width() + area.height(); ++stroke) {
            const qreal sum = stroke * step;
            const qreal from = std::max(0.0, sum - area.height()), to = std::min(area.width(), sum);
            m_shapes.line(area.topLeft() + QPointF(from, sum - from), area.topLeft() + QPointF(to, sum - to),
                          1.5 * m_unit, m_color.termEdge(term));
        }
        m_shapes.roundFrame(box, 0.16 * box.height(), 1.5 * m_unit, m_color.termEdge(term));
    }

    void drawDatabaseDot(QPointF center) { m_shapes.disc(center, 2 * m_unit, m_color.text); }

    // Long indexes do not all fit, so the important ones are placed first.
    void drawIndexes(std::size_t cursor) {
        const auto place = [&](std::size_t column, bool important) {
            if (!isVisible(column)) return;
            const inspect::IndexRange& entries = m_layout.columns[column];
            const bool fold = entries.size() > 1;
            const QColor color = entries.first > m_report.commit ? m_color.warning
                                 : important && !fold            ? m_color.text
                                                                 : m_color.dim;
            label(fold ? foldText(entries) : QString::number(entries.first),
                  (m_layout.x(column) + m_layout.x(column + 1)) / 2, 0.5, m_layout.lineHeight, lettering(color, !fold));
        };
        place(cursor, true);
        for (std::size_t column = m_layout.first; column < m_layout.end; ++column)
            if (m_layout.columns[column].size() > 1) place(column, false);
        for (const std::uint64_t index : {m_report.divergesAt, m_report.commit, m_report.consistentIndex})
            place(m_layout.columnOf(index), true);
        for (std::size_t row = 0; row < m_layout.members.size(); ++row)
            place(m_layout.columnOf(memberAt(row).lastIndex), true);
        for (std::size_t column = m_layout.first; column < m_layout.end; ++column) place(column, false);
    }

    qreal legendY() const { return m_layout.bottom() + (kLegendLines - 1) * m_layout.lineHeight; }

    void drawLegend() {
        const std::uint64_t term = memberAt(0).lastTerm;
        qreal x = 0;
        const auto add = [&](const QString& text, const auto& drawSample) {
            const QRectF box(x, legendY() + m_layout.lineHeight / 2 - 6 * m_unit, 17 * m_unit, 12 * m_unit);
            const qreal end = box.right() + 6 * m_unit + logTextWidth(text);
            if (end > m_layout.width) return;
            drawSample(box);
            label(text, box.right() + 6 * m_unit, 0, legendY(), lettering(m_color.dim));
            x = end + 10 * m_unit;
        };
        const auto entry = [&](EntryState state) {
            return [this, state, term](const QRectF& box) { drawEntry(m_shapes, {state, false, term}, box, m_color); };
        };
        add(tr("committed"), entry(EntryState::committed));
        add(tr("on disk, no commit recorded"), entry(EntryState::onDisk));
        add(tr("in the database"), [&](const QRectF& box) { drawDatabaseDot(box.center() + QPointF(4 * m_unit, 0)); });
        for (const inspect::MemberReport& member : m_report.members) {
            if (member.divergesAt == 0) continue;
            add(tr("conflicting"), [&](const QRectF& box) { drawConflict(box, member.termAt(member.divergesAt)); });
            break;
        }
        add(tr("missing"), entry(EntryState::missing));
    }

    void drawDatabaseBracket() {
        const std::size_t first = std::max(m_layout.columnOf(m_report.consistentIndex + 1), m_layout.first);
        if (first >= m_layout.end) return;
        const qreal from = m_layout.x(first) + 2 * m_unit, to = m_layout.x(m_layout.end) - 2 * m_unit;
        const QString text = tr("in no database file");
        if (!label(text, (from + to) / 2, 0.5, legendY(), lettering(m_color.dim)) &&
            !label(text, to, 1, legendY(), lettering(m_color.dim)))
            return;
        const qreal y = m_layout.bottom() + 5 * m_unit;
        const QPointF bracket[] = {{from, y - 4 * m_unit}, {from, y}, {to, y}, {to, y - 4 * m_unit}};
        m_shapes.polyline(bracket, 1, m_color.dim);
    }

    ShapeList& m_shapes;
    const inspect::PostMortemReport& m_report;
    const LogLayout& m_layout;
    const Palette& m_color = Theme::instance()->color();
    const qreal m_unit = Theme::instance()->u();
    std::vector<QRectF> m_labels;
};

}  // namespace

void drawAlignedLogs(ShapeList& shapes, const inspect::PostMortemReport& report, const LogLayout& layout,
                     const LogCursor& cursor) {
    if (!layout.columns.empty() && !layout.members.empty()) AlignedLogsPainter(shapes, report, layout).draw(cursor);
}

}  // namespace raftarium::gui
