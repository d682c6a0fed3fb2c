// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/process_monitor.h"

#include "cluster/common/base/clock.h"
#include "cluster/common/os/process_stat.h"
#include "cluster/control/action/action.h"
#include "cluster/teaching/exercise/forbidden_actions.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <sys/stat.h>
#include <utility>

namespace raftarium::exercise {
namespace {

// Installing a snapshot replaces the store's file too, and explains any replacement within this time.
constexpr observe::TimeNs kSnapshotInstallNs = 10 * base::kSecond;

// Returns the state letter from proc(5), or 'X' if the process is gone.
char processStateOf(int pid) {
    const auto process = os::readProcessStat(pid);
    return process ? process->state : 'X';
}

observe::Event observedAction(const control::Action& action, observe::NodeId node, observe::TimeNs atNs) {
    observe::ActionTaken taken;
    taken.line = control::printAction(action, {});
    taken.json = control::actionToJson(action).dump();
    taken.by = kByOtherProgram;
    return {atNs, node, 0, std::move(taken)};
}

}  // namespace

ProcessMonitor::ProcessMonitor(const control::ClusterSpec& spec, const observe::ClusterState& start,
                               clock::ClockPtr clock)
    : m_directory(spec.directory), m_clock(std::move(clock)) {
    (void)poll(start, 0);
}

void ProcessMonitor::add(const observe::Event& event) {
    using Phase = observe::SnapshotPhase;
    const auto* const snapshot = std::get_if<observe::SnapshotProgress>(&event.kind);
    if (snapshot == nullptr || snapshot->phase == Phase::created) return;
    const bool received = snapshot->phase == Phase::receiving || snapshot->phase == Phase::installed;
    m_snapshotNs[received ? event.node : snapshot->peer] = m_clock->realNow();
}

// Defragmentation copies the store into a new file.
void ProcessMonitor::checkStore(const observe::NodeState& node, Process& process) const {
    struct stat file{};
    if (::stat((m_directory + "/" + node.name + "/member/snap/backend.lmdb").c_str(), &file) != 0) return;
    const std::uint64_t previous = std::exchange(process.storeInode, file.st_ino);
    if (previous != 0 && previous != file.st_ino && process.storeReplacedNs == 0)
        process.storeReplacedNs = m_clock->stamp();
}

bool ProcessMonitor::hasInstalledSnapshot(observe::NodeId node) const {
    const auto snapshot = m_snapshotNs.find(node);
    return snapshot != m_snapshotNs.end() && snapshot->second >= m_clock->realNow() - kSnapshotInstallNs;
}

bool ProcessMonitor::isUndecided() const {
    return std::ranges::any_of(m_processes, [](const auto& process) { return process.second.storeReplacedNs != 0; });
}

std::vector<observe::Event> ProcessMonitor::poll(const observe::ClusterState& state, observe::TimeNs completeNs) {
    std::vector<observe::Event> events;
    std::erase_if(m_processes, [](const auto& process) { return processStateOf(process.first) == 'X'; });
    for (const auto& [id, node] : state.nodes) {
        const char letter = node.pid > 0 ? processStateOf(node.pid) : 'X';
        if (letter == 'X' || letter == 'Z') continue;
        Process& process = m_processes[node.pid];
        if (letter == 'T' && !std::exchange(process.paused, true))
            events.push_back(observedAction(control::PauseNode{node.name}, id, m_clock->stamp()));
        // A paused process runs briefly when it is killed, so only a sleeping one counts as resumed.
        if (letter == 'S' && std::exchange(process.paused, false))
            events.push_back(observedAction(control::ResumeNode{node.name}, id, m_clock->stamp()));
        checkStore(node, process);
        if (process.storeReplacedNs == 0 || completeNs < process.storeReplacedNs) continue;
        const observe::TimeNs replacedNs = std::exchange(process.storeReplacedNs, 0);
        if (!hasInstalledSnapshot(id)) events.push_back(observedAction(control::Defragment{node.name}, id, replacedNs));
    }
    return events;
}

}  // namespace raftarium::exercise
