// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/event_marking.h"

#include "cluster/common/os/process_stat.h"
#include "cluster/control/capabilities.h"

#include <chrono>

namespace raftarium::control {
namespace event_marking {
namespace {

// After this long, a silent node counts as frozen by another program, and an action as a long-running job.
constexpr base::Nanoseconds kMaxStallNs = 3 * base::kSecond;
constexpr std::chrono::milliseconds kRetryInterval{10};

// A call to a process that is stopped or has exited would only time out.
bool canRespond(int pid) {
    const auto process = os::readProcessStat(pid);
    return process && process->state != 'T' && process->state != 'Z';
}

}  // namespace
}  // namespace event_marking

std::shared_ptr<void> EventMarking::beginAction() {
    const std::lock_guard lock(m_actionsMutex);
    return {this, [action = m_actionsBeganNs.insert(m_table.clock()->realNow())](EventMarking* self) {
                const std::lock_guard ending(self->m_actionsMutex);
                self->m_actionsBeganNs.erase(action);
                self->m_actionEnded.notify_all();
            }};
}

// Waits for the actions that have begun by now.
void EventMarking::awaitActions() {
    const clock::ClusterClock& clock = *m_table.clock();
    const auto haveEnded = [&, untilNs = clock.realNow()] {
        const auto oldest = m_actionsBeganNs.lower_bound(clock.realNow() - event_marking::kMaxStallNs);
        return oldest == m_actionsBeganNs.end() || *oldest > untilNs;
    };
    std::unique_lock lock(m_actionsMutex);
    while (!haveEnded()) m_actionEnded.wait_for(lock, event_marking::kRetryInterval);
}

EventMarking::Process& EventMarking::processOf(const NodeEntry& node) {
    Process& process = m_processes[node.spec.name];
    if (process.pid != node.pid) process = {node.pid};
    return process;
}

std::optional<EventMarker::Node> EventMarking::ask(const NodeEntry& node) {
    const std::optional<client::ControlState> state = m_settings.stateOf(node.spec.name);
    if (!state) return std::nullopt;
    processOf(node) = {node.pid, state->lastEvent};
    return EventMarker::Node{node.pid, true, state->lastEvent, state->callsWaiting};
}

std::unique_lock<std::mutex> EventMarking::flush(const std::string& name) {
    std::unique_lock lock(m_nodesMutex);
    if (m_table.clock()->isRewinding()) return lock;
    for (const NodeEntry& node : m_table.nodes())
        if ((name == "*" || name == node.spec.name) && !node.proxied && node.servesControl() &&
            event_marking::canRespond(node.pid))
            (void)ask(node);
    return lock;
}

std::optional<EventMarker::Node> EventMarking::positionOf(std::size_t index) {
    const std::lock_guard lock(m_nodesMutex);
    const std::vector<NodeEntry> nodes = m_table.nodes();
    if (index >= nodes.size()) return EventMarker::Node();  // a rewind has removed it
    const NodeEntry& node = nodes[index];
    const EventMarker::Node known{node.pid, false, processOf(node).lastEvent};
    if (!node.servesControl()) return known;
    const base::Nanoseconds nowNs = m_table.clock()->realNow();
    if (event_marking::canRespond(node.pid))
        if (const auto position = ask(node)) return position;
    std::optional<base::Nanoseconds>& sinceNs = processOf(node).silentSinceNs;
    sinceNs = sinceNs.value_or(nowNs);
    return nowNs - *sinceNs > event_marking::kMaxStallNs || m_table.ending() ? std::optional(known) : std::nullopt;
}

// A node that does not respond may have exited. The marker then starts over, so that it includes that exit.
EventMarker EventMarking::mark() {
    while (true) {
        const std::uint64_t changes = m_table.changes();
        EventMarker marker{m_table.clock()->latest()};
        awaitActions();
        bool isComplete = true;
        const std::vector<NodeEntry> nodes = m_table.nodes();
        for (std::size_t index = 0; index < nodes.size() && isComplete; ++index) {
            if (nodes[index].isGone() || capabilitiesOf(nodes[index].spec.engine).proxied) continue;
            const auto position = positionOf(index);
            isComplete = position.has_value();
            if (position) marker.nodes[nodes[index].spec.id] = *position;
        }
        if (isComplete && m_table.changes() == changes) return marker;
        m_table.awaitChange(changes, event_marking::kRetryInterval);
    }
}

}  // namespace raftarium::control
