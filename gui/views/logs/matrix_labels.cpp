// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws the labels of the log matrix: indexes, terms, node names, the wide column's entries and the leader's
// progress for each follower.
#include "gui/kit/canvas/short_names.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/glyphs/entry_cell.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/views/logs/matrix_frame.h"
#include "gui/views/logs/matrix_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

// The cells of a node that is down are too faint for their term's text color.
QColor cellInk(const MatrixRow& row, const EntryLook& look, const Palette& palette) {
    return isFilled(look.state) && !isDown(row.node) ? palette.termText(look.term) : palette.text;
}

struct MatrixLabel {
    QRectF box;
    QString text;
    Lettering look;
    QColor back = Qt::transparent;
    bool struck = false;
};

struct MatrixLabeler {
    const MatrixFrame& frame;
    std::vector<MatrixLabel> out{};
    std::vector<std::pair<QRectF, QColor>> dividers{};  // between a cell's term and its write
    qreal body = frame.layout.metrics.body, small = frame.layout.metrics.small;

    MatrixLabel& put(const QRectF& box, const QString& text, qreal pixels, const QColor& color) {
        const int size = static_cast<int>(std::lround(std::max(pixels, frame.layout.metrics.minText)));
        out.push_back({box, text, {.color = color, .pixels = size, .across = Qt::AlignLeft}});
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
        return textWidth(text, look);
    }
    QString number(std::uint64_t value) const { return QString::number(value); }

    void header();
    void member(std::size_t place);
    void cells(std::size_t place);
    void content(const MatrixRow& row, const QRectF& cell, const EntryLook& look, const observe::LogEntry* entry);
    bool write(const MatrixRow& row, const QRectF& cell, std::uint64_t index, const EntryLook& look);
    void fold(const QRectF& cell, const EntryLook& look);
    void conflict(std::size_t place);
    void progress(std::size_t place);
};

void MatrixLabeler::header() {
    const MatrixLayout& layout = frame.layout;
    const Palette& palette = *frame.palette;
    const qreal line = layout.headerHeight / 2;
    const QString newest = number(frame.view.lastIndex);
    // Long numbers stand at every second or third column only.
    const qreal letters = body * 0.62 * static_cast<qreal>(newest.size()) + 6 * layout.unit;
    const auto every = static_cast<std::uint64_t>(std::max(1.0, std::ceil(letters / layout.pitch())));
    const MatrixColumn* selected = frame.column(frame.atHand);
    for (const MatrixColumn& column : frame.columns) {
        const bool atHand = column.index == frame.atHand;
        const bool crowded = selected && std::abs(column.centre() - selected->centre()) < letters;
        if (!inView(column) || (!atHand && (crowded || column.index % every != 0))) continue;
        const qreal width = std::max(column.width, letters);
        MatrixLabel& text =
            put({column.centre() - width / 2, layout.header, width, line},
                (column.index == frame.view.foldedIndex ? QStringLiteral("1–") : QString()) + number(column.index),
                body, atHand ? palette.text : palette.dim);
        text.look.across = Qt::AlignHCenter;
        text.look.fixed = true;
        text.look.weight = atHand ? QFont::DemiBold : QFont::Normal;
    }
    const MatrixColumn* committed = frame.column(frame.view.commitIndex);
    if (committed && inView(*committed)) {
        const QString said =
            QCoreApplication::translate("raftarium::gui::MatrixItem", "commit %1").arg(frame.view.commitIndex);
        const qreal width = strongWidth(said) + 12 * layout.unit;
        MatrixLabel& tag = put({committed->right() + layout.gap / 2 + 1.3 * layout.unit - width, layout.header + line,
                                width, line - 2 * layout.unit},
                               said, small, palette.stage);
        tag.look.across = Qt::AlignHCenter;
        tag.look.isData = false;
        tag.look.weight = QFont::DemiBold;
        tag.back = palette.text;
    }
    if (layout.sides <= 0 || !hasFacet(frame.view.leader, observe::Facet::progress)) return;
    const qreal left = layout.columns.right() + 30 * layout.unit, width = layout.sides - 22 * layout.unit;
    const QString leader = QString::fromStdString(frame.view.leader->name);
    put({left, layout.header, width, line},
        QCoreApplication::translate("raftarium::gui::MatrixItem", "%1's view").arg(leader), small, palette.dim)
        .look.isData = false;
    put({left, layout.header + line, width, line},
        QCoreApplication::translate("raftarium::gui::MatrixItem", "match → next"), small, palette.dim)
        .look.isData = false;
}

