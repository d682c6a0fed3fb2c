// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file chooses the moment that a rewindable cluster moves to: an earlier one, the end of a branch, or the present.
// rewinder_replace.cpp takes the cluster there.
#include "cluster/control/rewind/rewinder.h"
#include "cluster/control/rewind/run_files.h"

#include <algorithm>

namespace raftarium::control {

namespace {

base::Error wouldUndoOthersWrites() {
    return base::sayError(base::Errc::needsConfirmation,
                          {RAFTARIUM_TEXT("Control", "going back would undo the writes of another program"), {}});
}

}  // namespace

base::Status Rewinder::rewind(const RewindRequest& request) {
    const Exclusive exclusive(*this);
    if (!m_recorder) return notRewindable();  // the cluster has been stopped
    if (request.restart) return restartFromPresentDisks();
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

// This is like going to the end of a branch that has a cutoff, except that the branch is the current run.
base::Status Rewinder::restartFromPresentDisks() {
    if (!m_driver.run().cutoff) return {};
    if (auto fits = checkFirstDisksSize(m_parts.table.spec()); !fits) return fits;
    const clock::ClockState before = m_clock.state();
    m_parts.clock.owner().set(false, before.speed);  // the new stretch begins after everything that has happened
    const Run current = runUpToNow();
    const std::string parked = parkedDirectory(m_directory);
    m_keptBranch = 0;
    base::Status status =
        replaceRun({parked, current, wholeRecordingOf(parked, current), true, current.endNs}, current, std::nullopt);
    m_parts.clock.owner().set(before.running, before.speed);
    announceChange();
    return status;
}

}  // namespace raftarium::control
