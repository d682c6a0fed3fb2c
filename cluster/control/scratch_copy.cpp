// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/scratch_copy.h"

#include "cluster/control/action/timer_actions.h"
#include "cluster/control/feed/live_feed.h"
#include "cluster/control/rewind/situation_file.h"
#include "cluster/control/spec/copy_cluster.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/temporary_marker.h"
#include "cluster/control/supervisor/local_cluster.h"
#include "cluster/control/temporary_cluster.h"

#include <algorithm>
#include <chrono>
#include <filesystem>

namespace raftarium::control {

base::Result<std::unique_ptr<ScratchCopy>> ScratchCopy::create(Cluster& original, const Options& options) {
    auto* const supervisor = dynamic_cast<LocalCluster*>(&original);
    if (supervisor == nullptr) return base::Error{base::Errc::internal, "another program supervises the cluster"};
    std::unique_ptr<ScratchCopy> out(new ScratchCopy);
    out->m_exact = original.clock()->isInLockstep();
    const base::Status copied =
        out->m_exact ? out->copyRun(*supervisor, options) : out->copyDisks(*supervisor, options);
    if (!copied) return copied.error();
    return base::Result<std::unique_ptr<ScratchCopy>>(std::move(out));
}

base::Status ScratchCopy::mark(const std::string& directory) {
    auto marker = markTemporary(directory);
    if (!marker) return marker.error();
    m_marker = std::move(*marker);
    return {};
}

base::Status ScratchCopy::copyRun(LocalCluster& original, const Options& options) {
    const std::string file = original.status().spec.directory + "/copy" + kSituationSuffix;
    base::Status status = original.saveMoment(file, options.stampNs);
    if (status) status = importSituation(file, options.name);
    std::error_code ignored;
    std::filesystem::remove(file, ignored);
    if (!status) return status;
    m_name = options.name;
    return mark(clusterDirectory(m_name));
}

// Only a running node reports its log. So the nodes that are down start too, and go down again before any timer runs.
base::Status ScratchCopy::copyDisks(LocalCluster& original, const Options& options) {
    return original.whileIdle([&](const ClusterStatus& status, std::vector<Action> actions) {
        ClusterSpec spec = status.spec;
        if (options.paceAfterSchedule) spec.timing = paceOf(spec.pace = *options.paceAfterSchedule);
        const auto copy =
            copyAnyCluster(spec, options.name, [this](const ClusterSpec& made) { return mark(made.directory); });
        if (!copy) return base::Status(copy.error());
        m_name = options.name;
        // With held timers, the restarted nodes would never elect a leader.
        std::erase_if(actions, [&options](const Action& action) {
            const auto* hold = std::get_if<HoldLink>(&action);
            return hold != nullptr && (targetsTimers(hold->to) || options.paceAfterSchedule);
        });
        m_startActions = std::move(actions);
        m_startActions.insert(m_startActions.begin(), holdTimers(true));
        bool leaderIsUp = false;
        for (const NodeStatus& node : status.nodes) {
            const std::string& name = node.spec.name;
            std::error_code error;
            leaderIsUp |= node.process == observe::ProcessState::running && name == options.leader;
            if (node.process == observe::ProcessState::paused) m_laterActions.emplace_back(PauseNode{name});
            if (node.process != observe::ProcessState::stopped ||
                !std::filesystem::exists(node.spec.dataDir + "/member/wal", error))
                continue;
            m_startActions.emplace_back(StartNode{name});
            m_laterActions.emplace_back(KillNode{name});
        }
        m_laterActions.emplace_back(holdTimers(false));
        if (leaderIsUp) m_laterActions.emplace_back(Campaign{options.leader});
        return base::Status();
    });
}

ScratchCopy::~ScratchCopy() {
    if (m_name.empty()) return;
    if (const auto running = joinCluster(m_name)) {
        killNodes(**running);
        (void)(*running)->apply(StopAll{});
    }
    (void)destroyCluster(m_name);  // if this fails, deleteAbandonedClusters() tries again
}

base::Status ScratchCopy::start(Cluster& copy, LiveFeed& feed) {
    base::Status first;
    const auto applyAll = [&](const std::vector<Action>& actions) {
        for (const Action& action : actions)
            if (const auto applied = copy.apply(action); !applied && first) first = applied.error();
    };
    applyAll(m_startActions);
    feed.awaitReports();
    applyAll(m_laterActions);
    return first;
}

}  // namespace raftarium::control
