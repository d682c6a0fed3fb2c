// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws the phone layout, which is also used when a wider stage is too small for lanes.
#include "gui/kit/canvas/view_metrics.h"
#include "gui/views/watch/watch_painter.h"

#include <QCoreApplication>

namespace raftarium::gui::watchview {
namespace {

constexpr qreal kCardTitleEm = 1.9, kCardEm = 4.0, kCardGapEm = 0.4;

// Returns the bottom of the strip, which has as many of the newest revisions as fit.
qreal drawStrip(const Painter& painter, const QRectF& body, qreal size) {
    const Scene& scene = painter.scene;
    const Palette& palette = painter.palette;
    qreal top = body.top();
    const auto addLine = [&](const Label& label, const QColor& color) {
        if (label.empty() || label.em * size > body.width()) return;
        painter.text({body.left(), top + 0.6 * size}, label, {size, color, QFont::Bold, Qt::AlignLeft});
        top += 1.3 * size;
    };
    addLine(scene.request, palette.accent);
    addLine(scene.hold, palette.warning);
    addLine(scene.rate, palette.accent);
    if (scene.showsCompaction)
        addLine(
            proseLabel(QCoreApplication::translate("WatchStage", "compacted at %1").arg(scene.node->compactRevision)),
            scene.accent == "compaction" ? palette.accent : palette.dim);
    if (!scene.showsStream || scene.revisions.empty()) return top;
    const qreal height = (scene.accent == "stream" ? 3.75 : 2.6) * size;
    qreal right = body.right();
    for (auto revision = scene.revisions.rbegin(); revision != scene.revisions.rend(); ++revision) {
        const qreal width = (std::max({widestEm(revision->lines), revision->number.em, 3.6}) + 0.6) * size;
        if (right - width < body.left()) break;
        const QRectF rect(right - width, top + 1.3 * size, width, height);
        painter.text({rect.center().x(), top + 0.6 * size}, revision->number,
                     {size, revision->main == scene.head ? palette.accent : palette.text, QFont::DemiBold});
        painter.cell(rect, *revision, size);
        right -= width + 0.25 * size;
    }
    return top + 1.8 * size + height;
}

// The first line has the watcher, its keys, its queue and its client. The second has its distance and its last event.
void drawCard(const Painter& painter, const QRectF& rect, const Lane& lane, qreal size) {
    const Message& message = lane.message;
    const QColor messageColor = painter.messageColor(message);
    const qreal firstY = rect.top() + 1.1 * size;
    const qreal secondY = rect.top() + 2.9 * size;
    painter.target(rect, message.subject, laneTooltip(painter.scene, lane));
    painter.text({rect.left(), firstY}, lane.title, {size, painter.groupColor(lane.group), QFont::Bold, Qt::AlignLeft});
    const qreal clientWidth = clientEm(lane) * size;
    painter.client({rect.right() - clientWidth / 2, firstY}, lane, size, messageColor);
    const QRectF keys(rect.left() + (lane.title.em + 0.5) * size, firstY - 0.7 * size, (lane.keys.em + 1) * size,
                      1.4 * size);
    const QRectF queue(rect.right() - clientWidth - 3.8 * size, firstY - 0.7 * size, 3.2 * size, 1.4 * size);
    if (keys.right() < rect.right() - clientWidth) painter.watchedKeys(keys, lane, size);
    if (painter.scene.showsQueues && keys.right() < queue.left()) painter.queue(queue, lane, size);

    Label received = message.lines.empty() ? Label{} : message.lines.front();
    if (message.lines.size() > 1) {
        const Label& second = message.lines.back();
        received.text += (second.fixed ? QStringLiteral(", ") : QStringLiteral(" ")) + second.text;
        received.em += second.em + (second.fixed ? 1.3 : 0.4);
        if (received.em * size > rect.width()) received = message.lines.front();
    }
    const bool isBehind = lane.group == kUnsynced || lane.group == kVictim;
    const Label& state = isBehind ? lane.note : painter.scene.groups[lane.group].subtitle;
    const bool bothFit = (state.em + received.em + 0.5) * size <= rect.width();
    if ((bothFit || isBehind) && state.em * size <= rect.width())
        painter.text({rect.left(), secondY}, state, {size, painter.laneColor(lane), QFont::Normal, Qt::AlignLeft});
    if ((bothFit || !isBehind) && message.travel >= 0.5)
        painter.text({rect.right(), secondY}, received, {size, messageColor, QFont::Bold, Qt::AlignRight});
}

// Returns how many of the scene's lanes fit into `ems`, after the titles of all groups.
std::size_t cardsThatFit(const Scene& scene, qreal ems) {
    for (const GroupSummary& group : scene.groups)
        if (group.visible) ems -= kCardTitleEm + kCardGapEm;
    return std::min(scene.lanes.size(), static_cast<std::size_t>(std::max(0.0, ems / kCardEm)));
}

}  // namespace

void drawCards(const Painter& painter, const QRectF& body) {
    const Scene& scene = painter.scene;
    const qreal minSize = minTextPixels(painter.input);
    const qreal size = scene.lanes.size() <= 2 && isNarrow(painter.input) ? minSize + 3 : minSize;
    qreal y = drawStrip(painter, body, size);
    std::vector<const Lane*> lanes;
    for (const Lane& lane : std::span(scene.lanes).first(cardsThatFit(scene, (body.bottom() - y) / size)))
        lanes.push_back(&lane);
    std::ranges::sort(lanes, {}, [](const Lane* lane) { return lane->name.number; });
    for (const Group group : kGroups) {
        const GroupSummary& summary = scene.groups[group];
        const auto cards = std::ranges::count(lanes, group, &Lane::group);
        const QRectF rect(body.left(), y, body.width(), (kCardTitleEm + kCardEm * static_cast<qreal>(cards)) * size);
        if (!summary.visible || rect.bottom() > body.bottom() + 1) continue;
        painter.groupFrame(rect, group, size);
        const QRectF inner = rect.adjusted(0.6 * size, 0, -0.6 * size, 0);
        painter.text({inner.left(), y + size}, summary.title,
                     {1.1 * size, painter.groupColor(group), QFont::Bold, Qt::AlignLeft});
        if (const std::size_t folded = summary.count - static_cast<std::size_t>(cards); folded > 0)
            painter.text({inner.right(), y + size}, foldedLabel(folded),
                         {size, painter.palette.dim, QFont::Normal, Qt::AlignRight});
        y += kCardTitleEm * size;
        for (const Lane* lane : lanes) {
            if (lane->group != group) continue;
            painter.shapes.line({inner.left(), y}, {inner.right(), y}, 1, painter.palette.line);
            drawCard(painter, {inner.left(), y + 0.1 * size, inner.width(), (kCardEm - 0.1) * size}, *lane, size);
            y += kCardEm * size;
        }
        y += kCardGapEm * size;
    }
    if (y + 3 * size < body.bottom())
        painter.text({body.center().x(), y + size}, scene.notice, {minSize, painter.palette.dim});
    if (scene.offersWatch)
        painter.output.offer = {ViewOffer::Kind::watch,
                                {body.center().x(), std::min(y + size + minSize, body.bottom() - 2 * minSize)}};
}

}  // namespace raftarium::gui::watchview
