// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/store/store_cells.h"
#include "gui/views/store/store_parts.h"
#include "gui/views/store/store_text.h"

#include <array>
#include <map>

namespace raftarium::gui::storeview {
namespace {

qreal gridTop(const Layout& layout) { return layout.chart.top() + kHeaderHeight * layout.em; }

qreal boundaryPosition(const Canvas& canvas, const Scene& scene, const Layout& layout) {
    const observe::CompactionProgress& compaction = scene.model.compaction;
    const qreal from = layout.leftOf(std::min(compaction.previous, scene.compacted));
    return mix(from, layout.leftOf(scene.compacted), eased(canvas.animate(compaction.scheduledNs, 600)));
}

const Column* columnRead(const Scene& scene, const Layout& layout) {
    if (!scene.read) return nullptr;
    const Column& column = layout.columnOf(revisionRead(*scene.read));
    return column.first == revisionRead(*scene.read) ? &column : nullptr;
}

void drawColumns(const Canvas& canvas, const Scene& scene, const Layout& layout) {
    const Palette& palette = canvas.palette;
    const qreal em = canvas.em, top = gridTop(layout), bottom = layout.chart.bottom();
    for (const Column& column : layout.columns) {
        const QRectF number(column.left, top - 1.7 * em, column.width, 1.7 * em);
        const bool isRead = &column == columnRead(scene, layout);
        const QColor readColor = isRead && isRejected(*scene.read) ? palette.danger : palette.accent;
        if (isRead) canvas.shapes.rect({number.topLeft(), QPointF(number.right(), bottom)}, withAlpha(readColor, 0.2F));
        if (column.isFolded())
            for (int stripe = 1; (stripe + 0.5) * 0.6 * em < column.width; ++stripe)
                canvas.shapes.rect({column.left + stripe * 0.6 * em - 0.1 * em, top, 0.2 * em, bottom - top},
                                   palette.sunken);
        if (column.first > 1)
            canvas.shapes.rect({column.left - 0.5, number.top() + 0.2 * em, 1, bottom - number.top() - 0.2 * em},
                               palette.line);
        const bool isCurrent = column.last == scene.revision;
        const QColor ink = isRead                                               ? readColor
                           : column.isFolded() || column.last < scene.compacted ? palette.dim
                                                                                : palette.text;
        canvas.text(number.adjusted(0.1 * em, 0, -0.1 * em, 0), {columnText(column), QStringLiteral("…")},
                    canvas.data(ink, 1.2, isRead || isCurrent ? QFont::Bold : QFont::Normal));
        HitArea area{.rect = number,
                     .fold = column.fold,
                     .tooltip = QCoreApplication::translate("StoreView", "Revision %1").arg(column.first)};
        if (column.isFolded())
            area.tooltip =
                QCoreApplication::translate("StoreView", "Show more of revisions %1").arg(columnText(column));
        if (column.first == 1 && !column.isFolded())
            area.tooltip = QCoreApplication::translate("StoreView", "Revision 1 is the empty store");
        canvas.addHitArea(std::move(area));
    }
    canvas.shapes.line({layout.chart.left(), top}, {layout.chart.right(), top}, 0.07 * em, palette.strongLine);
}

// Places the tags above the columns in order of importance, and leaves out any that would overlap or that would leave
// no room for the axis title.
class HeaderTags {
public:
    HeaderTags(const Canvas& canvas, const Layout& layout) : m_canvas(canvas), m_area(layout.chart) {}

