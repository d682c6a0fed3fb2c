// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Canvas is what the parts of the Store view draw on. It scales their text and keeps it inside its boxes.
#pragma once

#include "cluster/observe/storage/store_model.h"
#include "gui/kit/canvas/view_canvas.h"

#include <QCoreApplication>

#include <initializer_list>

namespace raftarium::gui::storeview {

inline constexpr qreal kLarge = 1.3;  // the size of a cell's first line, in em

struct Canvas : ViewCanvas {
    qreal em;  // the size of ordinary text in pixels, and the unit of all distances

    Canvas scaled(qreal factor) const { return {*this, em * factor}; }

    // `label` is for translated text, and `data` and `code` are for keys, values and commands.
    Lettering label(const QColor& color, qreal size = 1, int weight = QFont::Normal) const;
    Lettering data(const QColor& color, qreal size = 1, int weight = QFont::Bold) const;
    Lettering code(const QColor& color, qreal size = 1) const;

    // Draws the first of `choices` that fits, smaller if necessary, and returns its width, or 0 if none fits.
    qreal text(const QRectF& box, std::initializer_list<QString> choices, const Lettering& look) const;
    // Draws `text`, and shortens it with an ellipsis if it does not fit.
    void elidedText(const QRectF& box, const QString& text, const Lettering& look) const;
    // Adds a hit area, and outlines it if its subject is selected.
    void addHitArea(HitArea area) const { ViewCanvas::addHitArea(std::move(area), em); }
    // Draws the background of the key index or the backend.
    void panel(const QRectF& rect, bool accented) const;
    void heading(const QRectF& box, const QString& title, const QString& note) const;
};

Lettering leftAligned(Lettering look);
// Returns the width of `text` in em when its font size is `size` em.
inline qreal widthInEm(const QString& text, qreal size = 1, bool fixed = false) {
    return size * textWidthInEm(text, fixed);
}

}  // namespace raftarium::gui::storeview
