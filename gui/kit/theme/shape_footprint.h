// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions say where a shape or text puts paint, and hash what it looks like there.
#pragma once

#include "gui/kit/theme/shape_list.h"

#include <cstddef>
#include <optional>

namespace raftarium::gui {

QRectF paintedBounds(const ShapeList::Part& part, const ShapeList::Shape& shape);
QRectF paintedBounds(const LetteredText& text);

// The hash of an arc leaves out its angles, which arcEndsHash() covers.
std::size_t appearanceHash(const ShapeList::Part& part, const ShapeList::Shape& shape);
std::size_t appearanceHash(const LetteredText& text);

// Hashes only the ends of the arc that lie in `area`, so a draining timer changes only near its moving end. Returns
// nothing if the arc misses the area.
std::optional<std::size_t> arcEndsHash(const ShapeList::Shape& arc, const QRectF& area);

}  // namespace raftarium::gui
