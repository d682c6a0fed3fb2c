// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/store/store_probe.h"

#include "cluster/control/capabilities.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/store/reported_state.h"
#include "cluster/control/store/reported_status.h"

#include <chrono>
#include <map>
#include <string>
#include <thread>
#include <utility>

namespace raftarium::control {
namespace {

class ClientStoreProbe final : public StoreProbe {
public:
    ClientStoreProbe(client::Credentials credentials, std::stop_token stop) {
        m_options.credentials = std::move(credentials);
        m_options.credentials.readOnly = true;
        m_options.stop = std::move(stop);
        m_options.dialTimeoutMs = kDialTimeoutMs;
        m_options.requestTimeoutMs = m_options.credentials.user.empty() ? kRequestTimeoutMs : kLoginTimeoutMs;
        m_options.background = true;
    }

    base::Result<client::StatusResult> status(const NodeSpec& node) override {
        auto response = clientOf(node).status();
        // A channel that saw its node die would wait before it reconnects.
        if (!response && response.error().code == base::Errc::unavailable) m_clients.erase(node.clientUrl());
        return orReportedStatus(std::move(response), node, kDialTimeoutMs);
    }

    base::Result<client::HashKvResult> hash(const NodeSpec& node, std::int64_t revision) override {
        return clientOf(node).hashKv(revision);
    }

    bool isEmptyAt(const NodeSpec& node, std::int64_t revision) override {
        const std::string everyKey(1, '\0');
        client::RangeOptions options;
        options.rangeEnd = everyKey;
        options.revision = revision;
        options.serializable = options.countOnly = true;
        const auto range = clientOf(node).range(everyKey, options);
        return range && range->count == 0;
    }

    bool mayBeAheadOf(const NodeSpec& node, std::uint64_t appliedIndex) override {
        if (!capabilitiesOf(node.engine).storeInternals) return false;
        const auto state = reportedStateOf(node, kDialTimeoutMs);
        return !state || !state->backend || state->backend->consistentIndex > appliedIndex;
    }

    void pause() override {
        if (!m_options.stop.stop_requested()) std::this_thread::sleep_for(kPause);
    }

private:
    static constexpr std::int64_t kDialTimeoutMs = 1000, kRequestTimeoutMs = 3000;
    static constexpr std::chrono::milliseconds kPause{150};

    client::EtcdClient& clientOf(const NodeSpec& node) {
        std::unique_ptr<client::EtcdClient>& known = m_clients[node.clientUrl()];
        if (!known) {
            m_options.endpoints = {node.clientUrl()};
            known = client::EtcdClient::create(m_options);
        }
        return *known;
    }

    client::ClientOptions m_options;
    std::map<std::string, std::unique_ptr<client::EtcdClient>> m_clients;  // by URL
};

}  // namespace

std::unique_ptr<StoreProbe> StoreProbe::create(client::Credentials credentials, std::stop_token stop) {
    return std::make_unique<ClientStoreProbe>(std::move(credentials), std::move(stop));
}

}  // namespace raftarium::control
