// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/run_driver.h"

#include "cluster/control/progress.h"

#include <algorithm>
#include <csignal>

namespace raftarium::control {

namespace run_driver {
namespace {

constexpr int kMaxRequestsPerSecond = 500;  // more than this counts as load
constexpr std::size_t kBytesPerInput = 100;
constexpr std::chrono::seconds kStartTimeout{30};
constexpr base::Nanoseconds kMaxSleepNs = 60 * base::kSecond;

Cutoff::Reason reasonFor(clock::Unrepeatable what) {
    switch (what) {
        case clock::Unrepeatable::membershipChange:
            return Cutoff::Reason::membershipChange;
        case clock::Unrepeatable::snapshotTransfer:
            return Cutoff::Reason::snapshotTransfer;
        case clock::Unrepeatable::defragmentation:
            return Cutoff::Reason::defragmentation;
        case clock::Unrepeatable::frozenNode:
            return Cutoff::Reason::frozenNode;
        case clock::Unrepeatable::nothing:
            break;
    }
    return Cutoff::Reason::stuckNode;
}

std::size_t bytesOf(const RunInput& input) { return kBytesPerInput + input.requests.size(); }

}  // namespace
}  // namespace run_driver

RunDriver::RunDriver(Parts parts) : m_parts(std::move(parts)), m_clock(*m_parts.table.clock()) {
    m_parts.clock.setListener([this](const std::optional<clock::Settled>& settled) { return onSettled(settled); });
    m_thread = std::jthread([this](const std::stop_token& stop) { followRealTime(stop); });
}

RunDriver::~RunDriver() {
    m_thread.request_stop();
    m_clock.file()->wakeSupervisor();
}

void RunDriver::begin(Run run, base::Nanoseconds lastOthersWriteNs) {
    m_run = std::move(run);
    m_lastOthersWriteNs = lastOthersWriteNs;
    m_settledNs = m_run.endNs;
    m_members.clear();
    m_runBytes = m_run.digests.size() * sizeof(RunDigest);
    for (const RunInput& input : m_run.inputs) m_runBytes += run_driver::bytesOf(input);
    m_parts.clock.owner().beginLockstep(m_run.originNs, m_run.endNs, m_run.seed);
    if (m_run.cutoff) m_parts.clock.owner().endLockstep();
}

void RunDriver::cutOff(Cutoff::Reason reason) {
    if (!isActive()) return;
    m_run.cutoff = {m_settledNs, reason};
    m_members.clear();
    m_parts.clock.owner().endLockstep();
    m_parts.onCutoff();
}

// --- Following real time -------------------------------------------------------------------------------------------

void RunDriver::followRealTime(const std::stop_token& stop) {
    clock::ClockFile& file = *m_clock.file();
    for (std::uint32_t seen = file.supervisorWakeUps; !stop.stop_requested(); seen = file.supervisorWakeUps)
        file.awaitSupervisorWakeUp(seen, doWhatIsDue());
}

// Returns how long to sleep.
base::Nanoseconds RunDriver::doWhatIsDue() {
    if (!isActive()) return run_driver::kMaxSleepNs;
    if (m_parts.clock.isWanted()) return base::kMillisecond;  // a busy clock must not lock out the user
    const clock::ClockState state = m_clock.state();
    const base::Nanoseconds waitNs =
        state.running ? m_clock.realTimeAt(state.limitNs) - m_clock.realNow() : clock::kNever;
    const bool isRequested = m_clock.file()->unrepeatable != clock::Unrepeatable::nothing ||
                             !m_parts.clock.owner().nodesWithRequests().empty();
    // While another thread moves the clock, waiting for it is cheaper than being woken by each turn.
    if (waitNs > 0 && !isRequested && !m_parts.clock.isHeld()) return std::min(waitNs, run_driver::kMaxSleepNs);

    const ClockDriver::Hold hold(m_parts.clock);  // this moves the nodes to the present
    for (const std::uint64_t node : m_parts.clock.owner().nodesWithRequests()) {
        moveToNewInstant();
        if (!isActive() || admit(node, {})) continue;
        // The node may have been killed just now.
        if (m_parts.clock.advanceTo(0) && m_members.contains(node)) cutOff(Cutoff::Reason::stuckNode);
    }
    return 0;
}

void RunDriver::moveToNewInstant() {
    if (isActive()) (void)m_parts.clock.advanceTo(clock::instantAtOrBefore(m_clock.latest()) + clock::kInstantNs);
}

// --- Inputs --------------------------------------------------------------------------------------------------------

base::Status RunDriver::admit(std::uint64_t node, const std::string& replayed) {
    const auto member = m_members.find(node);
    if (member == m_members.end()) return mismatch();
    auto admitted = member->second.control->admitRequests(replayed);
    if (!admitted) return admitted.error();
    if (admitted->count == 0) return {};
    const base::Nanoseconds nowNs = m_clock.timerNow();
    m_run.inputs.push_back({.atNs = nowNs, .endNs = nowNs, .node = node, .requests = std::move(admitted->encoded)});
    m_runBytes += run_driver::bytesOf(m_run.inputs.back());
    if (admitted->hasOthersWrite) m_lastOthersWriteNs = nowNs;
    if (m_clock.realNow() - m_windowStartNs > base::kSecond) {
        m_windowStartNs = m_clock.realNow();
        m_requestsInWindow = 0;
    }
    if (m_original == nullptr) m_requestsInWindow += admitted->count;
    base::Status settled = m_parts.clock.advanceTo(nowNs);
    if (m_requestsInWindow > run_driver::kMaxRequestsPerSecond && m_original == nullptr) cutOff(Cutoff::Reason::load);
    return settled;
}

RunDriver::Outcome RunDriver::perform(const Action& action) {
    if (!isActive() || !isRunInput(action)) return m_parts.perform(action);
    const std::size_t index = m_run.inputs.size();
    m_run.inputs.push_back({.atNs = m_clock.timerNow(), .action = action, .running = !m_clock.isPaused()});
    m_runBytes += run_driver::bytesOf(m_run.inputs.back());
    m_isPerforming = true;
    Outcome outcome = m_parts.perform(action);
    awaitStarts();
    const bool membersChanged = updateMembers();
    m_isPerforming = false;
    m_run.inputs[index].endNs = std::max(m_run.inputs[index].atNs, m_settledNs);
    // A start that failed, for example because the port was taken, would succeed in a replay.
    const bool isStart = std::holds_alternative<StartNode>(action) || std::holds_alternative<StartAll>(action);
    if (isStart && !outcome && !membersChanged) m_run.inputs.pop_back();
    if (isActive()) (void)m_parts.clock.advanceTo(0);
    return outcome;
}

// No time may pass until a new process has its settings.
void RunDriver::awaitStarts() const {
    const auto deadline = std::chrono::steady_clock::now() + run_driver::kStartTimeout;
    while (std::chrono::steady_clock::now() < deadline) {
        const std::uint64_t changes = m_parts.table.changes();
        if (std::ranges::count(m_parts.table.nodes(), observe::ProcessState::starting, &NodeEntry::state) == 0) return;
        m_parts.table.awaitChange(changes, std::chrono::milliseconds(100));
    }
}

// --- Members -------------------------------------------------------------------------------------------------------

// Returns true if a node has come up or gone down.
bool RunDriver::updateMembers() {
    const std::uint64_t changes = m_parts.table.changes();
    if (std::exchange(m_tableChanges, changes) == changes) return false;
    bool changed = false;
    for (const NodeEntry& node : m_parts.table.nodes()) {
        if (node.removed || !isActive()) continue;
        const bool isUp = node.state == observe::ProcessState::running;
        if (const auto known = m_members.find(node.spec.id); known != m_members.end()) {
            if (isUp && known->second.starts == node.starts) continue;
            m_members.erase(known);
            changed = true;
            if (!m_isPerforming) noteExit(node);
        }
        if (!isUp) continue;
        m_members[node.spec.id] = {m_clock.timerNow(), node.starts,
                                   m_parts.access.control("unix:" + node.spec.adminSocket)};
        changed = true;
    }
    std::map<std::uint64_t, base::Nanoseconds> upSince;
    for (const auto& [id, member] : m_members) upSince[id] = member.upSinceNs;
    if (isActive()) m_parts.clock.owner().setMembers(upSince);
    return changed;
}

// The node has exited without an action. If it failed by itself, it will fail again in a replay.
void RunDriver::noteExit(const NodeEntry& node) {
    const base::Nanoseconds nowNs = m_clock.timerNow();
    if (m_original != nullptr) return;
    if (node.signal == SIGKILL)
        m_run.inputs.push_back({.atNs = nowNs, .action = KillNode{node.spec.name}, .endNs = nowNs});
    else if (node.exitCode == 0)
        cutOff(Cutoff::Reason::externalStop);
}

// --- Digests -------------------------------------------------------------------------------------------------------

base::Status RunDriver::onSettled(const std::optional<clock::Settled>& settled) {
    if (!settled) {
        if (m_original != nullptr) return mismatch();
        cutOff(run_driver::reasonFor(m_clock.file()->unrepeatable));
        return {};
    }
    updateMembers();
    if (!isActive()) return {};
    m_settledNs = m_run.endNs = m_clock.timerNow();
    if (settled->digest != (m_run.digests.empty() ? 0 : m_run.digests.back().value)) {
        m_run.digests.push_back({m_settledNs, settled->digest});
        m_runBytes += sizeof(RunDigest);
    }
    if (m_original == nullptr) {
        if (m_runBytes > kMaxRunBytes || m_settledNs - m_run.beginNs >= kMaxRunNs) cutOff(Cutoff::Reason::tooLarge);
        return {};
    }
    const auto millisecondsTo = [this](base::Nanoseconds ns) { return (ns - m_run.beginNs) / base::kMillisecond; };
    if (!tellProgress(millisecondsTo(m_settledNs), millisecondsTo(m_original->endNs) + 1))
        return base::sayError(base::Errc::aborted, {RAFTARIUM_TEXT("Control", "the rewind was canceled"), {}});
    return checkAgainstOriginal(false);
}

// Each digest depends on all earlier ones of its nodes, so comparing the latest is enough.
base::Status RunDriver::checkAgainstOriginal(bool isComplete) const {
    const std::vector<RunDigest>&ours = m_run.digests, &theirs = m_original->digests;
    if (ours.size() > theirs.size() || (!ours.empty() && ours.back() != theirs[ours.size() - 1])) return mismatch();
    const bool hasMissedOne = ours.size() < theirs.size() && (isComplete || theirs[ours.size()].atNs < m_settledNs);
    return hasMissedOne ? base::Status(mismatch()) : base::Status();
}

base::Error RunDriver::mismatch() const {
    return base::sayError(base::Errc::corruption,
                          {RAFTARIUM_TEXT("Control", "the repeated run differs from the original at {0} s"),
                           {secondsText(m_clock.timerNow() - m_run.originNs)}});
}

// --- Replaying -----------------------------------------------------------------------------------------------------

base::Status RunDriver::replayInput(const RunInput& input) {
    if (auto advanced = m_parts.clock.advanceTo(input.atNs); !advanced) return advanced;
    if (!input.action) return admit(input.node, input.requests);
    // The action may have failed in the original run too, so the digests decide whether the result is right.
    const std::size_t index = m_run.inputs.size();
    m_parts.clock.setInterruption(input.endNs);  // a rewind may have cut the action short
    m_parts.clock.owner().set(input.running, m_clock.state().speed);
    const Outcome outcome = perform(*input.action);
    m_parts.clock.owner().set(false, m_clock.state().speed);
    m_parts.clock.setInterruption(clock::kNever);
    if (m_run.inputs.size() == index) return outcome.error();  // a node could not start
    return m_parts.clock.advanceTo(input.endNs);
}

base::Status RunDriver::replay(const Run& original) {
    m_original = &original;
    base::Status status;
    for (std::size_t index = m_run.inputs.size(); status && index < original.inputs.size(); ++index)
        status = replayInput(original.inputs[index]);
    if (status) status = m_parts.clock.advanceTo(original.endNs);
    if (status) status = checkAgainstOriginal(true);
    m_original = nullptr;
    return status;
}

}  // namespace raftarium::control
