// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MatrixMotion places the rows and columns of the Logs view, and lets them glide from where they were a frame earlier.
#pragma once

#include "gui/views/logs/matrix_frame.h"

#include <map>

namespace raftarium::gui {

class MatrixMotion {
public:
    // Moves toward the column `first` for `seconds`, or all the way for 0. Returns true while anything is moving.
    bool advance(MatrixFrame& frame, std::uint64_t first, qreal seconds);
    double position() const { return m_scroll.first; }

private:
    MatrixScroll m_scroll;
    std::map<observe::NodeId, qreal> m_rowTops;
};

}  // namespace raftarium::gui
