// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function replaces a Status response that needs a user with what one of our own nodes reports at its admin
// socket.
#pragma once

#include "cluster/control/capabilities.h"
#include "cluster/control/client/etcd_types.h"
#include "cluster/control/client/users_client.h"
#include "cluster/control/store/reported_state.h"

#include <algorithm>
#include <string>

namespace raftarium::control {

// Returns any other response unchanged. The reported status has no database sizes.
inline base::Result<client::StatusResult> orReportedStatus(base::Result<client::StatusResult> response,
                                                           const NodeSpec& node, std::int64_t withinMs) {
    const Capabilities& can = capabilitiesOf(node.engine);
    const bool reportsItself = can.telemetry && !can.proxied;
    if (response || !reportsItself || !client::wantsUser(response.error())) return response;
    const auto state = reportedStateOf(node, withinMs);
    if (!state) return response;
    client::StatusResult out;
    out.header = {state->clusterId, node.id, state->term, state->revision};
    out.version = state->version;
    out.leader = state->leader;
    out.raftTerm = state->term;
    out.raftIndex = state->commitIndex;
    out.raftAppliedIndex = state->appliedIndex;
    out.learner = std::ranges::count(state->configuration.learners, node.id) > 0;
    for (const observe::Alarm& alarm : state->alarms)
        out.errors.push_back("memberID:" + std::to_string(alarm.member) +
                             (alarm.type == observe::AlarmType::corrupt ? " alarm:CORRUPT " : " alarm:NOSPACE "));
    return out;
}

}  // namespace raftarium::control
