// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Caption presents the session's FrameCaption in the app's language, and moves the playhead from one caption to the
// next. Use it on the GUI thread.

#pragma once

#include "cluster/observe/caption/frame_caption.h"
#include "gui/app/classroom/caption_replay.h"
#include "gui/session/models/session_model.h"

#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class Caption : public raftarium::gui::SessionModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString text READ text NOTIFY changed)
    Q_PROPERTY(QString event READ eventText NOTIFY changed)  // the same, but empty if it only describes the state
    // Whom a majority follows, and its term: a member that is cut off may be in a later one.
    Q_PROPERTY(QString leader READ leader NOTIFY changed)
    Q_PROPERTY(bool leaderKnown READ leaderKnown NOTIFY changed)  // otherwise an empty `leader` does not mean none
    Q_PROPERTY(double term READ term NOTIFY changed)
    Q_PROPERTY(bool slowly READ slowly NOTIFY tellingChanged)  // what a sentence tells of is shown once more

public:
    explicit Caption(QObject* parent = nullptr) : SessionModel(parent) {
        connect(&m_replay, &CaptionReplay::changed, this, &Caption::tellingChanged);
    }

    QString text() const { return m_text; }
    QString eventText() const { return m_isEvent ? m_text : QString(); }
    QString leader() const { return m_leader; }
    bool leaderKnown() const { return m_leaderKnown; }
    double term() const { return static_cast<double>(m_term); }
    Q_INVOKABLE void goBack();                            // to the sentence before, and the cluster as it was then
    Q_INVOKABLE void goOn();                              // to the next sentence, or to the present after the last one
    Q_INVOKABLE void again();                             // shows slowly what the sentence tells of
    Q_INVOKABLE void tell(double fromNs, double toNs);    // the same with a stretch of time
    Q_INVOKABLE void replay(double fromNs, double toNs);  // the same at normal speed
    bool slowly() const { return m_replay.slowly(); }

signals:
    void changed();
    void tellingChanged();

private:
    void followSession() override;
    void refresh();

    std::uint64_t m_seen = 0;  // Session::viewCount() at the last refresh
    observe::FrameCaption m_caption;
    QString m_text, m_leader;
    std::uint64_t m_term = 0;
    bool m_isEvent = false, m_leaderKnown = false;
    CaptionReplay m_replay;
};

}  // namespace raftarium::gui
