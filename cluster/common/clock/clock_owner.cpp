// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/clock/clock_owner.h"

#include "cluster/common/clock/clock_audit.h"

#include <algorithm>
#include <chrono>
#include <fstream>
#include <sys/wait.h>
#include <unistd.h>
#include <utility>

namespace raftarium::clock {
namespace {

constexpr Nanoseconds kSettleTimeoutNs = 2 * base::kSecond;
// A message that has not arrived after the nodes have been idle for this long is taken to be lost.
constexpr Nanoseconds kLostAfterNs = 100 * base::kMillisecond;
// Giving up ends lockstep for good, so only a node that is really stuck may cause it.
constexpr Nanoseconds kLockstepTimeoutNs = 15 * base::kSecond;
// Another program may stop the processes one by one, as it does to put the computer to sleep.
constexpr Nanoseconds kFrozenTimeoutNs = 3 * base::kSecond;
// If more time passes between two scans, the supervisor was stopped too, so the nodes are not to blame.
constexpr Nanoseconds kMaxScanGapNs = 50 * base::kMillisecond;
// A process that exits does not wake the supervisor.
constexpr Nanoseconds kRescanNs = 2 * base::kMillisecond;
// A clock in lockstep makes up for this much real time that it has spent waiting for the nodes.
constexpr Nanoseconds kMaxCatchUpNs = 20 * base::kMillisecond;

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

// The nodes are children of this process. Somebody may freeze one with "kill -STOP" in a terminal.
bool isFrozen(int pid) {
    siginfo_t info{};
    return ::waitid(P_PID, static_cast<id_t>(pid), &info, WSTOPPED | WNOHANG | WNOWAIT) == 0 && info.si_pid == pid;
}

void clearSlot(ClockFile& file, std::size_t index) {
    ClockFile::Slot& slot = file.nodeSlots[index];
    file.nodeIds[index] = 0;
    slot.turns = 0;
    slot.dueNs = 0;
    slot.visibleEvents = 0;
    slot.messageEvents = 0;
    slot.waitingReads = 0;
    slot.digest = 0;
    slot.hasRequests = false;
    slot.seenChanges = 0;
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
    m_file->rewindable = m_file->lockstep = m_file->supervisorWaits = false;
    m_file->rewinds += m_file->rewinds % 2;  // the previous supervisor died during a rewind
    if (!continues) m_file->lastStampNs = 0;
    m_file->originNs = nowNs;
    m_file->supervisorPid = ::getpid();
    m_file->bootId = bootId;
    for (std::size_t index = 0; index < ClockFile::kSlots; ++index) clearSlot(*m_file, index);
}

void ClockOwner::change(const ClockState& state, Nanoseconds realNs) {
    RAFTARIUM_AUDIT(auditClockChange(m_file->read(), state, realNs));
    m_file->write(state);
}

void ClockOwner::set(bool running, double speed) {
    const Nanoseconds realNs = m_clock->realNow();
    const ClockState state = m_file->read();
    change({state.timeAt(realNs), realNs, speed, running, state.limitNs}, realNs);
    if (!m_file->lockstep) wakeNodes(kNever);
}

// A node in a turn may still publish an earlier timer than the one in its slot.
void ClockOwner::wakeNodes(Nanoseconds dueByNs) {
    for (std::size_t index = 0; index < ClockFile::kSlots; ++index) {
        ClockFile::Slot& slot = m_file->nodeSlots[index];
        if (m_file->pids[index] != 0 && (slot.turns % 2 == 1 || slot.dueNs <= dueByNs)) ClockFile::wake(slot);
    }
}

void ClockOwner::releaseSlot(const ClusterClock& clock, int pid) {
    if (!clock.isShared() || pid == 0) return;
    for (std::size_t index = 0; index < ClockFile::kSlots; ++index)
        if (clock.file()->pids[index] == pid) clearSlot(*clock.file(), index);
}

ClockOwner::Scan ClockOwner::scan(const std::vector<int>& pids) const {
    const Nanoseconds nowNs = m_file->lockstep ? m_file->instantNs.load() : m_file->read().clusterNs;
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
        if (m_file->lockstep && slot.seenChanges != m_file->changes) found.idle = false;
        found.delivered = found.delivered && inbound <= 0;
        found.totals.nextDueNs = std::min(found.totals.nextDueNs, dueNs);
        found.totals.visibleEvents += slot.visibleEvents;
        found.totals.messageEvents += slot.messageEvents;
        found.totals.digest += slot.digest;  // a sum, because the order of the slots differs between runs
    }
    found.idle = found.idle && slots == pids.size();
    return found;
}

std::optional<Settled> ClockOwner::settle(const RunningPids& pids) {
    m_file->supervisorWaits = true;
    m_file->turnsAllowed = true;
    if (m_file->lockstep) wakeNodes(m_file->instantNs);
    const std::optional<Settled> settled = awaitIdle(pids);
    m_file->turnsAllowed = false;
    m_file->supervisorWaits = false;
    return settled;
}

// The slots are not read at one instant, so a message could pass from a node not yet read to one already read. Two
// scans with no turn between them rule that out.
std::optional<Settled> ClockOwner::awaitIdle(const RunningPids& pids) {
    const bool lockstep = m_file->lockstep;
    Nanoseconds scannedNs = m_clock->realNow(), waitedNs = 0, activeNs = 0;
    for (Scan previous = scan(pids());;) {
        const std::uint32_t wakeUps = m_file->supervisorWakeUps;
        const Scan current = scan(pids());
        if (lockstep && m_file->unrepeatable != Unrepeatable::nothing) return std::nullopt;
        const bool idle = previous.idle && current.idle && previous.turns == current.turns;
        if (idle && previous.delivered && current.delivered) return current.totals;
        const Nanoseconds realNs = m_clock->realNow();
        waitedNs += std::min(realNs - std::exchange(scannedNs, realNs), kMaxScanGapNs);
        const bool isOverdue = waitedNs > (lockstep ? kLockstepTimeoutNs : kSettleTimeoutNs);
        if (lockstep && waitedNs > kFrozenTimeoutNs) {
            // If all nodes are frozen, ending lockstep early would not let any of them continue.
            const auto frozen = std::ranges::count_if(pids(), isFrozen);
            if (frozen > 0 && (isOverdue || frozen < std::ssize(pids())))
                m_file->unrepeatable = Unrepeatable::frozenNode;
        }
        if (isOverdue) return std::nullopt;
        if (!current.idle) activeNs = waitedNs;
        if (!lockstep && waitedNs - activeNs > kLostAfterNs) {
            for (ClockFile::Slot& slot : m_file->nodeSlots) slot.inbound = 0;
            activeNs = waitedNs;
        }
        previous = current;
        if (!current.idle || !current.delivered) m_file->awaitSupervisorWakeUp(wakeUps, kRescanNs);
    }
}

void ClockOwner::hopTo(Nanoseconds time) {
    ClockState state = m_file->read();
    const Nanoseconds realNs = m_clock->realNow();
    if (!m_file->lockstep) {
        const Nanoseconds nextNs = std::max(time, state.clusterNs);
        RAFTARIUM_AUDIT(auditHop(state.timeAt(realNs), nextNs));
        m_file->write({nextNs, realNs, state.speed, false});
        return wakeNodes(time);
    }
    RAFTARIUM_AUDIT(auditHop(m_file->instantNs, time));
    state.limitNs = time;
    if (state.timeAt(realNs) < time) state = {time, realNs, state.speed, state.running, time};
    m_file->write(state);
    m_file->instantNs = time;
}

void ClockOwner::beginLockstep(Nanoseconds originNs, Nanoseconds nowNs, std::uint64_t seed) {
    m_file->write({nowNs, m_clock->realNow(), m_file->read().speed, false, nowNs});
    m_file->originNs = originNs;
    m_file->instantNs = nowNs;
    m_file->lastStampNs = 0;
    m_file->seed = seed;
    m_file->unrepeatable = Unrepeatable::nothing;
    m_file->turnsAllowed = false;
    setMembers({});
    m_file->rewindable = m_file->lockstep = true;
}

void ClockOwner::continueStampsAfter(Nanoseconds stampNs) {
    RAFTARIUM_AUDIT(auditLastStamp(m_file->lastStampNs, stampNs, m_clock->isRewinding()));
    m_file->lastStampNs = stampNs;
}

void ClockOwner::endLockstep() {
    const ClockState state = m_file->read();
    const Nanoseconds realNs = m_clock->realNow();
    change({state.timeAt(realNs), realNs, state.speed, state.running}, realNs);
    m_file->lockstep = false;
    wakeNodes(kNever);
}

void ClockOwner::setLimit(Nanoseconds limitNs) {
    ClockState state = m_file->read();
    const Nanoseconds realNs = m_clock->realNow(), nowNs = state.timeAt(realNs);
    if (state.unlimitedTimeAt(realNs - kMaxCatchUpNs) > nowNs) state = {nowNs, realNs, state.speed, state.running};
    state.limitNs = std::max(limitNs, instantAtOrAfter(nowNs));
    change(state, realNs);
}

// A node keeps its entry while it is up, because the others may be reading the list.
void ClockOwner::setMembers(const std::map<std::uint64_t, MemberState>& byId) {
    for (ClockFile::Member& member : m_file->members) {
        const auto found = byId.find(member.id);
        if (found == byId.end() || found->second.upSinceNs != member.upSinceNs) member.id = 0;
    }
    for (const auto& [id, state] : byId) {
        ClockFile::Member* member = m_file->member(id);
        if (member == nullptr) {
            member = m_file->member(0);
            member->rejectedNs = 0;
        }
        member->upSinceNs = state.upSinceNs;
        member->frozenNs = state.frozenNs;
        member->resumedNs = state.resumedNs;
        member->peerPort = state.peerPort;
        member->id = id;
    }
    m_file->announceChange();
}

std::vector<std::uint64_t> ClockOwner::nodesWithRequests() const {
    std::vector<std::uint64_t> ids;
    for (std::size_t index = 0; index < ClockFile::kSlots; ++index) {
        if (!m_file->nodeSlots[index].hasRequests) continue;
        const ClockFile::Member* const member = m_file->member(m_file->nodeIds[index]);
        if (member == nullptr || !member->isFrozen()) ids.push_back(m_file->nodeIds[index]);
    }
    return ids;
}

}  // namespace raftarium::clock
