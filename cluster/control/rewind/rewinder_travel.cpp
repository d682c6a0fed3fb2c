// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file moves a rewindable cluster to another moment: an earlier one, the end of a branch, or a saved situation.
#include "cluster/base/audit.h"
#include "cluster/control/rewind/rewinder.h"
#include "cluster/control/rewind/run_files.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/os/atomic_write.h"

#include <algorithm>
#include <filesystem>

namespace raftarium::control {

namespace {

base::Nanoseconds lastStampOf(base::Nanoseconds instantNs) { return instantNs + clock::kInstantNs - 1; }

base::Error wouldUndoOthersWrites() {
    return base::sayError(base::Errc::needsConfirmation,
                          {RAFTARIUM_TEXT("Control", "going back would undo the writes of another program"), {}});
}

SharedPast wholeRecordingOf(const std::string& directory, const Run& run) {
    return {recordingOf(directory), lastStampOf(run.endNs), lastStampOf(run.endNs)};
}

}  // namespace

base::Status Rewinder::rewind(const RewindRequest& request) {
    const Exclusive exclusive(*this);
    if (!m_recorder) return notRewindable();  // the cluster has been stopped
    return request.branch != 0 ? switchToBranch(request.branch, request.mayUndoOthersWrites)
                               : rewindTo(request.toNs, request.mayUndoOthersWrites);
}

base::Status Rewinder::rewindTo(base::Nanoseconds stampNs, bool mayUndoOthersWrites) {
    const Run current = runUpToNow();
    if (auto reason = whyNotContinueFrom(pastNow(), stampNs)) return std::move(*reason);
    if (stampNs > std::max(lastStampOf(current.endNs), m_clock.latest()))
        return base::sayError(
            base::Errc::outOfRange,
            {RAFTARIUM_TEXT("Control", "cannot go back to {0} s, because the cluster time is only {1} s"),
             {secondsText(stampNs - current.originNs), secondsText(current.endNs - current.originNs)}});
    // The very beginning means the moment when the nodes have started.
    if (!current.inputs.empty()) stampNs = std::max(stampNs, current.inputs.front().atNs);
    const base::Nanoseconds instantNs = clock::instantAtOrBefore(stampNs);
    m_keptBranch = 0;
    if (instantNs >= current.endNs && !current.cutoff) return m_parts.clock.setRunning(false);
    // The writes after a cutoff are not known.
    if (!mayUndoOthersWrites && (current.cutoff || m_driver.lastOthersWriteNs() > instantNs))
        return wouldUndoOthersWrites();
    const std::string parked = parkedDirectory(m_directory);
    return replaceRun({parked, current.upTo(instantNs), {recordingOf(parked), lastStampOf(instantNs), stampNs}},
                      current, stampNs);
}

base::Status Rewinder::switchToBranch(int number, bool mayUndoOthersWrites) {
    const auto branch = findBranch(m_directory, number);
    if (!branch) return branch.error();
    auto run = readRun(runFileOf(branch->directory));
    if (!run) return run.error();
    const Run current = runUpToNow();
    const SharedPast past = wholeRecordingOf(branch->directory, *run);
    const base::Nanoseconds forkNs = branch->seed == current.seed ? branch->forkNs : current.beginNs;
    if (!mayUndoOthersWrites && (current.cutoff || m_driver.lastOthersWriteNs() > forkNs))
        return wouldUndoOthersWrites();
    if (auto replaced = replaceRun({branch->directory, std::move(*run), past, true}, current, forkNs); !replaced)
        return replaced;
    base::Status removed = removeBranch(m_directory, number);
    announceChange();
    return removed;
}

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
    if (!status) {
        killNodes();
        (void)returnToParkedRun(m_directory);
    }
    setRewinding(false);
    return status;
}

