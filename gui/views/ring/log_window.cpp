// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/log_window.h"

#include "cluster/observe/link_faults.h"

#include <algorithm>

namespace raftarium::gui {

LogWindow logWindow(const observe::ClusterState& state, int columns) {
    LogWindow window;
    for (const auto& [id, node] : state.nodes)
        if (!node.left) window.highest = std::max(window.highest, node.log.lastIndex);
    const auto width = static_cast<std::uint64_t>(std::max(columns, 1));
    const std::uint64_t step = std::max<std::uint64_t>(1, width / 2);
    if (window.highest > width) window.first = (window.highest - width + step - 1) / step * step + 1;
    return window;
}

std::optional<Quorum> quorumOf(const observe::NodeState& node, const observe::ClusterState& state,
                               std::uint64_t index) {
    if (index == 0) index = node.log.lastIndex;
    if (!node.known || node.process != observe::ProcessState::running) return std::nullopt;
    const observe::Configuration& configuration =
        node.configuration.voters.empty() ? state.configuration : node.configuration;
    if (configuration.voters.empty()) return std::nullopt;
    const bool campaigning =
        (node.role == observe::Role::candidate || node.role == observe::Role::preCandidate) && node.tally;
    if (!campaigning && (node.role != observe::Role::leader || node.log.lastIndex == 0)) return std::nullopt;
    const bool countsDisks = node.has(observe::Facet::progress) && node.has(observe::Facet::durableIndex);
    if (campaigning ? !node.has(observe::Facet::vote) : !countsDisks) return std::nullopt;

    const auto agrees = [&](observe::NodeId voter) {
        if (campaigning) return std::count(node.tally->granted.begin(), node.tally->granted.end(), voter) > 0;
        if (voter == node.id) return node.log.durableIndex >= index;
        return std::any_of(node.progress.begin(), node.progress.end(), [&](const observe::Progress& progress) {
            return progress.peer == voter && progress.match >= index;
        });
    };
    const auto isReachable = [&](observe::NodeId voter) {
        const observe::NodeState* peer = state.node(voter);
        return voter == node.id || (peer && peer->process == observe::ProcessState::running &&
                                    !observe::isCut(state, node.id, voter) && !observe::isCut(state, voter, node.id));
    };
    const bool outdated = !campaigning && node.log.commitIndex >= index &&
                          std::any_of(configuration.voters.begin(), configuration.voters.end(),
                                      [&](observe::NodeId voter) { return agrees(voter) && !isReachable(voter); });
    using Counts = Quorum::Counts;
    const Counts ofCandidate = campaigning && node.tally->preVote ? Counts::preVotes : Counts::votes;
    const auto among = [&](const std::vector<observe::NodeId>& voters) {
        const int all = static_cast<int>(voters.size());
        const auto count = std::count_if(voters.begin(), voters.end(), [&](observe::NodeId voter) {
            return outdated ? isReachable(voter) : agrees(voter);
        });
        return Quorum{static_cast<int>(count), all, all / 2 + 1,
                      campaigning ? ofCandidate : (outdated ? Counts::reachable : Counts::acks)};
    };
    const Quorum quorum = among(configuration.voters);
    return quorum.agreed < quorum.needed || configuration.votersOutgoing.empty() ? quorum
                                                                                 : among(configuration.votersOutgoing);
}

}  // namespace raftarium::gui
