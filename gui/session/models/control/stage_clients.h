// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StageClients sends the requests of free play. It chooses the client, the node and the default key and value, so that
// one click is enough. The outcomes come back as events, like everything else on the stage. It is used on the GUI
// thread.
#pragma once

#include "cluster/observe/history.h"
#include "gui/session/models/control/actions.h"

#include <QObject>
#include <QVariant>
#include <QtQml/qqmlregistration.h>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <stop_token>

namespace raftarium::control {
struct ClientRequest;
}  // namespace raftarium::control

namespace raftarium::gui {

class StageClients : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the session")
    Q_PROPERTY(QString key READ key NOTIFY defaultsChanged)
    Q_PROPERTY(QString value READ value NOTIFY defaultsChanged)  // of the next write

public:
    enum Kind { Write, Read, SerializableRead, Watch, Lock };
    Q_ENUM(Kind)

    StageClients(Actions& actions, const Roster& roster, const ClusterApi& api, const observe::History* history);
    ~StageClients() override;
    void reset(const observe::History* history);  // cancels the requests in flight
    void cancelAll();
    void resume();  // takes over the clients that the history has at its end, after a rewind
    void setView(const observe::ClusterState* view) { m_view = view; }  // the state at the playhead

    QString key() const { return m_key; }
    QString value() const { return m_value; }

    // Without a node, a write goes to the leader, a watch goes to a follower, and a read repeats the previous read.
    // A lock then gets two clients: the holder at a follower, and another that waits at the leader.
    Q_INVOKABLE void send(raftarium::gui::StageClients::Kind kind, const QString& node = {});
    // Returns {kind, key, value}, or undefined for a client that the user cannot change, such as a lesson's.
    Q_INVOKABLE QVariant settingsOf(const QString& client) const;
    // The client sends this request to its node. The key and value become the defaults.
    Q_INVOKABLE void change(const QString& client, raftarium::gui::StageClients::Kind kind, const QString& key,
                            const QString& value);
    // The client sends its next request to this node. A watch resumes after its last event.
    Q_INVOKABLE void move(const QString& client, const QString& node);
    Q_INVOKABLE void remove(const QString& client);
    Q_INVOKABLE void clear();

    // Each returns a running node in this role if there is one, and otherwise any node.
    Q_INVOKABLE QString leader() const;
    Q_INVOKABLE QString follower() const;

signals:
    void defaultsChanged();

private:
    struct Request {
        QString client, node;
        Kind kind = Write;
        QString key, value;
        qint64 fromRevision = 0;
    };
    struct InFlight {
        std::stop_source stop;
        observe::TimeNs previousSentNs = 0;  // of the client's request before this one
        std::optional<QString> writtenKey;
    };
    const observe::ClusterState& targetState() const;  // the one that an action would apply to
    std::vector<Roster::Node> targetMembers() const;
    std::optional<Request> nextRequestOf(const QString& client) const;
    QString chooseClient(const Request& request, bool mayMove) const;
    QString unusedName(Kind kind) const;
    QString commandOf(const Request& request) const;
    control::ClientRequest build(const Request& request) const;
    void submit(const Request& request);
    void start(const Request& request);
    // `work` blocks until its request has ended, or until the token asks it to stop.
    void runClient(const QString& client, std::function<void(const std::stop_token&)> work);
    void sendLock(const QString& node, bool withRival);
    void collectResponses();
    void rememberWrite(const QString& key, qint64 revision);
    void cancel(const QString& client);

    Actions& m_actions;
    const Roster& m_roster;
    const ClusterApi& m_api;
    const observe::History* m_history = nullptr;
    const observe::ClusterState* m_view = nullptr;
    QString m_key, m_value;
    std::optional<Request> m_lastRead;
    std::map<QString, InFlight> m_inFlight;           // by client
    std::map<QString, Kind> m_roles;                  // by client, from its first request until it is removed
    std::map<QString, qint64> m_writtenAt;            // the revision of our latest write to each key
    std::shared_ptr<control::NamedClients> m_mirror;  // of the fork that gets the same actions
};

}  // namespace raftarium::gui
