// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Painter draws the symbols that the wide layout, the phone layout and the legend have in common. A "size" is the
// font size that a symbol goes with.
#pragma once

#include "gui/kit/canvas/view_canvas.h"
#include "gui/views/watch/watch_layout.h"

namespace raftarium::gui::watchview {

struct TextStyle {
    qreal size = 0;
    QColor color;
    int weight = QFont::Normal;
    Qt::AlignmentFlag align = Qt::AlignHCenter;
};

struct Painter : ViewCanvas {
    const Scene& scene;

    // `at` is the middle of the text's height, and its left end, center or right end.
    void text(QPointF at, const Label& label, const TextStyle& style) const;
    void lines(QPointF center, std::span<const Label> labels, const TextStyle& style) const;
    // Outlines `rect` if the subject is selected, and makes it clickable.
    void target(const QRectF& rect, const observe::Subject& subject, const QString& tooltip) const;

    QColor groupColor(Group group) const;
    QColor laneColor(const Lane& lane) const;
    QColor messageColor(const Message& message) const;

    void groupFrame(const QRectF& rect, Group group, qreal size) const;
    void cell(const QRectF& rect, const Revision& revision, qreal size) const;
    void watchedKeys(const QRectF& rect, const Lane& lane, qreal size) const;
    // `post` is the middle of the flag's left edge.
    void flag(QPointF post, const Label& number, qreal size, const QColor& color) const;
    void dot(QPointF center, qreal radius, bool sent, const QColor& color) const;
    void pauseSign(QPointF center, qreal size) const;
    void queue(const QRectF& rect, const Lane& lane, qreal size) const;
    void client(QPointF center, const Lane& lane, qreal size, const QColor& color) const;
};

// "+12 more", for the watchers of a group that have no lane.
Label foldedLabel(std::size_t count);

// The parts of the wide layout, from back to front.
void drawGroups(const Painter& painter, const Layout& layout);
void drawStream(const Painter& painter, const Layout& layout, const QRectF& body);
void drawEventPaths(const Painter& painter, const Layout& layout);
void drawLanes(const Painter& painter, const Layout& layout);
void drawClients(const Painter& painter, const Layout& layout);
void drawFooter(const Painter& painter, const Layout& layout, const QRectF& body);

// The phone layout: the stream as a strip, and a card for each watcher.
void drawCards(const Painter& painter, const QRectF& body);

}  // namespace raftarium::gui::watchview