void MatrixLabeler::member(std::size_t place) {
    const MatrixLayout& layout = frame.layout;
    const MatrixRow& row = frame.view.rows[place];
    const Palette& palette = *frame.palette;
    const qreal u = layout.unit, middle = frame.rowMiddle(place);
    const bool down = isDown(row.node);
    const bool hollow = row.learner || !isCurrent(row.node);
    const qreal disc = std::min(layout.rowHeight * 0.56, 44 * u);
    const QRectF inDisc(14 * u + layout.discs / 2 - disc / 2, middle - disc / 2, disc, disc);
    const bool longName = row.name.size() > 3 && strongWidth(row.name) > disc;
    const bool nameBeside = (down || longName) && layout.rolesShown;  // a stopped node's disc has a cross
    MatrixLabel& name =
        put(longName ? inDisc.adjusted(-8 * u, 0, 8 * u, 0) : inDisc, nameBeside ? QString() : row.shortName,
            std::min(body, disc * 0.46), down || hollow ? palette.text : palette.termText(row.node->term));
    name.look.across = Qt::AlignHCenter;
    name.look.weight = QFont::DemiBold;
    if (!layout.rolesShown) return;
    const qreal left = 14 * u + layout.discs + 4 * u, width = layout.names - left - 4 * u;
    const qreal line = std::min(body * 1.3, layout.rowHeight / 2 - u);
    const bool twoLines = line >= body;
    MatrixLabel& first = put({left, middle - (twoLines ? line : line / 2), width, line},
                             nameBeside ? row.shortName : rowRoleText(row), body, palette.text);
    first.look.isData = nameBeside;
    first.look.weight = QFont::DemiBold;
    if (!twoLines) return;
    MatrixLabel& second = put({left, middle, width, line}, rowStateText(row), std::min(body, line * 0.8), palette.dim);
    second.look.isData = false;
    if (down || !isCurrent(row.node)) return;
    const QString marked = second.text + QStringLiteral(" · etcd");
    if (nameBeside)
        second.text = rowRoleText(row);
    else if (runsEtcd(row.node) && textWidth(marked, second.look) <= width)
        second.text = marked;
}

// Shortens "put x = 5" to "x = 5", and any summary by whole words.
QString fittingSummary(std::string summary, const Lettering& look, qreal width) {
    const auto fits = [&](const std::string& text) { return textWidth(QString::fromStdString(text), look) <= width; };
    if (!fits(summary) && summary.starts_with("put ") && fits(summary.substr(4))) summary.erase(0, 4);
    if (fits(summary)) return QString::fromStdString(summary);
    // Part of a value must not look like the whole value.
    const auto marked = [&summary] { return summary.find(" = ") == std::string::npos ? summary : summary + "…"; };
    while (!summary.empty() && (!fits(marked()) || summary.back() == '=')) {
        const std::size_t space = summary.rfind(' ');
        summary.erase(space == std::string::npos ? 0 : space);
    }
    return summary.empty() ? QStringLiteral("…") : QString::fromStdString(marked());
}

