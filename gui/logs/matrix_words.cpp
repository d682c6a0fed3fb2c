// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is written into the log matrix: indexes, terms, the entries of the column at hand, the leader's view. All of it
// is drawn with the shapes, since it moves or changes with each entry; only who stands in which row are texts of QML.
#include "cluster/base/coding.h"
#include "cluster/telemetry/operation_text.h"
#include "gui/glyphs/entry_cell.h"
#include "gui/glyphs/node_disc.h"
#include "gui/logs/matrix_item.h"
#include "gui/models/text/role_text.h"
#include "gui/theme/theme.h"

#include <QFontMetricsF>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

struct Writer {
    const MatrixFrame& frame;
    std::vector<MatrixText> out{};
    qreal body = Theme::instance()->bodySize(), small = Theme::instance()->smallSize();

    MatrixText& put(const QRectF& box, const QString& text, qreal pixels, const QColor& color) {
        out.push_back({box, text, color, pixels});
        return out.back();
    }
    bool inView(const MatrixColumn& column) const {
        return column.centre() > frame.layout.columns.left() && column.centre() < frame.layout.columns.right();
    }
    // The wide column has reached its width, so that a text fits.
    bool open(const MatrixColumn& column) const {
        return column.index == frame.atHand && column.width > frame.layout.wideWidth * 0.8;
    }
    qreal strongWidth(const QString& text) const {
        const Lettering look{.color = {}, .pixels = static_cast<int>(std::lround(small)), .weight = QFont::DemiBold};
        return std::ceil(QFontMetricsF(fontOf(look)).horizontalAdvance(text));
    }
    QString number(std::uint64_t value) const { return QString::number(value); }

    // Changes of members name them by their ids.
    QString named(QString text) const {
        for (const MatrixRow& row : frame.view.rows)
            text.replace(QString::fromStdString(base::hexId(row.id)), row.name);
        return text;
    }

    void header();
    void member(std::size_t place);
    void cells(std::size_t place);
    void content(const MatrixRow& row, const QRectF& cell, const EntryLook& look, const observe::LogEntry* entry);
    void conflict(std::size_t place);
    void progress(std::size_t place);
};

void Writer::header() {
    const MatrixLayout& layout = frame.layout;
    const Palette& palette = *frame.palette;
    const qreal line = layout.headerHeight / 2;
    const QString newest = number(frame.view.lastIndex);
    // Long numbers stand at every second or third column only.
    const qreal letters = body * 0.62 * static_cast<qreal>(newest.size()) + 6 * layout.unit;
    const auto every = static_cast<std::uint64_t>(std::max(1.0, std::ceil(letters / layout.pitch())));
    for (const MatrixColumn& column : frame.columns) {
        const bool atHand = column.index == frame.atHand;
        if (!inView(column) || (!atHand && column.index % every != 0)) continue;
        const qreal width = std::max(column.width, letters);
        MatrixText& text = put({column.centre() - width / 2, layout.header, width, line}, number(column.index), body,
                               atHand ? palette.text : palette.dim);
        text.align = Qt::AlignHCenter;
        text.fixed = true;
        text.strong = atHand;
    }
    const MatrixColumn* committed = frame.column(frame.view.commitIndex);
    if (committed && inView(*committed)) {
        const QString said = MatrixItem::tr("commit %1").arg(frame.view.commitIndex);
        const qreal width = strongWidth(said) + 12 * layout.unit;
        MatrixText& tag = put({committed->right() + layout.gap / 2 + 1.3 * layout.unit - width, layout.header + line,
                               width, line - 2 * layout.unit},
                              said, small, palette.stage);
        tag.align = Qt::AlignHCenter;
        tag.data = false;
        tag.strong = true;
        tag.back = palette.text;
    }
    if (layout.sides <= 0 || !frame.view.leader) return;
    const qreal left = layout.columns.right() + 30 * layout.unit, width = layout.sides - 22 * layout.unit;
    const QString leader = QString::fromStdString(frame.view.leader->name);
    put({left, layout.header, width, line}, MatrixItem::tr("%1's view").arg(leader), small, palette.dim).data = false;
    put({left, layout.header + line, width, line}, MatrixItem::tr("match → next"), small, palette.dim).data = false;
}

