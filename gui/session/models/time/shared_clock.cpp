// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/time/shared_clock.h"

#include <cmath>

namespace raftarium::gui {

namespace {
constexpr qreal kApartS = 0.03;  // on the screen: more is seen
}

SharedClock::SharedClock(Player& first, Player& second, std::function<qint64()> offset)
    : m_first(first), m_second(second), m_offset(std::move(offset)) {
    connect(&m_first, &Player::changed, this, &SharedClock::follow);
    connect(&m_first, &Player::jumped, this, &SharedClock::follow);
    connect(&m_first, &Player::moved, this, &SharedClock::keepStep);
    follow();
}

void SharedClock::follow() {
    if (m_first.following()) {
        if (!m_second.following()) m_second.follow();
        return;
    }
    if (m_second.speed() != m_first.speed()) m_second.setSpeed(m_first.speed());
    if ((m_first.mode() == Player::Playing) != (m_second.mode() == Player::Playing)) m_second.togglePlay();
    if (m_first.mode() == Player::Paused && m_second.mode() != Player::Paused) m_second.pause();
    if (const qint64 atNs = m_first.atNs() + m_offset(); m_second.atNs() != atNs) m_second.seek(atNs);
}

// Each has its own frames: what that puts between them is taken back.
void SharedClock::keepStep() {
    if (m_first.mode() != Player::Playing || m_second.mode() != Player::Playing) return;
    const auto apart = static_cast<double>(m_second.atNs() - m_first.atNs() - m_offset());
    if (std::abs(apart) > kApartS * 1e9 * m_first.speed()) m_second.seek(m_first.atNs() + m_offset());
}

}  // namespace raftarium::gui
