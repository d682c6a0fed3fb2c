// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/evidence/node_observer.h"

#include "cluster/control/evidence/core/inference.h"
#include "cluster/control/evidence/sources/key_watch.h"
#include "cluster/control/evidence/sources/periodic_thread.h"
#include "cluster/control/evidence/sources/status_poller.h"
#include "cluster/control/evidence/sources/wal_follower.h"
#include "cluster/server/storage/files/posix_file_system.h"

#include <atomic>

namespace raftarium::evidence {
namespace {

constexpr std::chrono::milliseconds kStatusPollPause(100);

class LiveNodeObserver final : public NodeObserver {
public:
    LiveNodeObserver(const ObservedNode& node, Host host)
        : m_node(node),
          m_host(std::move(host)),
          m_core(std::make_unique<Inference>(node.id, node.pace, m_host.publish)) {
        if (!node.dataDir.empty()) m_wal.emplace(storage::posixFileSystem(), node.dataDir);
        readWal();
        m_core->takeStateRequest();
        m_ticker.emplace(std::chrono::milliseconds(Inference::kTickMs), [this] { postTick(); });
        if (node.client.endpoints.empty()) return;
        m_client = createPassiveClient(node.client);
        m_status.emplace(*m_client);
        m_watch.emplace(*m_client, watchListener());
        m_poller.emplace(kStatusPollPause, [this] { poll(); });
    }
    ~LiveNodeObserver() override { *m_running = false; }

    void onSent(const raft::Message& message, const telemetry::MessageKey& /*key*/) override {
        if (m_core->needsWal(message)) readWal();
        m_core->onSent(message);
        republishIfNeeded();
    }

    void onReceived(const raft::Message& message, const telemetry::MessageKey& key) override {
        m_core->onReceived(message, key);
    }

    void finish() override {
        *m_running = false;
        readWal();
        m_core->flush();
        republishIfNeeded();
    }

    telemetry::FullState state() const override {
        m_core->flush();
        telemetry::FullState state = m_core->state();
        state.name = m_node.name;
        state.pid = m_node.pid;
        state.incarnation = m_node.incarnation;
        return state;
    }

private:
    void readWal() {
        if (!m_wal) return;
        m_wal->read([this](WalInput record) { m_core->onWalRecord(std::move(record)); });
        m_core->onWalEnd();
    }

    void republishIfNeeded() {
        if (!m_core->takeStateRequest()) return;
        m_core->flush();
        m_host.republishState();
    }

    // Runs `task` on the host's thread, after the WAL has been read, unless the observer has finished by then.
    void post(std::function<void()> task) {
        m_host.post([this, running = m_running, task = std::move(task)] {
            if (!*running) return;
            readWal();
            task();
            republishIfNeeded();
        });
    }

    void postTick() {
        if (m_tickPosted.exchange(true)) return;
        post([this] {
            m_core->tick();
            m_tickPosted = false;
        });
    }

    void poll() {
        if (m_samplePosted) return;
        const base::Result<StatusSample> sample = m_status->poll();
        if (!sample) {
            if (isRefusal(sample.error())) post([this] { m_core->onStatusRefused(); });
            return;
        }
        m_samplePosted = true;
        post([this, sample] {
            m_core->onStatus(*sample);
            m_samplePosted = false;
        });
        m_watch->maintain(sample->status);
    }

    KeyWatch::Listener watchListener() {
        return {[this](WatchStart start) { post([this, start = std::move(start)] { m_core->onWatchStarted(start); }); },
                [this](std::vector<client::WatchEvent> events) {
                    post([this, events = std::move(events)] { m_core->onChanges(events); });
                },
                [this](WatchStop stop) { post([this, stop] { m_core->onWatchStopped(stop); }); }};
    }

    const ObservedNode m_node;
    const Host m_host;
    const std::unique_ptr<Inference> m_core;
    std::optional<WalFollower> m_wal;
    const std::shared_ptr<bool> m_running = std::make_shared<bool>(true);  // outlives the observer in posted tasks
    std::atomic<bool> m_tickPosted = false, m_samplePosted = false;

    // The threads come last, so that they end before anything that they use is destroyed.
    std::unique_ptr<client::EtcdClient> m_client;
    std::optional<StatusPoller> m_status;
    std::optional<KeyWatch> m_watch;
    std::optional<PeriodicThread> m_poller, m_ticker;
};

}  // namespace

std::unique_ptr<NodeObserver> NodeObserver::create(const ObservedNode& node, Host host) {
    return std::make_unique<LiveNodeObserver>(node, std::move(host));
}

}  // namespace raftarium::evidence
