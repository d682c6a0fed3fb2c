// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/action_event.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/clock.h"
#include "cluster/common/telemetry/secret_key.h"
#include "cluster/control/action/action_words.h"
#include "cluster/observe/action_names.h"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace raftarium::control {
namespace {

constexpr observe::TimeNs kLateNs = base::kSecond;
constexpr std::size_t kActionTextMax = 16 << 10;  // an event must fit into a subscriber's socket buffer

Action withoutSecret(Action action) {
    std::visit(
        [](auto& one) {
            if constexpr (requires { one.value; })
                if (telemetry::isSecret(one.key, one.value)) one.value = "***";
        },
        action);
    return action;
}

}  // namespace

observe::Event actionEvent(const Action& requested, const ClusterSpec& spec, const std::string& by,
                           const base::Clock& clock) {
    const Action action = withoutSecret(requested);
    observe::Event event;
    observe::ActionTaken taken;
    ActionTarget target{spec.name, {{}, spec.credentials()}};
    for (const NodeSpec& node : spec.nodes) {
        if (!node.clientUrl().empty()) target.servers.endpoints.push_back(etcdctlEndpoint(node));
        if (node.name == actionNode(action)) event.node = node.id;
    }
    taken.line = printAction(action, target);
    taken.json = actionToJson(action).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
    if (taken.line.size() > kActionTextMax) {
        taken.line = base::byteTextBegin(taken.line, kActionTextMax);
        taken.json.clear();
    }
    taken.by = by;
    event.atNs = clock.stamp();
    event.kind = std::move(taken);
    return event;
}

void finishActionEvent(observe::Event& event, const std::optional<std::string>& error, const base::Clock& clock) {
    auto& taken = std::get<observe::ActionTaken>(event.kind);
    if (error) {
        taken.outcome = telemetry::ActionOutcome::failed;
        taken.error = *error;
        event.atNs = clock.stamp();  // the failure is news when it happens
    }
    // A timeout skips seconds of cluster time at once, so none of its effects has been shown yet.
    if (observe::isAction(taken, observe::ActionKind::timeOut)) return;
    // Dated in the middle of its effects, a long transfer would seem to have begun there.
    if (observe::isAction(taken, observe::ActionKind::transferLeadership) &&
        event.atNs < clock.monotonicNow() - kLateNs)
        event.atNs = clock.stamp();
    // Date the action before its effects, but not so far back that events already shown would have to be reordered.
    event.atNs = std::max(event.atNs, clock.monotonicNow() - kLateNs);
}

}  // namespace raftarium::control
