// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Canvas is what every section of the Disk view draws on. Its text functions never leave their box, so sections whose
// boxes are disjoint cannot overlap at any size or in any language.
#pragma once

#include "gui/kit/canvas/view_canvas.h"

#include <initializer_list>

namespace raftarium::gui::diskview {

// Which of observe::kDiskLayers are drawn.
struct Layers {
    bool request = false, entry = false, tape = false, commit = false, cache = false;
    bool restart = false, stores = false, record = false, snapshot = false, nodes = false;
};

struct TextStyle {
    QColor color;
    qreal pixels = 0;  // at most; the text shrinks to fit, but not below Canvas::minPixels
    bool bold = false;
    Qt::AlignmentFlag align = Qt::AlignHCenter;
    bool isData = false;
    bool fixed = false;
};

struct Canvas : ViewCanvas {
    qreal minPixels = 0;
    Layers layers{};

    bool isLessonStep() const { return !input.options.layers.empty(); }
    // The accent color if the caption is about `layer`, and otherwise the text color.
    QColor inkOf(std::string_view layer) const { return accents(layer) ? palette.accent : palette.text; }
    // The fill that means "on disk". Palette::sunken is too close to the stage's color in the night theme.
    QColor diskFill() const { return withAlpha(palette.text, 0.08F); }
    qreal lineWidth() const { return minPixels / 10; }

    qreal widthOf(const QString& text, const TextStyle& style) const;
    // Draws the first of `texts` that fits and returns its width, or 0 if none fits.
    qreal label(const QRectF& box, std::initializer_list<QString> texts, const TextStyle& style) const;
    // Draws a bold name and a plain detail on one line. The detail is dropped first.
    void labelPair(const QRectF& box, const QString& name, const QString& detail, const TextStyle& style) const;
    // Draws a numbered step at the left of `box`, with its name if that fits. The numbers appear only if the view shows
    // the first steps too.
    void step(const QRectF& box, int number, const QString& name, const TextStyle& style) const;
    void arrow(std::initializer_list<QPointF> path, const QColor& color, qreal progress = 1) const;
    // `radius` is that of the corners of `rect`, if they are very round.
    void selectionFrame(const QRectF& rect, qreal radius = 0) const;
};

// The horizontal strip of `rect` between two shares of its height.
QRectF band(const QRectF& rect, qreal from, qreal to);
QRectF inset(const QRectF& rect, qreal horizontal, qreal vertical = 0);

}  // namespace raftarium::gui::diskview
