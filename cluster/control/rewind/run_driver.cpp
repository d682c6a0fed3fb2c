// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/run_driver.h"

#include "cluster/control/progress.h"
#include "cluster/control/rewind/full_disk.h"

#include <algorithm>
#include <csignal>

namespace raftarium::control {

namespace run_driver {
namespace {

constexpr int kMaxRequestsPerSecond = 500;  // more than this counts as load
constexpr std::size_t kBytesPerInput = 100;
constexpr std::chrono::seconds kStartTimeout{30};
constexpr base::Nanoseconds kMaxSleepNs = 60 * base::kSecond;
constexpr base::Nanoseconds kChangePollNs = 20 * base::kMillisecond;  // after a cutoff, the nodes never settle

Cutoff::Reason reasonFor(clock::Unrepeatable what) {
    switch (what) {
        case clock::Unrepeatable::membershipChange:
            return Cutoff::Reason::membershipChange;
        case clock::Unrepeatable::frozenNode:
            return Cutoff::Reason::frozenNode;
        case clock::Unrepeatable::nothing:
            break;
    }
    return Cutoff::Reason::stuckNode;
}

bool isStart(const Action& action) {
    return std::holds_alternative<StartNode>(action) || std::holds_alternative<StartAll>(action);
}

std::size_t bytesOf(const RunInput& input) { return kBytesPerInput + input.requests.size(); }

}  // namespace
}  // namespace run_driver

RunDriver::RunDriver(Parts parts)
    : m_parts(std::move(parts)), m_clock(*m_parts.table.clock()), m_changes(m_parts.perform, m_parts.reportFailure) {
    m_parts.clock.setListener([this](std::optional<clock::Settled>& settled) { return onSettled(settled); });
    m_parts.clock.setRequestAdmitter([this] { admitWaitingRequests(); });
    m_thread = std::jthread([this](const std::stop_token& stop) { followRealTime(stop); });
}

RunDriver::~RunDriver() {
    m_thread.request_stop();
    m_clock.file()->wakeSupervisor();
}

void RunDriver::begin(Run run, base::Nanoseconds lastOthersWriteNs) {
    m_changes.cancelAll();
    m_run = std::move(run);
    m_lastOthersWriteNs = lastOthersWriteNs;
    m_requestInstantNs = 0;
    m_settledNs = m_run.endNs;
    m_lastKillNs = 0;
    m_members.clear();
    m_runBytes = m_run.digests.size() * sizeof(RunDigest);
    for (const RunInput& input : m_run.inputs) m_runBytes += run_driver::bytesOf(input);
    m_parts.clock.owner().beginLockstep(m_run.originNs, m_run.endNs, m_run.seed);
    if (m_run.cutoff) m_parts.clock.owner().endLockstep();
}

void RunDriver::cutOff(Cutoff::Reason reason) {
    if (!isActive()) return;
    m_run.cutoff = {m_settledNs, reason};
    // During a pause, later events would otherwise be shown as part of the last instant that can be continued.
    while (m_clock.stamp() < m_settledNs + clock::kInstantNs - 1) {
    }
    m_members.clear();
    m_parts.clock.owner().endLockstep();
    m_parts.onCutoff();
    m_clock.file()->wakeSupervisor();  // a membership change may be waiting
}

// --- Following real time -------------------------------------------------------------------------------------------

void RunDriver::followRealTime(const std::stop_token& stop) {
    clock::ClockFile& file = *m_clock.file();
    for (std::uint32_t seen = file.supervisorWakeUps; !stop.stop_requested(); seen = file.supervisorWakeUps)
        file.awaitSupervisorWakeUp(seen, doWhatIsDue());
}

// Returns how long to sleep.
base::Nanoseconds RunDriver::doWhatIsDue() {
    if (!isActive()) {
        if (!m_hasChanges) return run_driver::kMaxSleepNs;
        const ClockDriver::Hold hold(m_parts.clock);
        while (!isActive() && resumeChanges()) {
        }
        return run_driver::kChangePollNs;
    }
    if (m_parts.clock.isWanted()) return base::kMillisecond;  // a busy clock must not lock out the user
    const clock::ClockState state = m_clock.state();
    const base::Nanoseconds waitNs =
        state.running ? m_clock.realTimeAt(state.limitNs) - m_clock.realNow() : clock::kNever;
    const bool isRequested = m_clock.file()->unrepeatable != clock::Unrepeatable::nothing ||
                             !m_parts.clock.owner().nodesWithRequests().empty();
    // While another thread moves the clock, waiting for it is cheaper than being woken by each turn.
    if (waitNs > 0 && !isRequested && !m_parts.clock.isHeld()) return std::min(waitNs, run_driver::kMaxSleepNs);

    const ClockDriver::Hold hold(m_parts.clock);  // this moves the nodes to the present, and admits their requests
    return 0;
}

void RunDriver::admitWaitingRequests() {
    for (const std::uint64_t node : m_parts.clock.owner().nodesWithRequests()) {
        if (m_requestInstantNs != m_clock.timerNow()) moveToNewInstant();
        if (!isActive() || admit(node, {})) continue;
        // The node may have been killed just now.
        if (m_parts.clock.advanceTo(0) && m_members.contains(node)) cutOff(Cutoff::Reason::stuckNode);
    }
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
    // A client that replaces its request abandons the old one, and that may arrive first.
    if (!admitted->onlyAbandons) m_requestInstantNs = 0;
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
    if (replayOf(action) == Replay::memberChange) return beginChange(action);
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
    if (run_driver::isStart(action) && !outcome && !membersChanged) m_run.inputs.pop_back();
    if (isActive()) (void)m_parts.clock.advanceTo(0);
    return outcome;
}

// No time may pass until a new process has its settings.
void RunDriver::awaitStarts() const {
    const auto deadline = std::chrono::steady_clock::now() + run_driver::kStartTimeout;
    while (std::chrono::steady_clock::now() < deadline) {
        const std::uint64_t changes = m_parts.table.changes();
        if (!m_parts.settings.isBehind()) return;
        m_parts.table.awaitChange(changes, std::chrono::milliseconds(2));
    }
}

// --- Membership changes --------------------------------------------------------------------------------------------

RunDriver::Outcome RunDriver::beginChange(const Action& action) {
    const std::shared_future<Outcome> outcome = m_changes.add(action);
    m_hasChanges = true;
    if (isActive()) {
        const base::Nanoseconds nowNs = m_clock.timerNow();
        m_run.inputs.push_back({.atNs = nowNs, .action = action, .endNs = nowNs});
        m_runBytes += run_driver::bytesOf(m_run.inputs.back());
        (void)m_parts.clock.advanceTo(0);
    } else {
        resumeChanges();
        m_clock.file()->wakeSupervisor();
    }
    if (outcome.wait_for(std::chrono::seconds(0)) == std::future_status::ready) return outcome.get();
    m_changes.announceAll();
    m_unfinishedChange = outcome;
    return ActionOutcome();
}

// Returns true if a change took a step, after which the nodes have to settle again.
bool RunDriver::resumeChanges() {
    const bool hasResumed = m_changes.resume(m_clock.timerNow());
    m_hasChanges = !m_changes.empty();
    if (!hasResumed) return false;
    m_parts.onNodesChanged();
    awaitStarts();
    const bool wasPerforming = std::exchange(m_isPerforming, true);
    updateMembers();
    m_isPerforming = wasPerforming;
    return true;
}

void RunDriver::cancelChanges() {
    if (m_changes.empty()) return;
    const base::Nanoseconds nowNs = m_clock.timerNow();
    if (isActive()) m_run.inputs.push_back({.atNs = nowNs, .endNs = nowNs, .cancelsChanges = true});
    m_changes.cancelAll();
}

// --- Members -------------------------------------------------------------------------------------------------------

// Returns true if a node has come up or gone down.
bool RunDriver::updateMembers() {
    const std::uint64_t changes = m_parts.table.changes();
    if (std::exchange(m_tableChanges, changes) == changes || !isActive()) return false;
    const base::Nanoseconds nowNs = m_clock.timerNow();
    std::map<std::uint64_t, Member> before = std::exchange(m_members, {});
    const std::vector<NodeEntry> nodes = m_parts.table.nodes();
    bool hasStarted = false;
    for (const NodeEntry& node : nodes) {
        const bool isFrozen = node.state == observe::ProcessState::paused;
        if (node.removed || (node.state != observe::ProcessState::running && !isFrozen)) continue;
        Member& member = m_members[node.spec.id];
        if (const auto known = before.find(node.spec.id);
            known != before.end() && known->second.starts == node.starts) {
            member = std::move(before.extract(known).mapped());
        } else {
            // The nodes of a copied cluster translate the ports in their data to the real ones.
            const std::uint16_t port = node.spec.knownPeerPort != 0 ? node.spec.knownPeerPort : node.spec.peerPort;
            member = {{.upSinceNs = nowNs, .peerPort = port},
                      node.starts,
                      m_parts.access.control("unix:" + node.spec.adminSocket)};
            hasStarted = true;
        }
        if (isFrozen != member.state.isFrozen()) (isFrozen ? member.state.frozenNs : member.state.resumedNs) = nowNs;
    }
    for (const NodeEntry& node : nodes)
        if (!m_isPerforming && !node.removed && before.contains(node.spec.id)) noteExit(node);
    std::map<std::uint64_t, clock::MemberState> states;
    for (const auto& [id, member] : m_members) states[id] = member.state;
    if (isActive()) m_parts.clock.owner().setMembers(states);
    return hasStarted || !before.empty();
}

// The node has exited without an action. If it failed or was removed, it will exit again in a replay.
void RunDriver::noteExit(const NodeEntry& node) {
    const base::Nanoseconds nowNs = m_clock.timerNow();
    if (m_original != nullptr) return;
    if (node.signal == SIGKILL)
        m_run.inputs.push_back({.atNs = nowNs, .action = KillNode{node.spec.name}, .endNs = nowNs});
    else if (node.exitCode == 0 && node.message.empty())
        cutOff(Cutoff::Reason::externalStop);
    else if (reportsFullDisk(node.message))
        cutOff(Cutoff::Reason::fullDisk);
}

// --- Digests -------------------------------------------------------------------------------------------------------

base::Status RunDriver::onSettled(std::optional<clock::Settled>& settled) {
    if (!settled) {
        if (m_original != nullptr) return mismatch();
        cutOff(run_driver::reasonFor(m_clock.file()->unrepeatable));
        return {};
    }
    // Another program may have killed a node while the clock was running toward its limit.
    const base::Nanoseconds killNs =
        std::min(clock::instantAtOrBefore(m_lastKillNs), settled->nextDueNs - clock::kInstantNs);
    if (killNs > m_clock.timerNow() && m_original == nullptr && !m_isPerforming &&
        m_tableChanges != m_parts.table.changes()) {
        settled->nextDueNs = killNs;
        return {};
    }
    const bool haveMembersChanged = updateMembers();
    if (!isActive()) return {};
    if (auto recorded = recordDigest(settled->digest); !recorded) return recorded;
    const bool mustSettleAgain = haveMembersChanged || resumeChanges();
    settled->nextDueNs = mustSettleAgain ? 0 : std::min(settled->nextDueNs, m_changes.deadlineNs());
    return {};
}

base::Status RunDriver::recordDigest(std::uint64_t digest) {
    m_settledNs = m_run.endNs = m_clock.timerNow();
    if (digest != (m_run.digests.empty() ? 0 : m_run.digests.back().value)) {
        m_run.digests.push_back({m_settledNs, digest});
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
    if (input.cancelsChanges) {
        cancelChanges();
        return {};
    }
    if (!input.action) return admit(input.node, input.requests);
    // The action may have failed in the original run too, so the digests decide whether the result is right.
    const std::size_t index = m_run.inputs.size();
    m_parts.clock.setInterruption(input.endNs);  // a rewind may have cut the action short
    m_parts.clock.owner().set(input.running, m_clock.state().speed);
    const Outcome outcome = perform(*input.action);
    m_parts.clock.owner().set(false, m_clock.state().speed);
    m_parts.clock.setInterruption(clock::kNever);
    if (m_run.inputs.size() == index) return outcome.error();  // a node could not start
    base::Status advanced = m_parts.clock.advanceTo(input.endNs);
    // If only some of the nodes could start, the reason says more than the digests do.
    const bool differs = !advanced && advanced.error().code == base::Errc::corruption;
    if (differs && !outcome && run_driver::isStart(*input.action)) return outcome.error();
    return advanced;
}

base::Status RunDriver::replay(const Run& original) {
    m_original = &original;
    base::Status status;
    for (std::size_t index = m_run.inputs.size(); status && index < original.inputs.size(); ++index)
        status = replayInput(original.inputs[index]);
    if (status) status = m_parts.clock.advanceTo(original.endNs);
    if (status) status = checkAgainstOriginal(true);
    m_original = nullptr;
    m_unfinishedChange = {};
    return status;
}

}  // namespace raftarium::control
