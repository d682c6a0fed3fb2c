// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws the groups and, for each watcher, its name, its keys, its dots and its cursor.
#include "cluster/observe/store_events.h"
#include "gui/views/watch/watch_painter.h"

#include <QCoreApplication>

#include <cmath>

namespace raftarium::gui::watchview {
namespace {

void drawGroupTitle(const Painter& painter, const Layout& layout, Group group) {
    const GroupBox& box = layout.groups[group];
    const GroupSummary& summary = painter.scene.groups[group];
    const QPointF start(box.rect.left() + 0.6 * layout.size, box.titleY);
    painter.text(start, summary.title, {1.1 * box.size, painter.groupColor(group), QFont::Bold, Qt::AlignLeft});
    const bool inOneRow = layout.titlesOnTop || box.rows == 0;
    const QPointF second = start + (inOneRow ? QPointF(1.1 * summary.title.em * box.size + 0.5 * layout.size, 0)
                                             : QPointF(0, 0.65 * box.size + 0.55 * layout.size));
    const TextStyle plain{layout.size, painter.palette.dim, QFont::Normal, Qt::AlignLeft};
    if (box.folded > 0) {
        const Label more = foldedLabel(box.folded);
        painter.text(second, more, {layout.size, painter.palette.text, QFont::DemiBold, Qt::AlignLeft});
    } else if (summary.count == 0) {
        // A lane that is still sliding out of the group would cross the text.
        if (std::ranges::count(painter.scene.lanes, group, &Lane::previousGroup) == 0)
            painter.text(second, proseLabel(QCoreApplication::translate("WatchStage", "no watchers")), plain);
    } else {
        // The compaction boundary and the line from the head must not cross the text.
        const qreal limit = group == kSynced && !layout.columns.empty() ? layout.headX() : box.rect.right();
        const bool hasRoom = second.x() + summary.explanation.em * layout.size <
                             (painter.scene.showsCompaction ? layout.streamLeft : limit);
        painter.text(second, inOneRow && hasRoom ? summary.explanation : summary.subtitle, plain);
    }
    const bool folds = box.folded > 0 || painter.scene.lanesUnfolded;
    painter.output.hitAreas.push_back(
        {.rect = box.rect,
         .fold = folds ? kLanesFold : "",
         .tooltip = summary.title.text + QStringLiteral(" · ") + summary.explanation.text});
}

bool isHeld(const Lane& lane, std::int64_t revision) {
    const observe::HeldBatch& held = lane.watcher->held;
    return lane.group == kVictim && held.events > 0 && revision >= held.firstRevision && revision <= held.lastRevision;
}

// Returns the revisions in the range that change a watched key, or nothing if a change there was not recorded.
std::optional<std::vector<std::int64_t>> watchedRevisions(const Scene& scene, const Lane& lane, std::int64_t first,
                                                          std::int64_t last) {
    const auto& changes = scene.node->storage.watch->changes;
    if (first <= scene.node->storage.watch->lossyThrough) return std::nullopt;
    std::vector<std::int64_t> revisions;
    for (std::int64_t main = first; main <= last; ++main) {
        const std::span found(std::ranges::lower_bound(changes, main, {}, &observe::StreamChange::main),
                              std::ranges::upper_bound(changes, main, {}, &observe::StreamChange::main));
        if (found.empty() || found.back().sub != std::ssize(found) - 1) return std::nullopt;
        const auto isWatched = [&](const observe::StreamChange& change) {
            return observe::isWatched(*lane.watcher, std::string(change.key.view()));
        };
        if (std::ranges::any_of(found, isWatched)) revisions.push_back(main);
    }
    return revisions;
}

// If a fold's revisions are too many or were not all recorded, its dots stand for the events that must lie in it. These
// are placed exactly if their revisions are `known`, and are spread evenly if there are more.
void drawFoldDots(const Painter& painter, const Layout& layout, const Row& row, const Column& column) {
    const Lane& lane = *row.lane;
    const observe::TrackedWatcher& tracked = *lane.tracked;
    const qreal pitch = 0.75 * row.size;
    const auto spread = [&](std::int64_t first, std::int64_t last, std::vector<std::int64_t> known, qreal events,
                            bool sent) {
        const qreal left = layout.xOf(first);
        const qreal width = (last == column.last ? column.right : layout.xOf(last + 1)) - left;
        const auto drawDot = [&](qreal share) {
            painter.dot({left + width * share, row.y}, 0.2 * row.size, sent,
                        sent ? painter.palette.dim : painter.palette.text);
        };
        const qreal capacity = std::max(1.0, width / pitch);
        if (auto recorded = watchedRevisions(painter.scene, lane, first, last)) {
            known = std::move(*recorded);
            events = static_cast<qreal>(known.size());
        }
        if (events <= std::min(static_cast<qreal>(known.size()), 2 * capacity)) {
            for (const std::int64_t revision : known)
                drawDot((static_cast<qreal>(revision - first) + 0.5) / static_cast<qreal>(last - first + 1));
            return;
        }
        const int dots = static_cast<int>(std::clamp(std::ceil(events), 0.0, capacity));
        for (int dot = 0; dot < dots; ++dot) drawDot((dot + 0.5) / dots);
    };
    const std::int64_t lastSent = tracked.lastBatch.lastRevision;
    const std::int64_t first = std::max(column.first, tracked.firstSentRevision);
    const std::int64_t last = std::min({column.last, lastSent, std::max(lane.cursor, column.first) - 1});
    if (tracked.sentEvents > 0 && first <= last) {
        std::vector<std::int64_t> ends;
        if (first == tracked.firstSentRevision) ends.push_back(first);
        if (last == lastSent) ends.push_back(last);
        const qreal revisionsOutside = static_cast<qreal>(lastSent) - static_cast<qreal>(tracked.firstSentRevision) -
                                       static_cast<qreal>(last - first);
        spread(first, last, ends, static_cast<qreal>(tracked.sentEvents) - revisionsOutside, true);
    }
    if (lane.cursor > column.last || lane.group == kCanceled) return;
    qreal pending = 0;
    for (const observe::StreamChange& change : painter.scene.node->storage.watch->changes) {
        if (change.main >= std::max(lane.cursor, column.first) && change.main <= column.last &&
            observe::isWatched(*lane.watcher, std::string(change.key.view())))
            ++pending;
    }
    spread(std::max(lane.cursor, column.first), column.last, {}, pending, false);
}

void drawRevisionDot(const Painter& painter, const Row& row, const Column& column, qreal cursorX) {
    const Lane& lane = *row.lane;
    const observe::StreamChange* change = column.revision->match(*lane.watcher);
    const bool isHead = column.last == painter.scene.head;
    const bool lit = isHead && lane.receivedHead;
    if ((!change && !lit) || lane.group == kCanceled || isHeld(lane, column.last)) return;
    const bool sent = column.last < lane.cursor && column.center() < cursorX;
    if (column.last < lane.cursor && !lane.tracked->wasSent(column.last) && !lit) return;
    const QPointF center(column.center(), row.y);
    const bool arrived = sent && (!lit || painter.scene.drop >= 1);
    const QColor sentColor = lit || painter.scene.accents(lane.group) ? painter.palette.accent : painter.palette.dim;
    painter.dot(center, (lit ? 0.47 : 0.33) * row.size, arrived, arrived ? sentColor : painter.palette.text);
    const observe::RevisionRef revision{column.last, change ? change->sub : 0};
    const QRectF rect = centeredRect(center, row.size, row.size);
    if (sent)
        painter.target(rect, observe::WatchEventRef{painter.scene.node->id, lane.name.stream, lane.name.id, revision},
                       QCoreApplication::translate("WatchStage", "Revision %1 was sent to %2")
                           .arg(column.last)
                           .arg(lane.title.text));
    else
        painter.target(rect, revision,
                       QCoreApplication::translate("WatchStage", "Revision %1 has not been sent to %2 yet")
                           .arg(column.last)
                           .arg(lane.title.text));
}

// The flag of a lagging cursor is raised above the lane, so that it does not cover the unsent events.
void drawCursor(const Painter& painter, const Layout& layout, const Row& row, qreal x) {
    const Lane& lane = *row.lane;
    const auto lift = [&](std::int64_t cursor, Group group) {
        return cursor <= painter.scene.head && group != kSynced ? 1.0 : 0.0;
    };
    const qreal raised =
        mix(lift(lane.previousCursor, lane.previousGroup), lift(lane.cursor, lane.group), eased(lane.stepProgress));
    const QColor color = painter.laneColor(lane);
    const QPointF post(x, row.y - 1.1 * row.size * raised);
    painter.flag(post, lane.flag, row.size, color);
    if (lane.group == kCanceled)
        drawCross(painter.shapes, {x, row.y + 0.1 * row.size}, 0.38 * row.size, color);
    else
        painter.shapes.line(post, {x, row.y + 0.4 * row.size}, row.size / 5, color);
    if (lane.group == kVictim) painter.pauseSign({x - 0.85 * row.size, row.y}, 0.75 * row.size);
    const qreal noteY = row.y + (lane.group == kSynced ? 1.3 : 1.05) * row.size;
    if (lane.stepProgress < 1 && lane.previousGroup != lane.group) return;
    if (lane.group == kSynced || lane.group == kCanceled)
        painter.text({layout.boundaryX + 0.4 * row.size, x < layout.boundaryX ? row.y : noteY}, lane.note,
                     {row.size, lane.group == kSynced ? painter.palette.text : color, QFont::Medium, Qt::AlignLeft});
    else
        painter.text(
            {layout.nextRight, noteY}, lane.note,
            {row.size, painter.scene.accents(lane.group) ? color : painter.palette.dim, QFont::Medium, Qt::AlignRight});
}

void drawTrack(const Painter& painter, const Layout& layout, const Row& row) {
    const Lane& lane = *row.lane;
    const qreal x = mix(layout.xOf(lane.previousCursor), layout.xOf(lane.cursor), eased(lane.stepProgress));
    const qreal width = row.size / 11;
    const QColor color = withAlpha(painter.palette.dim, 0.75F);
    const std::int64_t reported = lane.watcher->startRevision;
    const std::int64_t start = reported != 0 ? reported : lane.tracked->firstSentRevision;
    const qreal startX = start != 0 ? std::min(layout.xOf(start), x) : x;
    if (startX < x) {
        const qreal end = lane.receivedHead ? layout.headX() : x;
        painter.shapes.line({startX, row.y}, {std::max(startX, end), row.y}, width, color);
        painter.shapes.line({startX, row.y - 0.3 * row.size}, {startX, row.y + 0.3 * row.size}, width, color);
    }
    if (x < layout.nextLeft && lane.group != kCanceled)
        painter.shapes.dashedLine({x, row.y}, {layout.nextLeft, row.y}, width, 1.5 * width, 2.5 * width, color);
    for (const Column& column : layout.columns) {
        if (column.revision)
            drawRevisionDot(painter, row, column, x);
        else if (!painter.scene.isBusy() || !lane.receivedHead)
            drawFoldDots(painter, layout, row, column);
    }
    drawCursor(painter, layout, row, x);
}

QRectF keysRect(const Scene& scene, const Layout& layout, const Row& row) {
    const qreal height = 1.5 * layout.keySize;
    if (layout.keyEdges.empty())
        return centeredRect({(layout.keysLeft + layout.keysRight) / 2, row.y},
                            (std::max(row.lane->keys.em, 1.2) + 1) * layout.keySize, height);
    const auto [first, last] = keySpan(scene, *row.lane);
    return {QPointF(layout.keyEdges[first] + 1, row.y - height / 2),
            QPointF(layout.keyEdges[last + 1] - 1, row.y + height / 2)};
}

}  // namespace

void drawGroups(const Painter& painter, const Layout& layout) {
    for (const Group group : kGroups) {
        if (layout.groups[group].rect.isEmpty() || !painter.scene.showsGroups) continue;
        painter.groupFrame(layout.groups[group].rect, group, layout.size);
        drawGroupTitle(painter, layout, group);
    }
}

void drawLanes(const Painter& painter, const Layout& layout) {
    for (const Row& row : layout.rows) {
        const Lane& lane = *row.lane;
        const qreal left = layout.nameX - 1.5 * layout.size;
        painter.target({QPointF(left, row.y - row.height / 2), QPointF(layout.nextRight, row.y + row.height / 2)}, {},
                       laneTooltip(painter.scene, lane));
        const QColor color = painter.laneColor(lane);
        painter.text({layout.nameX, row.y - 0.5 * layout.size}, lane.title,
                     {row.size, color == painter.palette.dim ? painter.palette.text : color, QFont::Bold});
        painter.text({layout.nameX, row.y + 0.55 * row.size}, lane.kind, {layout.size, painter.palette.dim});
        painter.watchedKeys(keysRect(painter.scene, layout, row), lane, layout.keySize);
        drawTrack(painter, layout, row);
    }
}

}  // namespace raftarium::gui::watchview
