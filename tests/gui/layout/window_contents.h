// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WindowContents lists the text, the buttons, the panels and the nodes that a window shows, in scene coordinates.
#pragma once

#include "tests/gui/layout/text_boxes.h"

#include <QStringList>

#include <vector>

class QQuickItem;
class QQuickWindow;

namespace raftarium::test {

// Where something lies in the tree of items.
struct Placement {
    const QQuickItem* item = nullptr;
    QRectF whole;      // including any part that is scrolled out of view
    QRectF container;  // the intersection of the panels, buttons and clipping items around it
    int order = 0;     // higher is painted later
};

struct WindowContents {
    // A node or a held message.
    struct Disc {
        QPointF center;
        qreal radius = 0;
    };
    // A button or an opaque rectangle.
    struct Plate {
        QString name;
        QRectF rect;  // the part that is scrolled into view
        Placement placement;
        bool isButton = false;
    };

    std::vector<TextBox> texts;             // cut to the part that is scrolled into view
    std::vector<Placement> textPlacements;  // in the order of `texts`
    std::vector<Disc> discs;
    std::vector<Plate> plates;
    QStringList missingTargets;  // the caption points at them, but the view does not show them
};

// Lays out an exposed window, as the next frame would.
void finishLayout(QQuickWindow& window);

// Hidden items are left out, and so are messages in flight, because they are meant to pass over each other.
WindowContents contentsOf(const QQuickItem& root);

}  // namespace raftarium::test
