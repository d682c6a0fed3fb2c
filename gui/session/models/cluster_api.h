// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The cluster's client API for the whole app: reads and watches. (Writes are actions, see
// gui/session/models/control/actions.h.) No call blocks the GUI thread: work runs on a pool thread, its result comes
// back on the GUI thread.
#pragma once

#include "cluster/control/client/etcd_client.h"

#include <QObject>
#include <QPointer>
#include <QStringList>
#include <QtQml/qqmlregistration.h>

#include <functional>
#include <memory>
#include <mutex>

namespace raftarium::gui {

class ClusterApi : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the session")
    Q_PROPERTY(bool reachable READ reachable NOTIFY endpointsChanged)
    Q_PROPERTY(bool readOnly READ readOnly NOTIFY endpointsChanged)
    Q_PROPERTY(bool writable READ writable NOTIFY endpointsChanged)

public:
    using QObject::QObject;

    // Of the running members, as etcdctl takes them, the leader first: what it has is the newest. Work that is under
    // way goes on at the old ones.
    void setEndpoints(const QStringList& endpoints, const client::Credentials& credentials = {});
    void setClock(clock::ClockPtr clock) { m_clock = std::move(clock); }  // call this before setEndpoints()
    const clock::ClockPtr& clock() const { return m_clock; }
    const QStringList& endpoints() const { return m_endpoints; }
    const client::Credentials& credentials() const { return m_credentials; }
    client::ClientOptions clientOptions() const;  // for long work that needs a client of its own
    bool reachable() const { return m_shared != nullptr; }
    bool readOnly() const { return m_credentials.readOnly; }  // the connection rejects every write
    bool writable() const { return reachable() && !readOnly(); }

    // GUI thread. Runs `work` on a pool thread and then `done` on the GUI thread, unless `receiver` is gone by then.
    // Neither is called if no member is reachable.
    template <typename Result>
    void run(QObject* receiver, std::function<Result(client::EtcdClient&)> work, std::function<void(Result)> done) {
        if (!m_shared) return;
        start([shared = m_shared, work = std::move(work), done = std::move(done), guard = QPointer<QObject>(receiver)] {
            auto result = std::make_shared<Result>(work(shared->client()));
            post([guard, done, result] {
                if (guard) done(std::move(*result));
            });
        });
    }

    // A watch through the same client, which it keeps alive; null if no member is reachable. The callbacks run on a
    // thread of the client, see EtcdClient::watch().
    std::unique_ptr<client::WatchHandle> watch(const std::string& key, const client::WatchOptions& options,
                                               std::function<void(client::WatchUpdate)> onUpdate,
                                               std::function<void(base::Error)> onEnd);

signals:
    void endpointsChanged();

private:
    // The client is made when it is first needed; used from pool threads.
    class Shared {
    public:
        explicit Shared(client::ClientOptions options) : m_options(std::move(options)) {}
        client::EtcdClient& client();

    private:
        const client::ClientOptions m_options;
        std::mutex m_mutex;
        std::unique_ptr<client::EtcdClient> m_client;
    };

    static void start(std::function<void()> job);
    static void post(std::function<void()> call);

    QStringList m_endpoints;
    client::Credentials m_credentials;
    clock::ClockPtr m_clock = clock::ClusterClock::realTime();
    std::shared_ptr<Shared> m_shared;
};

}  // namespace raftarium::gui
