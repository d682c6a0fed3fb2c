// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function reads the files and settings that a caption points at.
#pragma once

#include "cluster/control/cluster_status.h"
#include "cluster/observe/target.h"

namespace raftarium::lesson {

// Blocks. Returns nothing if the target cannot be read. `rootPassword` is used if authentication is enabled.
observe::TargetFacts readTargetFacts(const observe::Target& target, const control::ClusterStatus& cluster,
                                     const std::string& rootPassword);

}  // namespace raftarium::lesson
