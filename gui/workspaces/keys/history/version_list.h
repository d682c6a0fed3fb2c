// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// VersionList lists the versions of a key with a summary of each change, its etcd user and the state of its lease. It
// reads the values and leases only of the rows in view, in the background.
#pragma once

#include "gui/session/models/latest_task.h"
#include "gui/workspaces/keys/history/key_history.h"
#include "gui/workspaces/keys/history/version_rows.h"
#include "gui/workspaces/keys/source/history_source.h"

#include <QPointer>

#include <map>
#include <vector>

namespace raftarium::gui {

class VersionList : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::KeyHistory* history READ history WRITE setHistory NOTIFY changed)
    // Only the WAL names the users, so they come from the history of the whole store.
    Q_PROPERTY(raftarium::gui::HistorySource* store READ store WRITE setStore NOTIFY changed)
    Q_PROPERTY(raftarium::gui::Rows* rows READ rows CONSTANT)  // VersionRow
    Q_PROPERTY(int versions READ versions NOTIFY changed)
    Q_PROPERTY(QList<qreal> deletions READ deletions NOTIFY changed)  // their revisions
    Q_PROPERTY(int generations READ generations NOTIFY changed)

public:
    enum Origin { Database, WalCommitted, WalBeyondCommit, WalCompacted, Backup };  // as inspect::ChangeOrigin
    Q_ENUM(Origin)
    enum LeaseState { NotRead = -1, Unknown, Remaining, Checkpointed, Granted, Revoked };  // as keys::LeaseTime::Kind
    Q_ENUM(LeaseState)

    explicit VersionList(QObject* parent = nullptr);
    HistorySource* store() const { return m_store; }
    void setStore(HistorySource* store);
    KeyHistory* history() const { return m_history; }
    void setHistory(KeyHistory* history);
    RowModel<VersionRow>* rows() { return &m_rows; }
    int versions() const { return countOf(version_kind::Put); }
    int generations() const { return countOf(version_kind::Generation); }
    QList<qreal> deletions() const;

    Q_INVOKABLE void setVisibleRows(int first, int last);
    Q_INVOKABLE int rowOf(double revision) const;  // -1 if the key did not change at this revision
    Q_INVOKABLE void reload();                     // reads the summaries again, as needed for another language

signals:
    void changed();

private:
    using Details = std::map<double, VersionRow>;  // by revision
    using Leases = std::map<QString, keys::LeaseTime>;
    static Details readDetails(const keys::KeyReader& reader, const std::string& key, std::vector<VersionRow> rows,
                               std::int64_t compactRevision);
    int countOf(version_kind::Kind kind) const;
    void rebuild();
    void addWriters(std::vector<VersionRow>& rows) const;
    void readVisibleRows();
    void readLeases(bool again);  // `again` includes the leases that were read before

    QPointer<KeyHistory> m_history;
    QPointer<HistorySource> m_store;
    RowModel<VersionRow> m_rows;
    Details m_details;
    Leases m_leases;
    QTimer m_leaseRefresh;
    double m_compactRevision = 0;  // of the store, when the details were read
    int m_first = 0, m_last = 20;
    LatestTask m_read;
    bool m_reading = false, m_readingLeases = false;
};

}  // namespace raftarium::gui
