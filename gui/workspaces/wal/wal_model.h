// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalModel finds the WAL that the session shows, and keeps its selected record in step with the window's selection.
#pragma once

#include "gui/session/models/entry_outcomes.h"
#include "gui/session/models/row_model.h"
#include "gui/session/models/session_model.h"
#include "gui/session/models/text/fate_text.h"
#include "gui/workspaces/wal/record_rows.h"
#include "gui/workspaces/wal/wal_log.h"

#include <QVariant>
#include <QtQml/qqmlregistration.h>

#include <memory>

namespace raftarium::gui {

class WalModel : public raftarium::gui::SessionModel {
    Q_OBJECT
    QML_ELEMENT
    // A data directory, or that of the segments, apart from the cluster. Empty: the log is that of the selected member.
    Q_PROPERTY(QString folder READ folder WRITE setFolder NOTIFY sourceChanged)
    Q_PROPERTY(QString member READ member NOTIFY sourceChanged)       // whose log this is; empty with a folder
    Q_PROPERTY(bool any READ any NOTIFY sourceChanged)                // there are files to read
    Q_PROPERTY(QString directory READ directory NOTIFY stateChanged)  // of the segments
    Q_PROPERTY(QString error READ error NOTIFY stateChanged)
    Q_PROPERTY(bool reading READ reading NOTIFY stateChanged)  // there is more to read
    Q_PROPERTY(qreal progress READ progress NOTIFY stateChanged)
    Q_PROPERTY(bool canceled READ canceled WRITE setCanceled NOTIFY stateChanged)  // reading is suspended
    Q_PROPERTY(bool live READ live NOTIFY sourceChanged)  // the WAL belongs to a running cluster
    // The selected record stays when the window selects something that is not a log entry.
    Q_PROPERTY(bool keepsSelection MEMBER m_keepsSelection NOTIFY sourceChanged)
    Q_PROPERTY(bool replays MEMBER m_replays NOTIFY sourceChanged)  // outcomes are worked out while the model is active
    Q_PROPERTY(double total READ total NOTIFY stateChanged)         // records
    Q_PROPERTY(raftarium::gui::Rows* segments READ segments CONSTANT)  // oldest first
    Q_PROPERTY(QList<raftarium::gui::WalProblemRow> problems READ problems NOTIFY stateChanged)
    Q_PROPERTY(double chosen READ chosen WRITE choose NOTIFY chosenChanged)  // number of a record; -1 = none

public:
    explicit WalModel(QObject* parent = nullptr);
    ~WalModel() override;

    QString folder() const { return m_folder; }
    void setFolder(const QString& folder);
    QString member() const { return m_member; }
    bool any() const { return !m_log->folder().isEmpty(); }
    QString directory() const { return QString::fromStdString(m_log->directory()); }
    QString error() const { return m_log->error(); }
    bool reading() const { return m_log->reading(); }
    double total() const { return static_cast<double>(m_log->marks().size()); }
    Rows* segments() { return &m_segments; }
    Q_INVOKABLE raftarium::gui::WalSegmentRow segmentOrNewest(double sequence) const;
    QList<WalProblemRow> problems() const;
    Q_INVOKABLE raftarium::gui::WalProblemRow problemAt(int position) const;  // its text is empty if there is none
    double chosen() const { return static_cast<double>(m_chosen); }
    const WalLog& log() const { return *m_log; }
    qreal progress() const { return m_log->progress(); }
    bool canceled() const { return m_log->canceled(); }
    void setCanceled(bool canceled) { m_log->setCanceled(canceled); }
    bool live() const { return !m_member.isEmpty(); }
    // Returns null until the summary has been read, and then detailsChanged() is emitted.
    const inspect::WalSummary* summaryOf(std::size_t record) const { return m_log->summaries().find(record); }
    const EntryOutcomes* outcomes() const { return m_outcomes; }
    std::optional<inspect::EntryOutcome> outcomeOf(const inspect::WalMark& mark) const;
    KnownFate fateOf(const inspect::WalMark& mark) const;
    std::optional<inspect::WalMark> chosenEntry() const;  // nothing unless an undamaged entry is selected
    // The selected entry, which another node's WAL may lack. Its index is 0 if there is none.
    observe::EntryRef entryOfInterest() const;
    QString missingEntryText(std::uint64_t index) const;

    // Also selects it in the window, so that its entry is marked everywhere.
    Q_INVOKABLE void choose(double record);
    Q_INVOKABLE void preview(double record);  // leaves the selection of the window alone
    Q_INVOKABLE void chooseEntry();           // the newest entry
    Q_INVOKABLE double recordsBefore(double segment, double offset) const;

signals:
    void restarted();  // the records are gone, and will be read again
    void sourceChanged();
    void stateChanged();
    void chosenChanged();
    void detailsChanged();  // summaries, outcomes, fates or the language

private:
    void followSession() override;
    void followActive() override;
    bool eventFilter(QObject* object, QEvent* event) override;
    void frame();
    void publishState();
    void findSource();
    void restart();
    void useLog(const QString& folder);
    void updateOutcomes();
    bool followsSession() const { return session() && m_folder.isEmpty() && any(); }
    void grow();
    void mark(qint64 record);
    bool followSwitch();
    void follow();  // the selection of the window

    QString m_folder, m_member;
    std::shared_ptr<WalLog> m_log;
    QPointer<EntryOutcomes> m_outcomes;
    std::size_t m_knownRecords = 0;
    RowModel<WalSegmentRow> m_segments{this};
    qint64 m_chosen = -1;
    std::uint64_t m_seen = 0;         // the view count of the session when the source was looked for
    inspect::WalPosition m_chosenAt;  // to find it again when the log is read anew
    // The entry that was selected before the user switched to another node. It lasts until the next selection.
    observe::EntryRef m_carried;
    bool m_switchPending = false;     // the new node's WAL has not been searched for it yet
    std::uint64_t m_logProgress = 0;  // changes with the nodes' logs, and so with the fates
    bool m_choosing = false;          // the selection changes because of choose()
    bool m_keepsSelection = false, m_replays = false;
};

}  // namespace raftarium::gui
