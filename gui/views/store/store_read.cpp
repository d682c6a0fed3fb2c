// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws a read: the client, its request, the path through the store and the response.
#include "gui/views/store/store_cells.h"
#include "gui/views/store/store_parts.h"
#include "gui/views/store/store_text.h"

#include <array>

namespace raftarium::gui::storeview {
namespace {

constexpr qreal kPathWidth = 0.16;  // in em

QString requestText(const Canvas& canvas, const Scene& scene) {
    return scene.read ? readRequestText(*scene.read) : QString::fromStdString(canvas.input.options.pendingRequest);
}

QColor pathColor(const Canvas& canvas, const Scene& scene) {
    return scene.read && isRejected(*scene.read) ? canvas.palette.danger : canvas.palette.accent;
}

qreal requestWidth(const Canvas& canvas, const Scene& scene) {
    return (widthInEm(requestText(canvas, scene), 1.2, true) + 1.4) * canvas.em;
}

qreal responseWidth(const Canvas& canvas, const Scene& scene) {
    return (scene.read ? widthInEm(readResponseText(*scene.read), 1.5) + 2 : 4) * canvas.em;
}

// A read is attributed to a named client only if exactly one sent the same request to this node.
QString readerName(const Canvas& canvas, const Scene& scene) {
    constexpr qsizetype kMaxLength = 6;
    QStringList names;
    for (const observe::ClientStatus& client : canvas.input.state->clients)
        if (scene.read && client.verb == observe::ClientVerb::read && client.node == scene.node.id &&
            client.operation.key == scene.read->key.view() &&
            client.operation.revision == scene.read->requestedRevision && scene.model.readNs >= client.sentNs &&
            scene.model.readNs <= client.changedNs)
            names.append(QString::fromStdString(client.name));
    return names.size() == 1 && names.value(0).size() <= kMaxLength
               ? names.value(0)
               : QCoreApplication::translate("StoreView", "client");
}

// Returns the client's outline.
QRectF drawClient(const Canvas& canvas, const QString& name, const QRectF& lane) {
    const Lettering look = canvas.label(canvas.palette.accent, 0.8, QFont::Bold);
    const QRectF rect(lane.left(), lane.top(), std::max(lane.height(), textWidth(name, look) + 0.3 * canvas.em),
                      lane.height());
    const qreal edge = 0.14 * canvas.em;
    if (rect.width() > rect.height())
        canvas.shapes.roundFrame(rect, rect.height() / 2, edge, canvas.palette.accent);
    else
        canvas.shapes.ring(rect.center(), (rect.height() - edge) / 2, edge, canvas.palette.accent);
    canvas.shapes.text(rect, name, look);
    return rect;
}

void drawPath(const Canvas& canvas, const Scene& scene, std::initializer_list<QPointF> path, qreal progress) {
    drawArrow(canvas.shapes, std::span(path.begin(), path.size()), kPathWidth * canvas.em, pathColor(canvas, scene),
              progress);
}

// The label interrupts the line that it sits on. Nothing is drawn if `line` is too short.
void drawBeatLabel(const Canvas& canvas, int number, const QString& text, const QRectF& line) {
    const Lettering look = leftAligned(canvas.label(canvas.palette.accent, 1, QFont::Bold));
    const QRectF box(line.left(), line.center().y() - 0.7 * canvas.em, textWidth(text, look) + 2.4 * canvas.em,
                     1.4 * canvas.em);
    if (box.width() > line.width()) return;
    canvas.shapes.rect(box, canvas.palette.stage);
    drawStepNumber(canvas.shapes, {box.left() + canvas.em, box.center().y()}, number, look.pixels,
                   canvas.palette.accent, canvas.palette.onAccent);
    canvas.text(box.adjusted(2 * canvas.em, 0, 0, 0), {text}, look);
}

bool isInLastRow(const Layout& layout, const QRectF& rect) {
    return rect.center().y() > layout.rowTop(layout.rows.keys.size() - 1) &&
           (layout.layers.chart || layout.rows.folds.empty());
}

// Leads from the request to the key in the index, along the panel's left edge so that it crosses no other key.
void drawPathToKey(const Canvas& canvas, const Scene& scene, const Layout& layout, QPointF from, const QRectF& key) {
    const qreal x = layout.index.left() + 0.6 * layout.em, y = layout.index.bottom() + 0.4 * layout.em;
    const qreal progress = std::min(1.0, readBeat(canvas, scene, 0) / 0.6);
    const Canvas thin = canvas.scaled(layout.em / canvas.em);
    if (key.isEmpty())
        drawPath(thin, scene, {from, {from.x(), layout.index.bottom()}}, progress);
    else if (isInLastRow(layout, key) && layout.hasReadCircuit())
        drawPath(thin, scene, {{key.center().x(), from.y()}, {key.center().x(), key.bottom()}}, progress);
    else
        drawPath(thin, scene, {from, {from.x(), y}, {x, y}, {x, key.center().y()}, {key.left(), key.center().y()}},
                 progress);
}

void drawReadCircuit(const Canvas& canvas, const Scene& scene, const Layout& layout, const ReadStops& stops) {
    const qreal em = canvas.em;
    const QRectF& lane = layout.read;
    const QRectF client = drawClient(canvas, readerName(canvas, scene), lane);
    const QRectF request(lane.left(), (layout.index.bottom() + lane.top()) / 2 - (layout.isSideBySide() ? 1 : 1.2) * em,
                         std::min(requestWidth(canvas, scene), layout.index.width() - 1.4 * em), 2.4 * em);
    const qreal y = lane.center().y();
    const QRectF response(client.right() + 1.8 * em, y - 1.3 * em,
                          std::min(responseWidth(canvas, scene), lane.width() - client.width() - 4 * em), 2.6 * em);
    canvas.shapes.line({client.center().x(), client.top()}, {client.center().x(), request.bottom()}, kPathWidth * em,
                       canvas.palette.accent);
    if (scene.read) {
        drawPathToKey(canvas, scene, layout, {layout.index.left() + 0.6 * em, request.top()}, stops.key);
        const qreal fetchY = layout.backend.top() - 0.95 * em;
        const QRectF &chip = stops.chip, &row = stops.backendRow;
        const bool fetches = !chip.isEmpty() && !row.isEmpty();
        if (fetches) {
            const bool lastRow = isInLastRow(layout, chip) && !layout.isSideBySide();
            const qreal below = chip.bottom() + 0.3 * em;
            const qreal x = lastRow ? chip.center().x() : std::min(layout.index.right() + 0.35 * em, lane.right());
            drawPath(canvas, scene,
                     {{chip.center().x(), chip.bottom()},
                      {chip.center().x(), below},
                      {x, below},
                      {x, fetchY},
                      {row.center().x(), fetchY},
                      {row.center().x(), row.top()}},
                     readBeat(canvas, scene, 1));
            const QString text = QCoreApplication::translate("StoreView", "fetch row %1")
                                     .arg(revisionText({scene.read->main, scene.read->sub}));
            const qreal width = (widthInEm(text) + 2.6) * em, from = std::min(x, row.center().x()),
                        to = std::max(x, row.center().x());
            // If the line is too short for the label, the label goes next to it.
            const qreal left = to - from > width + 2 * em ? from + em : to + 0.5 * em;
            if (readBeat(canvas, scene, 1) > 0.3)
                drawBeatLabel(canvas, 2, text, {left, fetchY, lane.right() - left, 0});
        }
        // Without a row to fetch, the index answers.
        const QPointF start = row.isEmpty() ? QPointF(layout.index.right() - 0.8 * em, layout.index.bottom())
                                            : QPointF(row.center().x(), row.bottom());
        drawPath(canvas, scene, {start, {start.x(), y}, {client.right(), y}}, readBeat(canvas, scene, 2));
        if (fetches && readBeat(canvas, scene, 2) >= 1)
            drawBeatLabel(canvas, 3, QCoreApplication::translate("StoreView", "respond"),
                          {response.right() + em, y, start.x() - response.right() - 1.5 * em, 0});
    }
    drawReadRequest(canvas, scene, request);
    drawReadResponse(canvas, scene, response);
}

void drawReadLine(const Canvas& canvas, const Scene& scene, const Layout& layout, const ReadStops& stops) {
    const qreal em = canvas.em;
    const QRectF& lane = layout.read;
    const QRectF client = drawClient(canvas, readerName(canvas, scene), lane);
    const qreal y = lane.center().y(), room = lane.width() - client.width() - 3.6 * em;
    const qreal squeeze = std::min(1.0, room / (requestWidth(canvas, scene) + responseWidth(canvas, scene)));
    const QRectF request(client.right() + 1.2 * em, y - 1.2 * em, requestWidth(canvas, scene) * squeeze, 2.4 * em);
    const QRectF response(request.right() + 2.4 * em, y - 1.3 * em, responseWidth(canvas, scene) * squeeze, 2.6 * em);
    canvas.shapes.line({client.right(), y}, {request.left(), y}, kPathWidth * em, canvas.palette.accent);
    drawPath(canvas, scene, {{request.right(), y}, {response.left(), y}}, readBeat(canvas, scene, 2));
    const QPointF from(request.center().x(), request.top());
    if (scene.read && layout.layers.index) {
        drawPathToKey(canvas, scene, layout, {client.center().x(), client.top()}, stops.key);
    } else if (scene.read && (layout.layers.chart || layout.layers.backend) && !layout.layers.size) {
        const std::int64_t revision =
            layout.layers.backend && scene.read->main > 0 ? scene.read->main : revisionRead(*scene.read);
        const Column& column = layout.columnOf(revision);
        const qreal x = column.left + column.width * (revision > column.last ? 0.98 : 0.5);
        const qreal top = layout.layers.backend ? layout.backend.bottom() - 0.4 * layout.em : layout.chart.bottom();
        const qreal bend = lane.top() - (layout.layers.backend ? 0 : 0.3 * layout.em);
        drawPath(canvas.scaled(layout.em / em), scene, {from, {from.x(), bend}, {x, bend}, {x, top}},
                 readBeat(canvas, scene, 0));
    }
    drawReadRequest(canvas, scene, request);
    drawReadResponse(canvas, scene, response);
}

}  // namespace

qreal readLineWidth(const Canvas& canvas, const Scene& scene) {
    return 7.4 + (requestWidth(canvas, scene) + responseWidth(canvas, scene)) / canvas.em;
}

void drawReadRequest(const Canvas& canvas, const Scene& scene, const QRectF& rect) {
    const qreal em = canvas.em;
    const QString text = requestText(canvas, scene);
    drawBox(canvas.shapes, rect, {canvas.palette.stage, canvas.palette.accent, 0.14 * em, 0.5 * em});
    canvas.elidedText(rect.adjusted(0.4 * em, 0, -0.4 * em, 0), text, canvas.code(canvas.palette.accent, 1.2));
    canvas.addHitArea({.rect = rect, .tooltip = text});
}

void drawReadResponse(const Canvas& canvas, const Scene& scene, const QRectF& rect) {
    const Palette& palette = canvas.palette;
    const qreal em = canvas.em;
    if (!scene.read) {
        drawTag(canvas.shapes, rect, QStringLiteral("?"), canvas.data(palette.dim, 1.3),
                {.edge = palette.dim, .edgeWidth = 0.1 * em, .radius = rect.height() / 2, .dashed = true});
        return;
    }
    if (readBeat(canvas, scene, 2) < 0.8) return;
    const observe::KeyRead& read = *scene.read;
    const bool found = read.outcome == observe::ReadOutcome::found;
    Lettering look = canvas.label(isRejected(read) ? palette.onDanger : palette.onAccent, 1.5, QFont::Bold);
    look.isData = found && read.rangeEnd.empty();
    drawBox(canvas.shapes, rect, {.fill = pathColor(canvas, scene), .radius = rect.height() / 2});
    canvas.elidedText(rect.adjusted(0.7 * em, 0, -0.7 * em, 0), readResponseText(read), look);
    HitArea area{.rect = rect, .tooltip = readResponseText(read)};
    if (found) area.subject = observe::RevisionRef{read.main, read.sub};
    canvas.addLayerLandmark("read", rect);
    canvas.addHitArea(std::move(area));
}

void drawRead(const Canvas& canvas, const Scene& scene, const Layout& layout, const ReadStops& stops) {
    if (layout.hasReadCircuit())
        drawReadCircuit(canvas, scene, layout, stops);
    else
        drawReadLine(canvas, scene, layout, stops);
}

}  // namespace raftarium::gui::storeview
