// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// createSituationCluster() turns the unpacked files of a situation into a cluster on this computer.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/spec/cluster_spec.h"

#include <string>

namespace raftarium::control {

inline constexpr std::size_t kMaxSituationBranches = 200;

std::optional<base::Error> whyNotSaveSituation(const ClusterSpec& spec);
base::Error damagedSituation();

// The files in `unpacked` are untrusted, and are used up. The cluster is created completely or not at all.
base::Status createSituationCluster(const std::string& unpacked, const std::string& name);

}  // namespace raftarium::control
