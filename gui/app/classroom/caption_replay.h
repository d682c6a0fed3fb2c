// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CaptionReplay replays the events that a caption describes. It first pauses so that the caption can be read. It then
// plays from the first event that changes something, slowly during activity and at normal speed in between, and pauses
// at the end. The cluster keeps running. Use it on the GUI thread.
#pragma once

#include "gui/session/models/session_model.h"

#include <QObject>
#include <QTimer>

#include <vector>

namespace raftarium::gui {

class CaptionReplay : public raftarium::gui::SessionModel {
    Q_OBJECT

public:
    static constexpr int kReadMs = 1200;

    explicit CaptionReplay(QObject* parent = nullptr);
    void start(observe::TimeNs fromNs, observe::TimeNs toNs, double speed);
    bool running() const { return m_toNs != 0; }
    bool slowly() const { return running() && m_speed < 1; }

signals:
    void changed();

private:
    void followSession() override;
    struct Period {
        observe::TimeNs fromNs = 0, toNs = 0;
    };
    void findBusyPeriods(observe::TimeNs fromNs, observe::TimeNs toNs);
    void play();
    bool skipLongWait(observe::TimeNs atNs);
    void followPlayhead();
    void stop();

    QTimer m_reading;
    std::vector<Period> m_busy;  // in chronological order
    observe::TimeNs m_toNs = 0;  // 0: no replay is running
    double m_speed = 1;
    bool m_moving = false;  // this object is moving the playhead
};

}  // namespace raftarium::gui
