// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The leases at the playhead, as the member that counts their time reports them; of the chosen one its keys, and how it
// came by the time that it has.
#pragma once

#include "cluster/observe/store_events.h"
#include "gui/panels/watches/lease_poll.h"
#include "gui/panels/watches/watch_rows.h"
#include "gui/session/widgets/playhead_follower.h"

#include <QElapsedTimer>

#include <set>
#include <vector>

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class LeaseView : public raftarium::gui::PlayheadFollower {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::Rows* leases READ leases CONSTANT)       // of leaseRow, in the order of their ids
    Q_PROPERTY(QString counter READ counter NOTIFY changed)             // the member that counts; empty: none does
    Q_PROPERTY(bool foreign READ foreign NOTIFY changed)                // of a real etcd, which was asked for them
    Q_PROPERTY(QString chosen READ chosen WRITE choose NOTIFY changed)  // its id; empty: none
    Q_PROPERTY(bool there READ there NOTIFY changed)                    // the chosen one has not ended
    Q_PROPERTY(raftarium::gui::Rows* keys READ keys CONSTANT)           // of leaseKeyRow: the first of the chosen one
    Q_PROPERTY(int keyCount READ keyCount NOTIFY changed)               // all of them
    Q_PROPERTY(raftarium::gui::Rows* notes READ notes CONSTANT)         // of leaseNoteRow, the newest first
    // No lease is listed, but that does not mean that there is none. This says why; it is empty otherwise.
    Q_PROPERTY(QString whyUnknown READ whyUnknown NOTIFY changed)
    Q_PROPERTY(QString error READ error NOTIFY changed)         // of the last poll of etcd's leases
    Q_PROPERTY(bool denied READ denied NOTIFY changed)          // that error stops the polling until retry()
    Q_PROPERTY(bool keysDenied READ keysDenied NOTIFY changed)  // the user may not read the chosen lease's keys
    Q_PROPERTY(QString pageText READ pageText NOTIFY changed)   // "13–24 of 300"; empty if one page holds all leases

public:
    explicit LeaseView(QObject* parent = nullptr);

    RowModel<LeaseRow>* leases() { return &m_leases; }
    QString counter() const { return m_counter; }
    bool foreign() const { return m_foreign; }
    QString chosen() const { return m_chosen; }
    void choose(const QString& id);
    bool there() const;
    RowModel<LeaseKeyRow>* keys() { return &m_keys; }
    int keyCount() const { return m_keyCount; }
    RowModel<LeaseNoteRow>* notes() { return &m_notes; }

    QString whyUnknown() const;
    QString error() const;
    bool denied() const;
    bool keysDenied() const;
    QString pageText() const;

    Q_INVOKABLE void turnPage(int pages);  // wraps around at either end
    Q_INVOKABLE void retry();
    Q_INVOKABLE void grant(int seconds);
    Q_INVOKABLE void renew(const QString& id);
    Q_INVOKABLE void revoke(const QString& id);
    Q_INVOKABLE void openKey(const QString& key);  // as shown; in the Keys tab

signals:
    void changed();

protected:
    void refresh() override;
    void opened(Session* session) override;

private:
    bool isCountedByEtcd() const;
    std::vector<LeaseRow> reported();
    std::vector<LeaseRow> answered();
    void fillChosen();
    std::size_t pageSize() const;
    int keyCountOf(std::int64_t id) const;
    void askKeys();
    void take(LeasePoll poll, std::int64_t selected);
    std::vector<LeaseNoteRow> notesOf(const std::vector<observe::LeaseNote>& notes) const;
    QString noteText(const observe::LeaseChanged& change, observe::NodeId node) const;

    RowModel<LeaseRow> m_leases;
    RowModel<LeaseKeyRow> m_keys;
    RowModel<LeaseNoteRow> m_notes;
    int m_keyCount = 0;
    QString m_cluster, m_counter, m_chosen;
    std::vector<std::int64_t> m_ids;
    bool m_foreign = false;               // a real etcd
    bool m_hidden = false;                // etcd's leases are unknown at the playhead
    LeasePoll m_poll;                     // as the store has them at m_knownAt
    std::size_t m_first = 0;              // of the page to read next
    std::set<std::int64_t> m_deniedKeys;  // these leases' keys are not requested again
    client::Credentials m_credentials;    // that were denied
    QElapsedTimer m_knownAt;
    bool m_polling = false;
    std::int64_t m_askedRevision = -1;
    QElapsedTimer m_askedAt;
    bool m_granting = false;  // the next new lease is the one that was asked for here
};

}  // namespace raftarium::gui
