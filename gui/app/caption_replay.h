// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CaptionReplay replays the events that a caption describes. It first pauses so that the caption can be read. It then
// plays from the first event that changes something, slowly during activity and at normal speed in between, and pauses
// at the end. The cluster keeps running. Use it on the GUI thread.
#pragma once

#include "gui/models/followed_session.h"

#include <QObject>
#include <QTimer>

#include <vector>

namespace raftarium::gui {

class CaptionReplay : public QObject {
    Q_OBJECT

public:
    static constexpr int kReadMs = 1200;

    explicit CaptionReplay(QObject* parent = nullptr);
    void setSession(Session* session);
    void start(observe::TimeNs fromNs, observe::TimeNs toNs, double speed);
    bool active() const { return m_toNs != 0; }
    bool slowly() const { return active() && m_speed < 1; }

signals:
    void changed();

private:
    struct Period {
        observe::TimeNs fromNs = 0, toNs = 0;
    };
    void findBusyPeriods(observe::TimeNs fromNs, observe::TimeNs toNs);
    void play();
    void followPlayhead();
    void stop();

    FollowedSession m_session;
    QTimer m_reading;
    std::vector<Period> m_busy;  // in chronological order
    observe::TimeNs m_toNs = 0;  // 0: no replay is running
    double m_speed = 1;
    bool m_moving = false;  // this object is moving the playhead
};

}  // namespace raftarium::gui
