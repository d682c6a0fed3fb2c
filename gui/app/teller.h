// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Shows once more what a sentence tells of. First the picture stands, until people have read the sentence; then it
// plays from the first event that changes something, slowly where such things happen and at the cluster's own pace
// where only time passes; at the end it stands still. The cluster goes on meanwhile. GUI thread.
#pragma once

#include "gui/models/followed_session.h"

#include <QObject>
#include <QTimer>

#include <vector>

namespace raftarium::gui {

class Teller : public QObject {
    Q_OBJECT

public:
    static constexpr int kReadMs = 1200;

    explicit Teller(QObject* parent = nullptr);
    void setSession(Session* session);
    void tell(observe::TimeNs fromNs, observe::TimeNs toNs, double speed);
    bool telling() const { return m_toNs != 0; }
    bool slowly() const { return telling() && m_speed < 1; }

signals:
    void changed();

private:
    struct Part {
        observe::TimeNs fromNs = 0, toNs = 0;
    };
    void findParts(observe::TimeNs fromNs, observe::TimeNs toNs);
    void play();
    void goAlong();
    void stop();

    FollowedSession m_session;
    QTimer m_reading;
    std::vector<Part> m_busy;    // in the order of time
    observe::TimeNs m_toNs = 0;  // 0: nothing is told
    double m_speed = 1;
    bool m_moving = false;  // the playhead, by this
};

}  // namespace raftarium::gui
