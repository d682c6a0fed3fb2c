// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/models/summary.h"

#include "cluster/control/spec/pace.h"
#include "gui/models/text/time_text.h"

#include <QStringList>

#include <algorithm>

namespace raftarium::gui {

namespace {
constexpr observe::TimeNs kMs = 1'000'000;
}

void Summary::clear() {
    m_shown = {};
    emit changed();
}

void Summary::refresh(const observe::ClusterState& view, const QString& leaderName, std::int64_t newestRevision,
                      bool past) {
    Shown now;
    now.term = view.term;
    now.commit = view.commitIndex;
    now.revision = view.revision;
    now.newestRevision = newestRevision;
    now.past = past;
    now.leader = leaderName;
    addPace(now, view);
    addEvidence(now, view);
    addFaults(now, view);
    if (now == m_shown) return;
    m_shown = std::move(now);
    emit changed();
}

// All nodes have the same pace; that of one that reports is the newest.
void Summary::addPace(Shown& shown, const observe::ClusterState& view) {
    const observe::NodeState* first = nullptr;
    for (const auto& [id, node] : view.nodes) {
        if (node.pace.tickNs <= 0) continue;
        if (!first || node.known) first = &node;
        if (node.known) break;
    }
    if (!first) return;
    const observe::TimeNs heartbeat = first->pace.tickNs * first->pace.heartbeatTicks;
    const observe::TimeNs election = first->pace.tickNs * first->pace.electionTicks;
    for (const control::PacePreset preset : control::kPacePresets) {
        const control::PaceSpec spec = control::paceOf(preset);
        if (heartbeat == spec.heartbeatMs * kMs && election == spec.electionMs * kMs)
            shown.pace = QString::fromLatin1(control::paceName(preset));
    }
    shown.preVote = first->pace.preVote;
    shown.checkQuorum = first->pace.checkQuorum;
    shown.paceText =
        tr("heartbeat %1, election %2").arg(durationText(heartbeat), durationRangeText(election, 2 * election));
}

void Summary::addEvidence(Shown& shown, const observe::ClusterState& view) {
    shown.hasTerm = view.has(observe::Facet::role);
    shown.hasCommitIndex = view.has(observe::Facet::commitIndex);
    shown.hasRevision = view.has(observe::Facet::appliedIndex);
    shown.hasTimers = view.has(observe::Facet::timer);
    shown.hasMessages = view.has(observe::Facet::messages);
    QStringList versions;
    for (const auto& [id, node] : view.nodes)
        if (!node.left && !node.evidence.isAllReported() && !node.version.empty())
            versions.append(QString::fromStdString(node.version));
    versions.sort();
    versions.removeDuplicates();
    shown.etcdVersion = versions.join(QLatin1String(", "));
}

void Summary::addFaults(Shown& shown, const observe::ClusterState& view) {
    for (const auto& [id, node] : view.nodes)
        for (const auto& [peer, faults] : node.faults)
            if (faults.cut) ++shown.cuts;
}

}  // namespace raftarium::gui
