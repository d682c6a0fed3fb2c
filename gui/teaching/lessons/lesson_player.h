// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonPlayer plays one lesson in the window, for example after open("election"). Each lesson gets a cluster of its
// own, which gui/app/content/lesson_cluster.h creates and deletes. The player is used on the GUI thread.
//
//   Closed ─open─▶ Preparing or Resuming ─▶ Running ─▶ Reading ─next─▶ the next step … ─▶ Finished
//
// A step may start with Asking (reveal leads to Running) or be a Task (which leads to Reading). A step that times out
// leads to Failed. Back leads to Reviewing, while the lesson itself stays where it is.
#pragma once

#include "cluster/teaching/lesson/caption_log.h"
#include "gui/session/models/looks.h"
#include "gui/session/models/session.h"
#include "gui/teaching/lessons/caption_history.h"
#include "gui/teaching/lessons/extra_write.h"
#include "gui/teaching/lessons/lesson_catalog.h"
#include "gui/teaching/lessons/lesson_runner.h"
#include "gui/teaching/lessons/lesson_view.h"
#include "gui/teaching/lessons/live/live_class.h"
#include "gui/teaching/lessons/next_queue.h"
#include "gui/teaching/lessons/question_model.h"

#include <QObject>
#include <QPointer>
#include <QStringList>
#include <QThreadPool>
#include <QTimer>
#include <QtQml/qqmlregistration.h>

#include <memory>
#include <optional>
#include <vector>

namespace raftarium::gui {

class LessonPlayer : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("created by the application")
    Q_PROPERTY(raftarium::gui::LessonCatalog* catalog READ catalog CONSTANT)
    Q_PROPERTY(raftarium::gui::QuestionModel* question READ question CONSTANT)
    Q_PROPERTY(raftarium::gui::LiveClass* live READ live CONSTANT)

    Q_PROPERTY(bool active READ active NOTIFY lessonChanged)
    Q_PROPERTY(bool suspended READ suspended NOTIFY lessonChanged)  // open, but not active; see suspend()
    Q_PROPERTY(QString name READ name NOTIFY lessonChanged)
    Q_PROPERTY(raftarium::gui::LessonRow lesson READ lessonRow NOTIFY lessonChanged)
    Q_PROPERTY(bool sheet READ sheet NOTIFY lessonChanged)  // show only the caption, the stage and the step buttons
    Q_PROPERTY(bool ruleDisabled READ ruleDisabled NOTIFY lessonChanged)  // the nodes lack one of Raft's rules
    // A failed safety check is part of the lesson, so it does not interrupt it.
    Q_PROPERTY(bool violationExpected READ violationExpected NOTIFY lessonChanged)

    Q_PROPERTY(State state READ state NOTIFY stateChanged)
    Q_PROPERTY(bool preparing READ preparing NOTIFY stateChanged)  // Preparing or Resuming: the stage is hidden
    Q_PROPERTY(int step READ step NOTIFY stepChanged)              // from 1
    Q_PROPERTY(raftarium::gui::UpcomingText upcoming READ upcoming NOTIFY upcomingChanged)

    Q_PROPERTY(QString caption READ caption NOTIFY captionChanged)
    Q_PROPERTY(QStringList terms READ terms NOTIFY captionChanged)  // the new terms in the caption
    Q_PROPERTY(QString hint READ hint NOTIFY captionChanged)
    Q_PROPERTY(bool announcing READ announcing NOTIFY captionChanged)    // the caption says what is being done now
    Q_PROPERTY(bool awaitsStart READ awaitsStart NOTIFY captionChanged)  // the announced step waits for Next
    Q_PROPERTY(bool waiting READ waiting NOTIFY captionChanged)          // an unannounced step takes noticeably long

