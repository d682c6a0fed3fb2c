// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/theme/hatch_area.h"

#include <algorithm>

namespace raftarium::gui {

// A stroke is the line x + y = sum, as far as it lies inside.
void HatchArea::draw(ShapeList& shapes) {
    const qreal w = width(), h = height(), step = std::max(2.0, m_spacing);
    for (qreal sum = step / 2; sum < w + h; sum += step) {
        const qreal left = std::max(0.0, sum - h), right = std::min(w, sum);
        shapes.line({left, sum - left}, {right, sum - right}, std::max(1.0, step / 6), m_color);
    }
}

}  // namespace raftarium::gui
