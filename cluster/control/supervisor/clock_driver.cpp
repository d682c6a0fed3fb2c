// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/clock_driver.h"

#include "cluster/common/clock/alarm.h"
#include "cluster/control/why_not.h"

#include <algorithm>
#include <chrono>

namespace raftarium::control {
namespace {

// Messages that left while the clock was running arrive a few microseconds apart, and still look simultaneous. A step
// therefore includes the events that follow within this fraction of the link delay.
constexpr std::int64_t kSimultaneousDivisor = 50;
// At a very fast pace, the full length of a step has too many ticks to finish promptly.
constexpr base::Nanoseconds kMaxRealStepNs = 2 * base::kSecond;

bool hasNewEvent(const clock::Settled& before, const clock::Settled& now, bool anyMessage) {
    return now.visibleEvents != before.visibleEvents || (anyMessage && now.messageEvents != before.messageEvents);
}

}  // namespace

ClockDriver::Hold::Hold(ClockDriver& driver) : m_driver(driver) {
    ++driver.m_waitingThreads;
    driver.m_mutex.lock();
    --driver.m_waitingThreads;
    if (++driver.m_holds > 1 || !driver.isInLockstep()) return;
    driver.m_owner->setLimit(0);
    (void)driver.advanceTo(driver.m_table.clock()->state().limitNs);
    if (driver.isInLockstep()) driver.m_admitRequests();
}

ClockDriver::Hold::~Hold() {
    const clock::ClusterClock& clock = *m_driver.m_table.clock();
    if (--m_driver.m_holds == 0 && m_driver.isInLockstep()) {
        const auto settled = m_driver.settle();
        if (settled && clock.isInLockstep()) m_driver.m_owner->setLimit(settled->nextDueNs);
        clock.file()->wakeSupervisor();  // RunDriver waits for the limit
    }
    m_driver.m_mutex.unlock();
}

void ClockDriver::takeOver() {
    const Hold hold(*this);
    if (m_owner) m_owner->takeOver();
    m_isOwner = true;
}

void ClockDriver::release() {
    const Hold hold(*this);
    if (m_owner) m_owner->set(true, 1);
    m_isOwner = false;
}

void ClockDriver::report(bool requested) const {
    const clock::ClusterClock& clock = *m_table.clock();
    m_report({clock.stamp(), 0, 0, observe::ClockChanged{clock.wallNow(), clock.state().rate(), requested}});
}

base::Status ClockDriver::setRunning(bool running) {
    const Hold hold(*this);
    if (!m_owner) return noClock(m_table.spec());
    const clock::ClockState state = m_table.clock()->state();
    if (state.running == running) return {};
    m_owner->set(running, state.speed);
    report(true);
    return {};
}

base::Status ClockDriver::setSpeed(double speed) {
    const Hold hold(*this);
    if (!m_owner) return noClock(m_table.spec());
    const clock::ClockState state = m_table.clock()->state();
    if (state.speed == speed) return {};
    m_owner->set(state.running, speed);
    report(state.running);  // see markStop()

    return {};
}

const std::vector<int>& ClockDriver::runningPids() {
    const std::uint64_t changes = m_table.changes();
    if (m_pidsChanges == changes) return m_pids;
    m_pidsChanges = changes;
    m_pids.clear();
    for (const NodeEntry& node : m_table.nodes())
        if (node.listens()) m_pids.push_back(node.pid);
    return m_pids;
}

// A node that is starting does not have its pace and link faults yet, so time must not pass for it.
void ClockDriver::pause() {
    if (const clock::ClockState state = m_table.clock()->state(); state.running) m_owner->set(false, state.speed);
    const auto isStarting = [](const NodeEntry& node) { return node.state == observe::ProcessState::starting; };
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(5);
    while (std::ranges::any_of(m_table.nodes(), isStarting) && std::chrono::steady_clock::now() < deadline)
        m_table.awaitChange(m_table.changes(), std::chrono::milliseconds(10));
}

base::Result<clock::Settled> ClockDriver::settle() {
    const clock::ClusterClock& clock = *m_table.clock();
    const bool inLockstep = clock.isInLockstep();
    auto settled = m_owner->settle([this]() -> const std::vector<int>& { return runningPids(); });
    if (inLockstep)
        if (auto accepted = m_listener(settled); !accepted) return accepted.error();
    if (inLockstep && !clock.isInLockstep() && clock.isPaused()) return settle();
    if (settled && clock.isInLockstep() && settled->nextDueNs <= clock.timerNow()) return settle();
    if (settled && inLockstep == clock.isInLockstep()) return *settled;
    return base::sayError(
        base::Errc::timeout,
        {RAFTARIUM_TEXT("Control",
                        "cannot advance the clock, because a node has been busy or unresponsive for 2 seconds: try "
                        "again, or run the cluster"),
         {}});
}

// Returns true if `stop` ended the advance before the limit.
base::Result<bool> ClockDriver::advanceUntil(base::Nanoseconds limitNs, const Stop& stop) {
    while (true) {
        const auto settled = settle();
        if (!settled) return settled.error();
        if (stop && stop(*settled)) return true;
        const base::Nanoseconds nowNs = m_table.clock()->timerNow();
        if (nowNs >= limitNs) return false;
        if (nowNs >= m_interruptionNs)
            return base::sayError(base::Errc::aborted, {RAFTARIUM_TEXT("Control", "the action was interrupted"), {}});
        m_owner->hopTo(std::min({settled->nextDueNs, clock::instantAtOrAfter(limitNs), m_interruptionNs}));
    }
}

base::Status ClockDriver::advanceTo(base::Nanoseconds timeNs) {
    const auto advanced = advanceUntil(timeNs, {});
    return advanced ? base::Status() : base::Status(advanced.error());
}

void ClockDriver::markStop() {
    const Hold hold(*this);
    if (m_owner && m_table.clock()->isPaused()) report(true);
}

base::Result<bool> ClockDriver::step(bool anyMessage, bool extendsPrevious) {
    const Hold hold(*this);
    if (!m_owner) return noClock(m_table.spec());
    const clock::ClusterClock& clock = *m_table.clock();
    const bool beginsStep = !extendsPrevious || !clock.isPaused();
    pause();
    if (beginsStep) markStop();
    const auto advance = [&]() -> base::Result<bool> {
        const auto before = settle();
        if (!before) return before.error();
        const base::Nanoseconds realLimitNs = clock.realNow() + kMaxRealStepNs;
        bool found = false;
        const base::Nanoseconds alarmNs = clock::Alarm::stepLimit(clock);
        const auto stopped =
            advanceUntil(std::min(clock.monotonicNow() + kMaxStepNs, alarmNs), [&](const clock::Settled& now) {
                found = hasNewEvent(*before, now, anyMessage);
                return found || clock.realNow() > realLimitNs;
            });
        if (!stopped) return stopped.error();
        if (!found) return clock.timerNow() >= alarmNs;
        const base::Nanoseconds endNs =
            clock.monotonicNow() + m_table.spec().timing.linkDelayMs * base::kMillisecond / kSimultaneousDivisor;
        const auto rest = advanceUntil(endNs, [endNs](const clock::Settled& now) { return now.nextDueNs > endNs; });
        if (!rest) return rest.error();
        return true;
    };
    auto found = advance();
    report(false);
    return found;
}

base::Result<bool> ClockDriver::advanceToEvent(base::Nanoseconds limitNs, bool anyMessage) {
    const Hold hold(*this);
    pause();
    const auto before = settle();
    if (!before) return before.error();
    auto found =
        advanceUntil(limitNs, [&](const clock::Settled& now) { return hasNewEvent(*before, now, anyMessage); });
    report(false);
    return found;
}

base::Status ClockDriver::whilePaused(const std::function<base::Status(const Advance&)>& work) {
    const Hold hold(*this);
    if (!m_owner) return noClock(m_table.spec());
    const clock::ClockState before = m_table.clock()->state();
    pause();
    base::Status done = work([this](base::Nanoseconds byNs) { return advanceTo(m_table.clock()->timerNow() + byNs); });
    if (before.running) m_owner->set(true, before.speed);
    report(false);
    return done;
}

}  // namespace raftarium::control
