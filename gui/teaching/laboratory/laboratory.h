// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Laboratory is the model behind Break Raft. It plays a schedule on real processes with one rule disabled, and then
// again with the rule enabled. The application opens and removes the cluster (gui/app/content/lesson_cluster.h).
//
// It lives on the GUI thread and waits for the nodes on the thread pool.
#pragma once

#include "cluster/lesson/schedule_executor.h"
#include "gui/session/models/looks.h"
#include "gui/session/models/row_model.h"
#include "gui/session/models/session.h"
#include "gui/teaching/laboratory/laboratory_rows.h"

#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>
#include <vector>

namespace raftarium::gui {

class Laboratory : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("made by the application")
    Q_PROPERTY(bool active READ active NOTIFY changed)
    Q_PROPERTY(Status status READ status NOTIFY changed)
    Q_PROPERTY(QString name READ name NOTIFY changed)
    Q_PROPERTY(QString title READ title NOTIFY changed)
    Q_PROPERTY(QString sentence READ sentence NOTIFY changed)  // the current step's caption
    Q_PROPERTY(int looks READ looks NOTIFY changed)            // see StageItem::looks
    // A recording of the run without the rule, kept at the same step as the run with the rule.
    Q_PROPERTY(raftarium::gui::Session* recorded READ recorded CONSTANT)
    Q_PROPERTY(QString recordedLight READ recordedLight NOTIFY changed)

    Q_PROPERTY(raftarium::gui::Rows* steps READ steps CONSTANT)                  // stepRow items, without the rule
    Q_PROPERTY(raftarium::gui::Rows* stepsWithRule READ stepsWithRule CONSTANT)  // empty until that run starts
    Q_PROPERTY(bool disablesRule READ disablesRule NOTIFY changed)  // a schedule may also run with all rules
    Q_PROPERTY(bool ruleEnabled READ ruleEnabled NOTIFY changed)    // the running nodes have the rule
    Q_PROPERTY(int shown READ shown NOTIFY changed)                 // the current step, from 1; 0 before the first
    Q_PROPERTY(int played READ played NOTIFY changed)
    Q_PROPERTY(bool playing READ playing NOTIFY changed)  // steps advance automatically
    Q_PROPERTY(bool paused READ paused NOTIFY changed)    // the cluster is paused in the middle of a step
    Q_PROPERTY(int held READ held NOTIFY changed)         // so many messages wait

    // The disabled rule, what nodes do without it, its cost, and the last step that it would have rejected.
    Q_PROPERTY(QString rule READ rule NOTIFY changed)
    Q_PROPERTY(QString without READ without NOTIFY changed)
    Q_PROPERTY(QString costs READ costs NOTIFY changed)
    Q_PROPERTY(raftarium::gui::ObjectionRow objection READ objection NOTIFY changed)
    // The safety check that is violated at the current step, or an empty string.
    Q_PROPERTY(QString light READ light NOTIFY changed)
    Q_PROPERTY(QList<raftarium::gui::FactRow> facts READ facts NOTIFY changed)

public:
    // Preparing: the nodes are starting. Waiting: ready for the next step. Moving: a step is running. Ended: all steps
    // have run.
    enum Status { Closed, Preparing, Waiting, Moving, Ended, Failed };
    Q_ENUM(Status)

    Laboratory(Session& session, Session::Clock clock, QObject* parent = nullptr);
    ~Laboratory() override;

    void setLanguage(const QString& name);  // "en", "zh_CN"

    // For unattended runs: skips the reading pauses and delivers messages immediately.
    void setHurried(bool on) { m_hurried = on; }

    Rows* steps() { return &m_steps; }
    Rows* stepsWithRule() { return &m_stepsWithRule; }
    bool active() const { return m_status != Closed; }
    Status status() const { return m_status; }
    QString name() const { return QString::fromStdString(m_schedule.name); }
    QString source() const { return m_source; }  // as passed to tryOpen()
    QString title() const { return inLanguage(m_schedule.title); }
    QString sentence() const;
    Looks looks() const;
    Session* recorded() { return &m_recorded; }
    QString recordedLight() const { return lightOf(m_without); }
    bool disablesRule() const { return m_schedule.without != schedule::MissingRule::none; }
    bool ruleEnabled() const { return m_ruleEnabled; }
    int shown() const { return m_shown; }
    int played() const { return static_cast<int>(reports().size()); }
    bool playing() const { return m_playing; }
    bool paused() const { return m_paused; }
    int held() const;
    QString rule() const;
    QString without() const;
    QString costs() const { return inLanguage(m_schedule.costs); }
    ObjectionRow objection() const;
    QString light() const { return lightOf(reports()); }
    QList<FactRow> facts() const;

    // Opens Break Raft with a built-in schedule or a schedule file.
    base::Status tryOpen(const QString& schedule);
    Q_INVOKABLE void leave();
    Q_INVOKABLE void next();                   // runs the next step, finishes a paused one, or shows one that has run
    Q_INVOKABLE void back();                   // shows the previous step
    Q_INVOKABLE void show(int step);           // one that was played
    Q_INVOKABLE void togglePlayback();         // pauses, or plays the remaining steps
    Q_INVOKABLE void again(bool ruleEnabled);  // restarts with new processes

    // The owner of the cluster calls these when the cluster is ready, and when something else has replaced it.
    void start();
    void drop();

signals:
    void changed();
    void clusterAsked(control::CreateOptions cluster);
    void left();
    void failed(const QString& why);
    void arrived();  // the requested step is now shown

private:
    using Reports = std::vector<laboratory::StepReport>;

    QString inLanguage(const schedule::Words& words) const;
    const Reports& reports() const { return m_ruleEnabled ? m_with : m_without; }
    const laboratory::StepReport* shownReport() const;
    QString lightOf(const Reports& reports) const;
    void keepRecording();
    void showRecorded();
    void listSteps();
    std::vector<StepRow> rowsOf(const Reports& reports, bool ruleEnabled) const;
    void setStatus(Status status);
    void fail(const base::Error& error);
    void finishSetup();
    void announce();
    void resume();
    void step();
    void take(base::Result<laboratory::StepReport> report);
    void release();

    Session& m_session;
    Session m_recorded;
    RowModel<StepRow> m_steps, m_stepsWithRule;
    schedule::Schedule m_schedule;
    std::shared_ptr<lesson::ScheduleExecutor> m_executor;
    Reports m_without, m_with;
    std::optional<laboratory::Difference> m_difference;
    std::uint64_t m_play = 0;  // identifies the run, so that stale results are ignored
    Status m_status = Closed;
    QString m_source, m_error;
    QTimer m_pause;  // the reading pause before a step and between automatic steps
    int m_shown = 0;
    std::string m_language{base::kEnglish};
    bool m_ruleEnabled = false, m_playing = false, m_paused = false, m_hurried = false;
    bool m_stepHasBegun = false;  // it is no longer just announced
};

}  // namespace raftarium::gui
