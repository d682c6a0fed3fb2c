// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TimerRace shows whose election timer expired first in a session's most recent election.
#pragma once

#include "gui/session/models/row_model.h"
#include "gui/session/models/session.h"

namespace raftarium::gui {

struct TimerRow {
    Q_GADGET
    QML_VALUE_TYPE(timerRow)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(
        qreal timeoutS MEMBER timeoutS CONSTANT)       // when it would have expired, from the start of the first timer
    Q_PROPERTY(qreal waitedS MEMBER waitedS CONSTANT)  // until it expired or its node voted
    Q_PROPERTY(bool voted MEMBER voted CONSTANT)       // for the first one

public:
    QString name;
    qreal timeoutS = 0, waitedS = 0;
    bool voted = false;
    friend bool operator==(const TimerRow&, const TimerRow&) = default;
};

// Returns the timers, shortest first. The result is empty if no timer has expired by `atNs`.
std::vector<TimerRow> timersOfElection(const observe::History& history, observe::TimeNs atNs);

class TimerRace : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::Rows* rows READ rows CONSTANT)  // of timerRow
    Q_PROPERTY(qreal longestS READ longestS NOTIFY changed)
    Q_PROPERTY(QString lead READ lead NOTIFY changed)  // a sentence about the first timer's lead

public:
    using QObject::QObject;
    Q_INVOKABLE void look(raftarium::gui::Session* session);

    Rows* rows() { return &m_rows; }
    qreal longestS() const { return m_rows.rows().empty() ? 1 : m_rows.rows().back().timeoutS; }
    QString lead() const;

signals:
    void changed();

private:
    RowModel<TimerRow> m_rows;
};

}  // namespace raftarium::gui
