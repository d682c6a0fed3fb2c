// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/feed/key_change_watch.h"

#include "cluster/common/telemetry/app_watch.h"
#include "cluster/common/telemetry/codec.h"
#include "cluster/common/telemetry/secret_key.h"
#include "cluster/control/client/backoff.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/member_probe.h"

#include <algorithm>
#include <utility>

namespace raftarium::control {
namespace {

constexpr std::chrono::milliseconds kFirstWatchRetry{1000}, kMaxWatchRetry{30'000};
constexpr std::chrono::milliseconds kCredentialsCheckInterval{1000};

observe::KeyChanged keyChangeOf(const client::WatchEvent& event, std::int64_t sub) {
    const client::KeyValue& kv = event.kv;
    return {.main = kv.modRevision,
            .sub = sub,
            .deleted = event.deleted,
            .key = base::Bytes(kv.key.substr(0, telemetry::kKeyPreviewBytes)),
            .value = base::Bytes(
                kv.value.substr(0, telemetry::isSecret(kv.key, kv.value) ? 0 : telemetry::kValuePreviewBytes)),
            .valueSize = static_cast<std::uint32_t>(kv.value.size()),
            .version = kv.version,
            .createRevision = kv.createRevision,
            .lease = kv.lease};
}

}  // namespace

KeyChangeWatch::KeyChangeWatch(std::uint64_t clusterId, std::function<client::Credentials()> credentials)
    : m_clusterId(clusterId), m_credentials(std::move(credentials)), m_thread([this] { run(); }) {}

KeyChangeWatch::~KeyChangeWatch() {
    {
        const std::lock_guard lock(m_mutex);
        m_stop = true;
    }
    m_changed.notify_all();
    m_thread.join();
}

void KeyChangeWatch::setEndpoints(std::vector<std::string> urls) {
    const std::lock_guard lock(m_mutex);
    if (urls == m_endpoints) return;
    m_endpoints = std::move(urls);
    m_changed.notify_all();
}

void KeyChangeWatch::inspect(const std::function<void(const RecentKeyChanges&)>& read) {
    const std::lock_guard lock(m_mutex);
    read(m_recent);
}

bool KeyChangeWatch::isOutdated(const client::ClientOptions& options) const {
    return m_stop || m_endpoints != options.endpoints || m_credentials() != options.credentials;
}

void KeyChangeWatch::run() {
    const auto now = [] { return std::chrono::steady_clock::now(); };
    std::unique_lock lock(m_mutex);
    std::size_t failures = 0;
    for (bool resume = false;;) {
        m_changed.wait(lock, [this] { return m_stop || !m_endpoints.empty(); });
        if (m_stop) return;
        client::ClientOptions options;
        options.endpoints = m_endpoints;
        options.credentials = m_credentials();
        options.background = true;
        const auto startedAt = now();
        watch(lock, options, resume);
        // After a pause, the watch starts at the current revision. The changes in between remain a gap.
        resume = m_state == State::watching;
        if (m_state == State::rejected) m_recent.available = false;
        if (now() - startedAt > kMaxWatchRetry) failures = 0;
        const auto retryAt = now() + client::backoffDelay(++failures, kFirstWatchRetry, kMaxWatchRetry);
        while (!isOutdated(options) && now() < retryAt)
            m_changed.wait_until(lock, std::min(retryAt, now() + kCredentialsCheckInterval));
    }
}

void KeyChangeWatch::watch(std::unique_lock<std::mutex>& lock, const client::ClientOptions& options, bool resume) {
    const auto [key, rangeEnd] = client::readableRange(options.credentials);
    client::WatchOptions watchOptions;
    watchOptions.rangeEnd = rangeEnd;
    watchOptions.startRevision = resume ? m_recent.revision + 1 : 0;
    watchOptions.requireLeader = watchOptions.progressNotify = true;
    watchOptions.watchId = telemetry::kAppWatchMark;
    m_watchesAllKeys = options.credentials.keyPrefix.empty();
    m_state = resume ? State::watching : State::creating;
    lock.unlock();
    auto handle = client::EtcdClient::create(options)->watch(
        key, watchOptions, [this](const client::WatchUpdate& update) { onUpdate(update); },
        [this](const base::Error&) {
            const std::lock_guard guard(m_mutex);
            m_state = m_state == State::creating ? State::rejected : State::ended;
            m_changed.notify_all();
        });
    lock.lock();
    while (!isOutdated(options) && (m_state == State::creating || m_state == State::watching))
        m_changed.wait_for(lock, kCredentialsCheckInterval);
    lock.unlock();  // destroying the handle waits for a callback, which needs the lock
    handle.reset();
    lock.lock();
    // A watch that only moves to another member resumes there, so its changes are still worth waiting for.
    if (m_state != State::watching) m_recent.complete = false;
}

void KeyChangeWatch::onUpdate(const client::WatchUpdate& update) {
    const std::lock_guard lock(m_mutex);
    if (update.canceled || update.header.clusterId != m_clusterId) return;
    auto& changes = m_recent.changes;
    if (m_state == State::creating && update.created) {
        m_state = State::watching;
        m_recent.available = true;
        m_recent.revision = update.header.revision;
        // A member that lags behind delivers these again.
        while (!changes.empty() && changes.back().main > m_recent.revision) changes.pop_back();
    }
    if (m_state != State::watching) return;
    m_recent.complete = m_watchesAllKeys;
    if (update.isProgress()) m_recent.revision = std::max(m_recent.revision, update.header.revision);
    std::int64_t sub = 0;
    for (const client::WatchEvent& event : update.events) {
        sub = event.kv.modRevision == m_recent.revision ? sub + 1 : 0;
        m_recent.revision = event.kv.modRevision;
        if (changes.size() >= telemetry::kMaxRecentChanges) changes.pop_front();
        changes.push_back(keyChangeOf(event, sub));
    }
    if (m_budget.spend(update.events)) return;
    m_state = State::overloaded;
    m_changed.notify_all();
}

}  // namespace raftarium::control
