// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/models/summary.h"

#include "cluster/control/spec/pace.h"
#include "gui/models/text/pace_text.h"

#include <QStringList>

#include <algorithm>

namespace raftarium::gui {

namespace {
constexpr observe::TimeNs kMs = 1'000'000;

observe::TimeNs heartbeatNsOf(const observe::NodeState& node) { return node.pace.tickNs * node.pace.heartbeatTicks; }
observe::TimeNs electionNsOf(const observe::NodeState& node) { return node.pace.tickNs * node.pace.electionTicks; }
}  // namespace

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

// Nodes that run the same program have the same pace, and a node that is reporting has the newest one. In a mixed
// cluster, etcd's pace can differ because its election timeout must be at least five heartbeat intervals.
void Summary::addPace(Shown& shown, const observe::ClusterState& view) {
    const observe::NodeState *own = nullptr, *etcd = nullptr;
    for (const auto& [id, node] : view.nodes) {
        if (node.pace.tickNs <= 0 || !node.has(observe::Facet::pace)) continue;
        const observe::NodeState*& best = node.evidence.isAllReported() ? own : etcd;
        if (!best || (node.known && !best->known)) best = &node;
    }
    const observe::NodeState* first = own ? own : etcd;
    if (!first) return;
    for (const control::PacePreset preset : control::kPacePresets) {
        const control::PaceSpec spec = control::paceOf(preset);
        if (heartbeatNsOf(*first) == spec.heartbeatMs * kMs && electionNsOf(*first) == spec.electionMs * kMs)
            shown.pace = QString::fromLatin1(control::paceName(preset));
    }
    shown.preVote = first->pace.preVote;
    shown.checkQuorum = first->pace.checkQuorum;
    const auto textOf = [](const observe::NodeState& node) {
        return paceDescription(heartbeatNsOf(node), electionNsOf(node));
    };
    shown.paceText = textOf(*first);
    if (own && etcd && textOf(*etcd) != shown.paceText)
        shown.paceText = tr("Raftarium: %1\netcd: %2").arg(shown.paceText, textOf(*etcd));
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
