// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/exercise/process_monitor.h"

#include "cluster/base/clock.h"
#include "cluster/control/action/action.h"
#include "cluster/exercise/forbidden_actions.h"
#include "cluster/os/process_stat.h"

#include <nlohmann/json.hpp>

#include <sys/stat.h>
#include <utility>

namespace raftarium::exercise {
namespace {

// Installing a snapshot replaces the store's file too. Its events arrive within the first interval after the
// replacement, and explain any replacement within the second.
constexpr observe::TimeNs kSnapshotReportNs = 400 * base::kMillisecond, kSnapshotInstallNs = 10 * base::kSecond;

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
    (void)poll(start);
}

void ProcessMonitor::add(const observe::Event& event) {
    using Phase = observe::SnapshotPhase;
    const auto* const snapshot = std::get_if<observe::SnapshotProgress>(&event.kind);
    if (snapshot == nullptr || snapshot->phase == Phase::created) return;
    const bool received = snapshot->phase == Phase::receiving || snapshot->phase == Phase::installed;
    m_snapshotNs[received ? event.node : snapshot->peer] = m_clock->realNow();
}

// Defragmentation copies the store into a new file.
bool ProcessMonitor::wasDefragmented(const observe::NodeState& node, Process& process, observe::TimeNs nowNs) {
    struct stat file{};
    if (::stat((m_directory + "/" + node.name + "/member/snap/backend.lmdb").c_str(), &file) != 0) return false;
    const std::uint64_t previous = std::exchange(process.storeInode, file.st_ino);
    if (previous != 0 && previous != file.st_ino && process.storeReplacedNs == 0) {
        process.storeReplacedNs = nowNs;
        process.storeReplacedStampNs = m_clock->stamp();
    }
    if (process.storeReplacedNs == 0 || nowNs < process.storeReplacedNs + kSnapshotReportNs) return false;
    process.storeReplacedNs = 0;
    const auto snapshot = m_snapshotNs.find(node.id);
    return snapshot == m_snapshotNs.end() || snapshot->second < nowNs - kSnapshotInstallNs;
}

std::vector<observe::Event> ProcessMonitor::poll(const observe::ClusterState& state) {
    std::vector<observe::Event> events;
    for (const auto& [id, node] : state.nodes) {
        const char letter = node.pid > 0 ? processStateOf(node.pid) : 'X';
        if (letter == 'X' || letter == 'Z') continue;
        Process& process = m_processes[node.pid];
        if (letter == 'T' && !std::exchange(process.paused, true))
            events.push_back(observedAction(control::PauseNode{node.name}, id, m_clock->stamp()));
        // A paused process runs briefly when it is killed, so only a sleeping one counts as resumed.
        if (letter == 'S' && std::exchange(process.paused, false))
            events.push_back(observedAction(control::ResumeNode{node.name}, id, m_clock->stamp()));
        if (wasDefragmented(node, process, m_clock->realNow()))
            events.push_back(observedAction(control::Defragment{node.name}, id, process.storeReplacedStampNs));
    }
    return events;
}

}  // namespace raftarium::exercise
