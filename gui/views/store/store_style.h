// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions decide how a change looks at this moment, whether it is drawn as a cell, a chip or a backend row.
#pragma once

#include "gui/views/store/store_content.h"

namespace raftarium::gui::storeview {

struct ChangeStyle {
    BoxStyle box;
    QColor ink, dim;
};

ChangeStyle changeStyle(const Canvas& canvas, const Scene& scene, const observe::StoreRow& row, bool lit);
// The read lands on the row that it found, or on the tombstone that ended the key.
bool readLandsOn(const Scene& scene, const observe::StoreRow& row);
void strikeThrough(const Canvas& canvas, QPointF left, qreal width);
// The text of a cell in which the key is absent or unknown.
QString gapText(std::string_view key, const Cell& cell);

// How far beat 0, 1 or 2 of the read has run.
qreal readBeat(const Canvas& canvas, const Scene& scene, int beat);
// How far the newest revision has appeared. Writes that follow each other quickly are not animated.
qreal writeProgress(const Canvas& canvas, const Scene& scene);

}  // namespace raftarium::gui::storeview
