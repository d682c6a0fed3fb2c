// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/store/node_access.h"

#include "cluster/client/users_client.h"
#include "cluster/control/capabilities.h"
#include "cluster/control/store/reported_state.h"

#include <algorithm>
#include <string>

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
    for (const observe::Alarm& alarm : state.alarms)
        out.errors.push_back("memberID:" + std::to_string(alarm.member) +
                             (alarm.type == observe::AlarmType::corrupt ? " alarm:CORRUPT " : " alarm:NOSPACE "));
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
    if (const auto state = reportedStateOf(node, withinMs)) return statusIn(*state, node.id);
    return status;
}

}  // namespace raftarium::control
