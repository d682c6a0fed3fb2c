// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Nodes go to a new place in a moment instead of a leap: when one joins or leaves, the others make room. One that
// leaves goes outwards and gets smaller.
#pragma once

#include "cluster/observe/event.h"
#include "gui/views/ring/stage_layout.h"

#include <map>
#include <span>
#include <vector>

namespace raftarium::gui {

class Glide {
public:
    // `before` is what was drawn for `idsBefore`; from there they go to `to`. New ones come from outside the ellipse.
    void start(const StageLayout& before, std::span<const observe::NodeId> idsBefore, const StageLayout& to,
               std::span<const observe::NodeId> ids);
    void stop() {
        m_away.clear();
        m_leaving.clear();
    }
    bool moving() const { return !m_away.empty() || !m_leaving.empty(); }
    // The layout as it is to be drawn `seconds` after the last call.
    StageLayout advance(const StageLayout& to, std::span<const observe::NodeId> ids, qreal seconds);

    struct Leaving {
        observe::NodeId id = 0;
        QPointF centre;  // now
        QPointF way;     // that is left
        qreal size = 1;  // of what it had
    };
    const std::vector<Leaving>& leaving() const { return m_leaving; }

private:
    std::map<observe::NodeId, QPointF> m_away;  // from their places
    std::vector<Leaving> m_leaving;
};

}  // namespace raftarium::gui
