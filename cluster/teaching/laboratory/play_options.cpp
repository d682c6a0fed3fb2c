// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/laboratory/play_options.h"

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

}  // namespace raftarium::laboratory
