// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Lessons in the window: which there are, and the way through the one that is open: what its caption, question and mark
// sheet say. To begin one: open("election"). Lessons run on a cluster of their own, which the program around this opens
// and takes away again (gui/app/lesson_cluster.h), so nothing that is done in one touches another cluster.
//
// Threads: lives on the GUI thread; the lesson's lines are done on a worker thread of its own.
#pragma once

#include "cluster/lesson/caption_log.h"
#include "cluster/lesson/run.h"
#include "gui/lessons/lesson_progress.h"
#include "gui/models/session.h"

#include <QObject>
#include <QString>
#include <QStringList>
#include <QThreadPool>
#include <QTimer>
#include <QVariant>
#include <QtQml/qqmlregistration.h>

#include <memory>
#include <optional>
#include <vector>

namespace raftarium::gui {

class LessonPlayer : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("made by the application")
    // In the order of the course: {name, label ("2.3"), title, about, minutes, questions, done, leftAt, plan:
    // [{minutes, text}], misconceptions: [{wrong, right}]}. leftAt: the step to go on with, 0 if it was not left in its
    // middle.
    Q_PROPERTY(QVariantList all READ all NOTIFY allChanged)
    Q_PROPERTY(bool fewerStops READ fewerStops WRITE setFewerStops NOTIFY allChanged)
    Q_PROPERTY(bool offering READ offering NOTIFY allChanged)  // this is the first run: say that there are lessons

    // The open one.
    Q_PROPERTY(bool active READ active NOTIFY changed)
    Q_PROPERTY(QString name READ name NOTIFY changed)
    Q_PROPERTY(QString title READ title NOTIFY changed)
    Q_PROPERTY(QString label READ label NOTIFY changed)  // its place in the course, "2.3"; empty: it has none
    Q_PROPERTY(int step READ step NOTIFY changed)        // from 1
    Q_PROPERTY(int steps READ steps NOTIFY changed)
    Q_PROPERTY(Standing standing READ standing NOTIFY changed)
    Q_PROPERTY(bool canGoBack READ canGoBack NOTIFY changed)
    Q_PROPERTY(bool canGoOn READ canGoOn NOTIFY changed)
    Q_PROPERTY(bool canRepeat READ canRepeat NOTIFY changed)
    Q_PROPERTY(bool lasting READ lasting NOTIFY changed)  // the cluster is at work for longer than one overlooks
    // Of the cluster's figures, those that this lesson has spoken of: "term", "leader", "commit", "revision", "lights".
    Q_PROPERTY(QStringList named READ named NOTIFY changed)
    Q_PROPERTY(bool sheet READ sheet NOTIFY changed)      // nothing but the sentence, the picture and the way on
    Q_PROPERTY(bool ruleOff READ ruleOff NOTIFY changed)  // its members were made to lack a rule of Raft
    Q_PROPERTY(bool timersShown READ timersShown NOTIFY changed)  // the caption is about whose timer ran out first
    Q_PROPERTY(QStringList looks READ looks NOTIFY changed)       // of the stage, as StageItem has them
    // The caption and its new terms. During a question the previous caption stays, unless the view has changed.
    Q_PROPERTY(QString caption READ caption NOTIFY changed)
    Q_PROPERTY(bool announcing READ announcing NOTIFY changed)  // the caption says what the cluster is doing for it
    Q_PROPERTY(QStringList terms READ terms NOTIFY changed)
    Q_PROPERTY(QString hint READ hint NOTIFY changed)
    // The question that stands open, or was just revealed; empty: none.
    Q_PROPERTY(QString question READ question NOTIFY changed)
    Q_PROPERTY(int questionNumber READ questionNumber NOTIFY changed)
    Q_PROPERTY(int questions READ questions NOTIFY changed)
    // {text, chosen, actual, seen, before, after}. seen: the cluster shows which one is right; else it is a question of
    // knowledge. before and after are the votes of a class, -1 where nobody counted.
    Q_PROPERTY(QVariantList choices READ choices NOTIFY changed)
    Q_PROPERTY(bool revealed READ revealed NOTIFY changed)
    Q_PROPERTY(bool urged READ urged NOTIFY changed)          // the reveal was asked for before anything was predicted
    Q_PROPERTY(QVariantList marks READ marks NOTIFY changed)  // {question, chosen, actual, answer, right, review}
    // All that was said until now, for what is taken home (gui/export/handout.h): {at, text, lesson, title, askedAt,
    // question, choices, right, view}, as observe::Caption; texts are maps from language code to text.
    Q_PROPERTY(QVariantList said READ said NOTIFY changed)
    Q_PROPERTY(QVariantMap next READ next NOTIFY changed)  // of `all`: the one after this; empty: there is none
    // What is said, asked or set next, for the teacher: {kind: caption, question or task; text}. Names and numbers that
    // only the cluster will know are "…". Empty: nothing comes.
    Q_PROPERTY(QVariantMap ahead READ ahead NOTIFY changed)
    Q_PROPERTY(QVariantMap current READ current NOTIFY changed)  // the open one, as in `all`

public:
    // What the learner can do: nothing, since the cluster is at work (Working), or on its way to the step where the
    // lesson was left (Returning); answer; work on the task; go on; look at the earlier caption that is shown; try
    // again what did not work; read the mark sheet.
    enum Standing { Working, Returning, Asking, Doing, Told, Earlier, Failed, Ended };
    Q_ENUM(Standing)

    // `clock`: CLOCK_MONOTONIC now. `store`: see LessonProgress.
    LessonPlayer(Session& session, Session::Clock clock, std::unique_ptr<QSettings> store = nullptr,
                 QObject* parent = nullptr);
    ~LessonPlayer() override;