    Q_PROPERTY(int looks READ looks NOTIFY displayChanged)                              // see StageItem::looks
    Q_PROPERTY(QStringList mentionedValues READ mentionedValues NOTIFY displayChanged)  // see CaptionHistory
    Q_PROPERTY(bool timersShown READ timersShown NOTIFY displayChanged)
    Q_PROPERTY(QString stageTerm READ stageTerm NOTIFY displayChanged)    // the new term that the stage illustrates
    Q_PROPERTY(int replayedStep READ replayedStep NOTIFY displayChanged)  // for a review question, from 1; or 0
    Q_PROPERTY(bool stageHidden READ stageHidden NOTIFY displayChanged)   // for a review question without a picture
    Q_PROPERTY(QString workspace READ workspace NOTIFY displayChanged)    // in place of the stage, or empty

    Q_PROPERTY(QString action READ action NOTIFY navigationChanged)  // what Next does in a directed task, or empty
    Q_PROPERTY(bool stuck READ stuck NOTIFY navigationChanged)       // restartStep() is the way forward
    Q_PROPERTY(
        bool disturbed READ disturbed NOTIFY navigationChanged)       // the user has changed the cluster outside a task
    Q_PROPERTY(bool outdated READ outdated NOTIFY navigationChanged)  // see ExtraWrite
    Q_PROPERTY(bool canGoBack READ canGoBack NOTIFY navigationChanged)
    Q_PROPERTY(bool canGoNext READ canGoNext NOTIFY navigationChanged)
    Q_PROPERTY(bool canReplay READ canReplay NOTIFY navigationChanged)
    Q_PROPERTY(bool confirmingSkip READ confirmingSkip NOTIFY navigationChanged)  // of a question or a task
    Q_PROPERTY(bool nextQueued READ nextQueued NOTIFY navigationChanged)
    Q_PROPERTY(qreal queueProgress READ queueProgress NOTIFY queueProgressChanged)  // see NextQueue::progress

public:
    enum State { Closed, Preparing, Resuming, Running, Asking, Task, Reading, Reviewing, Failed, Finished };
    Q_ENUM(State)

    // `clock` returns CLOCK_MONOTONIC. `store` may be null; see LessonProgress.
    LessonPlayer(Session& session, Session::Clock clock, std::unique_ptr<QSettings> store = nullptr,
                 QObject* parent = nullptr);
    ~LessonPlayer() override;

    void setLanguage(const QString& name);                              // "en" or "zh_CN"
    void setEtcdProgram(const QString& path) { m_etcdProgram = path; }  // empty for the one on the PATH

    // If set, an announcement waits for Next, except in quick mode. Otherwise it stays only long enough to be read.
    void setStopsAtAnnouncements(bool on) { m_stopsAtAnnouncements = on; }
    // If set, a review question plays the step that it asks about. Otherwise it shows only the last frame.
    void setPlaysReplays(bool on) { m_playsReplays = on; }
    bool stoppedAtAnnouncement() const { return state() == Running && m_runner->run().isStoppedAtAnnouncement(); }

    // Opens a lesson by name, number or path, and replays it up to `step`. open() shows errors as a notice.
    Q_INVOKABLE void open(const QString& source, int step = 1, bool onEtcd = false);
    base::Status tryOpen(const QString& source, int step = 1, bool onEtcd = false);
    QString whyNoAction(const control::Action* action) const;  // empty if the lesson allows the action now
    // Returns the options for the etcd cluster if the open lesson shows one beside its own cluster.
    std::optional<control::CreateOptions> besideCluster() const;
    // Call this once the requested cluster is up and the session shows it. `beside` shows the etcd cluster, if any.
    void start(Session* beside = nullptr);
    Q_INVOKABLE void leave();
    void drop();  // like leave(), but without left(), because another cluster is taking over
    // Takes the lesson off the screen and stops it where it is. A live class goes on. settled() follows.
    void suspend();
    void resume();

