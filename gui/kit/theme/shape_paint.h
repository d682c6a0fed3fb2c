// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions paint single shapes and texts of a ShapeList with QPainter.
#pragma once

#include "gui/kit/theme/shape_list.h"

namespace raftarium::gui {

void paintShape(QPainter& painter, const ShapeList::Part& part, const ShapeList::Shape& shape);
void paintText(QPainter& painter, const LetteredText& text);

}  // namespace raftarium::gui
