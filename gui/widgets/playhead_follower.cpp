// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/widgets/playhead_follower.h"

namespace raftarium::gui {

namespace {
constexpr qint64 kPanelReadableMs = 100;
}

PlayheadFollower::PlayheadFollower(QObject* parent) : QObject(parent) {
    m_late.setSingleShot(true);
    connect(&m_late, &QTimer::timeout, this, &PlayheadFollower::frame);
}

void PlayheadFollower::setSession(Session* session) {
    if (!m_session.follow(session, this)) return;
    if (session) {
        connect(session, &Session::frameAdvanced, this, &PlayheadFollower::frame);
        connect(session->roster(), &Roster::selectionChanged, this, &PlayheadFollower::refreshNow);
        connect(session, &Session::phaseChanged, this, [this] {
            opened(m_session);
            refreshNow();
        });
    }
    opened(session);
    emit sessionChanged();
    refreshNow();
}

void PlayheadFollower::setActive(bool active) {
    if (active == m_active) return;
    m_active = active;
    emit activeChanged();
    refreshNow();
}

void PlayheadFollower::frame() {
    if (!m_session || !m_active) return;
    if (m_seen == m_session->viewCount() && m_shownNs == m_session->player()->atNs()) return;
    const bool jumped = m_jumps != m_session->player()->jumpCount();
    const qint64 early = m_shownAt.isValid() ? kPanelReadableMs - m_shownAt.elapsed() : 0;
    if (jumped || early <= 0)
        refreshNow();
    else if (!m_late.isActive())
        m_late.start(static_cast<int>(early));
}

bool PlayheadFollower::showsNow() const {
    return m_session && m_session->phase() == Session::Live && !m_session->player()->past();
}

void PlayheadFollower::refreshNow() {
    if (!m_session || !m_active) return;
    m_seen = m_session->viewCount();
    m_jumps = m_session->player()->jumpCount();
    m_shownNs = m_session->player()->atNs();
    m_shownAt.start();
    refresh();
}

}  // namespace raftarium::gui
