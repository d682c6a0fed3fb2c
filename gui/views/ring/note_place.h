// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function finds a place for a note where it covers no node, text or switch, and as few links as possible.
#pragma once

#include "gui/views/ring/stage_layout.h"

#include <functional>
#include <optional>

namespace raftarium::gui {

// Returns the free place nearest to `near`, if there is one. `more` is taken too, and `suits` can reject a place.
std::optional<QRectF> notePlace(const StageLayout& layout, const QSizeF& size, QPointF near,
                                const std::vector<QRectF>& more,
                                const std::function<bool(const QRectF& place)>& suits = {});

}  // namespace raftarium::gui
