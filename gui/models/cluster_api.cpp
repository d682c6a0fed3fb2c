// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/models/cluster_api.h"

#include "cluster/telemetry/app_watch.h"
#include "gui/models/app_watch_id.h"
#include "gui/models/on_pool.h"

#include <QCoreApplication>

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
}  // namespace

void ClusterApi::setEndpoints(const QStringList& endpoints, const client::Credentials& credentials) {
    if (endpoints == m_endpoints && credentials == m_credentials) return;
    m_endpoints = endpoints;
    m_credentials = credentials;
    m_shared =
        endpoints.isEmpty() ? nullptr : std::make_shared<Shared>(backgroundClientOptions(endpoints, credentials));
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
    std::shared_ptr<Shared> shared = m_shared;
    if (!telemetry::isInternalWatch(named.watchId)) {
        // The user can stop reading. gRPC grants more buffer space with each ping, so the watcher would catch up
        // anyway.
        client::ClientOptions silent = backgroundClientOptions(m_endpoints, m_credentials);
        silent.pings = false;
        shared = std::make_shared<Shared>(std::move(silent));
    }
    auto handle = shared->client().watch(key, named, std::move(onUpdate), std::move(onEnd));
    return std::make_unique<Kept>(std::move(shared), std::move(handle));
}

void ClusterApi::start(std::function<void()> job) { backgroundPool()->start(std::move(job)); }

void ClusterApi::post(std::function<void()> call) {
    QMetaObject::invokeMethod(QCoreApplication::instance(), std::move(call), Qt::QueuedConnection);
}

bool ApiQuestion::ask(ClusterApi* api) {
    if (!api || !api->reachable()) return false;
    if (m_asking) {
        m_again = true;
        return false;
    }
    m_asking = true;
    m_put(*api);
    return true;
}

void ApiQuestion::answered(ClusterApi* api, bool stale) {
    m_asking = false;
    const bool again = std::exchange(m_again, false) || stale;
    if (again) ask(api);
}

}  // namespace raftarium::gui
