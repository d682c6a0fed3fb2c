// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file has the session of a rewindable cluster. rewinder_travel.cpp moves the cluster to other moments.
#include "cluster/control/rewind/rewinder.h"

#include "cluster/common/base/audit.h"
#include "cluster/control/rewind/custom_title.h"
#include "cluster/control/rewind/run_files.h"
#include "cluster/control/spec/paths.h"

#include <csignal>
#include <filesystem>

namespace raftarium::control {

std::vector<Action> restartActionsOf(const NodeTable& table, Settings& settings) {
    std::vector<Action> actions = settings.faultActions();
    for (const NodeEntry& node : table.nodes())
        if (!node.removed && node.state != observe::ProcessState::stopped)
            actions.emplace_back(StartNode{node.spec.name});
    return actions;
}

Rewinder::Rewinder(Parts parts)
    : m_parts(std::move(parts)),
      m_clock(*m_parts.table.clock()),
      m_directory(m_parts.table.spec().directory),
      m_driver({m_parts.table, m_parts.clock, m_parts.settings, m_parts.access, m_parts.perform, m_parts.reportFailure,
                [this] {
                    followNodes();
                    announceChange();
                },
                [this] { followNodes(); }}) {}

// Observers look at the clock and the past again after this event.
void Rewinder::announceChange() const {
    m_parts.publish({m_clock.stamp(), 0, 0, observe::ClockChanged{m_clock.wallNow(), m_clock.state().rate(), false}});
}

base::Status Rewinder::begin() {
    m_restart = Past::Restart::none;
    m_keptBranch = 0;
    for (const Branch& branch : listBranches(m_directory)) m_nextBranch = std::max(m_nextBranch, branch.number + 1);
    std::error_code error;
    m_resumed = std::filesystem::exists(resumeMarkerOf(m_directory), error);
    if (m_resumed) return resumeSituation();

    const ClusterSpec spec = m_parts.table.spec();
    const base::Nanoseconds nowNs = clock::instantAtOrAfter(m_clock.latest());
    Run run{static_cast<std::uint64_t>(m_clock.wallNow()), nowNs, nowNs, nowNs};
    // The cluster is still worth running if its disks cannot be copied.
    if (!checkFirstDisksSize(spec) || !createSession(spec)) {
        run.cutoff = {nowNs - clock::kInstantNs, Cutoff::Reason::tooLarge};
        base::Status emptied = removeTree(sessionDirectory(m_directory));
        if (emptied) emptied = makeDirectory(sessionDirectory(m_directory));
        if (!emptied) return emptied;
    }
    m_driver.begin(std::move(run));
    // Faults outlast a stop of all nodes, but a replay begins without any.
    for (const Action& action : m_parts.settings.faultActions()) (void)m_driver.perform(action);
    m_parts.clock.owner().set(true, 1);
    announceChange();
    return startRecording({});
}

void Rewinder::end() {
    const ClockDriver::Hold hold(m_parts.clock);
    m_driver.cutOff(Cutoff::Reason::externalStop);
    m_driver.cancelChanges();
    if (!m_recorder) return;
    stopRecording();
    (void)removeTree(sessionDirectory(m_directory));  // the next session begins with the disks as they are then
}

// --- Actions -------------------------------------------------------------------------------------------------------

std::shared_future<RunDriver::Outcome> Rewinder::runAction(const Action& action, const std::function<void()>& apply) {
    const Replay replay = replayOf(action);
    // Requests may wait for time to pass, so they must hold nothing.
    if (replay == Replay::requests || replay == Replay::nothing) {
        apply();
        return {};
    }
    const std::shared_lock shared(m_actionsMutex);
    std::optional<ClockDriver::Hold> hold(std::in_place, m_parts.clock);
    m_driver.moveToNewInstant();
    // Stopping a node on the ordinary clock takes time, during which the user may want to pause.
    const bool needsHold = replay == Replay::memberChange || replay == Replay::readsDisks ||
                           (replay == Replay::input && m_driver.isActive());
    if (!needsHold) hold.reset();
    apply();
    if (!hold) hold.emplace(m_parts.clock);
    followNodes();
    return m_driver.takeUnfinishedChange();
}

RunDriver::Outcome Rewinder::perform(const Action& action) {
    if (const Replay replay = replayOf(action); replay == Replay::replacesData || replay == Replay::stopsCluster) {
        const ClockDriver::Hold hold(m_parts.clock);
        m_driver.cutOff(replay == Replay::replacesData ? Cutoff::Reason::replacedData : Cutoff::Reason::externalStop);
        m_driver.cancelChanges();
    }
    // A frozen node could not send its last events to the recording anymore.
    if (std::holds_alternative<PauseNode>(action) && m_driver.isActive()) flushRecording();
    return m_driver.perform(action);
}

base::Nanoseconds Rewinder::stampClientEvent(bool isRequest) {
    const std::uint32_t rewinds = m_clock.rewinds();
    const ClockDriver::Hold hold(m_parts.clock);
    if (m_clock.rewinds() != rewinds) return m_clock.stamp();  // the client belongs to a branch now
    m_driver.moveToNewInstant();
    if (isRequest) m_driver.expectRequest();
    return m_clock.stamp();
}

// --- The past ------------------------------------------------------------------------------------------------------

Past Rewinder::pastNow() const {
    const Run& run = m_driver.run();
    return {true,
            run.seed,
            run.originNs,
            run.beginNs,
            run.cutoff,
            m_restart,
            m_resumed,
            m_keptBranch,
            recordingOf(sessionDirectory(m_directory)),
            listBranches(m_directory),
            readCustomTitle(sessionDirectory(m_directory))};
}

Past Rewinder::past() {
    Past now;
    std::shared_ptr<const MilestoneLog> milestones;
    {
        const ClockDriver::Hold hold(m_parts.clock);
        if (m_recorder) {
            m_recorder->flush({});
            milestones = m_recorder->milestones();
        }
        now = pastNow();
    }
    m_titles.describe(now, milestones.get());  // this may read recordings, for which the clock must not wait
    return now;
}

Run Rewinder::runUpToNow() {
    Run run = m_driver.run();
    RAFTARIUM_AUDIT(auditRunOrder(run));
    if (run.cutoff) run.endNs = clock::instantAtOrAfter(m_clock.latest());
    run.restartActions = restartActionsOf(m_parts.table, m_parts.settings);
    return run;
}

base::Status Rewinder::withRun(const std::function<base::Status(const Run&)>& save) {
    const Exclusive exclusive(*this);
    flushRecording();
    const Run run = runUpToNow();
    return m_driver.isActive() ? save(run)
                               : m_parts.clock.whilePaused([&](const ClockDriver::Advance&) { return save(run); });
}

base::Status Rewinder::deleteBranch(int number) {
    const std::unique_lock alone(m_actionsMutex);
    base::Status removed = removeBranch(m_directory, number);
    announceChange();
    return removed;
}

base::Status Rewinder::renameBranch(int number, const std::string& title) {
    const ClockDriver::Hold hold(m_parts.clock);  // a rewind moves the branches
    base::Status renamed = setBranchTitle(m_directory, number, title);
    announceChange();
    return renamed;
}

// --- The recording -------------------------------------------------------------------------------------------------

void Rewinder::record(const observe::Event& event) {
    const auto* const process = std::get_if<observe::ProcessChanged>(&event.kind);
    if (process != nullptr && process->signal == SIGKILL) m_driver.noteKillAt(event.atNs);
    const std::lock_guard lock(m_recorderMutex);
    if (m_recorder) m_recorder->add(event);
}

base::Status Rewinder::startRecording(const SharedPast& past) {
    const ClusterSpec spec = m_parts.table.spec();
    auto recorder =
        RunRecorder::create(recordingOf(sessionDirectory(m_directory)), spec.name, m_parts.table.clock(), past);
    if (!recorder) return recorder.error();
    // The nodes' names come from their process events.
    for (const NodeSpec& node : past.recording.empty() ? spec.nodes : std::vector<NodeSpec>())
        (*recorder)->add({m_clock.stamp(), node.id, 0,
                          observe::ProcessChanged{observe::ProcessState::stopped, node.name, 0, 0, {}}});
    {
        const std::lock_guard lock(m_recorderMutex);
        m_recorder = std::move(*recorder);
    }
    followNodes();
    return {};
}

// A second subscription would slow down a cluster under load, so the recording ends there.
void Rewinder::followNodes() {
    const std::optional<Cutoff>& cutoff = m_driver.run().cutoff;
    const bool isLoaded = cutoff && cutoff->reason == Cutoff::Reason::load;
    if (!m_recorder) return;
    const ClusterSpec spec = m_parts.table.spec();
    m_recorder->follow(isLoaded ? std::vector<NodeSpec>() : spec.nodes);
    if (!isLoaded) return;
    // Otherwise the nodes' last recorded state would pass for their state at the end of the run.
    for (const NodeSpec& node : spec.nodes)
        m_recorder->add({m_clock.stamp(), node.id, 0, observe::StreamEnded{"not recorded under load"}});
}

bool Rewinder::flushRecording() {
    EventMarker marker;
    for (const NodeEntry& node : m_parts.table.nodes()) {
        if (!m_driver.isActive() || !node.servesControl()) continue;
        if (const auto state = m_parts.access.control("unix:" + node.spec.adminSocket)->state())
            marker.nodes[node.spec.id] = {node.pid, true, state->lastEvent};
    }
    return m_recorder && m_recorder->flush(marker);
}

base::Result<std::string> Rewinder::completeRecording() {
    const ClockDriver::Hold hold(m_parts.clock);
    if (!m_recorder || !m_driver.isActive()) return notRewindable();
    constexpr int kMaxFlushes = 15;  // each waits for up to 2 s
    for (int flushes = 0; flushes < kMaxFlushes; ++flushes)
        if (flushRecording()) return recordingOf(sessionDirectory(m_directory));
    return base::sayError(base::Errc::timeout,
                          {RAFTARIUM_TEXT("Control", "a node has not reported its latest events"), {}});
}

void Rewinder::stopRecording() {
    std::unique_ptr<RunRecorder> stopped;  // its threads end after the lock is released
    const std::lock_guard lock(m_recorderMutex);
    stopped.swap(m_recorder);
}

}  // namespace raftarium::control
