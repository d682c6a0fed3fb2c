// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/clock/clock_owner.h"

#include <algorithm>
#include <chrono>
#include <fstream>
#include <thread>
#include <unistd.h>

namespace raftarium::clock {
namespace {

constexpr Nanoseconds kSettleTimeoutNs = 2 * base::kSecond;
// A message that has not arrived after the nodes have been idle for this long is taken to be lost.
constexpr Nanoseconds kLostAfterNs = 100 * base::kMillisecond;
// A hop usually settles within this time, which is too short to sleep for.
constexpr Nanoseconds kSpinNs = 300 * base::kMicrosecond;

std::uint64_t currentBootId() {
    std::string id;
    std::ifstream("/proc/sys/kernel/random/boot_id") >> id;
    return std::hash<std::string>()(id) | 1;
}

// Cluster time starts days away from real time, so that code that confuses the two fails at once and not only after a
// pause. It also stays small, because QML's numbers hold nanoseconds exactly only for 104 days.
Nanoseconds firstTime(Nanoseconds realNs) {
    constexpr Nanoseconds kHour = 3600 * base::kSecond;
    return realNs < 50 * kHour ? 100 * kHour : kHour;
}

void clearSlot(ClockFile& file, std::size_t index) {
    ClockFile::Slot& slot = file.nodeSlots[index];
    file.nodeIds[index] = 0;
    slot.turns = 0;
    slot.dueNs = 0;
    slot.visibleEvents = 0;
    slot.messageEvents = 0;
    slot.waitingReads = 0;
    slot.inbound = 0;
    file.pids[index] = 0;
}

}  // namespace

struct ClockOwner::Scan {
    Settled totals;
    std::uint64_t turns = 0;
    bool idle = true, delivered = true;
};

base::Result<ClockOwner> ClockOwner::create(const std::string& path) {
    auto file = ClockFile::map(path, true);
    if (!file) return file.error();
    return ClockOwner(std::make_shared<ClusterClock>(std::move(*file), path));
}

// An observer may have followed the previous supervisor too, so the time continues from where that one left it.
void ClockOwner::takeOver() {
    const Nanoseconds realNs = m_clock->realNow();
    const std::uint64_t bootId = currentBootId();
    const bool continues = m_file->bootId == bootId;
    const Nanoseconds nowNs = continues ? m_clock->latest() : firstTime(realNs);
    m_file->write({nowNs, realNs, 1, true});
    if (!continues) m_file->lastStampNs = 0;
    m_file->originNs = nowNs;
    m_file->supervisorPid = ::getpid();
    m_file->bootId = bootId;
    for (std::size_t index = 0; index < ClockFile::kSlots; ++index) clearSlot(*m_file, index);
}

void ClockOwner::set(bool running, double speed) {
    const Nanoseconds realNs = m_clock->realNow();
    m_file->write({m_file->read().timeAt(realNs), realNs, speed, running});
    for (std::size_t index = 0; index < ClockFile::kSlots; ++index)
        if (m_file->pids[index] != 0) ClockFile::wake(m_file->nodeSlots[index]);
}

void ClockOwner::releaseSlot(const ClusterClock& clock, int pid) {
    if (!clock.isShared() || pid == 0) return;
    for (std::size_t index = 0; index < ClockFile::kSlots; ++index)
        if (clock.file()->pids[index] == pid) clearSlot(*clock.file(), index);
}

ClockOwner::Scan ClockOwner::scan(const std::vector<int>& pids) const {
    const Nanoseconds nowNs = m_file->read().clusterNs;
    Scan found;
    std::size_t slots = 0;
    for (std::size_t index = 0; index < ClockFile::kSlots; ++index) {
        if (std::ranges::count(pids, m_file->pids[index].load()) == 0) continue;
        ClockFile::Slot& slot = m_file->nodeSlots[index];
        const std::uint32_t turns = slot.turns;
        const Nanoseconds dueNs = slot.dueNs;
        std::int64_t inbound = slot.inbound;
        // A message that was given up as lost has arrived after all.
        if (inbound < 0) slot.inbound.compare_exchange_strong(inbound, 0);
        ++slots;
        found.turns += turns;
        found.idle = found.idle && turns % 2 == 0 && dueNs > nowNs;
        found.delivered = found.delivered && inbound <= 0;
        found.totals.nextDueNs = std::min(found.totals.nextDueNs, dueNs);
        found.totals.visibleEvents += slot.visibleEvents;
        found.totals.messageEvents += slot.messageEvents;
    }
    found.idle = found.idle && slots == pids.size();
    return found;
}

// The slots are not read at one instant, so a message could pass from a node not yet read to one already read. Two
// scans with no turn between them rule that out.
std::optional<Settled> ClockOwner::settle(const RunningPids& pids) {
    const Nanoseconds startNs = m_clock->realNow();
    Nanoseconds activeNs = startNs;
    for (Scan previous = scan(pids());;) {
        const Scan current = scan(pids());
        const Nanoseconds realNs = m_clock->realNow();
        const bool idle = previous.idle && current.idle && previous.turns == current.turns;
        if (idle && previous.delivered && current.delivered) return current.totals;
        if (realNs - startNs > kSettleTimeoutNs) return std::nullopt;
        if (!current.idle) activeNs = realNs;
        if (realNs - activeNs > kLostAfterNs) {
            for (ClockFile::Slot& slot : m_file->nodeSlots) slot.inbound = 0;
            activeNs = realNs;
        }
        previous = current;
        if (current.idle && current.delivered) continue;
        if (realNs - startNs < kSpinNs)
            std::this_thread::yield();
        else
            std::this_thread::sleep_for(std::chrono::microseconds(100));
    }
}

void ClockOwner::hopTo(Nanoseconds time) {
    const ClockState state = m_file->read();
    m_file->write({std::max(time, state.clusterNs), m_clock->realNow(), state.speed, false});
    // A node in a turn may still publish an earlier timer than the one in its slot.
    for (std::size_t index = 0; index < ClockFile::kSlots; ++index) {
        ClockFile::Slot& slot = m_file->nodeSlots[index];
        if (m_file->pids[index] != 0 && (slot.turns % 2 == 1 || slot.dueNs <= time)) ClockFile::wake(slot);
    }
}

}  // namespace raftarium::clock
