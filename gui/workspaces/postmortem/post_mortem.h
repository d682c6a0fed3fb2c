// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PostMortem examines the data directories of an offline session in the background, and presents the report. It also
// holds the selected member and recovery option, and creates a cluster from a copy of the recovered data.
#pragma once

#include "gui/session/models/progress_task.h"
#include "gui/session/models/row_model.h"
#include "gui/session/models/session_model.h"
#include "gui/workspaces/postmortem/recovery/recovery_rows.h"
#include "gui/workspaces/postmortem/report/diagnosis_rows.h"
#include "gui/workspaces/postmortem/report/report_rows.h"

namespace raftarium::gui {

class PostMortem : public raftarium::gui::SessionModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::ProgressTask* examination READ examination CONSTANT)
    Q_PROPERTY(raftarium::gui::ProgressTask* clusterCopy READ clusterCopy CONSTANT)
    Q_PROPERTY(bool ready READ ready NOTIFY reportChanged)
    Q_PROPERTY(raftarium::gui::ReportVerdict verdict READ verdict NOTIFY reportChanged)
    Q_PROPERTY(QString etcdVersion READ etcdVersion NOTIFY reportChanged)  // "3.5"; empty if unknown or not etcd
    Q_PROPERTY(raftarium::gui::Rows* members READ members CONSTANT)
    Q_PROPERTY(raftarium::gui::Rows* diagnoses READ diagnoses CONSTANT)
    Q_PROPERTY(bool allSound READ allSound NOTIFY reportChanged)
    Q_PROPERTY(QStringList rejectedOptions READ rejectedOptions NOTIFY reportChanged)
    Q_PROPERTY(raftarium::gui::Rows* writes READ writes CONSTANT)
    Q_PROPERTY(raftarium::gui::Rows* terms READ terms CONSTANT)
    Q_PROPERTY(raftarium::gui::Rows* options READ options CONSTANT)
    // Each text is the longest of its column, and determines the column's width.
    Q_PROPERTY(raftarium::gui::ReportMemberRow longestMember READ longestMember NOTIFY reportChanged)
    Q_PROPERTY(QString writesTitle READ writesTitle NOTIFY reportChanged)
    // This row has the sums of the entry counts and of the minimum widths.
    Q_PROPERTY(raftarium::gui::ReportTermRow termTotals READ termTotals NOTIFY reportChanged)
    Q_PROPERTY(int selectedMember READ selectedMember WRITE selectMember NOTIFY memberSelected)
    Q_PROPERTY(raftarium::gui::ReportMemberRow member READ member NOTIFY memberSelected)
    Q_PROPERTY(int selectedOption READ selectedOption WRITE selectOption NOTIFY optionSelected)
    Q_PROPERTY(raftarium::gui::RecoveryPlan plan READ plan NOTIFY optionSelected)
    Q_PROPERTY(int selectedWrite READ selectedWrite NOTIFY entrySelected)  // -1 if the selected entry is not listed

public:
    explicit PostMortem(QObject* parent = nullptr);

    ProgressTask* examination() { return &m_examination; }
    ProgressTask* clusterCopy() { return &m_clusterCopy; }

    bool ready() const { return m_report != nullptr; }
    const std::shared_ptr<const inspect::PostMortemReport>& report() const { return m_report; }
    ReportVerdict verdict() const { return m_report ? reportVerdict(*m_report) : ReportVerdict(); }
    QString etcdVersion() const;
    RowModel<ReportMemberRow>* members() { return &m_members; }
    RowModel<DiagnosisRow>* diagnoses() { return &m_diagnoses; }
    bool allSound() const;
    QStringList rejectedOptions() const;
    RowModel<ReportWriteRow>* writes() { return &m_writes; }
    RowModel<ReportTermRow>* terms() { return &m_terms; }
    RowModel<RecoveryOptionRow>* options() { return &m_options; }
    ReportMemberRow longestMember() const;
    QString writesTitle() const;
    ReportTermRow termTotals() const;

    int selectedMember() const { return m_selectedMember; }
    void selectMember(int position);  // ignores a position that does not exist, as selectOption() does
    ReportMemberRow member() const;
    int selectedOption() const { return m_selectedOption; }
    void selectOption(int position);
    RecoveryPlan plan() const;
    observe::EntryRef selectedEntry() const;  // index 0 if the session's selection is not a log entry
    int selectedWrite() const;
    // Selects the entry that the selected member has at `index`. Returns false if it has none.
    bool selectEntry(std::uint64_t index);
    Q_INVOKABLE void selectWrite(int position);  // also selects a member that has the write

    Q_INVOKABLE void examine(const QString& backup = {});  // an older snapshot file that the WALs may continue
    Q_INVOKABLE QString reportText() const;
    Q_INVOKABLE void openMember(const QString& workspace);  // opens the selected member in "keys" or "wal"
    Q_INVOKABLE void restoreKeys();                         // opens the data of the selected option
    Q_INVOKABLE void createCluster();                       // from the selected option

signals:
    void reportChanged();
    void memberSelected();
    void optionSelected();
    void entrySelected();
    void restoreRequested();
    void clusterCreated(const QString& name, const QString& etcdctlCommand);

protected:
    bool eventFilter(QObject* object, QEvent* event) override;

private:
    void followSession() override;
    void followActive() override;
    void invalidate();
    void setReport(std::shared_ptr<const inspect::PostMortemReport> report);
    void showReport();
    void followOpenMember();

    bool m_outdated = false;
    std::shared_ptr<const inspect::PostMortemReport> m_report;
    int m_selectedMember = 0, m_selectedOption = 0;
    ProgressTask m_examination{this}, m_clusterCopy{this};
    RowModel<ReportMemberRow> m_members{this};
    RowModel<DiagnosisRow> m_diagnoses{this};
    RowModel<ReportWriteRow> m_writes{this};
    RowModel<ReportTermRow> m_terms{this};
    RowModel<RecoveryOptionRow> m_options{this};
};

}  // namespace raftarium::gui
