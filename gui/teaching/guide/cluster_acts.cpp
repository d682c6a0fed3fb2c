// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/guide/cluster_acts.h"

#include "cluster/common/telemetry/hanging_disk.h"
#include "cluster/control/action/timer_actions.h"
#include "cluster/control/why_not.h"
#include "cluster/observe/link_faults.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace raftarium::gui {

namespace {

using observe::NodeState;
using observe::ProcessState;
using observe::Role;

constexpr std::int64_t kSlowDiskMs = 500, kHangingDiskMs = telemetry::kHangingNs / 1'000'000;

// A delay that all links have is the cluster's pace.
observe::TimeNs usualDelay(const observe::ClusterState& state, const std::vector<const NodeState*>& nodes) {
    observe::TimeNs least = std::numeric_limits<observe::TimeNs>::max();
    for (const NodeState* from : nodes)
        for (const NodeState* to : nodes)
            if (from != to) least = std::min(least, observe::faultsOf(state, from->id, to->id).delayNs);
    return least;
}

}  // namespace

void ClusterActs::add(QString title, control::Action action, const std::string& node, const QString& asks) {
    m_acts.push_back({std::move(title), QString::fromStdString(node), std::move(action), asks});
}

void ClusterActs::ofNode(const NodeState& node, const std::vector<const NodeState*>& nodes) {
    const std::string& name = node.name;
    const QString shown = QString::fromStdString(name);
    add(tr("Kill %1 (SIGKILL)").arg(shown), control::KillNode{name}, name);
    add(tr("Start %1").arg(shown), control::StartNode{name}, name);
    add(tr("Freeze %1 (SIGSTOP)").arg(shown), control::PauseNode{name}, name);
    add(tr("Resume %1 (SIGCONT)").arg(shown), control::ResumeNode{name}, name);
    add(tr("Stop %1 (SIGTERM)").arg(shown), control::StopNode{name}, name);
    if (node.process == ProcessState::running) add(tr("Restart %1").arg(shown), control::RestartNode{name}, name);
    if (node.role == Role::learner) {
        add(tr("Promote %1 to voter").arg(shown), control::PromoteNode{name}, name);
    } else if (node.role != Role::leader && node.process == ProcessState::running) {
        add(tr("Time out %1 now (start an election)").arg(shown), control::TimeOut{name}, name);
        add(tr("Transfer leadership to %1").arg(shown), control::TransferLeadership{name}, name);
    }
    add(tr("Snapshot and trim %1’s log").arg(shown), control::TrimLog{name}, name);
    if (node.disk.none()) {
        add(tr("Slow %1’s disk by 0.5 s").arg(shown), control::SlowDisk{name, kSlowDiskMs}, name);
        add(tr("Freeze %1’s disk").arg(shown), control::SlowDisk{name, kHangingDiskMs}, name);
    } else {
        add(tr("Heal %1’s disk").arg(shown), control::HealDisk{name}, name);
    }
    if (nodes.size() > 1) add(tr("Isolate %1").arg(shown), Actions::isolation(shown), name);
    if (std::ranges::any_of(node.faults, [](const auto& link) { return link.second.cut; }))
        add(tr("Reconnect %1").arg(shown), control::HealLink{name, "*", true}, name);
    add(tr("Wipe %1’s data…").arg(shown), control::WipeNode{name}, name, QStringLiteral("wipe"));
    add(tr("Remove %1 from the cluster…").arg(shown), control::RemoveNode{name}, name, QStringLiteral("remove"));
}

