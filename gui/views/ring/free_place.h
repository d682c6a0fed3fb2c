// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Finds a place for a note or a card where it covers no node, text or switch, and as few links as possible.
#pragma once

#include "gui/views/ring/stage_layout.h"

#include <functional>
#include <optional>

namespace raftarium::gui {

// Top left corner of the free place nearest to `near`; nothing if there is none. `more`: also taken. `suits`: further
// rules for the place.
std::optional<QPointF> freePlace(const StageLayout& layout, const QSizeF& size, QPointF near,
                                 const std::vector<QRectF>& more,
                                 const std::function<bool(const QRectF& place)>& suits = {});

}  // namespace raftarium::gui