void Writer::member(std::size_t place) {
    const MatrixLayout& layout = frame.layout;
    const MatrixRow& row = frame.view.rows[place];
    const Palette& palette = *frame.palette;
    const qreal u = layout.unit, top = frame.rowTops[place];
    const bool down = isDown(row.node);
    const bool hollow = row.learner || !row.node || !row.node->known;
    const qreal disc = std::min(layout.rowHeight * 0.56, 44 * u);
    const QRectF inDisc(14 * u + layout.discs / 2 - disc / 2,
                        top + layout.cellTop + layout.cellHeight / 2 + 2 * u - disc / 2, disc, disc);
    const QString term = row.node ? MatrixItem::tr("term %1").arg(row.node->term) : QString();
    const QString state = !row.node                                            ? MatrixItem::tr("not known yet")
                          : isSilent(*row.node)                                ? MatrixItem::tr("log not visible")
                          : down                                               ? MatrixItem::tr("stopped")
                          : row.node->process == observe::ProcessState::paused ? MatrixItem::tr("paused")
                          : row.learner                                        ? MatrixItem::tr("non-voting")
                                                                               : term;
    const QString role = row.node ? roleTitle(row.learner ? observe::Role::learner : row.node->role) : QString();
    const bool nameBeside = down && layout.rolesShown;  // a cross has the disc
    MatrixText& name = put(inDisc, nameBeside ? QString() : row.name, std::min(body, disc * 0.46),
                           down || hollow ? palette.text : palette.termText(row.node->term));
    name.align = Qt::AlignHCenter;
    name.strong = true;
    name.spoken =
        row.node ? MatrixItem::tr("%1: %2, %3, last index %4, commit index %5")
                       .arg(row.name, role, state, number(row.node->log.lastIndex), number(row.node->log.commitIndex))
                 : MatrixItem::tr("%1: %2").arg(row.name, state);
    if (!layout.rolesShown) return;
    const qreal left = 14 * u + layout.discs + 4 * u, width = layout.names - left - 4 * u;
    const qreal line = std::min(body * 1.3, layout.rowHeight / 2 - u);
    const qreal middle = top + layout.cellTop + layout.cellHeight / 2 + 2 * u;
    const bool twoLines = line >= body;
    MatrixText& first = put({left, middle - (twoLines ? line : line / 2), width, line}, nameBeside ? row.name : role,
                            body, palette.text);
    first.data = nameBeside;
    first.strong = true;
    if (twoLines) put({left, middle, width, line}, state, std::min(body, line * 0.8), palette.dim).data = false;
}

void Writer::content(const MatrixRow& row, const QRectF& cell, const EntryLook& look, const observe::LogEntry* entry) {
    const Palette& palette = *frame.palette;
    const qreal u = frame.layout.unit;
    const bool filled = isFilled(look.state);
    if (look.state == EntryState::missing || look.state == EntryState::compacted) {
        const QString said =
            look.state == EntryState::compacted ? MatrixItem::tr("compacted") : MatrixItem::tr("not replicated yet");
        MatrixText& text = put(cell.adjusted(4 * u, 0, -4 * u, 0), said, body, palette.dim);
        text.align = Qt::AlignHCenter;
        text.data = false;
        if (look.state == EntryState::compacted) text.back = palette.stage;
        return;
    }
    const QRectF place = cell.adjusted(frame.layout.cellWidth * 0.62, 0, -7 * u, 0);
    const QString said =
        entry ? named(QString::fromStdString(summaryOf(*entry->operation))) : MatrixItem::tr("not reported");
    MatrixText& text = put(place, said, body, filled ? palette.termText(look.term) : palette.text);
    text.data = entry != nullptr;
    text.fixed = text.data;
    if (row.conflictFrom != 0 && entry && entry->index >= row.conflictFrom) text.back = palette.stage;
}

void Writer::cells(std::size_t place) {
    const MatrixRow& row = frame.view.rows[place];
    const MatrixColumn* wide = frame.column(frame.atHand);
    if (row.node && isSilent(*row.node)) return;
    const bool reads = row.node && wide && inView(*wide) && open(*wide);
    const ShownEntry shown = reads ? frame.cuts.shown(*row.node, wide->index) : ShownEntry{{}, 0};
    if (shown.strength >= 0.5F && (shown.look.state != EntryState::missing || frame.view.isWanted(wide->index)))
        content(row, frame.cell(place, *wide), shown.look, row.node->log.find(wide->index));
    if (!row.node) return;
    const Palette& palette = *frame.palette;
    const qreal pixels = std::min(Theme::instance()->titleSize() * 1.25, frame.layout.cellHeight * 0.5);
    for (const MatrixColumn& column : frame.columns) {
        const ShownEntry entry = inView(column) ? frame.cuts.shown(*row.node, column.index) : ShownEntry{{}, 0};
        if (entry.strength < 0.5F || entry.look.term == 0) continue;
        const EntryLook& look = entry.look;
        QRectF box = frame.cell(place, column);
        if (open(column)) box.setWidth(frame.layout.cellWidth * 0.66);
        MatrixText& text =
            put(box, number(look.term), pixels, isFilled(look.state) ? palette.termText(look.term) : palette.text);
        text.align = Qt::AlignHCenter;
        text.fixed = text.strong = true;
    }
}

