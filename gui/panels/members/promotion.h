// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Gives a learner its vote as soon as it has enough of the log. It waits also while no panel is shown, until it is
// done, cancelled or refused for another reason. Whoever looks at the past then is not interrupted: the vote is given
// when the window is back at now.
#pragma once

#include "gui/session/models/session.h"

#include <QElapsedTimer>
#include <QObject>
#include <QPointer>
#include <QTimer>

namespace raftarium::gui {

class Promotion : public QObject {
    Q_OBJECT

public:
    explicit Promotion(QObject* parent = nullptr);

    void begin(Session* session, const QString& learner);
    void cancel();
    QString learner() const { return m_learner; }  // empty: none is waited for
    QString text() const;                          // what it waits for, or for how long

signals:
    void changed();

private:
    void look();

    QPointer<Session> m_session;
    QString m_learner;
    QTimer m_timer;
    QElapsedTimer m_since, m_askedAt;
    std::uint64_t m_matchAtFirst = 0;
};

}  // namespace raftarium::gui
