// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Layout places the parts of the Store view. The key index shares the chart's rows, and the backend shares its columns.
#pragma once

#include "gui/views/store/store_cards.h"

namespace raftarium::gui::storeview {

// Heights in em.
inline constexpr qreal kHeaderHeight = 3.4;
inline constexpr qreal kFoldHeight = 1.9;

inline constexpr qreal kSizeHeight = 6.4;
inline constexpr qreal kPanelGap = 0.7;
inline constexpr std::size_t kMaxRowsPerRevision = 3;  // in the backend

struct Layout {
    Layers layers;  // those that fit
    Rows rows;
    std::vector<Column> columns;
    std::vector<StoreCard> cards;
    bool twoLines = false;  // cells have a second line
    bool spacious = false;  // there is room for labels between the rows

    bool tight = false;  // rows and panels have their smallest height

    qreal em = 0;
    qreal sizeHeight = kSizeHeight;  // in the size panel's own em
    qreal cellHeight = 0, rowGap = 0, keyWidth = 0;
    QRectF chart, index, backend, read, cardArea, size;  // the chart has a place even if it is hidden
    qreal readScale = 1, cardScale = 1, sizeScale = 1, backendScale = 1;

    // The read runs from the client through the index and the backend, instead of along one line.
    bool hasReadCircuit() const { return layers.read && layers.index && layers.backend; }
    // Without the chart, the backend takes its place next to the index.
    bool isSideBySide() const { return !layers.chart && layers.index && layers.backend; }
    qreal rowTop(std::size_t row) const;
    const Column& columnOf(std::int64_t revision) const;
    // The position of the left edge of a revision. All revisions inside a fold are at its middle.
    qreal leftOf(std::int64_t revision) const;
};

// The backend rows that a column has room for. They include the row that the read found.
std::vector<const observe::StoreRow*> backendRowsOf(const Scene& scene, const Column& column);
QString columnText(const Column& column);
// The width in em of the client, its request and the response in one line.
qreal readLineWidth(const Canvas& canvas, const Scene& scene);

}  // namespace raftarium::gui::storeview