void Writer::conflict(std::size_t place) {
    const MatrixRow& row = frame.view.rows[place];
    if (row.conflictFrom == 0) return;
    const MatrixLayout& layout = frame.layout;
    const std::uint64_t last = row.node->log.lastIndex;
    const QString said = row.conflictFrom == last
                             ? MatrixItem::tr("entry %1 conflicts and will be overwritten").arg(last)
                             : MatrixItem::tr("entries %1–%2 conflict and will be overwritten")
                                   .arg(number(row.conflictFrom), number(last));
    const qreal below = layout.cellTop + layout.cellHeight + layout.unit;
    if (layout.rowHeight - below < small * 1.1) return;
    const MatrixColumn* first = frame.column(row.conflictFrom);
    const qreal width = strongWidth(said) + 8 * layout.unit;
    const qreal wanted = (first ? first->left : layout.columns.left()) + 18 * layout.unit;
    const qreal left = std::max(layout.columns.left(), std::min(wanted, layout.columns.right() + layout.gap - width));
    MatrixText& text =
        put({left, frame.rowTops[place] + below, width, layout.rowHeight - below}, said, small, frame.palette->danger);
    text.data = false;
    text.strong = true;
    text.back = frame.palette->stage;
}

void Writer::progress(std::size_t place) {
    const MatrixRow& row = frame.view.rows[place];
    const MatrixLayout& layout = frame.layout;
    const Palette& palette = *frame.palette;
    if (layout.sides <= 0 || !frame.view.leader) return;
    const qreal left = layout.columns.right() + 30 * layout.unit, width = layout.sides - 22 * layout.unit;
    const qreal line = std::min(body * 1.3, layout.rowHeight / 2 - layout.unit);
    const qreal middle = frame.rowTops[place] + layout.cellTop + layout.cellHeight / 2 + 2 * layout.unit;
    if (!row.progress) {
        const bool leads = row.node == frame.view.leader;
        put({left, middle - line / 2, width, line}, leads ? MatrixItem::tr("its own log") : QString(), small,
            palette.dim)
            .data = false;
        return;
    }
    const observe::Progress& seen = *row.progress;
    QString state;
    if (seen.state == observe::ProgressState::snapshot)
        state = MatrixItem::tr("receiving snapshot");
    else if (seen.state == observe::ProgressState::probe)
        state = MatrixItem::tr("probing");
    else if (seen.next > seen.match + 2)
        state = MatrixItem::tr("in flight %1–%2").arg(QString::number(seen.match + 1), QString::number(seen.next - 1));
    else if (seen.next > seen.match + 1)
        state = MatrixItem::tr("in flight %1").arg(seen.next - 1);
    if (line < body) state.clear();  // the row is too low for two lines
    const qreal first = state.isEmpty() ? middle - line / 2 : middle - line;
    MatrixText& numbers =
        put({left, first, width, line}, QStringLiteral("%1 → %2").arg(seen.match).arg(seen.next), body, palette.text);
    numbers.fixed = numbers.strong = true;
    if (state.isEmpty()) return;
    put({left, middle, width, line}, state, std::min(small + 1, line * 0.8), palette.dim).data = false;
}

}  // namespace

std::vector<MatrixText> membersOf(const MatrixFrame& frame) {
    Writer writer{frame};
    for (std::size_t place = 0; place < frame.view.rows.size(); ++place) writer.member(place);
    return std::move(writer.out);
}

void writeMatrix(ShapeList& shapes, const MatrixFrame& frame) {
    Writer writer{frame};
    writer.header();
    for (std::size_t place = 0; place < frame.view.rows.size(); ++place) {
        writer.cells(place);
        writer.conflict(place);
        writer.progress(place);
    }
    const qreal u = frame.layout.unit;
    for (const MatrixText& text : writer.out) {
        const LetteredText lettered{text.box,
                                    text.text,
                                    {.color = text.color,
                                     .pixels = static_cast<int>(std::lround(text.pixels)),
                                     .weight = text.strong ? QFont::DemiBold : QFont::Normal,
                                     .fixed = text.fixed,
                                     .across = text.align,
                                     .isData = text.data}};
        if (text.back.alpha() > 0) {
            const QRectF letters = fitted(lettered).letters.adjusted(0, -u, 6 * u, u);
            const bool whole = text.align == Qt::AlignHCenter;
            shapes.roundRect(whole ? QRectF(text.box.x(), letters.y(), text.box.width(), letters.height()) : letters,
                             4 * u, text.back);
        }
        shapes.text(lettered.box, lettered.text, lettered.look);
    }
}

}  // namespace raftarium::gui
