// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/widgets/playhead_follower.h"

namespace raftarium::gui {

namespace {
constexpr qint64 kPanelReadableMs = 100;
}

PlayheadFollower::PlayheadFollower(QObject* parent) : SessionModel(parent) {
    m_late.setSingleShot(true);
    connect(&m_late, &QTimer::timeout, this, &PlayheadFollower::frame);
}

void PlayheadFollower::followSession() {
    if (session()) {
        connect(session(), &Session::frameAdvanced, this, &PlayheadFollower::frame);
        connect(session()->roster(), &Roster::selectionChanged, this, &PlayheadFollower::refreshNow);
        connect(session(), &Session::phaseChanged, this, [this] {
            opened(session());
            refreshNow();
        });
    }
    opened(session());
    refreshNow();
}

void PlayheadFollower::followActive() { refreshNow(); }

void PlayheadFollower::frame() {
    if (!session() || !active()) return;
    if (m_seen == session()->viewCount() && m_shownNs == session()->player()->atNs()) return;
    const bool jumped = m_jumps != session()->player()->jumpCount();
    const qint64 early = m_shownAt.isValid() ? kPanelReadableMs - m_shownAt.elapsed() : 0;
    if (jumped || early <= 0)
        refreshNow();
    else if (!m_late.isActive())
        m_late.start(static_cast<int>(early));
}

bool PlayheadFollower::showsNow() const {
    return session() && session()->phase() == Session::Live && !session()->player()->past();
}

void PlayheadFollower::refreshNow() {
    if (!session() || !active()) return;
    m_seen = session()->viewCount();
    m_jumps = session()->player()->jumpCount();
    m_shownNs = session()->player()->atNs();
    m_shownAt.start();
    refresh();
}

}  // namespace raftarium::gui
