// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The watches of one member at the playhead: in three pools, by streams, and how long changes took to reach them.
#pragma once

#include "cluster/observe/store_events.h"
#include "gui/panels/watches/watch_model.h"
#include "gui/panels/watches/watch_rows.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/widgets/playhead_follower.h"

#include <array>
#include <vector>

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class WatchView : public raftarium::gui::PlayheadFollower {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::WatchModel* own READ own CONSTANT)      // the watches made here
    Q_PROPERTY(raftarium::gui::Rows* watchers READ watchers CONSTANT)  // of watcherRow
    // The events to show: those that came here, or, of the past, those that the member reported.
    Q_PROPERTY(raftarium::gui::WatchModel* events READ events NOTIFY changed)
    Q_PROPERTY(QString member READ member NOTIFY changed)            // whose watches these are; empty: there is none
    Q_PROPERTY(bool hidden READ hidden NOTIFY changed)               // it does not tell of its watches: a real etcd
    Q_PROPERTY(raftarium::gui::Rows* members READ members CONSTANT)  // of watchMemberRow
    Q_PROPERTY(raftarium::gui::WatchPool synced READ synced NOTIFY changed)
    Q_PROPERTY(raftarium::gui::WatchPool catchingUp READ catchingUp NOTIFY changed)
    Q_PROPERTY(raftarium::gui::WatchPool waiting READ waiting NOTIFY changed)
    Q_PROPERTY(raftarium::gui::Rows* streams READ streams CONSTANT)  // of watchStreamRow
    Q_PROPERTY(bool counts READ counts NOTIFY changed)               // of some streams it is known what was not read
    Q_PROPERTY(bool anyOwn READ anyOwn NOTIFY changed)               // some are of watches made here
    Q_PROPERTY(bool anyFull READ anyFull NOTIFY changed)
    Q_PROPERTY(QString medians READ medians NOTIFY changed)     // from commit to client: "s1: 2 ms; s2: 5 ms"
    Q_PROPERTY(bool untilQueue READ untilQueue NOTIFY changed)  // some of them: only until the member's queue had it
    // What the key that changed last begins with, as text and as it is.
    Q_PROPERTY(QString suggestion READ suggestion NOTIFY changed)
    Q_PROPERTY(QByteArray suggestedPrefix READ suggestedPrefix NOTIFY changed)
    Q_PROPERTY(QString verdict READ verdict NOTIFY changed)  // which stream is slow, and who waits for it

public:
    struct Dot {
        int row = 0;  // of the stream
        observe::TimeNs tookNs = 0;
        bool atClient = false;  // false: until the member had it in the stream's queue
    };
    static constexpr int kShownPerPool = 8;
    static constexpr int kQueuedMax = 128;  // answers in the queue of a member's stream, as in etcd
    static constexpr observe::TimeNs kWindowNs = 60'000'000'000;

    explicit WatchView(QObject* parent = nullptr);

    WatchModel* own() { return &m_own; }
    RowModel<WatcherRow>* watchers() { return &m_watchers; }
    WatchModel* events();
    QString member() const { return m_member; }
    bool hidden() const { return m_hidden; }
    RowModel<WatchMemberRow>* members() { return &m_members; }
    WatchPool synced() const { return m_pools[0]; }
    WatchPool catchingUp() const { return m_pools[1]; }
    WatchPool waiting() const { return m_pools[2]; }
    RowModel<WatchStreamRow>* streams() { return &m_streams; }
    bool counts() const;
    bool anyOwn() const;
    bool anyFull() const;
    QString medians() const;
    bool untilQueue() const;
    QString verdict() const { return m_verdict; }
    QString suggestion() const { return m_suggestion; }
    QByteArray suggestedPrefix() const { return QByteArray::fromStdString(bytesOfShown(m_suggestion).value_or("")); }
    const std::vector<Dot>& dots() const { return m_dots; }

    // Selects the event of this row of events() for the whole window.
    Q_INVOKABLE void select(int row);

signals:
    void changed();
    void dotsChanged();

protected:
    void refresh() override;
    void opened(Session* session) override;

private:
    struct Stream {
        std::uint64_t id = 0;
        int watches = 0, behind = 0, waiting = 0;
        std::int64_t ownWatch = 0;
        bool full = false, app = false;
        bool internal = true;  // only the app's own lists hang on it
    };

    observe::NodeId chooseMember() const;
    void readTimes();
    void learnTimes();
    void fillPools(const observe::NodeState& node);
    std::vector<WatchStreamRow> streamRows(const observe::NodeState& node);
    void fillDots(std::vector<WatchStreamRow>& rows);
    void fillRecorded(const observe::NodeState& node);

    WatchModel m_own, m_recorded;
    RowModel<WatcherRow> m_watchers;
    RowModel<WatchMemberRow> m_members;
    RowModel<WatchStreamRow> m_streams;
    std::array<WatchPool, 3> m_pools;
    observe::NodeId m_node = 0;
    observe::WatchTimes m_times;  // of the last minute up to m_timesNs, at the member m_timesOf
    observe::NodeId m_timesOf = 0;
    observe::TimeNs m_timesNs = 0;
    QElapsedTimer m_readAt, m_soughtAt;
    qint64 m_readTookNs = 0;
    std::vector<Stream> m_rows;
    std::vector<Dot> m_dots;
    QString m_cluster, m_member, m_verdict, m_suggestion;
    bool m_hidden = false;
};

}  // namespace raftarium::gui
