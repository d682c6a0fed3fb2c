// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// When a session's window gets its next frame: each time the screen is refreshed while something glides there, else as
// seldom as the session says (Session::frameWaitMs), and none while nothing changes. GUI thread.
//
//   FramePulse { id: pulse; session: window.session }
//   FrameAnimation { running: pulse.smooth; onTriggered: pulse.beat() }
#pragma once

#include "gui/session/models/session_model.h"

#include <QElapsedTimer>
#include <QTimer>

namespace raftarium::gui {

class FramePulse : public raftarium::gui::SessionModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(bool smooth READ smooth NOTIFY smoothChanged)  // every refresh of the screen has to beat()

public:
    explicit FramePulse(QObject* parent = nullptr);

    bool smooth() const { return m_smooth; }
    Q_INVOKABLE void beat();

signals:
    void smoothChanged();

private:
    void followSession() override;
    void plan();

    QTimer m_timer;
    QElapsedTimer m_since;  // the last beat
    bool m_smooth = false;
};

}  // namespace raftarium::gui
