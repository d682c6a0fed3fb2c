// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The watches that a person has made here, and the events that they have delivered, the newest first.
#pragma once

#include "cluster/control/client/etcd_client.h"
#include "cluster/observe/store_events.h"
#include "gui/session/models/cluster_api.h"
#include "gui/session/models/control/command_queue.h"

#include <QAbstractListModel>
#include <QPointer>
#include <QQmlEngine>
#include <QStringList>

#include <deque>
#include <memory>
#include <vector>

namespace raftarium::gui {

// A range of keys as people write it: "app/config", "app/…", "a … m".
QString rangeText(const std::string& key, const std::string& rangeEnd);

class WatchModel : public QAbstractListModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::ClusterApi* api READ api WRITE setApi NOTIFY apiChanged)
    Q_PROPERTY(bool active READ active NOTIFY stateChanged)  // at least one runs
    // True until a node has confirmed every watch. A watch can miss the changes that are made before then.
    Q_PROPERTY(bool connecting READ connecting NOTIFY stateChanged)
    // Why the last watch could not be made, or ended; and the server's text about it. Both may be empty.
    Q_PROPERTY(QString error READ error NOTIFY stateChanged)
    Q_PROPERTY(QString serverText READ serverText NOTIFY stateChanged)
    Q_PROPERTY(
        double oldest READ oldest NOTIFY stateChanged)  // revision to begin at instead; 0: that was not the reason
    Q_PROPERTY(double received READ received NOTIFY stateChanged)

public:
    enum Roles {
        RevisionRole = Qt::UserRole + 1,
        KeyRole,
        ValueRole,
        DeletedRole,
        PreviousRole,
        VersionRole,
        TookRole,   // from its commit until it came here; empty: not known
        OldRole,    // it was committed before the watch was made
        WatchRole,  // the id of the watch, as text
        HeardRole,  // which watch heard it, as people know it
    };
    enum Kind { Key, Prefix, Range };
    Q_ENUM(Kind)
    static constexpr std::size_t kEventsMax = 500;

    struct Own {
        std::int64_t id = 0;
        std::string key, rangeEnd;
        QStringList endpoints;     // that it was made with
        std::uint64_t member = 0;  // that serves it; 0: none yet
        std::int64_t createdAt = 0, lastRevision = 0;
        bool slow = false;
        std::unique_ptr<client::WatchHandle> handle;
    };
    struct Row {
        std::int64_t watch = 0;
        QString heard;
        client::WatchEvent event;
        observe::TimeNs receivedNs = 0, committedNs = 0;  // 0: not known yet, below 0: not to be found
        bool old = false;
        bool isLike(const Row& other) const {  // as far as it is shown
            return watch == other.watch && event.kv.modRevision == other.event.kv.modRevision &&
                   event.kv.key == other.event.kv.key && committedNs == other.committedNs;
        }
    };

    explicit WatchModel(QObject* parent = nullptr);
    ~WatchModel() override;
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QHash<int, QByteArray> roleNames() const override;

    ClusterApi* api() const { return m_api; }
    // A running watch goes on at the members it was made with, until none of them is left.
    void setApi(ClusterApi* api);
    void setQueue(CommandQueue* queue) { m_queue = queue; }  // without one, a watch starts at once
    bool active() const { return !m_watches.empty(); }
    bool connecting() const;
    QString error() const { return m_error; }
    QString serverText() const { return m_serverText; }
    double oldest() const { return static_cast<double>(m_oldest); }
    double received() const { return static_cast<double>(m_received); }
    const std::vector<Own>& watches() const { return m_watches; }
    const std::deque<Row>& rows() const { return m_rows; }
    const Own* find(std::int64_t id) const;

    // Keys as a person typed them; `end` is for a Range. From revision 0: from now on.
    Q_INVOKABLE bool start(const QByteArray& key, int kind, const QByteArray& end, qint64 fromRevision);
    Q_INVOKABLE void stop(const QString& id);
    Q_INVOKABLE void stopAll();
    // Its client reads nothing until it is let go on.
    Q_INVOKABLE void setSlow(const QString& id, bool slow);
    void add(std::int64_t watch, const client::WatchUpdate& update, observe::TimeNs receivedNs);
    void clear();  // its events, and why the last watch ended
    // Replaces all events, for those of a recording.
    void show(std::deque<Row> rows);
    // Tells when changes were committed. Of events that came before `giveUpNs` nothing more will be found.
    void learn(const observe::WatchTimes& times, observe::TimeNs giveUpNs = 0);
    bool wonders(observe::TimeNs beforeNs) const;  // when one of the events was committed that came before this time

signals:
    void apiChanged();
    void stateChanged();
    void created(std::uint64_t member);

private:
    void ended(std::int64_t watch, const QString& serverText, std::int64_t oldest = 0);
    void followEndpoints();
    void erase(std::int64_t id);

    void open(Own watch, qint64 fromRevision);

    QPointer<ClusterApi> m_api;
    QPointer<CommandQueue> m_queue;
    std::vector<Own> m_watches;
    QString m_error, m_serverText;
    std::int64_t m_oldest = 0;
    qint64 m_received = 0;
    std::deque<Row> m_rows;
};

}  // namespace raftarium::gui
