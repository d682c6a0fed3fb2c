// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function finds room next to the nodes for their watching clients, in the space that the layout leaves free.
#pragma once

#include "gui/views/ring/stage_layout.h"

#include <cstddef>
#include <span>

namespace raftarium::gui {

// The height of a slot's label, as a multiple of the size of its text.
inline constexpr qreal kWatchLabelHeight = 2.6;

// Replaces NodePlace::watchSlots with up to `wanted[place]` slots. A crowded stage has fewer, or has no labels.
// With `large`, a client is larger than a node if there is room.
void placeWatchSlots(StageLayout& layout, std::span<const std::size_t> wanted, bool large);

}  // namespace raftarium::gui