void MatrixLabeler::content(const MatrixRow& row, const QRectF& cell, const EntryLook& look,
                            const observe::LogEntry* entry) {
    const Palette& palette = *frame.palette;
    const qreal u = frame.layout.unit;
    if (look.state == EntryState::missing || look.state == EntryState::compacted) {
        const QString said = look.state == EntryState::compacted
                                 ? QCoreApplication::translate("raftarium::gui::MatrixItem", "trimmed")
                                 : QCoreApplication::translate("raftarium::gui::MatrixItem", "not replicated yet");
        MatrixLabel& text = put(cell.adjusted(4 * u, 0, -4 * u, 0), said, body, palette.dim);
        if (look.state == EntryState::missing && textWidth(said, text.look) > text.box.width())
            text.text = QCoreApplication::translate("raftarium::gui::MatrixItem", "missing");
        text.look.across = Qt::AlignHCenter;
        text.look.isData = false;
        if (look.state == EntryState::compacted) text.back = palette.stage;
        return;
    }
    QRectF place = cell.adjusted(frame.layout.termWidth * (frame.layout.metrics.compact ? 0.8 : 0.62), 0, -7 * u, 0);
    if (const observe::LogEntry* replaced = frame.replacedEntry(row)) {
        const QString old = entryLabel(frame.view, *replaced);
        const qreal width = std::min(strongWidth(old) + 8 * u, 0.62 * place.width());
        MatrixLabel& tag = put({place.right() - width, place.top(), width, place.height()}, old, small, palette.danger);
        tag.look.across = Qt::AlignHCenter;
        tag.look.weight = QFont::DemiBold;
        tag.look.shrinks = tag.struck = true;
        tag.back = palette.stage;
        place.setRight(place.right() - width);
    }
    const QString said = entry ? entrySummary(frame.view, *entry)
                               : QCoreApplication::translate("raftarium::gui::MatrixItem", "not reported");
    MatrixLabel& text = put(place, said, body, cellInk(row, look, palette));
    text.look.isData = entry != nullptr;
    text.look.fixed = text.look.isData;
    if (entry) text.text = fittingSummary(said.toStdString(), text.look, place.width());
    if (row.conflictFrom != 0 && entry && entry->index >= row.conflictFrom) text.back = palette.stage;
}

// Labels a narrow cell with its write, and with its term below or before it. Returns false if the write does not fit.
bool MatrixLabeler::write(const MatrixRow& row, const QRectF& cell, std::uint64_t index, const EntryLook& look) {
    const observe::LogEntry* entry = row.node->log.find(index);
    if (frame.layout.metrics.labelWidth == 0 || !entry || entry->term != look.term) return false;
    Lettering style{
        .color = cellInk(row, look, *frame.palette), .pixels = static_cast<int>(small), .weight = QFont::DemiBold};
    const qreal width = std::max(cell.width() - 0.8 * small, small), line = 1.2 * small;
    const bool isFolded = frame.layout.metrics.calm && isStartupOperation(entry->operation->kind);
    const std::string summary = isFolded ? "…" : entryLabel(frame.view, *entry).toStdString();
    QString label = fittingSummary(summary, style, width);
    if (label == QStringLiteral("…")) {
        if (!frame.layout.metrics.calm) return false;
        if (!isFolded) label = elidedLabel(summary, style, width);
    }
    const QString term = QCoreApplication::translate("raftarium::gui::MatrixItem", "term %1").arg(look.term);
    const bool twoLines = cell.height() >= 2.1 * line && strongWidth(term) <= width;
    const QColor back =
        row.conflictFrom != 0 && index >= row.conflictFrom ? frame.palette->stage : QColor(Qt::transparent);
    QRectF box = centeredRect(cell.center(), width, line);
    const qreal prefix = termPrefixWidth(frame.layout.metrics, look.term);
    if (!twoLines && !isFolded && (frame.layout.metrics.calm || strongWidth(label) + prefix <= width)) {
        const QRectF place(box.left(), box.top(), prefix - 0.4 * small, line);
        out.push_back({place, cellTermText(look.term), {.color = style.color, .pixels = static_cast<int>(body)}, back});
        dividers.push_back(
            {{place.right() + 0.15 * small, cell.top() + 0.2 * cell.height(), 1.2, 0.6 * cell.height()}, style.color});
        box.setLeft(box.left() + prefix);
        if (strongWidth(label) > box.width()) label = fittingSummary(summary, style, box.width());
        if (label == QStringLiteral("…")) label = elidedLabel(summary, style, box.width());
    }
    out.push_back({box.translated(0, twoLines ? -line / 2 : 0), label, style, back});
    style.weight = QFont::Normal;
    style.isData = false;
    if (twoLines) out.push_back({box.translated(0, line / 2), term, style, back});
    return true;
}