    void add(qreal center, const QString& text, const Lettering& look, const QColor& fill, const QColor& edge) {
        const qreal em = m_canvas.em, width = tagSize(text, look).width();
        if (width > m_area.width()) return;
        QRectF rect(std::clamp(center - width / 2, m_area.left(), m_area.right() - width), m_area.top(), width,
                    1.6 * em);
        // A tag may move aside as long as it stays over its column.
        for (const QRectF& other : m_placed)
            if (other.intersects(rect))
                rect.moveLeft(center < other.center().x() ? other.left() - width - 0.2 * em : other.right() + 0.2 * em);
        const auto overlaps = [&rect](const QRectF& other) { return other.intersects(rect); };
        if (center < rect.left() || center > rect.right() || rect.left() < m_area.left() - 1 ||
            rect.right() > m_area.right() + 1 || std::any_of(m_placed.begin(), m_placed.end(), overlaps))
            return;
        m_placed.push_back(rect);
        if (m_placed.size() > 1 && titleArea().isEmpty())
            m_placed.pop_back();
        else
            drawTag(m_canvas.shapes, rect, text, look, {fill, edge, 0.08 * em, 0.3 * em});
    }
    void addTitle() const { m_canvas.text(titleArea(), {m_title}, titleLook(1.25)); }

private:
    Lettering titleLook(qreal scale) const {
        return leftAligned(m_canvas.label(m_canvas.palette.text, scale, QFont::Bold));
    }
    // Returns the leftmost gap between the tags that is wide enough, or an empty rectangle.
    QRectF titleArea() const {
        Lettering smallest = titleLook(1);
        smallest.pixels = minTextPixels(m_canvas.input);
        const qreal gap = 0.3 * m_canvas.em, needed = textWidth(m_title, smallest) + 1;
        std::vector<QRectF> tags = m_placed;
        std::sort(tags.begin(), tags.end(), [](const QRectF& a, const QRectF& b) { return a.left() < b.left(); });
        QRectF rect(m_area.left(), m_area.top(), 0, 1.6 * m_canvas.em);
        for (const QRectF& tag : tags) {
            rect.setRight(tag.left() - gap);
            if (rect.width() >= needed) return rect;
            rect.setLeft(tag.right() + gap);
        }
        rect.setRight(m_area.right());
        return rect.width() >= needed ? rect : QRectF();
    }