    // Handles the Next key. Depending on the state, it advances, queues the press, reveals the answer or shows the
    // solution. Skipping a question, or a task that is not directed, takes a second press.
    Q_INVOKABLE void next();
    Q_INVOKABLE void advance();  // leaves the current caption at once
    Q_INVOKABLE void goBack();   // cancels a queued Next, or else shows the previous caption
    Q_INVOKABLE void reveal();   // without an answer, the first call only asks for one
    Q_INVOKABLE void showSolution();
    Q_INVOKABLE void retry();        // keeps waiting for a step that has failed
    Q_INVOKABLE void restartStep();  // replays the lesson up to this step on a new cluster
    // The period that the caption describes, on the clock of Player::time.
    Q_INVOKABLE double replayStart() const;
    Q_INVOKABLE double replayEnd() const;

    LessonCatalog* catalog() { return &m_catalog; }
    QuestionModel* question() { return &m_question; }
    LiveClass* live() { return &m_live; }
    bool active() const { return m_shown.lesson.active; }
    bool suspended() const { return m_shown.lesson.suspended; }
    const lesson::Run* run() const { return m_runner ? &m_runner->run() : nullptr; }
    QString source() const { return m_playback.source; }
    QString name() const { return m_shown.lesson.row.name; }
    LessonRow lessonRow() const { return m_shown.lesson.row; }
    bool sheet() const { return m_shown.lesson.sheet; }
    bool violationExpected() const;
    bool ruleDisabled() const { return m_shown.lesson.ruleDisabled; }
    State state() const { return m_shown.state; }
    bool preparing() const { return state() == Preparing || state() == Resuming; }
    int step() const { return m_shown.step; }
    UpcomingText upcoming() const { return m_shown.upcoming; }
    QString caption() const { return m_shown.caption.text; }
    QStringList terms() const { return m_shown.caption.terms; }
    QString hint() const { return m_shown.caption.hint; }
    bool announcing() const { return m_shown.caption.announcing; }
    bool awaitsStart() const { return m_shown.caption.awaitsStart; }
    bool waiting() const { return m_shown.caption.waiting; }
    Looks looks() const { return m_shown.display.looks; }
    QStringList mentionedValues() const { return m_shown.display.mentionedValues; }
    bool timersShown() const { return m_shown.display.timersShown; }
    QString stageTerm() const { return m_shown.display.stageTerm; }
    int replayedStep() const { return m_shown.display.replayedStep; }
    bool stageHidden() const { return m_shown.display.stageHidden; }
    QString workspace() const { return m_shown.display.workspace; }
    QString action() const { return m_shown.navigation.action; }
    bool stuck() const { return m_shown.navigation.stuck; }
    bool disturbed() const { return m_shown.navigation.disturbed; }
    bool outdated() const { return m_shown.navigation.outdated; }
    bool canGoBack() const { return m_shown.navigation.canGoBack; }
    bool canGoNext() const { return m_shown.navigation.canGoNext; }
    bool canReplay() const { return m_shown.navigation.canReplay; }
    bool confirmingSkip() const { return m_shown.navigation.confirmingSkip; }
    bool nextQueued() const { return m_shown.navigation.nextQueued; }
    qreal queueProgress() const { return m_shown.queueProgress; }

signals:
    void lessonChanged();
    void stateChanged();
    void stepChanged();
    void upcomingChanged();
    void captionChanged();
    void displayChanged();
    void navigationChanged();
    void queueProgressChanged();

    void clusterRequested(const raftarium::control::CreateOptions& cluster);
    void ready();  // the first caption, question or task since open() is shown
    // A step names a view (as --view does), an inspector tab, or both. `task` is true if the student has to act.
    void viewRequested(const QString& view, const QString& tab, bool task);
    void consoleRequested(const QString& line);  // enter this in the console
    void replayRequested();                      // play from replayStart() to replayEnd() at normal speed
    void settled();  // a suspended lesson has no command in flight, so its cluster can be paused
    void handoutRequested();
    void itemRequested(int kind, const QString& name);  // see CourseCatalog
    void left();                                        // the lesson's cluster can be deleted

private:
    using Phase = lesson::Run::Phase;

    static bool isPrompt(State state) { return state == Asking || state == Task || state == Failed; }

