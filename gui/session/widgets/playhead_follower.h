// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the models of the panels have in common that show the cluster at the playhead: they are refreshed while they are
// active and something changed, at most ten times a second, since numbers that change faster cannot be read. After a
// jump in time they are refreshed at once.
#pragma once

#include "gui/session/models/session_model.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class PlayheadFollower : public raftarium::gui::SessionModel {
    Q_OBJECT
    QML_ANONYMOUS

public:
    explicit PlayheadFollower(QObject* parent = nullptr);

protected:
    // Takes what is shown from the session, which there is then.
    virtual void refresh() = 0;
    // Another cluster or recording is shown from here on, or another session (null: none).
    virtual void opened(Session*) {}
    void refreshNow();      // if it is active
    bool showsNow() const;  // the cluster runs, and is shown as it is at this moment

private:
    void followSession() override;
    void followActive() override;
    void frame();

    std::uint64_t m_seen = 0;  // the session's view count that is shown
    std::uint64_t m_jumps = 0;
    observe::TimeNs m_shownNs = 0;  // where the playhead was
    QElapsedTimer m_shownAt;
    QTimer m_late;  // shows what came too soon after the last time, if nothing comes after it
};

}  // namespace raftarium::gui
