// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/local_cluster.h"

#include "cluster/control/capabilities.h"
#include "cluster/control/rewind/run_files.h"
#include "cluster/control/rewind/situation_file.h"
#include "cluster/control/socket/supervisor_protocol.h"
#include "cluster/control/socket/supervisor_socket.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/store/servers.h"
#include "cluster/control/supervisor/foreign_nodes.h"
#include "cluster/control/supervisor/node_command.h"
#include "cluster/observe/action_names.h"

#include <cerrno>
#include <utility>

namespace raftarium::control {

base::Result<std::unique_ptr<Cluster>> LocalCluster::supervise(ClusterSpec spec, ClusterLock lock,
                                                               std::string nodeProgram, NodeAccess access,
                                                               bool rewindable) {
    std::optional<clock::ClockOwner> owner;
    if (supportsClock(spec)) {
        const auto sockets = socketDirectory(spec.directory);
        if (!sockets) return sockets.error();
        auto created = clock::ClockOwner::create(*sockets + "/clock");
        if (!created) return created.error();
        owner = std::move(*created);
    }
    std::unique_ptr<LocalCluster> cluster(
        new LocalCluster(std::move(spec), std::move(nodeProgram), std::move(access), std::move(owner)));
    if (LocalCluster& own = *cluster; rewindable)
        own.m_rewinder = std::make_unique<Rewinder>(
            Rewinder::Parts{own.m_table, own.m_clock, own.m_processes, own.m_settings, own.m_access,
                            [&own](const Action& action) { return own.performInRun(action); },
                            [&own](const Action& action, const base::Error& error) {
                                own.reportTaken(own.takenEvent(action, observe::kBySupervisor), error.text);
                            },
                            [&own](observe::Event event) { own.publish(std::move(event)); }});
    if (auto begun = cluster->beginSupervision(std::move(lock)); !begun) return begun.error();
    cluster->m_foreign = watchForeign(cluster->m_table);
    return std::unique_ptr<Cluster>(std::move(cluster));
}

LocalCluster::LocalCluster(ClusterSpec spec, std::string nodeProgram, NodeAccess access,
                           std::optional<clock::ClockOwner> owner)
    : m_access(std::move(access)),
      m_table(
          std::move(spec), [this](observe::Event event) { report(std::move(event)); },
          owner ? owner->clock() : clock::ClusterClock::realTime()),
      m_clock(std::move(owner), m_table, [this](observe::Event event) { report(std::move(event)); }),
      m_processes(m_table, m_launcher, std::move(nodeProgram)),
      m_settings(m_table, m_access),
      m_calls(m_table, m_access),
      m_members(m_table, m_processes, m_access, [this] { (void)m_settings.sendToAll(); }) {
    m_processes.setTimersHeld([this](std::uint64_t node) { return m_settings.holdsTimers(node); });
}

LocalCluster::~LocalCluster() {
    m_foreign.reset();
    if (m_rewinder) m_rewinder->end();
    (void)stopNodes();
    endSupervision();
    m_table.end();
    // Requests that are being answered end before what they use goes, and so do the callbacks.
    std::vector<std::shared_ptr<SupervisorSocket>> retired;
    {
        const MutexLock guard(m_mutex);
        retired.swap(m_retired);
    }
    retired.clear();
    m_events.finish();
}

// An etcd leader that still has peers first transfers its leadership, and would wait in vain for one that is stopping
// too. So it is stopped last.
base::Status LocalCluster::stopNodes() {
    const ClusterStatus now = m_table.status();
    if (hasProxiedNode(now.spec)) {
        const std::vector<NodeSpec> leaderFirst = runningNodes(now, {}, m_access);
        if (!leaderFirst.empty()) (void)m_processes.stopAll(leaderFirst.front().name);
    }
    return m_processes.stopAll();
}

base::Status LocalCluster::beginSupervision(ClusterLock lock) {
    const MutexLock one(m_supervisionMutex);
    const ClusterSpec spec = m_table.spec();
    auto sockets = socketDirectory(spec.directory);
    if (!sockets) return sockets.error();
    const auto learnerUrl = spec.joined ? privateClientUrl(spec.directory) : std::string();
    if (!learnerUrl) return learnerUrl.error();
    m_table.setSockets(*sockets, *learnerUrl);
    m_clock.takeOver();
    // No other program may act on the cluster before its session has begun.
    const auto hold = m_rewinder ? m_rewinder->excludeOthers() : nullptr;
    const auto answerTo = [this](const std::string& request) {
        return answer(*this, request,
                      {[this](const Action& action, const std::string& by) { return applyBy(action, by); },
                       [this](const Action& action, const std::string& by, const std::optional<std::string>& error) {
                           reportTaken(takenEvent(action, by), error);
                       }});
    };
    auto socket = SupervisorSocket::listen(*sockets + "/supervisor", spec.name, answerTo);
    if (!socket) return socket.error();
    if (auto published = lock.publish(*sockets + "/supervisor"); !published) return published;
    {
        const MutexLock guard(m_mutex);
        m_lock = std::move(lock);
        m_socket = std::move(*socket);
    }
    return m_rewinder ? m_rewinder->begin() : base::Status();
}

base::Status LocalCluster::ensureSupervision() {
    {
        const MutexLock guard(m_mutex);
        if (m_lock) return {};
    }
    if (m_table.ending())
        return base::sayError(base::Errc::aborted, {RAFTARIUM_TEXT("Control", "the supervisor is shutting down"), {}});
    auto lock = ClusterLock::acquire(m_table.spec().directory);
    if (!lock) return lock.error();
    return beginSupervision(std::move(*lock));
}

void LocalCluster::endSupervision() {
    const MutexLock one(m_supervisionMutex);
    std::shared_ptr<SupervisorSocket> socket;
    {
        const MutexLock guard(m_mutex);
        if (!m_lock) return;
        socket = m_socket;
    }
    if (m_rewinder) m_rewinder->end();
    m_clock.release();
    socket->close();
    {
        const MutexLock guard(m_mutex);
        m_retired.push_back(std::move(m_socket));
        m_socket.reset();
        m_lock.reset();
    }
    m_events.postEnded();
}

ClusterStatus LocalCluster::status() {
    ClusterStatus out = statusWithoutDisk();
    out.diskBytes = diskUse(out.spec.directory);
    return out;
}

ClusterStatus LocalCluster::statusWithoutDisk() {
    ClusterStatus out = m_table.status();
    out.spec.writesAllowed = writesAllowed();
    out.faults = m_settings.faults();
    for (NodeStatus& node : out.nodes) node.disk = m_settings.diskOf(node.spec.name);
    const MutexLock guard(m_mutex);
    out.running = out.ownedHere = m_lock.has_value();
    return out;
}

EventMarker LocalCluster::markEvents() {
    EventMarker marker = m_marking.mark();
    m_events.flush();
    return marker;
}

std::string LocalCluster::logTail(const std::string& node, std::size_t bytes) {
    return m_table.find(node) ? readTail(logFile(m_table.spec().directory, node), bytes) : std::string();
}

base::Result<Past> LocalCluster::past() {
    if (m_rewinder) return m_rewinder->past();
    Past past;
    past.branches = listBranches(m_table.spec().directory);
    m_branchTitles.describe(past, nullptr);
    return past;
}

base::Status LocalCluster::rewind(const RewindRequest& request) {
    return m_rewinder ? m_rewinder->rewind(request) : notRewindable();
}

base::Status LocalCluster::deleteBranch(int number) {
    return m_rewinder ? m_rewinder->deleteBranch(number) : removeBranch(m_table.spec().directory, number);
}

base::Status LocalCluster::renameBranch(int number, const std::string& title) {
    return m_rewinder ? m_rewinder->renameBranch(number, title)
                      : setBranchTitle(m_table.spec().directory, number, title);
}

base::Status LocalCluster::saveSituation(const std::string& path) { return saveMoment(path, std::nullopt); }

base::Status LocalCluster::saveMoment(const std::string& path, std::optional<base::Nanoseconds> stampNs) {
    if (auto reason = whyNotSaveSituation(m_table.spec())) return std::move(*reason);
    const auto save = [&](const Run& run) {
        return m_members.whileStill([&](const ClusterSpec& spec) {
            const bool isEarlier = stampNs && !run.cutoff && *stampNs >= run.beginNs && *stampNs < run.endNs;
            return writeSituation(path, spec, isEarlier ? run.upTo(clock::instantAtOrBefore(*stampNs)) : run,
                                  m_rewinder ? sessionDirectory(spec.directory) : std::string());
        });
    };
    if (m_rewinder) return m_rewinder->withRun(save);
    const base::Nanoseconds originNs = clock::instantAtOrBefore(clock()->originNs());
    Run run{static_cast<std::uint64_t>(clock()->wallNow()), originNs, originNs,
            clock::instantAtOrAfter(clock()->latest())};
    run.cutoff = {originNs, Cutoff::Reason::notRewindable};
    run.restartActions = restartActionsOf(m_table, m_settings);
    // The nodes are frozen while their files are read, which must not look like a failure to them.
    return m_clock.whilePaused([&](const ClockDriver::Advance&) { return save(run); });
}

base::Status LocalCluster::whileIdle(
    const std::function<base::Status(const ClusterStatus&, std::vector<Action>)>& read) {
    return m_clock.whilePaused([&](const ClockDriver::Advance& advance) {
        if (base::Status idle = advance(0); !idle) return idle;
        return read(m_table.status(), restartActionsOf(m_table, m_settings));
    });
}

// What a replay reports is already in the recording and in the observers' histories.
void LocalCluster::report(observe::Event event) {
    if (m_rewinder) m_rewinder->record(event);
    if (!clock()->isRewinding()) publish(std::move(event));
}

void LocalCluster::publish(observe::Event event) {
    const MutexLock guard(m_mutex);
    if (m_socket) m_socket->broadcast(encodeEvent(event));
    m_events.post(std::move(event));
}

}  // namespace raftarium::control
