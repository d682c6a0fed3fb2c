// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/node_status_text.h"

#include "cluster/common/telemetry/hanging_disk.h"
#include "cluster/observe/leadership.h"
#include "cluster/observe/link_faults.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/session/models/text/role_text.h"
#include "gui/session/models/text/time_text.h"

#include <QCoreApplication>

#include <algorithm>

namespace raftarium::gui {

using observe::NodeState;
using observe::ProcessState;
using observe::Role;

namespace {

using StatusTexts = std::vector<QString>;

StatusTexts stalledNodeTexts(const observe::Holds& holds, const QString& role) {
    StatusTexts texts;
    if (holds.backendCommit && !holds.watchCatchUp && !holds.compaction)
        texts.push_back(QCoreApplication::translate("StageModel", "%1 · backend stalled").arg(role));
    else if (!holds.backendCommit && !holds.compaction)
        texts.push_back(QCoreApplication::translate("StageModel", "%1 · catch-up stalled").arg(role));
    else if (!holds.backendCommit && !holds.watchCatchUp)
        texts.push_back(QCoreApplication::translate("StageModel", "%1 · compaction stalled").arg(role));
    texts.push_back(QCoreApplication::translate("StageModel", "%1 · stalled").arg(role));
    texts.push_back(QCoreApplication::translate("StageModel", "Stalled"));
    return texts;
}

// Returns nothing if the node's store and disk are healthy.
StatusTexts troubledNodeTexts(const NodeState& node, observe::AlarmType alarm, const QString& role) {
    if (alarm == observe::AlarmType::noSpace)
        return {QCoreApplication::translate("StageModel", "%1 · store full").arg(role),
                QCoreApplication::translate("StageModel", "Store full")};
    if (alarm != observe::AlarmType::none)
        return {QCoreApplication::translate("StageModel", "%1 · store corrupt").arg(role),
                QCoreApplication::translate("StageModel", "Store corrupt")};
    if (node.disk.failNext)
        return {QCoreApplication::translate("StageModel", "%1 · failing disk").arg(role),
                QCoreApplication::translate("StageModel", "Failing disk")};
    if (telemetry::hangs(node.disk))
        return {QCoreApplication::translate("StageModel", "%1 · disk frozen").arg(role),
                QCoreApplication::translate("StageModel", "Disk frozen")};
    if (node.disk.syncDelayNs > 0)
        return {QCoreApplication::translate("StageModel", "%1 · slow disk").arg(role),
                node.role == Role::follower ? QCoreApplication::translate("StageModel", "Slow disk") : role};
    return node.storage.holds.any() ? stalledNodeTexts(node.storage.holds, role) : StatusTexts();
}

// A leader also keeps this state for a follower that it cannot reach.
bool isReceivingSnapshot(const NodeState& node, const observe::ClusterState& state) {
    const NodeState* leader = state.node(leadershipOf(state).leader);
    if (!leader || observe::isCut(state, leader->id, node.id)) return false;
    return std::any_of(leader->progress.begin(), leader->progress.end(), [&node](const observe::Progress& progress) {
        return progress.peer == node.id && progress.state == observe::ProgressState::snapshot;
    });
}

// A node's first report, which has its process ID, arrives shortly after its process is known to run. The members of a
// remote etcd cluster never report a process ID.
bool awaitsFirstReport(const NodeState& node, const observe::ClusterState& state) {
    if (node.process != ProcessState::running || node.known || node.ready || node.pid != 0) return false;
    return node.has(observe::Facet::timer) ||
           std::ranges::any_of(state.nodes, [](const auto& entry) { return entry.second.pid != 0; });
}

}  // namespace

StatusTexts nodeStatusTexts(const NodeState& node, const observe::ClusterState& state, bool detailed) {
    if (node.process == ProcessState::stopped && node.powerFailure)
        return {QCoreApplication::translate("StageModel", "No power")};
    if (node.process == ProcessState::stopped) return {exitTitle(node.exitSignal)};
    if (node.process == ProcessState::starting) return {QCoreApplication::translate("StageModel", "Starting")};
    if (awaitsFirstReport(node, state)) return {QCoreApplication::translate("StageModel", "Connecting")};
    if (node.process == ProcessState::paused) return {QCoreApplication::translate("StageModel", "Frozen")};
    if (isUnreachable(&node)) {
        const QString unreachable = QCoreApplication::translate("StageModel", "Unreachable");
        if (state.leader != node.id) return {unreachable};
        return {QCoreApplication::translate("StageModel", "Leader · unreachable"), unreachable};
    }
    if (!node.known && state.leader == node.id)
        return {QCoreApplication::translate("StageModel", "Leader · no telemetry"), roleTitle(Role::leader)};
    if (!node.known) return {QCoreApplication::translate("StageModel", "No telemetry")};
    if (!node.has(observe::Facet::role)) return {QCoreApplication::translate("StageModel", "Role unknown")};
    if (isLeaderless(&node)) return {QCoreApplication::translate("StageModel", "No leader")};
    const QString role = roleTitle(node.role);
    if (node.left) {
        const QString removed = QCoreApplication::translate("StageModel", "Removed");
        if (std::ranges::count(node.configuration.members, node.id, &observe::Member::id) == 0) return {removed};
        return {QCoreApplication::translate("StageModel", "Removed, but unaware"), removed};
    }
    if (StatusTexts texts = troubledNodeTexts(node, alarmOf(state, node.id), role); !texts.empty()) return texts;
    if (!detailed || node.role == Role::leader) return {role};
    if (isReceivingSnapshot(node, state))
        return {QCoreApplication::translate("StageModel", "%1 · receiving snapshot").arg(role), role};
    if (node.role == Role::learner)
        return {QCoreApplication::translate("StageModel", "%1 · non-voting").arg(role), role};
    if (node.has(observe::Facet::timer) && node.deadline.timeoutNs > 0 && node.deadline.deadlineNs > 0)
        return {QCoreApplication::translate("StageModel", "%1 · timeout %2")
                    .arg(role, durationText(node.deadline.timeoutNs)),
                role};
    return {role};
}

}  // namespace raftarium::gui
