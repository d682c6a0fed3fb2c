// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is said above the picture: the latest event that matters, as long as its moment lasts; then how the cluster
// stands. Both follow from the history and the playhead alone. And the way from one such sentence to the next. GUI
// thread.
#pragma once

#include "gui/app/classroom/caption_replay.h"
#include "gui/session/models/session_model.h"

#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class Caption : public raftarium::gui::SessionModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString event READ eventText NOTIFY changed)  // empty once its moment is over
    Q_PROPERTY(
        QString standing READ standing NOTIFY changed)  // "n2 leads in term 4. 4 of 5 members run; 3 are needed."

    // Whom a majority follows, and its term: a member that is cut off may be in a later one.
    Q_PROPERTY(QString leader READ leader NOTIFY changed)
    Q_PROPERTY(bool leaderKnown READ leaderKnown NOTIFY changed)  // otherwise an empty `leader` does not mean none
    Q_PROPERTY(double term READ term NOTIFY changed)
    Q_PROPERTY(bool canGoBack READ canGoBack NOTIFY changed)
    Q_PROPERTY(bool canGoOn READ canGoOn NOTIFY changed)
    Q_PROPERTY(bool slowly READ slowly NOTIFY tellingChanged)  // what a sentence tells of is shown once more

public:
    static constexpr observe::TimeNs kMomentNs = 7'000'000'000;  // of the cluster's time, however slowly it is shown

    explicit Caption(QObject* parent = nullptr) : SessionModel(parent) {
        connect(&m_replay, &CaptionReplay::changed, this, &Caption::tellingChanged);
    }

    QString eventText() const { return m_event; }
    QString standing() const { return m_standing; }
    QString leader() const { return m_leader; }
    bool leaderKnown() const { return m_leaderKnown; }
    double term() const { return static_cast<double>(m_term); }
    bool canGoBack() const { return m_canGoBack; }
    bool canGoOn() const { return m_canGoOn; }
    Q_INVOKABLE void goBack();  // to the sentence before, and the cluster as it was then
    Q_INVOKABLE void goOn();    // shows what the next sentence tells of; behind the last one: live
    Q_INVOKABLE void again();   // shows slowly what the sentence tells of
    Q_INVOKABLE void tell(double fromNs, double toNs);  // the same with a stretch of time
    bool slowly() const { return m_replay.slowly(); }

signals:
    void changed();
    void tellingChanged();

private:
    void followSession() override;
    void refresh();
    observe::TimeNs here() const;
    int shownRow() const;
    int rowBefore() const;
    int rowAfter(observe::TimeNs time) const;
    void tellRow(int row, double speed);

    std::uint64_t m_seen = 0;  // Session::viewCount() of m_standing
    QString m_event, m_standing, m_leader;
    std::uint64_t m_term = 0;
    bool m_leaderKnown = false, m_canGoBack = false, m_canGoOn = false;
    CaptionReplay m_replay;
    observe::TimeNs m_toldNs = 0;  // of the sentence that is told; 0: it is a lesson's
};

}  // namespace raftarium::gui