    const QString m_title = QCoreApplication::translate("StoreView", "Revision");
    const Canvas& m_canvas;
    QRectF m_area;
    std::vector<QRectF> m_placed;
};

void drawHeader(const Canvas& canvas, const Scene& scene, const Layout& layout) {
    const Palette& palette = canvas.palette;
    HeaderTags tags(canvas, layout);
    if (scene.compacted > 0) {
        const qreal x = boundaryPosition(canvas, scene, layout), top = gridTop(layout);
        const QColor color = canvas.accents("compaction") ? palette.accent : palette.text;
        drawHatching(canvas.shapes, {QPointF(layout.chart.left(), top), QPointF(x, layout.chart.bottom())},
                     0.8 * canvas.em, withAlpha(palette.strongLine, 0.45F));
        canvas.shapes.line({x, layout.chart.top() + 1.6 * canvas.em}, {x, layout.chart.bottom()}, 0.16 * canvas.em,
                           color);
        const bool finished = scene.model.compaction.finished >= scene.compacted;
        tags.add(x,
                 (finished ? QCoreApplication::translate("StoreView", "compacted at %1")
                  : scene.node.storage.holds.compaction
                      ? QCoreApplication::translate("StoreView", "compacting at %1 (stalled)")
                      : QCoreApplication::translate("StoreView", "compacting at %1"))
                     .arg(scene.compacted),
                 canvas.label(palette.stage, 1, QFont::Bold), color, color);
    }
    if (const Column* column = columnRead(scene, layout); column && scene.read->requestedRevision > 0) {
        const QColor color = isRejected(*scene.read) ? palette.danger : palette.accent;
        tags.add(column->left + column->width / 2, QStringLiteral("--rev=%1").arg(column->first),
                 canvas.code(palette.onAccent), color, color);
    }
    const Column& current = layout.columns.back();
    tags.add(current.left + current.width / 2, QCoreApplication::translate("StoreView", "current"),
             canvas.label(palette.text, 1, QFont::Bold), palette.stage, palette.text);
    tags.addTitle();
}

QRectF cellRect(const Layout& layout, std::size_t row, const Cell& cell) {
    const qreal inset = 0.14 * layout.em;
    const qreal left = layout.leftOf(cell.first) + inset;
    return {left, layout.rowTop(row), layout.leftOf(cell.last + 1) - inset - left, layout.cellHeight};
}

bool isInsideFold(const Layout& layout, const Cell& cell) {
    const Column& column = layout.columnOf(cell.first);
    return cell.row && column.isFolded() && cell.last <= column.last;
}

// Empty space means that the key did not exist, so versions that begin and end inside a folded column get a marker.
// Returns the markers' areas.
std::vector<QRectF> drawFoldedVersions(const Canvas& canvas, const Layout& layout, std::size_t row) {
    std::map<const Column*, int> counts;
    for (const Cell& cell : layout.rows.keys[row].cells)
        if (isInsideFold(layout, cell)) ++counts[&layout.columnOf(cell.first)];
    std::vector<QRectF> markers;
    for (const auto& [column, count] : counts) {
        const qreal em = canvas.em;
        const QRectF rect(column->left + 0.14 * em, layout.rowTop(row), column->width - 0.28 * em, layout.cellHeight);
        drawBox(canvas.shapes, rect, {canvas.palette.selection, canvas.palette.accent, 0.08 * em, 0.3 * em, true});
        canvas.text(rect, {QStringLiteral("+%1").arg(count), QStringLiteral("+")},
                    canvas.data(canvas.palette.text, 1, QFont::Bold));
        canvas.addHitArea(
            {.rect = rect,
             .fold = column->fold,
             .tooltip = QCoreApplication::translate("StoreView", "Hidden changes to this key: %1. Click to show more.")
                            .arg(count)});
        markers.push_back(rect.adjusted(-0.28 * em, 0, 0.28 * em, 0));
    }
    return markers;
}

QRectF besideMarkers(QRectF cell, const std::vector<QRectF>& markers) {
    for (const QRectF& marker : markers) {
        if (cell.width() <= 0 || !marker.intersects(cell)) continue;
        if (cell.left() < marker.left())
            cell.setRight(marker.left());
        else
            cell.setLeft(marker.right());
    }
    return cell;
}

// Joins the cells of each revision that has several changes.
void drawTransactionLinks(const Canvas& canvas, const Scene& scene, const Layout& layout) {
    const qreal em = canvas.em;
    const QColor color = canvas.accents("transactions") ? canvas.palette.accent : canvas.palette.text;
    std::map<std::int64_t, std::vector<std::size_t>> rowsByRevision;
    for (std::size_t row = 0; row < layout.rows.keys.size(); ++row)
        for (const Cell& cell : layout.rows.keys[row].cells)
            if (cell.row && !layout.columnOf(cell.first).isFolded()) rowsByRevision[cell.first].push_back(row);
    for (const auto& [revision, rows] : rowsByRevision)
        for (std::size_t i = 1; i < rows.size(); ++i) {
            const qreal x = layout.leftOf(revision) + 0.9 * em;
            // The link passes behind the rows in between.
            for (std::size_t row = rows[i - 1] + 1; row <= rows[i]; ++row)
                canvas.shapes.line({x, layout.rowTop(row) - layout.rowGap}, {x, layout.rowTop(row)}, 0.2 * em, color);
            canvas.shapes.disc({x, layout.rowTop(rows[i - 1]) + layout.cellHeight}, 0.22 * em, color);
            canvas.shapes.disc({x, layout.rowTop(rows[i])}, 0.22 * em, color);
            if (i > 1 || !layout.spacious || scene.layers.generations) continue;
            const auto next = std::find_if(rowsByRevision.upper_bound(revision), rowsByRevision.end(),
                                           [](const auto& each) { return each.second.size() > 1; });
            const qreal right = next == rowsByRevision.end() ? layout.chart.right() : layout.leftOf(next->first);
            canvas.text(
                {QPointF(x + 0.5 * em, layout.rowTop(rows[i]) - layout.rowGap), QPointF(right, layout.rowTop(rows[i]))},
                {QCoreApplication::translate("StoreView", "one transaction")},
                leftAligned(canvas.label(color, 1, QFont::Bold)));
        }
}

void drawGeneration(const Canvas& canvas, const QRectF& area, const QString& text, bool ended, qreal linkX) {
    const bool accented = canvas.accents("generations");
    const QColor color = accented ? canvas.palette.accent : canvas.palette.dim;
    const qreal em = canvas.em, y = area.center().y(), width = (accented ? 0.12 : 0.06) * em;
    // The label keeps to the wider side of a transaction's link.
    QRectF box = area.adjusted(0.5 * em, 0, -0.3 * em, 0);
    if (linkX > box.center().x())
        box.setRight(linkX - 0.3 * em);
    else if (linkX > box.left())
        box.setLeft(linkX + 0.3 * em);
    const qreal half = canvas.text(box, {text}, canvas.label(color, 1, accented ? QFont::Bold : QFont::Normal)) / 2;
    const qreal gap = half > 0 ? half + 0.2 * em : 0;
    canvas.shapes.polyline(
        std::array{QPointF(area.left(), y - 0.5 * em), QPointF(area.left(), y), QPointF(box.center().x() - gap, y)},
        width, color);
    canvas.shapes.line({box.center().x() + gap, y}, {area.right(), y}, width, color);
    if (ended) canvas.shapes.line({area.right(), y}, {area.right(), y - 0.5 * em}, width, color);
}

// A generation runs from a key's creation to its tombstone. Generations are numbered only if none can be missing.
void drawGenerations(const Canvas& canvas, const Scene& scene, const Layout& layout, std::size_t row) {
    const std::vector<Cell>& cells = layout.rows.keys[row].cells;
    const auto isTombstone = [](const Cell& cell) { return cell.kind == Cell::Kind::tombstone; };
    if (std::none_of(cells.begin(), cells.end(), isTombstone) && !canvas.accents("generations")) return;
    const bool numbered = scene.model.store.completeFrom <= 2 && (scene.compacted == 0 || scene.showsRemoved);
    int number = 0;
    for (auto first = cells.begin(); first != cells.end(); ++first) {
        if (!first->row) continue;
        auto last = first;
        while (!isTombstone(*last) && last + 1 != cells.end() && (last + 1)->row && (last + 1)->row->version != 1)
            ++last;
        const QRectF rect = cellRect(layout, row, {Cell::Kind::value, first->first, last->last});
        ++number;
        const auto linked =
            std::find_if(first, last + 1, [&](const Cell& cell) { return sharesRevision(scene, *cell.row); });
        const qreal linkX =
            scene.layers.transactions && linked <= last ? layout.leftOf(linked->first) + 0.9 * canvas.em : 0;
        if (rect.width() > canvas.em)
            drawGeneration(canvas, {rect.left(), rect.bottom(), rect.width(), layout.rowGap},
                           numbered ? QCoreApplication::translate("StoreView", "generation %1").arg(number)
                                    : QCoreApplication::translate("StoreView", "one generation"),
                           isTombstone(*last), linkX);
        first = last;
    }
}

}  // namespace

void drawFolds(const Canvas& canvas, const std::vector<KeyFold>& folds, const QRectF& area) {
    const qreal em = canvas.em;
    QRectF rect(area.left(), area.top(), area.width() / static_cast<qreal>(std::max<std::size_t>(folds.size(), 1)),
                area.height());
    for (const KeyFold& fold : folds) {
        const QRectF box = rect.adjusted(0.14 * em, 0, -0.14 * em, -0.25 * em);
        const BoxStyle style{canvas.palette.sunken, canvas.palette.strongLine, 0.06 * em, 0.35 * em};
        drawBox(canvas.shapes, box.adjusted(0.3 * em, 0.25 * em, -0.3 * em, 0.25 * em), style);  // a stack of rows
        drawBox(canvas.shapes, box, style);
        canvas.elidedText(box.adjusted(0.4 * em, 0, -0.4 * em, 0), fold.text,
                          canvas.label(canvas.palette.text, 1, QFont::DemiBold));
        canvas.addHitArea({.rect = box,
                           .fold = fold.id,
                           .tooltip = QCoreApplication::translate("StoreView", "Show or hide these keys")});
        rect.translate(rect.width(), 0);
    }
}

void drawChart(const Canvas& canvas, const Scene& scene, const Layout& layout) {
    drawColumns(canvas, scene, layout);
    drawHeader(canvas, scene, layout);
    const std::vector<KeyRow>& rows = layout.rows.keys;
    for (std::size_t row = 0; row < rows.size(); ++row) {
        canvas.shapes.beginPart();
        const std::vector<QRectF> markers = drawFoldedVersions(canvas, layout, row);
        for (const Cell& cell : rows[row].cells) {
            const bool beforeCreation =
                cell.kind == Cell::Kind::absent && &cell == &rows[row].cells.front() && rows[row].cells.size() > 1;
            const QRectF rect = besideMarkers(cellRect(layout, row, cell), markers);
            if (!isInsideFold(layout, cell) && !beforeCreation && rect.width() > 0)
                drawCell(canvas, scene, rows[row].key, cell, rect, layout.twoLines);
        }
        if (layout.spacious && scene.layers.generations) drawGenerations(canvas, scene, layout, row);
    }
    canvas.shapes.beginPart();
    if (scene.layers.transactions) drawTransactionLinks(canvas, scene, layout);
    const QRectF firstRow(layout.chart.left(), layout.rowTop(0), layout.chart.width(), layout.cellHeight);
    if (rows.empty())
        canvas.elidedText(firstRow,
                          scene.revision == 1 ? QCoreApplication::translate(
                                                    "StoreView", "The store is empty. Put a key to create revision 2.")
                                              : noKeysText(scene),
                          canvas.label(canvas.palette.dim, 1.15));
    if (rows.empty() && scene.model.store.keys == 0)
        canvas.output.offer = {ViewOffer::Kind::write, firstRow.center() + QPointF(0, canvas.em)};
    drawFolds(canvas, layout.rows.folds,
              {firstRow.left(), layout.rowTop(std::max<std::size_t>(rows.size(), 1)), firstRow.width(),
               kFoldHeight * canvas.em});
}

}  // namespace raftarium::gui::storeview
