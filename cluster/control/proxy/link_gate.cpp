// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/proxy/link_gate.h"

#include "cluster/control/proxy/arrivals.h"
#include "cluster/server/rpc/peers/stream_writer.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace raftarium::proxy {
namespace {

base::Nanoseconds gateTime() { return base::SystemClock().monotonicNow(); }

}  // namespace

LinkGate::LinkGate(rpc::EdgeThread& edge, telemetry::NodeId self, std::uint64_t seed, EventPublisher& events,
                   Forward forward)
    : m_self(self), m_events(events), m_forward(std::move(forward)), m_gate(self, seed), m_timer(edge) {}

void LinkGate::filter(raft::Message message, const telemetry::MessageKey& key, rpc::OnVerdict onVerdict) {
    if (faultsOf(key.sender, message.to).none())
        return onVerdict ? onVerdict({key, 1}) : m_forward({std::move(message), key});
    // The gate finds the link by `from`, which a forwarded proposal has kept from its origin.
    const telemetry::NodeId origin = std::exchange(message.from, key.sender);
    const std::size_t bytes = rpc::roughSize(message);
    if (wouldOverflow(message, bytes) || m_tracked.contains(key)) {
        m_events.publish(
            telemetry::MessageDropped{describe(message, key), telemetry::DropReason::queueFull, message.to == m_self},
            telemetry::Source::wire);
        if (onVerdict) onVerdict({key, 0});
        return;
    }
    m_tracked.emplace(key, Tracked{origin, bytes, std::move(onVerdict)});
    m_trackedBytes += bytes;
    Output output;
    m_gate.filter({std::move(message), key}, gateTime(), output.passed, output.events);
    dispatch(output);
}

telemetry::LinkFaults LinkGate::faultsOf(telemetry::NodeId from, telemetry::NodeId to) const {
    for (const telemetry::LinkFaults& link : m_faults)
        if (link.from == from && link.to == to) return link;
    return {};
}

bool LinkGate::wouldOverflow(const raft::Message& message, std::size_t bytes) const {
    if (m_tracked.size() < kMaxKeptMessages && m_trackedBytes + bytes <= kMaxKeptBytes) return false;
    const telemetry::LinkFaults link = faultsOf(message.from, message.to);
    return !link.cut && (link.hold || link.delayNs > 0 || link.jitterNs > 0);
}

void LinkGate::dispatch(Output& output) {
    std::map<telemetry::MessageKey, std::uint32_t> copies;  // of each message that the gate has acted on
    for (node::GateEvent& event : output.events) {
        std::visit(
            [&](auto& kind) {
                copies.try_emplace(kind.message.key, 0);
                m_events.publish(std::move(kind), telemetry::Source::wire);
            },
            event);
    }
    for (node::GatedMessage& passed : output.passed) {
        ++copies[passed.id];
        const Tracked& tracked = m_tracked.at(passed.id);
        passed.message.from = tracked.origin;
        if (!tracked.onVerdict) m_forward(std::move(passed));
    }
    for (const auto& [key, count] : copies) {
        const auto tracked = m_tracked.find(key);
        const rpc::Verdict verdict{key, count, !m_gate.keeps(key)};
        if (tracked->second.onVerdict) tracked->second.onVerdict(verdict);
        if (!verdict.last) continue;
        m_trackedBytes -= tracked->second.bytes;
        m_tracked.erase(tracked);
    }
    const base::Nanoseconds due = m_gate.nextDueNs();
    if (due == std::numeric_limits<base::Nanoseconds>::max()) return m_timer.stop();
    m_timer.start(std::max<base::Nanoseconds>(due - gateTime(), 0), [this] { releaseDue(); });
}

void LinkGate::releaseDue() {
    Output output;
    m_gate.takeDue(gateTime(), output.passed, output.events);
    dispatch(output);
}

base::Status LinkGate::setFaults(const std::vector<telemetry::LinkFaults>& links) {
    if (base::Status valid = m_gate.validate(links); !valid) return valid;
    m_gate.set(links, gateTime());
    faultsChanged();
    return {};
}

void LinkGate::clearFaults() {
    m_gate.clear(gateTime());
    faultsChanged();
}

void LinkGate::faultsChanged() {
    if (std::exchange(m_faults, m_gate.links()) != m_gate.links())
        m_events.publish(telemetry::FaultsChanged{m_faults}, telemetry::Source::reported);
    releaseDue();
}

base::Status LinkGate::resolve(const telemetry::MessageKey& key, telemetry::HeldAction action) {
    Output output;
    base::Status status = m_gate.resolve(key, action, gateTime(), output.passed, output.events);
    // This also reports the new arrival time of a released message on a link with a delay.
    m_gate.takeDue(gateTime(), output.passed, output.events);
    dispatch(output);
    return status;
}

}  // namespace raftarium::proxy