    // The property values, grouped by their change signals.
    struct Snapshot {
        struct Lesson {
            bool active = false, suspended = false, sheet = false, ruleDisabled = false;
            LessonRow row;
            bool operator==(const Lesson&) const = default;
        } lesson;
        State state = Closed;
        int step = 0;
        UpcomingText upcoming;
        struct Caption {
            QString text, hint;
            base::LocalizedText shared;  // the text for a live class, without prompts and errors
            QStringList terms;
            bool announcing = false, awaitsStart = false, waiting = false;
            bool operator==(const Caption&) const = default;
        } caption;
        struct Display {
            Looks looks = 0;
            QStringList mentionedValues;
            QString stageTerm, workspace;
            int replayedStep = 0;
            bool timersShown = false, stageHidden = false;
            bool operator==(const Display&) const = default;
        } display;
        struct Navigation {
            QString action;
            bool canGoBack = false, canGoNext = false, canReplay = false, confirmingSkip = false, nextQueued = false;
            bool stuck = false, disturbed = false, outdated = false;
            bool operator==(const Navigation&) const = default;
        } navigation;
        qreal queueProgress = 0;
    };

    // What the player keeps while one lesson is open.
    struct Playback {
        QString source;  // as passed to open()
        QPointer<Session> beside;
        LessonRow row;
        CaptionHistory captions;
        lesson::CaptionLog log;
        std::vector<observe::Caption> recorded;  // for exports
        NextQueue queue;
        ExtraWrite extraWrite;
        State state = Closed;
        observe::TimeNs stateSinceNs = 0, captionSinceNs = 0;
        std::pair<std::size_t, Phase> position{};  // the step and phase that were handled last
        observe::TimeNs stepStartNs = 0;           // when the step began to act on the cluster
        observe::TimeNs completeNs = 0;            // the histories have all events up to this real time
        std::shared_ptr<void> catchingUp;          // set while that time is being advanced
        std::optional<observe::TimeNs> skipPromptNs;
        observe::TimeNs busySinceNs = 0;          // when the step's commands or its solution began
        std::optional<base::Text> disturbance;    // the user's latest change outside a task
        std::optional<std::size_t> replayingFor;  // the review step whose replay is on the stage
        std::optional<std::size_t> playedFor;     // the latest review step that has played its replay by itself
        bool pictureMoved = false;                // showPicture() has to restore a replayed step
        bool suspended = false, settled = false;
        bool afterWait = false;  // the caption appeared after a noticeable wait
        bool solving = false, setupEnded = false, ready = false;
    };

    void poll();
    void pollSuspended();
    void catchUp();
    void followRun();
    void noteDisturbance(const base::Text& change);
    void beginStep();
    void addCaption();
    void saveProgress();
    void startAnnouncedStep();
    void queueNext();
    bool skipConfirmed();
    std::optional<control::Action> asLinkRelease(const control::Action* action) const;
    QString whyNoCommand(const QString& line) const;
    bool takeAsAnswer(observe::NodeId node, const observe::Subject& subject);

    // These are in lesson_player_state.cpp.
    State currentState() const;
    bool isStuck() const;
    bool isOutdated() const;
    void enter(State entered);
    std::size_t shownStep() const;
    const CaptionHistory::Moment* replayedCaption() const;  // null unless the step on screen replays another one
    const CaptionHistory::Entry* describedPeriod() const;   // null if "Replay slowly" has nothing to play
    void showPicture();
    void publish();
    Snapshot snapshot() const;
    Snapshot::Caption currentCaption() const;

    Session& m_session;
    const Session::Clock m_clock;
    LessonCatalog m_catalog;
    QuestionModel m_question;
    LessonView m_view;
    LiveClass m_live{m_session, this};
    QString m_etcdProgram;
    bool m_stopsAtAnnouncements = false, m_playsReplays = false;
    QTimer m_timer;
    QThreadPool m_worker;
    std::unique_ptr<LessonRunner> m_runner;  // null if no lesson is open
    Playback m_playback;
    Snapshot m_shown;
};

}  // namespace raftarium::gui
