// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/feed/event_source.h"

#include <algorithm>
#include <map>
#include <utility>

namespace raftarium::control {
namespace {

class TelemetrySource final : public EventSource {
public:
    explicit TelemetrySource(EventCallbacks callbacks) : m_callbacks(std::move(callbacks)) {}

    void follow(const std::vector<NodeSpec>& nodes) override {
        std::erase_if(m_streams,
                      [&](const auto& stream) { return std::ranges::count(nodes, stream.first, &NodeSpec::id) == 0; });
        for (const NodeSpec& node : nodes) {
            auto& stream = m_streams[node.id];
            if (!stream) stream = client::TelemetryStream::open("unix:" + node.adminSocket, node.id, m_callbacks);
        }
    }

private:
    const EventCallbacks m_callbacks;
    std::map<observe::NodeId, std::unique_ptr<client::TelemetryStream>> m_streams;
};

}  // namespace

std::unique_ptr<EventSource> openTelemetrySource(EventCallbacks callbacks) {
    return std::make_unique<TelemetrySource>(std::move(callbacks));
}

}  // namespace raftarium::control