// The nodes need their ports for the replay, so the present ends before the target is known to work. The nodes are
// killed as inputs of the old run, which lets that run go on from its disks if the replay fails.
base::Status Rewinder::replaceRun(const Target& target, const Run& current, base::Nanoseconds forkStampNs) {
    const std::string session = sessionDirectory(m_directory);
    if (auto written = os::writeTextAtomically(runFileOf(session), encodeRun(current), {.durable = true}); !written)
        return written;
    const Past::Restart restartBefore = m_restart;
    const bool wasRunning = !m_clock.isPaused();
    flushRecording();
    stopRecording();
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
    const SharedPast shared{recordingOf(parkedDirectory(m_directory)),
                            lastStampOf(clock::instantAtOrBefore(forkStampNs)), forkStampNs};
    if (status) status = keepAsBranch(current, shared);
    if (status) {
        RAFTARIUM_AUDIT(auditOneCurrentRun(m_directory));
        flushRecording();  // so that the recorder is listening before anything else happens
        setRewinding(false);
        return {};
    }

    stopRecording();
    killNodes();
    base::Status returned = returnToParkedRun(m_directory);
    if (returned) {
        RAFTARIUM_AUDIT(auditOneCurrentRun(m_directory));
        if (const auto spec = readSpec(m_directory)) useSpec(*spec);
        m_restart = restartBefore;
        m_driver.begin(std::move(killed), lastOthersWriteNs);
        returned = startRecording(wholeRecordingOf(session, current));
        restartNodes(current.restartActions);
        m_parts.clock.owner().set(wasRunning, m_clock.state().speed);
    }
    setRewinding(false);
    if (!returned) return returned;
    return base::sayError(
        status.error().code,
        {RAFTARIUM_TEXT("Control", "{0}; nothing was lost, but the nodes have restarted from their present disks"),
         {textOf(status.error())}});
}

base::Status Rewinder::keepAsBranch(const Run& old, const SharedPast& shared) {
    const base::Nanoseconds forkNs = clock::instantAtOrBefore(shared.lastStampNs);
    // A run that has not moved on since the fork is only a part of the branch that was just repeated.
    m_keptBranch = 0;
    if (old.seed == m_driver.run().seed && old.endNs <= forkNs && m_restart == Past::Restart::none)
        return discardParkedRun(m_directory);
    const auto number = keepParkedRun(
        m_directory, {m_nextBranch, firstActionAfter(shared), old.originNs, forkNs, old.endNs, old.seed, {}});
    if (!number) return number.error();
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
    const Run& run = target.run;
    if (!run.cutoff) {
        base::Status status = useDisks(firstDisksOf(target.directory));
        if (status) {
            m_driver.begin({run.seed, run.originNs, run.beginNs, run.beginNs});
            status = m_driver.replay(run);
        }
        if (status) {
            if (target.mayRestart) m_restart = Past::Restart::none;
            m_parts.clock.owner().continueStampsAfter(target.past.lastStampNs);
            return startRecording(target.past);
        }
        const base::Errc code = status.error().code;
        if (!target.mayRestart || code == base::Errc::aborted || code == base::Errc::noSpace) return status;
        killNodes();
    }
    if (auto used = useDisks(lastDisksOf(target.directory)); !used) return used;
    m_restart = run.cutoff ? Past::Restart::notRepeatable : Past::Restart::mismatch;
    const base::Nanoseconds beginNs = run.endNs + clock::kInstantNs;
    m_driver.begin({run.seed, run.originNs, beginNs, beginNs});
    if (auto started = startRecording(target.past); !started) return started;
    restartNodes(run.restartActions);
    return {};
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
void Rewinder::restartNodes(const std::vector<Action>& actions) {
    for (const NodeSpec& node : m_parts.table.spec().nodes)
        if (std::ranges::count(actions, Action(StartNode{node.name})) > 0)
            record({m_clock.stamp(), node.id, 0,
                    observe::ProcessChanged{observe::ProcessState::stopped, node.name, 0, 0, {}}});
    m_driver.moveToNewInstant();
    for (const Action& action : actions) (void)m_driver.perform(action);
}

void Rewinder::killNodes() {
    (void)m_parts.processes.killAll([](std::size_t, bool) {});
}

void Rewinder::setRewinding(bool on) {
    if (m_clock.isRewinding() != on) ++m_clock.file()->rewinds;
    announceChange();
}

}  // namespace raftarium::control
