// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions convert a drawing into the data that script/painter.js paints.
#pragma once

#include "gui/kit/theme/shape_list.h"

#include <string>
#include <vector>

namespace raftarium::player {

// Each shape is: kind, red, green, blue, alpha, x, y, radius, width, from, sweep, number of points, and the points.
void encodeShapes(const gui::ShapeList& shapes, std::vector<float>& out);
// Returns [{x, y, width, height, text, color, pixels, weight, align, fixed, shrinks, halo, upright}].
std::string encodeTexts(const gui::ShapeList& shapes);

}  // namespace raftarium::player
