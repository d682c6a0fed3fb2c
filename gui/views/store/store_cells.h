// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions draw the three forms of one change: a cell of the chart, a chip of the key index and a backend row.
#pragma once

#include "gui/views/store/store_style.h"

namespace raftarium::gui::storeview {

// The second line of a cell, which can be empty.
QString cellDetail(const Scene& scene, const Cell& cell);
// Widths are in em.
qreal cellWidth(const Scene& scene, std::string_view key, const Cell& cell, bool twoLines);
void drawCell(const Canvas& canvas, const Scene& scene, std::string_view key, const Cell& cell, const QRectF& rect,
              bool twoLines);

qreal chipsWidth(const KeyRow& row);
// Returns the chip that the read found, or an empty rectangle.
QRectF drawChips(const Canvas& canvas, const Scene& scene, const KeyRow& row, const QRectF& area);

qreal backendRowWidth(const observe::StoreRow& row);
void drawBackendRow(const Canvas& canvas, const Scene& scene, const observe::StoreRow& row, const QRectF& rect);

// True if the change has the same main revision as another one.
bool sharesRevision(const Scene& scene, const observe::StoreRow& row);

}  // namespace raftarium::gui::storeview
