// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/store/node_access.h"

#include "cluster/client/users_client.h"
#include "cluster/control/capabilities.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

namespace raftarium::control {
namespace {

client::StatusResult statusIn(const observe::FullState& state, std::uint64_t id) {
    client::StatusResult out;
    out.header = {state.clusterId, id, state.term, state.revision};
    out.version = state.version;
    out.leader = state.leader;
    out.raftTerm = state.term;
    out.raftIndex = state.commitIndex;
    out.raftAppliedIndex = state.appliedIndex;
    const auto& learners = state.configuration.learners;
    out.learner = std::find(learners.begin(), learners.end(), id) != learners.end();
    return out;
}

// The first thing that its telemetry says.
std::optional<client::StatusResult> askAdminSocket(const NodeSpec& node, std::int64_t withinMs) {
    std::mutex mutex;
    std::condition_variable came;
    std::optional<client::StatusResult> out;
    client::TelemetryStream::Callbacks callbacks;
    callbacks.onEvents = [&](std::uint64_t id, const std::vector<observe::Event>& events) {
        for (const observe::Event& event : events) {
            const auto* const state = std::get_if<observe::Shared<observe::FullState>>(&event.kind);
            if (state == nullptr) continue;
            const std::lock_guard lock(mutex);
            out = statusIn(**state, id);
            came.notify_all();
        }
    };
    const auto stream = client::TelemetryStream::open("unix:" + node.adminSocket, node.id, std::move(callbacks));
    std::unique_lock lock(mutex);
    came.wait_for(lock, std::chrono::milliseconds(withinMs), [&] { return out.has_value(); });
    return out;
}

}  // namespace

NodeAccess realNodeAccess() {
    NodeAccess access;
    access.control = [](const std::string& address) { return client::ControlClient::create(address); };
    access.leader = [](const client::ClientOptions& options) -> base::Result<std::uint64_t> {
        const auto status = client::EtcdClient::create(options)->status();
        if (!status) return status.error();
        return status->leader;
    };
    access.etcd = [](const client::ClientOptions& options) { return client::EtcdClient::create(options); };
    return access;
}

base::Result<client::StatusResult> statusOf(const NodeSpec& node, const client::Credentials& credentials,
                                            std::int64_t withinMs) {
    client::ClientOptions options;
    options.endpoints = {node.clientUrl()};
    options.credentials = credentials;
    options.dialTimeoutMs = options.requestTimeoutMs = withinMs;
    auto status = client::EtcdClient::create(options)->status();
    const Capabilities& can = capabilitiesOf(node.engine);
    const bool reportsItself = can.telemetry && !can.proxied;
    if (status || !reportsItself || !client::wantsUser(status.error())) return status;
    if (auto told = askAdminSocket(node, withinMs)) return std::move(*told);
    return status;
}

}  // namespace raftarium::control
