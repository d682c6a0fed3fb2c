// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/trace/event_writer.h"

#include "cluster/common/telemetry/codec.h"
#include "proto/raftarium/telemetry.pb.h"

#include <variant>

namespace raftarium::observe {

namespace {

constexpr std::size_t kBatchEvents = 500;
constexpr TimeNs kBatchNs = 1'000'000'000;  // readers assume that no event is written much later than this

// Events in a history already have their operations. Only events inside a node carry encoded requests.
const telemetry::Describer kDescriber{[](const telemetry::LogEntry& entry) { return *entry.operation; },
                                      [](const telemetry::LogEntry& entry) { return entry.requestId; },
                                      [](const base::Bytes&) { return telemetry::Operation(); }};

bool isOfSupervisor(const Event& event) {
    return std::holds_alternative<ProcessChanged>(event.kind) || std::holds_alternative<StreamEnded>(event.kind) ||
           std::holds_alternative<ActionTaken>(event.kind) ||
           std::holds_alternative<Shared<ClientStatus>>(event.kind) || std::holds_alternative<ClockChanged>(event.kind);
}

}  // namespace

base::Status EventWriter::write(const Event& event) {
    if (isOfSupervisor(event)) return m_writer->add(event);
    if (std::holds_alternative<Shared<FullState>>(event.kind)) {
        if (auto written = writeNode(event.node); !written) return written;  // it may be in the middle of a stream
        telemetry::v1::EventBatch batch;
        telemetry::encodeFullState(event, kDescriber, batch);
        return m_writer->add(event.node, batch);
    }
    if (event.atNs - m_batchesNs > kBatchNs) {
        if (auto written = writeNodes(); !written) return written;
        m_batchesNs = event.atNs;
    }
    std::vector<Event>& waiting = m_nodes[event.node];
    waiting.push_back(event);
    return waiting.size() < kBatchEvents ? base::Status{} : writeNode(event.node);
}

base::Status EventWriter::finish() {
    if (auto written = writeNodes(); !written) return written;
    return m_writer->flush();
}

base::Status EventWriter::writeNodes() {
    for (const auto& [node, events] : m_nodes)
        if (auto written = writeNode(node); !written) return written;
    return {};
}

base::Status EventWriter::writeNode(NodeId node) {
    if (m_nodes[node].empty()) return {};
    telemetry::v1::EventBatch batch;
    telemetry::encodeEvents(m_nodes[node], kDescriber, batch);
    m_nodes[node].clear();
    return m_writer->add(node, batch);
}

}  // namespace raftarium::observe
