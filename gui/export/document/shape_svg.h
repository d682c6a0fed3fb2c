// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function writes a view's drawing as compact inline SVG. It needs neither fonts nor a display.
#pragma once

#include "gui/kit/theme/shape_list.h"

#include <QSizeF>
#include <QString>

#include <string>

namespace raftarium::gui {

// `description` is for screen readers. The SVG has no "style" attributes, which a page's security policy would block.
std::string svgOf(const ShapeList& shapes, QSizeF size, const QString& description);

}  // namespace raftarium::gui
