// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file replaces the current run of a rewindable cluster with another one, and returns to it if that fails.
#include "cluster/common/base/audit.h"
#include "cluster/common/os/atomic_write.h"
#include "cluster/control/rewind/custom_title.h"
#include "cluster/control/rewind/full_disk.h"
#include "cluster/control/rewind/rewinder.h"
#include "cluster/control/rewind/run_files.h"
#include "cluster/control/rewind/stored_disks.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/spec_file.h"

#include <algorithm>
#include <filesystem>

namespace raftarium::control {

namespace {

// Call this before the nodes are killed and their disks are deleted, because that frees space.
bool isOutOfSpace(const NodeTable& table) {
    const auto hasReportedIt = [](const NodeEntry& node) { return reportsFullDisk(node.message); };
    return std::ranges::any_of(table.nodes(), hasReportedIt) || isDiskFull(table.spec().directory);
}

base::Status blameFullDisk(const base::Status& status, const NodeTable& table) {
    if (status || status.error().code == base::Errc::aborted) return status;
    const bool isFull = status.error().code == base::Errc::noSpace || isOutOfSpace(table);
    return isFull ? base::Status(fullDiskError(table.spec().directory)) : status;
}

}  // namespace

base::Status Rewinder::resumeSituation() {
    const std::string parked = parkedDirectory(m_directory);
    auto run = readRun(runFileOf(sessionDirectory(m_directory)));
    if (!run) return run.error();
    const SharedPast past = wholeRecordingOf(parked, *run);
    setRewinding(true);
    base::Status status = parkRun(m_directory);
    if (status) status = enter({parked, std::move(*run), past, true});
    if (status) status = discardParkedRun(m_directory);
    if (status) RAFTARIUM_AUDIT(auditOneCurrentRun(m_directory));
    status = blameFullDisk(status, m_parts.table);
    if (!status) {
        stopRecording();  // or end() would delete the saved session
        killNodes();
        (void)returnToParkedRun(m_directory);
    }
    setRewinding(false);
    return status;
}

// The nodes need their ports for the replay, so the present ends before the target is known to work. The nodes are
// killed as inputs of the old run, which lets that run go on from its disks if the replay fails.
base::Status Rewinder::replaceRun(const Target& target, const Run& current,
                                  std::optional<base::Nanoseconds> forkStampNs) {
    const std::string session = sessionDirectory(m_directory);
    if (auto written = os::writeTextAtomically(runFileOf(session), encodeRun(current), {.durable = true}); !written)
        return blameFullDisk(written, m_parts.table);
    const Past::Restart restartBefore = m_restart;
    const bool wasRunning = !m_clock.isPaused();
    std::unique_ptr<RunRecorder> oldRecorder = suspendRecording();
    setRewinding(true);
    m_driver.cancelChanges();
    for (const NodeEntry& node : m_parts.table.nodes())
        if (m_driver.isActive() && node.pid != 0) (void)m_driver.perform(KillNode{node.spec.name});
    killNodes();
    Run killed = m_driver.run();
    killed.endNs = std::max(killed.endNs, clock::instantAtOrAfter(m_clock.latest()));
    const base::Nanoseconds lastOthersWriteNs = m_driver.lastOthersWriteNs();

    base::Status status = parkRun(m_directory);
    if (status) status = enter(target);
    if (status)
        status = forkStampNs ? keepAsBranch(current, *oldRecorder, *forkStampNs) : discardParkedRun(m_directory);
    if (status) {
        RAFTARIUM_AUDIT(auditOneCurrentRun(m_directory));
        flushRecording();  // so that the recorder is listening before anything else happens
        setRewinding(false);
        return {};
    }

    status = blameFullDisk(status, m_parts.table);
    stopRecording();
    killNodes();
    base::TextTemplate outcome =
        RAFTARIUM_TEXT("Control", "{0}; nothing was lost, but the nodes have restarted from their present disks");
    const base::Status returned = returnToParkedRun(m_directory);
    if (returned) {
        RAFTARIUM_AUDIT(auditOneCurrentRun(m_directory));
        if (const auto spec = readSpec(m_directory)) useSpec(*spec);
        m_restart = restartBefore;
        m_driver.begin(std::move(killed), lastOthersWriteNs);
        resumeRecording(std::move(oldRecorder));
        if (!restartNodes(current.restartActions))
            outcome =
                RAFTARIUM_TEXT("Control", "{0}; nothing was lost, but some nodes cannot start until there is space");
        m_parts.clock.owner().set(wasRunning, m_clock.state().speed);
    }
    setRewinding(false);
    if (!returned) return blameFullDisk(returned, m_parts.table);
    return base::sayError(status.error().code, {outcome, {textOf(status.error())}});
}

base::Status Rewinder::keepAsBranch(const Run& old, const RunRecorder& recorder, base::Nanoseconds forkStampNs) {
    const base::Nanoseconds forkNs = clock::instantAtOrBefore(forkStampNs);
    // A run that has not moved on since the fork is only a part of the branch that was just repeated.
    m_keptBranch = 0;
    if (old.seed == m_driver.run().seed && old.endNs <= forkNs && m_restart == Past::Restart::none &&
        readCustomTitle(parkedDirectory(m_directory)).empty())
        return discardParkedRun(m_directory);
    const std::string name = firstCommandAfter({{}, lastStampOf(forkNs), forkStampNs}, *recorder.milestones());
    const auto number = keepParkedRun(m_directory, {m_nextBranch, name, old.originNs, forkNs, old.endNs, old.seed, {}});
    if (!number) return number.error();
    m_titles.addBranch(*number, recorder.milestones());
    m_keptBranch = *number;
    m_nextBranch = *number + 1;
    // The other branches now leave the current run here at the latest.
    for (Branch& branch : listBranches(m_directory)) {
        if (branch.seed != old.seed || branch.seed != m_driver.run().seed || branch.forkNs <= forkNs) continue;
        branch.forkNs = forkNs;
        (void)updateBranch(branch);
    }
    return {};
}

base::Status Rewinder::enter(const Target& target) {
    base::Status status;
    if (!target.run.cutoff) status = blameFullDisk(replayFromFirstDisks(target), m_parts.table);
    if (!target.mayRestart) return status;
    if (!status && (status.error().code == base::Errc::aborted || status.error().code == base::Errc::noSpace))
        return status;
    if (target.run.cutoff || !status) status = restartFromLastDisks(target);
    // The whole run goes on, so it keeps its title.
    return status ? writeCustomTitle(sessionDirectory(m_directory), readCustomTitle(target.directory)) : status;
}

base::Status Rewinder::replayFromFirstDisks(const Target& target) {
    const Run& run = target.run;
    if (auto used = withFirstDisks(target.directory, [this](const std::string& disks) { return useDisks(disks); });
        !used)
        return used;
    m_driver.begin({run.seed, run.originNs, run.beginNs, run.beginNs});
    if (auto repeated = m_driver.replay(run); !repeated) return repeated;
    if (target.mayRestart) m_restart = Past::Restart::none;
    m_parts.clock.owner().continueStampsAfter(target.past.lastStampNs);
    return startRecording(target.past);
}

base::Status Rewinder::restartFromLastDisks(const Target& target) {
    const Run& run = target.run;
    killNodes();
    if (auto used = useDisks(lastDisksOf(target.directory)); !used) return used;
    m_restart = run.cutoff ? Past::Restart::notRepeatable : Past::Restart::mismatch;
    const base::Nanoseconds beginNs = run.endNs + clock::kInstantNs;
    m_driver.begin({run.seed, run.originNs, beginNs, beginNs}, target.lastOthersWriteNs);
    if (auto started = startRecording(target.past); !started) return started;
    return restartNodes(run.restartActions);
}

base::Status Rewinder::useDisks(const std::string& from) {
    const auto spec = installDisks(m_parts.table.spec(), from);
    if (!spec) return spec.error();
    useSpec(*spec);
    return createSession(*spec);
}

void Rewinder::useSpec(const ClusterSpec& spec) {
    const std::string sockets = std::filesystem::path(m_clock.path()).parent_path();
    m_parts.table.reset(spec);
    m_parts.table.setSockets(sockets);
    m_parts.settings.reset();
}

// The recording ends with these nodes up, so it has to say that they went down.
base::Status Rewinder::restartNodes(const std::vector<Action>& actions) {
    const auto isRestarted = [&actions](const NodeSpec& node) {
        return std::ranges::count(actions, Action(StartNode{node.name})) > 0;
    };
    for (const NodeSpec& node : m_parts.table.spec().nodes)
        if (isRestarted(node))
            record({m_clock.stamp(), node.id, 0,
                    observe::ProcessChanged{observe::ProcessState::stopped, node.name, 0, 0, {}}});
    m_driver.moveToNewInstant();
    for (const Action& action : actions) (void)m_driver.perform(action);
    const bool hasOneFailed = std::ranges::any_of(m_parts.table.nodes(), [&isRestarted](const NodeEntry& entry) {
        return !entry.removed && entry.state == observe::ProcessState::stopped && isRestarted(entry.spec);
    });
    return hasOneFailed && isOutOfSpace(m_parts.table) ? base::Status(fullDiskError(m_directory)) : base::Status();
}

// The recorder keeps its file open while the run is parked, so it can go on afterward without needing any space.
std::unique_ptr<RunRecorder> Rewinder::suspendRecording() {
    flushRecording();
    std::unique_ptr<RunRecorder> recorder;
    {
        const std::lock_guard lock(m_recorderMutex);
        recorder.swap(m_recorder);
    }
    recorder->follow({});
    recorder->flush({});
    return recorder;
}

void Rewinder::resumeRecording(std::unique_ptr<RunRecorder> recorder) {
    {
        const std::lock_guard lock(m_recorderMutex);
        m_recorder = std::move(recorder);
    }
    followNodes();
}

void Rewinder::killNodes() {
    (void)m_parts.processes.killAll([](std::size_t, bool) {});
}

void Rewinder::setRewinding(bool on) {
    if (m_clock.isRewinding() != on) ++m_clock.file()->rewinds;
    announceChange();
}

}  // namespace raftarium::control
