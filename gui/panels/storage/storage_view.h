// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The store of one member: what fills it, the alarm, and the steps back to work. Sizes are those of now, since members
// do not report them all the time; alarms and revisions are those at the playhead.
#pragma once

#include "gui/panels/storage/storage_figures.h"
#include "gui/panels/storage/storage_rows.h"
#include "gui/panels/storage/store_poll.h"
#include "gui/session/widgets/playhead_follower.h"

#include <QTimer>

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class StorageView : public raftarium::gui::PlayheadFollower {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString member READ member NOTIFY changed)  // the selected one, or the leader; empty: there is none
    Q_PROPERTY(bool known READ known NOTIFY changed)       // there are figures of it
    Q_PROPERTY(bool whole READ whole NOTIFY changed)       // with what fills it; false for a real etcd
    Q_PROPERTY(bool foreign READ foreign NOTIFY changed)   // a real etcd, which is asked for what it does not report
    Q_PROPERTY(bool silent READ silent NOTIFY changed)     // it does not answer: only the size of its file is known
    Q_PROPERTY(bool unreachable READ unreachable NOTIFY changed)
    Q_PROPERTY(bool remote READ remote NOTIFY changed)         // the cluster is remote
    Q_PROPERTY(QString headline READ headline NOTIFY changed)  // the revision and the last compaction, where known
    Q_PROPERTY(bool live READ live NOTIFY changed)
    Q_PROPERTY(QString error READ error NOTIFY changed)
    Q_PROPERTY(raftarium::gui::Rows* alarms READ alarms CONSTANT)  // of alarmRow
    // `scale` is the longest that a bar may be.
    Q_PROPERTY(raftarium::gui::StoreUsage bar READ bar NOTIFY changed)
    Q_PROPERTY(
        raftarium::gui::StoreUsage afterCompaction READ afterCompaction NOTIFY changed)  // empty: not known before
    Q_PROPERTY(raftarium::gui::StoreUsage afterDefragmentation READ afterDefragmentation NOTIFY changed)
    Q_PROPERTY(double scale READ scale NOTIFY changed)
    Q_PROPERTY(bool toQuota READ toQuota NOTIFY changed)  // the scale is the quota; false: the file is too small for it
    Q_PROPERTY(double quota READ quota NOTIFY changed)    // bytes; 0: none
    Q_PROPERTY(bool nearlyFull READ nearlyFull NOTIFY changed)  // from 80 % of the quota on
    Q_PROPERTY(double progress READ progress NOTIFY changed)    // of a running count, 0 to 1; -1: none is running
    Q_PROPERTY(bool counted READ counted NOTIFY changed)        // the bar is from a finished count
    Q_PROPERTY(int next READ next NOTIFY changed)               // the step to do next, 1 to 3; 0: none is needed
    Q_PROPERTY(bool crowded READ crowded NOTIFY changed)        // by newest versions: only deletions make room
    Q_PROPERTY(double revision READ revision NOTIFY changed)
    Q_PROPERTY(double newest READ newest NOTIFY changed)          // the revision to which a compaction goes
    Q_PROPERTY(bool compactable READ compactable NOTIFY changed)  // something was written since the last one
    Q_PROPERTY(double compactRevision READ compactRevision NOTIFY changed)
    Q_PROPERTY(raftarium::gui::Rows* members READ members CONSTANT)  // of storeSizeRow
    Q_PROPERTY(bool anyFull READ anyFull NOTIFY changed)             // of them, of free pages
    // What the last compaction and defragmentation brought, "14.13 MiB → 2.81 MiB"; empty: none was seen.
    Q_PROPERTY(QString compactionBrought READ compactionBrought NOTIFY changed)
    Q_PROPERTY(QString defragmentationBrought READ defragmentationBrought NOTIFY changed)

public:
    explicit StorageView(QObject* parent = nullptr);

    QString member() const { return m_member; }
    bool known() const { return m_poll.figures.size > 0; }
    bool whole() const { return m_poll.whole; }
    bool foreign() const { return m_poll.foreign; }
    bool silent() const { return m_poll.silent; }
    bool unreachable() const { return m_poll.unreachable; }
    bool remote() const;
    QString headline() const { return m_headline; }
    bool live() const;
    QString error() const { return m_poll.error; }
    RowModel<AlarmRow>* alarms() { return &m_alarms; }
    StoreUsage bar() const;
    StoreUsage afterCompaction() const;
    StoreUsage afterDefragmentation() const;
    bool toQuota() const;
    double scale() const;
    double quota() const { return static_cast<double>(m_poll.figures.quota); }
    bool nearlyFull() const;
    double progress() const { return m_progress; }
    bool counted() const { return m_counted; }
    int next() const;
    bool crowded() const;
    double revision() const { return static_cast<double>(m_revision); }
    double newest() const;
    bool compactable() const;
    double compactRevision() const { return static_cast<double>(m_compactRevision); }
    RowModel<StoreSizeRow>* members() { return &m_members; }
    bool anyFull() const;
    QString compactionBrought() const { return m_compactionBrought; }
    QString defragmentationBrought() const { return m_defragmentationBrought; }

    Q_INVOKABLE void askAgain() { ask(); }
    Q_INVOKABLE void compact(double revision);
    Q_INVOKABLE void defragment(const QString& member);
    Q_INVOKABLE void disarm();
    Q_INVOKABLE void openOverview();
    Q_INVOKABLE static QString size(double bytes) { return preciseSizeText(static_cast<std::uint64_t>(bytes)); }
    void take(StorePoll poll);

signals:
    void changed();

protected:
    void refresh() override;
    void opened(Session* session) override;

private:
    void ask();
    void forget();
    AlarmRow alarmRow(const observe::Alarm& alarm) const;
    QString headlineOf(observe::NodeId id) const;
    void listStores();
    void trackCount(StorePoll& poll);

    StorePoller m_poller;
    StorePoll m_poll;
    StorageBar m_bar;
    double m_progress = -1;
    bool m_counted = false;
    QString m_member, m_headline, m_compactionBrought, m_defragmentationBrought;
    std::uint64_t m_usedBefore = 0;  // the last compaction that was seen
    RowModel<AlarmRow> m_alarms;
    RowModel<StoreSizeRow> m_members;
    std::int64_t m_revision = 0, m_compactRevision = 0;
    QTimer m_again;  // also while the playhead stands in the past, since the sizes are those of now
};

}  // namespace raftarium::gui
