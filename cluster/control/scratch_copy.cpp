// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/scratch_copy.h"

#include "cluster/control/action/timer_actions.h"
#include "cluster/control/spec/copy_cluster.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/supervisor/local_cluster.h"
#include "cluster/control/temporary_cluster.h"

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <fcntl.h>
#include <filesystem>
#include <sys/file.h>
#include <thread>

namespace raftarium::control {
namespace {

// Returns the locked marker, or nothing if the directory has none or its owner is alive.
Fd lockScratchMarker(const std::string& directory, int flags) {
    Fd file(::open((directory + "/scratch-copy").c_str(), O_RDWR | O_CLOEXEC | flags, 0600));
    return file && ::flock(file.get(), LOCK_EX | LOCK_NB) == 0 ? std::move(file) : Fd();
}

void awaitServingNodes(Cluster& cluster) {
    using namespace std::chrono_literals;
    const auto isStarting = [](const NodeStatus& node) { return node.process == observe::ProcessState::starting; };
    const auto deadline = std::chrono::steady_clock::now() + 5s;
    while (std::ranges::any_of(cluster.status().nodes, isStarting) && std::chrono::steady_clock::now() < deadline)
        std::this_thread::sleep_for(10ms);
}

}  // namespace

base::Result<std::unique_ptr<ScratchCopy>> ScratchCopy::create(Cluster& original, const Options& options) {
    auto* const supervisor = dynamic_cast<LocalCluster*>(&original);
    if (supervisor == nullptr) return base::Error{base::Errc::internal, "another program supervises the cluster"};
    std::unique_ptr<ScratchCopy> out(new ScratchCopy);
    const auto mark = [&out](const ClusterSpec& copy) {
        out->m_marker = lockScratchMarker(copy.directory, O_CREAT);
        return out->m_marker ? base::Status() : ioError("cannot create a file in " + copy.directory, errno);
    };
    const base::Status copied = supervisor->whileIdle([&](const ClusterStatus& status, std::vector<Action> actions) {
        ClusterSpec spec = status.spec;
        if (options.paceAfterSchedule) spec.timing = paceOf(spec.pace = *options.paceAfterSchedule);
        if (const auto copy = copyAnyCluster(spec, options.name, mark); !copy) return base::Status(copy.error());
        out->m_name = options.name;
        // With held timers, the restarted nodes would never elect a leader.
        std::erase_if(actions, [&options](const Action& action) {
            const auto* hold = std::get_if<HoldLink>(&action);
            return hold != nullptr && (targetsTimers(hold->to) || options.paceAfterSchedule);
        });
        out->m_startActions = std::move(actions);
        for (const NodeStatus& node : status.nodes)
            if (node.process == observe::ProcessState::paused)
                out->m_laterActions.emplace_back(PauseNode{node.spec.name});
        for (const NodeStatus& node : status.nodes)
            if (node.process == observe::ProcessState::running && node.spec.name == options.leader)
                out->m_laterActions.emplace_back(Campaign{options.leader});
        return base::Status();
    });
    if (!copied) return copied.error();
    return base::Result<std::unique_ptr<ScratchCopy>>(std::move(out));
}

ScratchCopy::~ScratchCopy() {
    if (m_name.empty()) return;
    if (const auto running = joinCluster(m_name)) {
        killNodes(**running);
        (void)(*running)->apply(StopAll{});
    }
    (void)destroyCluster(m_name);  // if this fails, deleteAbandoned() tries again
}

base::Status ScratchCopy::start(Cluster& copy) const {
    base::Status first;
    const auto applyAll = [&](const std::vector<Action>& actions) {
        for (const Action& action : actions)
            if (const auto applied = copy.apply(action); !applied && first) first = applied.error();
    };
    applyAll(m_startActions);
    awaitServingNodes(copy);
    applyAll(m_laterActions);
    return first;
}

void ScratchCopy::deleteAbandoned() {
    std::error_code error;
    std::vector<std::filesystem::path> directories;
    for (std::filesystem::directory_iterator it(clustersDirectory(), error), end; !error && it != end;
         it.increment(error))
        directories.push_back(it->path());
    for (const std::filesystem::path& directory : directories)
        if (const Fd marker = lockScratchMarker(directory, 0)) (void)destroyCluster(directory.filename());
}

}  // namespace raftarium::control
