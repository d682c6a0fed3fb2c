// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file plays a schedule on a temporary cluster.
#include "cluster/control/temporary_cluster.h"
#include "cluster/laboratory/player.h"

namespace raftarium::laboratory {

control::CreateOptions clusterFor(const schedule::Schedule& schedule) {
    const schedule::RuleInfo& rule = schedule::ruleInfo(schedule.without);
    control::CreateOptions options;
    options.name =
        schedule.without == schedule::MissingRule::none ? std::string("schedule") : std::string("without-") + rule.name;
    options.nodes = schedule.members;
    options.pace = control::PacePreset::etcd;
    options.preVote = schedule.preVote;
    options.checkQuorum = schedule.checkQuorum;
    if (!rule.isSwitch) options.missingRule = rule.name;
    return options;
}

base::Result<PlayResult> playOnce(const schedule::Schedule& schedule, const PlayOptions& options,
                                  const std::string& nodeProgram,
                                  const std::function<bool(const StepReport&)>& onStep) {
    auto cluster = control::TemporaryCluster::create(clusterFor(schedule), nodeProgram);
    if (!cluster) return cluster.error();
    auto player = Player::create((*cluster)->name(), schedule, options);
    if (!player) return player.error();
    base::Status played = (*player)->begin();
    PlayResult result;
    while (played && !(*player)->atEnd()) {
        const auto report = (*player)->next();
        if (!report)
            played = report.error();
        else if (onStep && !onStep(*report))
            played = base::Error{base::Errc::aborted, "playback was stopped"};
    }
    result.steps = (*player)->reports();
    if (!result.steps.empty()) result.broken = result.steps.back().broken;
    (*cluster)->stop();  // this also aborts the pending client requests
    if (!played) return played.error();
    return result;
}

}  // namespace raftarium::laboratory
