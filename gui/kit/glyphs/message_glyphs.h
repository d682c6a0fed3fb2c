// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions draw the icon of each kind of message: vote request ?, vote ☑ or ☒, append ▸ with its response ✓ or
// ✕, heartbeat ○, forwarded request ↱, and so on. The shape alone identifies the kind, and the size shows its
// importance.
#pragma once

#include "cluster/observe/event.h"
#include "gui/kit/theme/palette.h"
#include "gui/kit/theme/shape_list.h"

namespace raftarium::gui {

struct GlyphLook {
    QColor body;
    qreal scale = 1;      // of the message radius
    bool hollow = false;  // carries nothing
};
GlyphLook glyphLook(observe::MessageKind kind, const Palette& palette);

void drawGlyph(ShapeList& shapes, observe::MessageKind kind, QPointF at, qreal radius, const Palette& palette,
               const QColor& body);
// A number in strokes, `height` pixels high, centred at `at`.
void drawNumber(ShapeList& shapes, unsigned number, QPointF at, qreal height, const QColor& color);

}  // namespace raftarium::gui