void ClusterActs::ofLinks(const observe::ClusterState& state, const std::vector<const NodeState*>& nodes) {
    const observe::TimeNs usual = usualDelay(state, nodes);
    const auto isDisturbed = [usual](observe::LinkFaults faults) {
        if (faults.delayNs == usual) faults.delayNs = 0;
        return !faults.none();
    };
    for (const NodeState* from : nodes)
        for (const NodeState* to : nodes) {
            if (from == to) continue;
            const QString a = QString::fromStdString(from->name), b = QString::fromStdString(to->name);
            const observe::LinkFaults forth = observe::faultsOf(state, from->id, to->id);
            const observe::LinkFaults back = observe::faultsOf(state, to->id, from->id);
            if (!forth.hold) add(tr("Hold messages %1 → %2").arg(a, b), control::HoldLink{from->name, to->name});
            if (!forth.cut) add(tr("Cut %1 → %2").arg(a, b), control::CutLink{from->name, to->name, false});
            if (from->name > to->name) continue;
            if (!forth.cut || !back.cut)
                add(tr("Cut %1 – %2 both ways").arg(a, b), control::CutLink{from->name, to->name, true});
            if (isDisturbed(forth) || isDisturbed(back))
                add(tr("Heal %1 – %2").arg(a, b), control::HealLink{from->name, to->name, true});
        }
}

void ClusterActs::ofCluster(Session& session) {
    const Summary& summary = *session.summary();
    const auto& members = session.view().nodes;
    const bool held = std::any_of(members.begin(), members.end(), [](const auto& one) {
        return one.second.process == ProcessState::running && one.second.deadline.deadlineNs < 0;
    });
    const auto& endpoints = session.roster()->endpoints();
    if (std::ranges::all_of(endpoints, [](const auto& one) { return one.can().timerControl; }))
        add(held ? tr("Resume election timers") : tr("Hold election timers"), control::holdTimers(!held));
    // A remote cluster's history is compacted only in the Storage panel, which asks first.
    if (std::ranges::all_of(endpoints, [](const auto& one) { return one.can().localProcess; }))
        add(tr("Compact the store"), control::Compact{});
    const std::pair<QString, control::PacePreset> paces[] = {{tr("Pace: classroom"), control::PacePreset::classroom},
                                                             {tr("Pace: paper"), control::PacePreset::paper},
                                                             {tr("Pace: etcd"), control::PacePreset::etcd}};
    for (const auto& [title, preset] : paces) add(title, control::SetPace{control::paceOf(preset)});
    add(summary.preVote() ? tr("Turn PreVote off") : tr("Turn PreVote on"),
        control::SetProtocol{!summary.preVote(), std::nullopt});
    add(summary.checkQuorum() ? tr("Turn CheckQuorum off") : tr("Turn CheckQuorum on"),
        control::SetProtocol{std::nullopt, !summary.checkQuorum()});
}

QVariantList ClusterActs::list(Session* session) {
    m_acts.clear();
    if (!session || !session->controllable()) return {};
    const observe::ClusterState& state = session->view();
    std::vector<const NodeState*> nodes;
    for (const Roster::Node& one : session->roster()->nodes())
        if (const NodeState* node = state.node(one.id); node && !node->name.empty()) nodes.push_back(node);
    // What is about the selected node comes first.
    const std::string selected = session->roster()->selected().toStdString();
    std::vector<const NodeState*> ranked = nodes;
    std::stable_partition(ranked.begin(), ranked.end(), [&](const NodeState* node) { return node->name == selected; });
    ofCluster(*session);
    for (const NodeState* node : ranked) ofNode(*node, nodes);
    ofLinks(state, nodes);
    // The playhead is at now while nobody looks at the past.
    control::ClusterStatus status = session->roster()->status(&state);
    status.spec.name = session->clusterName().toStdString();
    status.spec.preVote = session->summary()->preVote();
    status.spec.timing = {0, 0, 0};  // every pace counts as a change, which a running etcd node rules out
    std::erase_if(m_acts, [&status](const Act& act) { return control::whyNot(act.action, status).has_value(); });
    QVariantList out;
    for (const Act& act : m_acts)
        out.append(QVariantMap{{QStringLiteral("title"), act.title},
                               {QStringLiteral("command"), session->actions()->commandOf(act.action)},
                               {QStringLiteral("node"), act.node},
                               {QStringLiteral("asks"), act.asks}});
    return out;
}

void ClusterActs::perform(Session* session, int place) {
    if (!session || place < 0 || static_cast<std::size_t>(place) >= m_acts.size()) return;
    const Act& act = m_acts[static_cast<std::size_t>(place)];
    if (act.asks.isEmpty()) session->actions()->act(act.action);
}

}  // namespace raftarium::gui
