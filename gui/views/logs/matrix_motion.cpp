// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/logs/matrix_motion.h"

#include <cmath>

namespace raftarium::gui {

bool MatrixMotion::advance(MatrixFrame& frame, std::uint64_t first, qreal seconds) {
    constexpr qreal kRatePerSecond = 9;
    const qreal share = seconds > 0 ? 1 - std::exp(-kRatePerSecond * seconds) : 1;
    bool moving = false;
    const auto approach = [&](double& value, double target, double tolerance) {
        value += (target - value) * share;
        if (std::abs(target - value) <= tolerance) value = target;
        moving = moving || value != target;
    };
    for (std::size_t row = 0; row < frame.view.rows.size(); ++row) {
        qreal& top = m_rowTops.try_emplace(frame.view.rows[row].id, frame.rowTops[row]).first->second;
        approach(top, frame.rowTops[row], 0.5);
        frame.rowTops[row] = top;
    }
    const auto target = static_cast<double>(first);
    if (std::abs(m_scroll.first - target) > frame.layout.count) m_scroll.first = target;  // too far to follow
    approach(m_scroll.first, target, 0.01);
    if (frame.atHand != m_scroll.wide) m_scroll = {m_scroll.first, frame.atHand, m_scroll.wide, 0};
    approach(m_scroll.share, 1, 0.01);
    frame.columns = columnsOf(frame.layout, m_scroll, frame.view.lastIndex);
    return moving;
}

}  // namespace raftarium::gui