    void setLanguage(const QString& name);  // "en", "zh_CN"

    // By name, number or file; a lesson that is open is left. It begins at `step`: what comes before is done quickly,
    // as the learner did it. An error is shown as a notice.
    Q_INVOKABLE void open(const QString& lesson, int step = 1);
    base::Status tryOpen(const QString& lesson, int step = 1);
    // After clusterAsked(): that cluster runs, and the session shows it.
    void start();
    Q_INVOKABLE void leave();
    // Another cluster takes the place of the lesson's: as leave(), without left().
    void drop();
    Q_INVOKABLE void goOn();
    Q_INVOKABLE void goBack();
    // When the cluster moved for the caption that is shown, as Player::time has it.
    Q_INVOKABLE double storyBegin() const;
    Q_INVOKABLE double storyEnd() const;
    Q_INVOKABLE void answer(int choice);
    Q_INVOKABLE void count(int choice, bool afterTalking, int votes);
    // Without a prediction it first asks for one; when it is called again, the reveal comes without.
    Q_INVOKABLE void reveal();
    Q_INVOKABLE void showSolution();
    Q_INVOKABLE void again();    // from Failed: waits once more
    Q_INVOKABLE void restore();  // a new cluster, brought to the step at hand
    // The mark sheet as a text file among the documents; its path, or empty after a notice that says why not.
    Q_INVOKABLE QString saveMarks(const QString& student);
    Q_INVOKABLE QString sheetText(const QString& student = {}) const;  // the same, as text; empty: nothing was asked
    Q_INVOKABLE void declineOffer();

    QVariantList all() const;
    bool fewerStops() const { return m_fewerStops; }
    void setFewerStops(bool on);
    bool offering() const { return !m_progress.offered(); }
    bool active() const { return m_run.has_value(); }
    QString name() const;
    QString title() const;
    QString label() const;
    int step() const;
    int steps() const;
    QString caption() const;
    bool announcing() const;
    QStringList terms() const;
    QString hint() const;
    Standing standing() const;
    bool canGoBack() const;
    bool canGoOn() const;
    bool canRepeat() const;
    bool lasting() const { return m_lasting; }
    QStringList named() const;
    bool sheet() const { return m_run && m_run->lesson().looks == "sheet"; }
    QStringList looks() const;
    bool ruleOff() const;
    bool timersShown() const { return standing() == Told && m_run->view().timers; }
    QString question() const;
    int questionNumber() const;
    int questions() const;
    QVariantList choices() const;
    bool revealed() const;
    bool urged() const { return m_urged; }
    QVariantList marks() const;
    QVariantList said() const;
    QVariantMap next() const;
    QVariantMap ahead() const;
    QVariantMap current() const;

signals:
    void allChanged();
    void changed();
    void clusterAsked(const raftarium::control::CreateOptions& cluster);
    void left();          // its cluster can go
    void handOutAsked();  // somebody wants to take home what was seen
    // What to look at. A picture (as --view names it) without a tab of the inspector has the room for itself.
    void viewAsked(const QString& picture, const QString& tab);
    void arrived();  // the first caption, question or task since open() stands there

private:
    using Phase = lesson::Run::Phase;
    // A caption as it was told, and when: that is where the view goes back to.
    struct Caption {
        base::LocalizedText text;
        std::vector<base::LocalizedText> terms;
        observe::TimeNs atNs = 0;
        observe::TimeNs sinceNs = 0;  // when the cluster began to move for it
        observe::ViewChoice view{};
    };

    const std::vector<lesson::Lesson>& course() const;  // read when it is first asked for
    QString inLanguage(const base::LocalizedText& words) const;
    QVariantMap described(const lesson::Lesson& one) const;
    void keepPlace();
    void look();
    void work();
    void perform(const std::string& line);
    void noteChange();
    void noteWork();
    void noteCaption();
    void noteSaid();
    bool joinsNext() const;
    void hurry();
    void show(const lesson::View& view);
    void point(const lesson::View& view);
    void showViewOptions();
    QString whyNoAction() const;
    const lesson::Answer* openMark() const;
    const Caption* shownCaption() const;
    bool questionOutdatesCaption() const;

    Session& m_session;
    const Session::Clock m_clock;
    LessonProgress m_progress;
    std::string m_language{base::kEnglish};
    bool m_fewerStops = false;
    mutable std::vector<lesson::Lesson> m_course;  // see course()
    QString m_wanted;                              // the open one, as open() was told
    std::optional<lesson::Run> m_run;
    std::shared_ptr<lesson::CommandExecutor> m_performer;  // null until the cluster runs
    std::vector<Caption> m_told;
    lesson::CaptionLog m_log;
    std::vector<observe::Caption> m_said;
    std::size_t m_back = 0;  // so many captions before the latest one is shown
    bool m_joining = false;  // the next caption goes behind the latest one
    std::pair<std::size_t, Phase> m_seen{};
    std::optional<base::LocalizedText> m_hint;
    lesson::View m_pointed;             // what was selected last
    observe::ViewChoice m_shownChoice;  // the latest that was passed to the session
    std::string m_disc;                 // what stands in the discs, as a step said it last
    bool m_urged = false, m_arrived = false, m_lasting = false;
    observe::TimeNs m_movedNs = 0;          // when the cluster was last let go on
    observe::TimeNs m_workNs = 0;           // since when it is at work; 0: it is not
    std::size_t m_hurryTo = 0;              // until this step the lesson takes itself; 0: it does not
    std::vector<lesson::Answer> m_earlier;  // with these answers
    QTimer m_timer;
    QThreadPool m_worker;
    std::uint64_t m_opened = 0;  // lessons so far: an answer for an earlier one is not heeded
};

}  // namespace raftarium::gui