void MatrixLabeler::fold(const QRectF& cell, const EntryLook& look) {
    const QString name = QCoreApplication::translate("LogsView", "startup");
    const bool isOnColor = isFilled(look.state) && !frame.isFaint(frame.view.foldedIndex, look);
    const Lettering style{.color = isOnColor ? frame.palette->termText(look.term) : frame.palette->text,
                          .pixels = static_cast<int>(std::lround(std::min(small, body))),
                          .isData = false};
    out.push_back({cell, textWidth(name, style) < cell.width() ? name : QStringLiteral("…"), style});
}

void MatrixLabeler::cells(std::size_t place) {
    const MatrixRow& row = frame.view.rows[place];
    const MatrixColumn* wide = frame.column(frame.atHand);
    if (!hasFacet(row.node, observe::Facet::log)) return;
    const bool reads = wide && inView(*wide) && open(*wide) && wide->index != frame.view.foldedIndex;
    const ShownEntry shown = reads ? frame.cuts.shown(*row.node, wide->index) : ShownEntry{{}, 0};
    if (reads && shown.strength >= 0.5F &&
        (shown.look.state != EntryState::missing || frame.view.isWanted(wide->index)))
        content(row, frame.cell(place, *wide), shown.look, row.node->log.find(wide->index));
    const Palette& palette = *frame.palette;
    const qreal pixels = std::min(frame.layout.metrics.title * 1.25, frame.layout.cellHeight * 0.5);
    for (const MatrixColumn& column : frame.columns) {
        const ShownEntry entry = inView(column) ? frame.cuts.shown(*row.node, column.index) : ShownEntry{{}, 0};
        if (entry.strength < 0.5F || entry.look.term == 0) continue;
        const EntryLook& look = entry.look;
        QRectF box = frame.cell(place, column);
        if (column.index == frame.view.foldedIndex) {
            fold(box, look);
            continue;
        }
        if (!open(column) && write(row, box, column.index, look)) continue;
        if (open(column)) box.setWidth(frame.layout.termWidth * 0.66);
        MatrixLabel& text = put(box, cellTermText(look.term), pixels, cellInk(row, look, palette));
        text.look.across = Qt::AlignHCenter;
        text.look.fixed = true;
        text.look.weight = QFont::DemiBold;
        text.look.shrinks = true;
    }
}

void MatrixLabeler::conflict(std::size_t place) {
    const MatrixRow& row = frame.view.rows[place];
    if (row.conflictFrom == 0) return;
    const MatrixLayout& layout = frame.layout;
    const std::uint64_t last = row.node->log.lastIndex;
    const QString said =
        row.conflictFrom == last
            ? QCoreApplication::translate("raftarium::gui::MatrixItem", "entry %1 conflicts with the leader’s log")
                  .arg(last)
            : QCoreApplication::translate("raftarium::gui::MatrixItem", "entries %1–%2 conflict with the leader’s log")
                  .arg(number(row.conflictFrom), number(last));
    const qreal below = layout.cellTop + layout.cellHeight + layout.unit;
    if (layout.rowHeight - below < small * 1.1) return;
    const MatrixColumn* first = frame.column(row.conflictFrom);
    const qreal width = strongWidth(said) + 8 * layout.unit;
    const qreal wanted = (first ? first->left : layout.columns.left()) + 18 * layout.unit;
    // On a phone the label is wider than the columns, so it starts under the node's disc.
    const qreal minLeft = std::min(layout.columns.left(), layout.width - width);
    const qreal left = std::max(minLeft, std::min(wanted, layout.columns.right() + layout.gap - width));
    MatrixLabel& text =
        put({left, frame.rowTops[place] + below, width, layout.rowHeight - below}, said, small, frame.palette->danger);
    text.look.isData = false;
    text.look.weight = QFont::DemiBold;
    text.back = frame.palette->stage;
}

