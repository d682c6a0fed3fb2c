// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ObjectCard lays out a ShownObject at one text size, and draws it.
#pragma once

#include "gui/views/ring/shown_objects.h"

namespace raftarium::gui {

class ObjectCard {
public:
    // Lines that are wider than `maxWidth` are wrapped.
    ObjectCard(const ShownObject& object, int pixels, qreal maxWidth);

    QSizeF size() const { return m_size; }
    bool isWrapped() const { return m_isWrapped; }  // a line breaks in the middle of a phrase
    bool isCut() const { return m_isCut; }          // a word is wider than the card, so it loses its end
    void draw(const ViewInput& input, const QRectF& rect, ShapeList& shapes) const;

private:
    struct Row {
        CardLine line;  // only the first row of a wrapped line has its mark
        bool isTitle = false;
    };

    ShownObject::Icon m_icon;
    ClientTone m_tone;
    int m_pixels;
    std::vector<Row> m_rows;
    QSizeF m_size;
    bool m_isWrapped = false, m_isCut = false;
};

void drawObjectIcon(ShapeList& shapes, ShownObject::Icon icon, QPointF center, qreal radius, const QColor& ink);

}  // namespace raftarium::gui
