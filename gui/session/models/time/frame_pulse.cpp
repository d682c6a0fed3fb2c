// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/time/frame_pulse.h"

namespace raftarium::gui {

namespace {
// A window that nobody sees is not refreshed; what comes in is taken in all the same.
constexpr int kUnseenMs = 500;
}  // namespace

FramePulse::FramePulse(QObject* parent) : SessionModel(parent) {
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &FramePulse::beat);
    m_since.start();
}

void FramePulse::followSession() {
    if (session()) {
        connect(session(), &Session::awakened, this, &FramePulse::plan);
        // The playhead begins to move now, not at the last beat, which may be long ago.
        connect(session()->player(), &Player::changed, this, [this] { m_since.start(); });
    }
    plan();
}

void FramePulse::beat() {
    if (!session()) return;
    const qreal seconds = static_cast<qreal>(m_since.nsecsElapsed()) / 1e9;
    m_since.start();
    session()->advance(seconds);
    plan();
}

void FramePulse::plan() {
    const int wait = session() ? session()->frameWaitMs() : kUnseenMs;
    // A timer that runs goes on: to start it anew with each call could put a beat off for ever.
    if (wait == 0 || !m_timer.isActive() || m_timer.remainingTime() > wait) m_timer.start(wait == 0 ? kUnseenMs : wait);
    const bool smooth = wait == 0;
    if (smooth == m_smooth) return;
    m_smooth = smooth;
    emit smoothChanged();
}

}  // namespace raftarium::gui