void MatrixLabeler::progress(std::size_t place) {
    const MatrixRow& row = frame.view.rows[place];
    const MatrixLayout& layout = frame.layout;
    const Palette& palette = *frame.palette;
    if (layout.sides <= 0 || !hasFacet(frame.view.leader, observe::Facet::progress)) return;
    const qreal left = layout.columns.right() + 30 * layout.unit, width = layout.sides - 22 * layout.unit;
    const qreal line = std::min(body * 1.3, layout.rowHeight / 2 - layout.unit);
    const qreal middle = frame.rowMiddle(place);
    if (!row.progress) {
        const bool leads = row.node == frame.view.leader;
        put({left, middle - line / 2, width, line},
            leads ? QCoreApplication::translate("raftarium::gui::MatrixItem", "its own log") : QString(), small,
            palette.dim)
            .look.isData = false;
        return;
    }
    const observe::Progress& seen = *row.progress;
    QString state;
    if (seen.state == observe::ProgressState::snapshot)
        state = QCoreApplication::translate("raftarium::gui::MatrixItem", "receiving snapshot");
    else if (seen.state == observe::ProgressState::probe)
        state = QCoreApplication::translate("raftarium::gui::MatrixItem", "probing");
    else if (seen.next > seen.match + 2)
        state = QCoreApplication::translate("raftarium::gui::MatrixItem", "in flight %1–%2")
                    .arg(QString::number(seen.match + 1), QString::number(seen.next - 1));
    else if (seen.next > seen.match + 1)
        state = QCoreApplication::translate("raftarium::gui::MatrixItem", "in flight %1").arg(seen.next - 1);
    if (line < body) state = {};  // the row is too low for two lines
    const qreal first = state.isEmpty() ? middle - line / 2 : middle - line;
    MatrixLabel& numbers =
        put({left, first, width, line}, QStringLiteral("%1 → %2").arg(seen.match).arg(seen.next), body, palette.text);
    numbers.look.fixed = true;
    numbers.look.weight = QFont::DemiBold;
    if (state.isEmpty()) return;
    put({left, middle, width, line}, state, std::min(small + 1, line * 0.8), palette.dim).look.isData = false;
}

QRectF backgroundOf(const MatrixLabel& label, qreal unit) {
    const qreal height = 1.25 * label.look.pixels + 2 * unit;
    const qreal width = label.look.across == Qt::AlignHCenter
                            ? label.box.width()
                            : std::min(textWidth(label.text, label.look), label.box.width()) + 6 * unit;
    return {label.box.left(), label.box.center().y() - height / 2, width, height};
}

void drawLabelList(ShapeList& shapes, const MatrixLabeler& labeler) {
    for (const MatrixLabel& label : labeler.out) {
        if (label.back.alpha() > 0)
            shapes.roundRect(backgroundOf(label, labeler.frame.layout.unit), 4 * labeler.frame.layout.unit, label.back);
        if (const QRectF& box = label.box; label.struck)
            shapes.line({box.left(), box.center().y()}, {box.right(), box.center().y()},
                        1.4 * labeler.frame.layout.unit, label.look.color);
        shapes.text(label.box, label.text, label.look);
    }
    for (const auto& [rect, color] : labeler.dividers) shapes.rect(rect, withAlpha(color, 0.5F));
}

}  // namespace

void drawMatrixLabels(ShapeList& shapes, const MatrixFrame& frame) {
    MatrixLabeler labeler{frame};
    labeler.header();
    for (std::size_t place = 0; place < frame.view.rows.size(); ++place) {
        labeler.member(place);
        labeler.cells(place);
        labeler.conflict(place);
        labeler.progress(place);
    }
    drawLabelList(shapes, labeler);
}

void drawMatrixEntryLabels(ShapeList& shapes, const MatrixFrame& frame) {
    MatrixLabeler labeler{frame};
    for (std::size_t place = 0; place < frame.view.rows.size(); ++place) labeler.cells(place);
    drawLabelList(shapes, labeler);
}

}  // namespace raftarium::gui
