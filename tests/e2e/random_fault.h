// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function draws one of the faults and repairs of free play.
#pragma once

#include "cluster/common/base/rng.h"
#include "cluster/control/action/action.h"

namespace raftarium::e2e {

inline control::Action randomFault(base::Rng& rng, const std::string& node, const std::string& other) {
    const std::vector<control::Action> faults{control::KillNode{node},
                                              control::PauseNode{node},
                                              control::ResumeNode{node},
                                              control::PowerOff{},
                                              control::StartAll{},
                                              control::StartAll{},
                                              control::StartAll{},
                                              control::Partition{{{node}}},
                                              control::Partition{{{node, other}}},
                                              control::CutLink{node, other, false},
                                              control::HoldLink{node, other},
                                              control::DropOnLink{node, "*", 0.3, true},
                                              control::DelayLink{node, other, 70},
                                              control::HealLink{node, "*"},
                                              control::HealAll{},
                                              control::HealAll{},
                                              control::HealAll{},
                                              control::SlowDisk{node, 60},
                                              control::HealDisk{node},
                                              control::FailDisk{node},
                                              control::TimeOut{node},
                                              control::TimeOut{node},
                                              control::Campaign{node},
                                              control::TrimLog{node},
                                              control::SetProtocol{rng.below(2) == 0, std::nullopt}};
    return faults[rng.below(faults.size())];
}

}  // namespace raftarium::e2e
