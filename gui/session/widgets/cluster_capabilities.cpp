// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/widgets/cluster_capabilities.h"

#include "cluster/control/controller.h"
#include "cluster/control/given/first_disks.h"
#include "gui/session/models/node_knowledge.h"

#include <algorithm>
#include <tuple>

namespace raftarium::gui {

void ClusterCapabilities::opened(Session* session) {
    disconnect(m_endpointChanges);
    if (!session) return;
    m_endpointChanges = connect(session->api(), &ClusterApi::endpointsChanged, this, [this] { refreshNow(); });
}

QString ClusterCapabilities::givenLogs() const {
    const auto cluster = session()->actions()->sharedCluster();
    const control::ClusterSpec spec = cluster ? cluster->status().spec : control::ClusterSpec();
    return control::hasGivenNodes(spec) ? QString::fromStdString(spec.logs) : QString();
}

void ClusterCapabilities::refresh() {
    using control::Capabilities;
    const Roster& roster = *session()->roster();
    const auto lacking = [&](bool Capabilities::* capability) {
        return std::ranges::count_if(roster.endpoints(), [&](const auto& one) { return !(one.can().*capability); });
    };
    const auto all = [&](bool Capabilities::* capability) { return lacking(capability) == 0; };
    const auto any = [&](bool Capabilities::* capability) {
        return all(capability) || lacking(capability) < std::ssize(roster.endpoints());
    };
    const bool locked = std::ranges::any_of(roster.endpoints(), [this](const Roster::Endpoint& one) {
        const observe::NodeState* node = session()->history().live().node(one.id);
        return !one.can().liveSettings && (!node || node->process != observe::ProcessState::stopped);
    });
    const auto now = std::tuple(isRemoteCluster(roster), any(&Capabilities::linkFaults),
                                all(&Capabilities::liveSettings), all(&Capabilities::timerControl),
                                any(&Capabilities::diskFaults), roster.capabilitiesOf(roster.selected()).diskFaults,
                                session()->actions()->whyNot(control::Checkpoint{"fork"}), locked);
    auto shown = std::tie(m_remote, m_linkFaults, m_liveSettings, m_timerControl, m_diskFaults, m_selectedDiskFaults,
                          m_whyNoFork, m_settingsLocked);
    if (shown == now) return;
    shown = now;
    emit changed();
}

}  // namespace raftarium::gui
