// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Texts that belong to a drawing: numbers in cells, indexes, keys. They change with every frame under load, where a QML
// text each would be laid out anew and cost more than all shapes together. One line, in the middle of its box's height.
#pragma once

#include <QColor>
#include <QFont>
#include <QRectF>
#include <QString>

namespace raftarium::gui {

inline constexpr int kLeastLetters = 8;  // pixels: nothing is written smaller
inline constexpr qreal kHaloWidth = 4;   // of the pen; half of it is seen

struct Lettering {
    QColor color;
    int pixels = 15;
    int weight = QFont::Normal;
    bool fixed = false;  // in the monospaced typeface
    Qt::AlignmentFlag across = Qt::AlignHCenter;
    // What is too long for its box: written smaller instead of losing its end.
    bool shrinks = false;
    bool isData = true;             // the same in every language (TextLabel.qml)
    QColor halo = Qt::transparent;  // around the letters, where lines may pass under them
    bool upright = false;           // runs from bottom to top, turned around the middle of its box
    friend bool operator==(const Lettering&, const Lettering&) = default;
};

struct LetteredText {
    QRectF box;
    QString text;
    Lettering look;
    friend bool operator==(const LetteredText&, const LetteredText&) = default;
};

QFont fontOf(const Lettering& look);

// A text as it is written: shortened or smaller where its box is too narrow.
struct FittedText {
    QString text;
    QFont font;
    QPointF start;   // of the base line, before it is turned
    QRectF letters;  // as they are seen
};
FittedText fitted(const LetteredText& text);

}  // namespace raftarium::gui
