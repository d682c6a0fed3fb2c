// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/watch/watch_painter.h"

#include <QCoreApplication>

#include <cmath>

namespace raftarium::gui::watchview {

void Painter::text(QPointF at, const Label& label, const TextStyle& style) const {
    if (label.empty() || style.color.alpha() == 0) return;
    QRectF box = centeredRect(at, (label.em + 0.6) * style.size, 1.4 * style.size);
    if (style.align == Qt::AlignLeft) box.moveLeft(at.x());
    if (style.align == Qt::AlignRight) box.moveLeft(at.x() - box.width());
    shapes.text(box, label.text,
                {.color = style.color,
                 .pixels = static_cast<int>(style.size),
                 .weight = style.weight,
                 .fixed = label.fixed,
                 .across = style.align,
                 .isData = label.isData});
}

void Painter::lines(QPointF center, std::span<const Label> labels, const TextStyle& style) const {
    const qreal pitch = 1.15 * style.size;
    center.ry() -= pitch * (static_cast<qreal>(labels.size()) - 1) / 2;
    for (const Label& label : labels) {
        text(center, label, style);
        center.ry() += pitch;
    }
}

void Painter::target(const QRectF& rect, const observe::Subject& subject, const QString& tooltip) const {
    addHitArea({.rect = rect, .subject = subject, .tooltip = tooltip}, minTextPixels(input));
}

QColor Painter::groupColor(Group group) const {
    if (group == kVictim) return palette.warning;
    if (group == kCanceled) return palette.danger;
    return scene.accents(group) ? palette.accent : palette.text;
}

QColor Painter::laneColor(const Lane& lane) const {
    if (lane.group != kSynced || scene.accents(kSynced)) return groupColor(lane.group);
    return lane.message.kind == MessageKind::newEvents && scene.drop >= 1 ? palette.accent : palette.dim;
}

QColor Painter::messageColor(const Message& message) const {
    if (message.kind == MessageKind::newEvents) return palette.accent;
    if (message.kind == MessageKind::catchUp) return groupColor(kUnsynced);
    if (message.kind == MessageKind::blocked) return palette.warning;
    return message.kind == MessageKind::canceled ? palette.danger : palette.dim;
}

void Painter::groupFrame(const QRectF& rect, Group group, qreal size) const {
    const bool accented = scene.accents(group);
    const bool colored = accented || (group >= kVictim && scene.groups[group].count > 0);
    drawBox(shapes, rect,
            {.fill = palette.panel,
             .edge = colored ? groupColor(group) : palette.strongLine,
             .edgeWidth = size / (accented ? 7 : 14),
             .radius = 0.45 * size});
    if (accented) drawBox(shapes, rect, {.fill = withAlpha(groupColor(group), 0.05F), .radius = 0.45 * size});
}

void Painter::cell(const QRectF& rect, const Revision& revision, qreal size) const {
    const bool isHead = revision.main == scene.head;
    const bool recorded = !revision.changes.empty();
    const bool lit = isHead && recorded;
    const auto opacity = static_cast<float>(isHead ? scene.appear : 1);
    drawBox(shapes, rect,
            {.fill = withAlpha(lit        ? palette.accent
                               : recorded ? palette.hover
                                          : palette.stage,
                               opacity),
             .edge = lit ? palette.accent : withAlpha(palette.dim, 0.7F),
             .edgeWidth = size / 14,
             .radius = 0.35 * size,
             .dashed = !recorded});
    const QColor ink = lit ? palette.onAccent : recorded ? palette.text : palette.dim;
    lines(rect.center(), revision.lines, {size, withAlpha(ink, opacity), lit ? QFont::Bold : QFont::Medium});
    QString tooltip = QCoreApplication::translate("WatchStage", "Revision %1").arg(revision.main);
    for (const Label& line : revision.lines) tooltip += QStringLiteral("\n") + line.text;
    for (const observe::StreamChange& change : revision.changes) addKeyLandmark(rect, change, revision.main);
    target(rect, observe::RevisionRef{revision.main, recorded ? revision.changes.front().sub : 0}, tooltip);
}

void Painter::watchedKeys(const QRectF& rect, const Lane& lane, qreal size) const {
    const bool lit = lane.receivedHead;
    const bool accented = scene.accent == "keys" || scene.accents(lane.group);
    const QColor edge = lit ? palette.accent : accented ? palette.text : palette.dim;
    const bool isRange = !lane.watcher->rangeEnd.empty();
    const QColor fill = lit ? palette.accent : QColor(Qt::transparent);
    if (isRange)
        drawBox(shapes, rect, {.fill = fill, .edge = edge, .edgeWidth = size / 12});
    else
        drawBox(shapes, rect, {.fill = fill, .edge = edge, .edgeWidth = size / 12, .radius = rect.height() / 2});
    for (const qreal x : {rect.left(), rect.right()})
        if (isRange) shapes.line({x, rect.top() - 0.22 * size}, {x, rect.bottom() + 0.22 * size}, size / 7, edge);
    text(rect.center(), lane.keys, {size, lit ? palette.onAccent : palette.text, QFont::DemiBold});
}

void Painter::flag(QPointF post, const Label& number, qreal size, const QColor& color) const {
    const qreal half = 0.65 * size;
    const qreal tip = flagEm(number) * size;
    const qreal shoulder = tip - 0.65 * size;
    const std::array outline{post + QPointF(0, -half),       post + QPointF(shoulder, -half), post + QPointF(tip, 0),
                             post + QPointF(shoulder, half), post + QPointF(0, half),         post + QPointF(0, -half)};
    shapes.convex(std::span(outline).first(5), palette.stage);
    shapes.polyline(outline, size / 10, color);
    shapes.line(post + QPointF(0, -1.3 * half), post + QPointF(0, 1.3 * half), size / 5, color);
    text(post + QPointF(shoulder / 2 + 0.1 * size, 0), number, {size, color, QFont::DemiBold});
}

void Painter::dot(QPointF center, qreal radius, bool sent, const QColor& color) const {
    shapes.disc(center, radius, sent ? color : palette.panel);
    if (!sent) shapes.ring(center, radius, std::max(1.5, radius / 3.5), color);
}

void Painter::pauseSign(QPointF center, qreal size) const {
    shapes.roundRect(centeredRect(center, 1.2 * size, 1.2 * size), 0.25 * size, palette.warning);
    for (const qreal side : {-0.19, 0.19})
        shapes.rect(centeredRect(center + QPointF(side * size, 0), 0.2 * size, 0.62 * size), palette.stage);
}

void Painter::queue(const QRectF& rect, const Lane& lane, qreal size) const {
    constexpr int kSlots = 5;
    const auto& reported = lane.tracked->queue;
    const bool measured = lane.queueFull || reported;
    const QColor calm = scene.accent == "queues" ? palette.accent : palette.dim;
    const QColor color = lane.queueFull ? palette.warning : calm;
    drawBox(shapes, rect,
            {.fill = palette.panel,
             .edge = color,
             .edgeWidth = size / (lane.queueFull ? 8 : 13),
             .radius = 0.2 * size,
             .dashed = !measured});
    QString tooltip = lane.queueCaption.text;
    if (reported)
        tooltip = QCoreApplication::translate("WatchStage", "Queue of client %1: %2 of %3 slots are in use")
                      .arg(lane.client.text)
                      .arg(reported->length)
                      .arg(reported->capacity);
    target(rect, {}, tooltip);
    if (!measured) {
        if (lane.queueCaption.em * size <= rect.width()) text(rect.center(), lane.queueCaption, {size, color});
        return;
    }
    const qreal share = lane.queueFull ? 1 : static_cast<qreal>(reported->length) / std::max(reported->capacity, 1U);
    const QRectF inner = rect.adjusted(0.2 * size, 0.25 * size, -0.2 * size, -0.25 * size);
    const qreal pitch = inner.width() / kSlots;
    for (int slot = 0; slot < kSlots; ++slot) {
        const QColor used = lane.queueFull ? palette.warning : palette.text;
        shapes.roundRect({inner.right() - (slot + 0.85) * pitch, inner.top(), 0.7 * pitch, inner.height()}, size / 14,
                         slot < share * kSlots ? used : palette.track);
    }
}

void Painter::client(QPointF center, const Lane& lane, qreal size, const QColor& color) const {
    drawBox(shapes, centeredRect(center, clientEm(lane) * size, 1.9 * size),
            {.fill = palette.panel, .edge = color, .edgeWidth = size / 9, .radius = 0.95 * size});
    text(center, lane.client, {size, color, QFont::Bold});
}

Label foldedLabel(std::size_t count) {
    return proseLabel(QCoreApplication::translate("WatchStage", "+%1 more").arg(count));
}

}  // namespace raftarium::gui::watchview
