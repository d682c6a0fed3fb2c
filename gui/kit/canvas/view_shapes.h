// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions draw the shapes that the storage views have in common.
#pragma once

#include "gui/kit/theme/palette.h"
#include "gui/kit/theme/shape_list.h"

#include <initializer_list>
#include <span>

namespace raftarium::gui {

struct BoxStyle {
    QColor fill = Qt::transparent;
    QColor edge = Qt::transparent;
    qreal edgeWidth = 2;
    qreal radius = 0;
    bool dashed = false;
};
void drawBox(ShapeList& shapes, const QRectF& rect, const BoxStyle& style);

// Draws the first of `choices` that fits the width of `box`, shrinking it to no less than `minPixels`. Returns the
// width of the text, or 0 if none fits.
qreal drawFirstFittingText(ShapeList& shapes, const QRectF& box, std::initializer_list<QString> choices,
                           const Lettering& look, int minPixels);

// The size of a box that holds one line of text.
QSizeF tagSize(const QString& text, const Lettering& look);
void drawTag(ShapeList& shapes, const QRectF& rect, const QString& text, const Lettering& look, const BoxStyle& style);

// Draws the first `progress` (0 to 1) of a path, with an arrowhead at its tip, and returns the tip.
QPointF drawArrow(ShapeList& shapes, std::span<const QPointF> path, qreal width, const QColor& color,
                  qreal progress = 1);

// Diagonal lines, which mark compacted revisions.
void drawHatching(ShapeList& shapes, const QRectF& rect, qreal spacing, const QColor& color);
void drawCross(ShapeList& shapes, QPointF center, qreal radius, const QColor& color);
// A ring that is filled clockwise to `share`.
void drawCountdown(ShapeList& shapes, QPointF center, qreal radius, qreal share, const QColor& color,
                   const Palette& palette);
// A numbered disc, 1.4 times `pixels` across.
void drawStepNumber(ShapeList& shapes, QPointF center, int number, int pixels, const QColor& fill, const QColor& ink);

}  // namespace raftarium::gui
