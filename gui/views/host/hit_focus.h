// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// HitFocus tracks the hit area that has the keyboard focus while a view is drawn again and its areas move.
#pragma once

#include "gui/kit/canvas/stage_view.h"

#include <optional>
#include <span>

namespace raftarium::gui {

class HitFocus {
public:
    const std::optional<HitArea>& area() const { return m_area; }
    void clear() { m_area.reset(); }

    // Finds the focused area among those of a new frame. If it is gone, the nearest area takes the focus.
    void update(std::span<const HitArea> areas);
    // Moves by `steps` areas in reading order, and stops at either end. The first move goes to the first area.
    void step(std::span<const HitArea> areas, int steps);
    // Moves to the nearest area below (1) or above (-1).
    void stepVertically(std::span<const HitArea> areas, int direction);

private:
    std::optional<HitArea> m_area;
};

}  // namespace raftarium::gui
