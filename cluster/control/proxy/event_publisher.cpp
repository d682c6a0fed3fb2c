// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/proxy/event_publisher.h"

#include "cluster/common/telemetry/sampling.h"
#include "cluster/server/node/telemetry/telemetry_values.h"

#include <utility>

namespace raftarium::proxy {
namespace {

constexpr std::size_t kRingEvents = 1 << 15;
constexpr std::uint64_t kUnsampledEventsPerSecond = 2'000;
constexpr std::size_t kMaxPayloadInRing = 512;

void summarizeLargeEntries(std::vector<telemetry::LogEntry>& entries) {
    for (telemetry::LogEntry& entry : entries) {
        if (entry.payload.size() <= kMaxPayloadInRing) continue;
        entry.operation = node::describer().entryOperation(entry);
        entry.requestId = node::describer().entryRequestId(entry);
        entry.payload = {};
    }
}

// A node shares payloads with its log and store, but here the hub's ring would be their only owner.
void releaseLargePayloads(telemetry::EventKind& kind) {
    if (auto* appended = std::get_if<telemetry::LogAppended>(&kind)) {
        summarizeLargeEntries(appended->entries);
    } else if (auto* changed = std::get_if<telemetry::KeyChanged>(&kind)) {
        for (base::Bytes* bytes : {&changed->key, &changed->value}) {
            if (bytes->size() > kMaxPayloadInRing)
                *bytes = base::Bytes::copyOf(bytes->view().substr(0, kMaxPayloadInRing));
        }
    } else if (const auto* shared = std::get_if<telemetry::Shared<telemetry::FullState>>(&kind)) {
        telemetry::FullState state = **shared;
        summarizeLargeEntries(state.tail);
        kind = std::move(state);
    }
}

}  // namespace

EventPublisher::EventPublisher(rpc::EdgeThread& edge, telemetry::NodeId node)
    : m_edge(edge), m_node(node), m_hub(kRingEvents), m_budget(m_hub.budget(), kUnsampledEventsPerSecond) {}

void EventPublisher::publish(telemetry::Event event) {
    event.node = m_node;
    event.atNs = base::SystemClock().monotonicNow();
    if (!admits(event.kind, event.atNs)) return;
    releaseLargePayloads(event.kind);
    m_events.push_back(std::move(event));
    schedule();
}

bool EventPublisher::admits(const telemetry::EventKind& kind, base::Nanoseconds now) {
    if (!m_hub.hasSubscriber()) return !telemetry::mayBeLeftOut(kind);
    m_budget.setPerSecond(m_hub.budget());
    m_budget.roll(now);
    if (!telemetry::mayBeLeftOut(kind)) {
        m_budget.require(1);
        return true;
    }
    if (m_budget.admits(telemetry::samplingIdentity(kind, ++m_candidates))) return true;
    ++m_sampledOut;
    return false;
}

void EventPublisher::schedule() {
    if (!std::exchange(m_scheduled, true)) m_edge.atTurnEnd(*this);
}

void EventPublisher::run() {
    m_scheduled = false;
    flush();
}

std::uint64_t EventPublisher::flush() {
    if (m_sampledOut > 0) {
        m_events.push_back(
            {base::SystemClock().monotonicNow(), m_node, 0, telemetry::Lost{std::exchange(m_sampledOut, 0), true}});
    }
    m_hub.publish(m_events);
    return m_hub.lastSequence();
}

}  // namespace raftarium::proxy
