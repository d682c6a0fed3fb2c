// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The laboratory in the window: a rule of Raft is taken away, and a schedule shows on real processes what breaks; then
// the same with the rule. The cluster for it is opened and taken away by the program around this
// (gui/app/lesson_cluster.h).
//
// Threads: lives on the GUI thread; members are waited for on the pool.
#pragma once

#include "cluster/laboratory/player.h"
#include "gui/laboratory/laboratory_rows.h"
#include "gui/models/row_model.h"
#include "gui/models/session.h"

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
    Q_PROPERTY(raftarium::gui::Rows* schedules READ schedules CONSTANT)  // of scheduleRow
    Q_PROPERTY(bool active READ active NOTIFY changed)
    Q_PROPERTY(Standing standing READ standing NOTIFY changed)
    Q_PROPERTY(QString name READ name NOTIFY changed)
    Q_PROPERTY(QString title READ title NOTIFY changed)
    Q_PROPERTY(QString sentence READ sentence NOTIFY changed)  // about the step that is shown
    Q_PROPERTY(QStringList looks READ looks NOTIFY changed)    // of the stage, as StageItem has them
    // The play without the rule as a recording, at the step that is shown of the play with it.
    Q_PROPERTY(raftarium::gui::Session* recorded READ recorded CONSTANT)
    Q_PROPERTY(QString recordedLight READ recordedLight NOTIFY changed)

    Q_PROPERTY(raftarium::gui::Rows* steps READ steps CONSTANT)            // of stepRow: without the rule
    Q_PROPERTY(raftarium::gui::Rows* ruledSteps READ ruledSteps CONSTANT)  // with it; empty until it is asked for
    Q_PROPERTY(bool ruled READ ruled NOTIFY changed)                       // the members that run have the rule
    Q_PROPERTY(int shown READ shown NOTIFY changed)  // the step on the stage, from 1; 0: before the first
    Q_PROPERTY(int played READ played NOTIFY changed)
    Q_PROPERTY(bool playing READ playing NOTIFY changed)  // one step after the other, by itself
    Q_PROPERTY(int held READ held NOTIFY changed)         // so many messages wait

    // The rule that is missing, what members do without it, what it costs, and where it spoke last.
    Q_PROPERTY(QString rule READ rule NOTIFY changed)
    Q_PROPERTY(QString without READ without NOTIFY changed)
    Q_PROPERTY(QString costs READ costs NOTIFY changed)
    Q_PROPERTY(raftarium::gui::ObjectionRow objection READ objection NOTIFY changed)
    // The light that is red by the step that is shown; empty: none.
    Q_PROPERTY(QString light READ light NOTIFY changed)
    Q_PROPERTY(QList<raftarium::gui::FactRow> facts READ facts NOTIFY changed)

public:
    // Preparing: the members start. Waiting: for the next step. Moving: a step is under way. Ended: all were played.
    enum Standing { Closed, Preparing, Waiting, Moving, Ended, Failed };
    Q_ENUM(Standing)

    Laboratory(Session& session, Session::Clock clock, QObject* parent = nullptr);
    ~Laboratory() override;

    void setLanguage(const QString& name);  // "en", "zh_CN"

    // Nobody watches: no time to read, and messages arrive at once.
    void setHurried(bool on) { m_hurried = on; }

    Rows* schedules() { return &m_schedules; }
    Rows* steps() { return &m_steps; }
    Rows* ruledSteps() { return &m_ruledSteps; }
    bool active() const { return m_standing != Closed; }
    Standing standing() const { return m_standing; }
    QString name() const { return QString::fromStdString(m_schedule.name); }
    QString title() const { return inLanguage(m_schedule.title); }
    QString sentence() const;
    QStringList looks() const;
    Session* recorded() { return &m_recorded; }
    QString recordedLight() const { return lightOf(m_without); }
    bool ruled() const { return m_ruled; }
    int shown() const { return m_shown; }
    int played() const { return static_cast<int>(reports().size()); }
    bool playing() const { return m_playing; }
    int held() const;
    QString rule() const;
    QString without() const;
    QString costs() const { return inLanguage(m_schedule.costs); }
    ObjectionRow objection() const;
    QString light() const { return lightOf(reports()); }
    QList<FactRow> facts() const;

    // Opens the laboratory with this schedule: one that comes with the program, or a file.
    base::Status tryOpen(const QString& schedule);
    Q_INVOKABLE void open(const QString& schedule);
    Q_INVOKABLE void leave();
    Q_INVOKABLE void next();             // the next step; in the past the one after that which is shown
    Q_INVOKABLE void back();             // looks at the step before
    Q_INVOKABLE void show(int step);     // one that was played
    Q_INVOKABLE void playOn();           // all that are left, or stops that
    Q_INVOKABLE void again(bool ruled);  // from the beginning, with new processes

    // For whoever opens the cluster: it is there; it is gone for something else.
    void start();
    void drop();

signals:
    void changed();
    void clusterAsked(control::CreateOptions cluster);
    void left();
    void failed(const QString& why);
    void arrived();  // what was asked for stands on the stage

private:
    using Reports = std::vector<laboratory::StepReport>;

    QString inLanguage(const schedule::Words& words) const;
    const Reports& reports() const { return m_ruled ? m_with : m_without; }
    const laboratory::StepReport* shownReport() const;
    QString lightOf(const Reports& reports) const;
    void keepRecording();
    void showRecorded();
    void list();
    void listSteps();
    std::vector<StepRow> rowsOf(const Reports& reports, bool ruled) const;
    void stand(Standing standing);
    void fail(const base::Error& error);
    void announce();
    void step();
    void take(base::Result<laboratory::StepReport> report);
    void release();

    Session& m_session;
    Session m_recorded;
    RowModel<ScheduleRow> m_schedules;
    RowModel<StepRow> m_steps, m_ruledSteps;
    schedule::Schedule m_schedule;
    std::shared_ptr<laboratory::Player> m_player;  // null until the members rest
    Reports m_without, m_with;
    std::optional<laboratory::Difference> m_difference;
    std::uint64_t m_play = 0;  // whoever comes from an earlier one comes too late
    Standing m_standing = Closed;
    QString m_error;
    QTimer m_pause;  // while a sentence is read: before a step, and between two that follow by themselves
    int m_shown = 0;
    std::string m_language{base::kEnglish};
    bool m_ruled = false, m_playing = false, m_hurried = false;
};

}  // namespace raftarium::gui
