// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/cluster_api.h"

#include "cluster/common/telemetry/app_watch.h"
#include "gui/session/models/app_watch_id.h"
#include "gui/session/models/on_pool.h"

#include <QCoreApplication>

#include <algorithm>
#include <atomic>
#include <utility>

namespace raftarium::gui {

namespace {
constexpr int kReadTimeoutMs = 4000;

client::ClientOptions backgroundClientOptions(const QStringList& endpoints, const client::Credentials& credentials) {
    client::ClientOptions options;
    options.background = true;
    options.credentials = credentials;
    options.requestTimeoutMs = kReadTimeoutMs;
    for (const QString& endpoint : endpoints) options.endpoints.push_back(endpoint.toStdString());
    return options;
}

// UserWatch is a watch that the user can stop reading. Its connection sends no keepalive pings, because gRPC grants
// more buffer space with each ping and the watcher would catch up anyway. Without pings the client cannot detect a
// frozen node, so the watch moves to another node when the API no longer lists its own.
class UserWatch final : public client::WatchHandle {
public:
    UserWatch(ClusterApi& api, std::string key, client::WatchOptions options,
              std::function<void(client::WatchUpdate)> onUpdate, std::function<void(base::Error)> onEnd)
        : m_api(&api),
          m_key(std::move(key)),
          m_options(std::move(options)),
          m_onUpdate(std::move(onUpdate)),
          m_onEnd(std::move(onEnd)) {
        QObject::connect(&api, &ClusterApi::endpointsChanged, &m_receiver, [this] { moveIfNodeIsGone(); });
        open();
    }

    void setPaused(bool paused) override {
        m_paused = paused;
        m_handle->setPaused(paused);
        moveIfNodeIsGone();
    }

private:
    void open() {
        m_handle.reset();  // joins the client's thread, which writes to m_options
        m_endpoints = m_api->endpoints();
        client::ClientOptions options = backgroundClientOptions(m_endpoints, m_api->credentials());
        options.pings = false;
        m_client = client::EtcdClient::create(options);
        m_handle = m_client->watch(
            m_key, client::WatchOptions(m_options), [this](client::WatchUpdate update) { forward(std::move(update)); },
            [this](base::Error error) {
                m_ended = true;
                m_onEnd(std::move(error));
            });
    }

    // Runs on the client's thread.
    void forward(client::WatchUpdate update) {
        if (update.created && m_options.startRevision == 0) m_options.startRevision = update.header.revision + 1;
        if (!update.events.empty()) m_options.startRevision = update.events.back().kv.modRevision + 1;
        const bool repeated = update.created && std::exchange(m_created, true);
        if (!repeated) m_onUpdate(std::move(update));
    }

    // The client connects to the first endpoint. Without any endpoint in common, this is a different cluster.
    void moveIfNodeIsGone() {
        if (m_paused || m_ended || !m_api || m_api->endpoints().contains(m_endpoints.front())) return;
        const auto isListed = [this](const QString& endpoint) { return m_api->endpoints().contains(endpoint); };
        if (std::ranges::any_of(m_endpoints, isListed)) open();
    }

    const QPointer<ClusterApi> m_api;
    const std::string m_key;
    client::WatchOptions m_options;  // startRevision is the first revision that has not been forwarded
    const std::function<void(client::WatchUpdate)> m_onUpdate;
    const std::function<void(base::Error)> m_onEnd;
    QStringList m_endpoints;
    bool m_paused = false, m_created = false;
    std::atomic<bool> m_ended = false;
    QObject m_receiver;
    std::unique_ptr<client::EtcdClient> m_client;
    std::unique_ptr<client::WatchHandle> m_handle;  // destroyed first, because its thread uses the other members
};
}  // namespace

void ClusterApi::setEndpoints(const QStringList& endpoints, const client::Credentials& credentials) {
    if (endpoints == m_endpoints && credentials == m_credentials) return;
    m_endpoints = endpoints;
    m_credentials = credentials;
    m_shared = endpoints.isEmpty() ? nullptr : std::make_shared<Shared>(clientOptions());
    emit endpointsChanged();
}

client::EtcdClient& ClusterApi::Shared::client() {
    const std::lock_guard lock(m_mutex);
    if (!m_client) m_client = client::EtcdClient::create(m_options);
    return *m_client;
}

std::unique_ptr<client::WatchHandle> ClusterApi::watch(const std::string& key, const client::WatchOptions& options,
                                                       std::function<void(client::WatchUpdate)> onUpdate,
                                                       std::function<void(base::Error)> onEnd) {
    class Kept final : public client::WatchHandle {
    public:
        Kept(std::shared_ptr<Shared> shared, std::unique_ptr<client::WatchHandle> handle)
            : m_shared(std::move(shared)), m_handle(std::move(handle)) {}
        void setPaused(bool paused) override { m_handle->setPaused(paused); }

    private:
        std::shared_ptr<Shared> m_shared;
        std::unique_ptr<client::WatchHandle> m_handle;  // goes before its client
    };
    if (!m_shared) return nullptr;
    client::WatchOptions named = options;
    if (named.watchId == 0) named.watchId = newAppWatchId();
    if (!telemetry::isInternalWatch(named.watchId))
        return std::make_unique<UserWatch>(*this, key, std::move(named), std::move(onUpdate), std::move(onEnd));
    auto handle = m_shared->client().watch(key, named, std::move(onUpdate), std::move(onEnd));
    return std::make_unique<Kept>(m_shared, std::move(handle));
}

void ClusterApi::start(std::function<void()> job) { backgroundPool()->start(std::move(job)); }

void ClusterApi::post(std::function<void()> call) {
    QMetaObject::invokeMethod(QCoreApplication::instance(), std::move(call), Qt::QueuedConnection);
}

client::ClientOptions ClusterApi::clientOptions() const {
    client::ClientOptions options = backgroundClientOptions(m_endpoints, m_credentials);
    options.clock = m_clock;
    return options;
}

}  // namespace raftarium::gui
