// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/feed/stream_positions.h"

#include "cluster/common/os/process_stat.h"

#include <algorithm>

namespace raftarium::control {

void StreamPositions::add(const observe::Event& event) {
    if (const auto* const state = std::get_if<observe::Shared<observe::FullState>>(&event.kind)) {
        m_streams[event.node] = {(*state)->pid, event.sequence, true};
    } else if (std::holds_alternative<observe::StreamEnded>(event.kind)) {
        m_streams[event.node].isOpen = false;
    } else if (event.sequence != 0) {
        Stream& stream = m_streams[event.node];
        stream.lastEvent = std::max(stream.lastEvent, event.sequence);
        stream.isGivenUp = false;
    }
}

StreamPositions::Stream StreamPositions::streamOf(observe::NodeId id) const {
    const auto found = m_streams.find(id);
    return found == m_streams.end() ? Stream() : found->second;
}

bool StreamPositions::hasReached(observe::NodeId id, const EventMarker::Node& node) const {
    const Stream stream = streamOf(id);
    // The stream of an earlier process must end. It may also belong to a process that has started since the marker.
    if (stream.isOpen && stream.pid != node.pid) return os::readProcessStat(stream.pid).has_value();
    if (stream.pid == node.pid && stream.lastEvent >= node.lastEvent) return true;
    return !stream.isOpen && (!node.isRunning || !os::readProcessStat(node.pid));
}

bool StreamPositions::hasReached(const EventMarker& marker) const {
    return std::ranges::all_of(marker.nodes, [this](const auto& node) {
        return streamOf(node.first).isGivenUp || hasReached(node.first, node.second);
    });
}

void StreamPositions::giveUpOn(const EventMarker& marker) {
    for (const auto& [id, node] : marker.nodes)
        if (!hasReached(id, node)) m_streams[id].isGivenUp = true;
}

std::vector<observe::NodeId> StreamPositions::lateNodes(const EventMarker& marker) const {
    std::vector<observe::NodeId> late;
    for (const auto& [id, node] : marker.nodes)
        if (node.isRunning && !hasReached(id, node)) late.push_back(id);
    return late;
}

}  // namespace raftarium::control
