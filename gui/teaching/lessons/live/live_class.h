// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LiveClass shares the open lesson with students' phones, and collects their votes. The votes reach the lesson only at
// the reveal, so no window can show them early by accident. It is used on the GUI thread.
#pragma once

#include "cluster/teaching/lesson/run.h"
#include "cluster/web/classroom/class_server.h"
#include "gui/session/models/session.h"

#include <QTimer>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class LiveClass : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the lesson player")
    Q_PROPERTY(bool sharing READ sharing NOTIFY sharingChanged)
    Q_PROPERTY(QString url READ url NOTIFY sharingChanged)
    Q_PROPERTY(QString code READ code NOTIFY sharingChanged)
    Q_PROPERTY(QString shortAddress READ shortAddress NOTIFY sharingChanged)  // what students type before the code
    Q_PROPERTY(bool joinScreenShown READ joinScreenShown WRITE setJoinScreenShown NOTIFY joinScreenChanged)
    Q_PROPERTY(bool nobodyJoined MEMBER m_nobodyJoined NOTIFY problemChanged)  // within a minute
    Q_PROPERTY(bool addressLost MEMBER m_addressLost NOTIFY problemChanged)
    Q_PROPERTY(int students READ students NOTIFY tallyChanged)
    Q_PROPERTY(int voted READ voted NOTIFY tallyChanged)
    Q_PROPERTY(int round READ round NOTIFY tallyChanged)                   // 0 unless phones can vote
    Q_PROPERTY(QList<int> firstVotes READ firstVotes NOTIFY tallyChanged)  // for the presenter only
    Q_PROPERTY(QList<int> secondVotes READ secondVotes NOTIFY tallyChanged)

public:
    LiveClass(Session& session, QObject* parent);

    void setOptions(classroom::ShareOptions options) { m_options = std::move(options); }
    Q_INVOKABLE QVariantList addresses() const;         // each has an address and a description
    Q_INVOKABLE void showControls();                    // the setup dialog, or the join screen while sharing
    Q_INVOKABLE QString start(const QString& address);  // returns an error message, or an empty string
    Q_INVOKABLE void stop();
    Q_INVOKABLE void voteAgain();

    // The player calls these. `run` is null between lessons and during a lesson's setup. `step` is the one on screen.
    void refresh(const lesson::Run* run, std::size_t step, const base::LocalizedText& caption, bool reviewing);
    bool hasVotes() const;
    void closeVoting(lesson::Run& run);  // adds the votes to any hands that were counted

    bool sharing() const { return m_server != nullptr; }
    QString url() const { return m_server ? QString::fromStdString(m_server->url()) : QString(); }
    QString code() const { return url().section(u'/', -1); }
    QString shortAddress() const { return url().section(u'/', 0, -2).remove(QLatin1String("http://")); }
    bool joinScreenShown() const { return m_joinScreenShown; }
    void setJoinScreenShown(bool shown);
    int students() const { return m_tally.students; }
    int voted() const { return m_tally.voted; }
    int round() const { return sharing() ? m_tally.round : 0; }
    QList<int> firstVotes() const { return {m_tally.totals[0].begin(), m_tally.totals[0].end()}; }
    QList<int> secondVotes() const { return {m_tally.totals[1].begin(), m_tally.totals[1].end()}; }

signals:
    void sharingChanged();
    void joinScreenChanged();
    void problemChanged();
    void tallyChanged();
    void setupRequested();

private:
    bool showsCluster(const std::string& name) const;
    void shareCluster(const std::string& name);
    void readTally();
    void checkNetwork();

    Session& m_session;
    classroom::ShareOptions m_options;
    std::unique_ptr<classroom::BallotBox> m_ballots = std::make_unique<classroom::BallotBox>();
    std::unique_ptr<classroom::ClassServer> m_server;
    classroom::BallotBox::Tally m_tally;
    std::string m_cluster;  // whose events are shared, or empty
    std::vector<observe::Event> m_events;
    std::uint64_t m_idBase = 0, m_lastId = 0;  // a question's ID is the base plus its number
    classroom::RevealedLesson m_revealed;      // as last sent
    QTimer m_tallyTimer, m_networkTimer, m_joinTimer;
    bool m_joinScreenShown = false, m_nobodyJoined = false, m_addressLost = false;
};

}  // namespace raftarium::gui
