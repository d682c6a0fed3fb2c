// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/stage/node_status_text.h"

#include "cluster/telemetry/hanging_disk.h"
#include "gui/glyphs/node_disc.h"
#include "gui/models/text/role_text.h"
#include "gui/models/text/time_text.h"

#include <QCoreApplication>

namespace raftarium::gui {

using observe::NodeState;
using observe::ProcessState;
using observe::Role;

namespace {

QString stalledNodeText(const observe::Holds& holds, const QString& role, bool full) {
    const bool several =
        holds.backendCommit ? holds.watchCatchUp || holds.compaction : holds.watchCatchUp && holds.compaction;
    if (!full || several) return QCoreApplication::translate("StageModel", "%1 · stalled").arg(role);
    if (holds.backendCommit) return QCoreApplication::translate("StageModel", "%1 · backend stalled").arg(role);
    if (holds.watchCatchUp) return QCoreApplication::translate("StageModel", "%1 · catch-up stalled").arg(role);
    return QCoreApplication::translate("StageModel", "%1 · compaction stalled").arg(role);
}

}  // namespace

QString nodeStatusText(const NodeState& node, const observe::ClusterState& state, bool full) {
    if (node.process == ProcessState::stopped) return QCoreApplication::translate("StageModel", "Stopped");
    if (node.process == ProcessState::starting) return QCoreApplication::translate("StageModel", "Starting");
    if (node.process == ProcessState::paused) return QCoreApplication::translate("StageModel", "Paused");
    if (!node.known)
        return state.leader == node.id ? QCoreApplication::translate("StageModel", "Leader · no telemetry")
                                       : QCoreApplication::translate("StageModel", "No telemetry");
    const QString role = roleTitle(node.role);
    const observe::AlarmType alarm = alarmOf(state, node.id);
    if (alarm == observe::AlarmType::noSpace)
        return full ? QCoreApplication::translate("StageModel", "%1 · store full").arg(role)
                    : QCoreApplication::translate("StageModel", "Store full");
    if (alarm != observe::AlarmType::none)
        return full ? QCoreApplication::translate("StageModel", "%1 · store corrupt").arg(role)
                    : QCoreApplication::translate("StageModel", "Store corrupt");
    if (node.disk.failNext) return QCoreApplication::translate("StageModel", "%1 · failing disk").arg(role);
    if (telemetry::hangs(node.disk)) return QCoreApplication::translate("StageModel", "%1 · disk frozen").arg(role);
    if (node.disk.syncDelayNs > 0) return QCoreApplication::translate("StageModel", "%1 · slow disk").arg(role);
    if (node.storage.holds.any()) return stalledNodeText(node.storage.holds, role, full);
    if (!full || node.role == Role::leader) return role;
    if (const NodeState* leader = state.node(state.leader))
        for (const observe::Progress& progress : leader->progress)
            if (progress.peer == node.id && progress.state == observe::ProgressState::snapshot)
                return QCoreApplication::translate("StageModel", "%1 · receiving snapshot").arg(role);
    if (node.role == Role::learner) return QCoreApplication::translate("StageModel", "%1 · non-voting").arg(role);
    if (node.deadline.timeoutNs > 0 && node.deadline.deadlineNs > 0)
        return QCoreApplication::translate("StageModel", "%1 · timeout %2")
            .arg(role, durationText(node.deadline.timeoutNs));
    return role;
}

}  // namespace raftarium::gui
