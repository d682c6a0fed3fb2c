// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/clock/node_slot.h"

#include <unistd.h>

namespace raftarium::clock {

base::Status NodeSlot::claim(const ClusterClock& clock, std::uint64_t nodeId) {
    m_file = clock.file();
    if (m_file == nullptr) return {};
    for (std::size_t index = 0; index < ClockFile::kSlots; ++index) {
        std::int32_t free = 0;
        if (!m_file->pids[index].compare_exchange_strong(free, ::getpid())) continue;
        m_slot = &m_file->nodeSlots[index];
        m_file->nodeIds[index] = nodeId;
        return {};
    }
    return base::Error{base::Errc::unavailable, "cannot use the cluster clock " + clock.path() + ": " +
                                                    std::to_string(ClockFile::kSlots) + " nodes already use it"};
}

void NodeSlot::start(std::function<void()> onChange) {
    if (m_slot == nullptr) return;
    m_thread = std::jthread([this, onChange = std::move(onChange)](const std::stop_token& stop) {
        for (std::uint32_t seen = m_slot->wakeUps; !stop.stop_requested(); seen = m_slot->wakeUps) {
            onChange();
            ClockFile::awaitWakeUp(*m_slot, seen);
        }
    });
}

void NodeSlot::stop() {
    if (!m_thread.joinable()) return;
    m_thread.request_stop();
    ClockFile::wake(*m_slot);
    m_thread.join();
}

void NodeSlot::beginTurn() {
    if (m_slot == nullptr) return;
    ++m_slot->turns;
    m_changesBeforeTurn = m_file->changes;
    m_queuedBeforeTurn = m_queued.load(std::memory_order_acquire);
}

void NodeSlot::endTurn(const NodeProgress& progress) {
    if (m_slot == nullptr) return;
    if (m_queuedBeforeTurn > 0) {
        m_queued -= m_queuedBeforeTurn;
        m_slot->inbound -= m_queuedBeforeTurn;
    }
    m_slot->dueNs.store(progress.dueNs, std::memory_order_release);
    m_slot->visibleEvents.store(progress.visibleEvents, std::memory_order_release);
    m_slot->messageEvents.store(progress.messageEvents, std::memory_order_release);
    m_slot->digest.store(progress.digest, std::memory_order_release);
    m_slot->seenChanges.store(m_changesBeforeTurn, std::memory_order_release);
    const bool hadRequests = m_slot->hasRequests.exchange(progress.hasRequests);
    ++m_slot->turns;
    const bool isAwaited = m_file->supervisorWaits && progress.dueNs != 0;
    if (isAwaited || (progress.hasRequests && !hadRequests)) m_file->wakeSupervisor();
}

void NodeSlot::messageSentTo(std::uint64_t nodeId) {
    for (std::size_t index = 0; m_file != nullptr && index < ClockFile::kSlots; ++index)
        if (m_file->nodeIds[index] == nodeId) ++m_file->nodeSlots[index].inbound;
}

void NodeSlot::addWaitingReads(int count) {
    if (m_slot != nullptr) m_slot->waitingReads += count;
}

}  // namespace raftarium::clock
