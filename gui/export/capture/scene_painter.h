// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Paints a part of the window without pixels: shapes as shapes, texts as texts. For SVG files. It knows what the
// pictures are made of: ShapeItem, Rectangle, Text; all else paints nothing.
#pragma once

class QPainter;
class QQuickItem;

namespace raftarium::gui {

// `root` has its top left corner at the painter's origin, and is not bound by what clips it in the window.
void paintScene(QQuickItem& root, QPainter& painter);

}  // namespace raftarium::gui
