// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A situation is one file with a cluster at one moment: its disks, the run that led there, the recording and the
// branches. README.md describes the format and its limits.
#pragma once

#include "cluster/control/rewind/run.h"
#include "cluster/control/rewind/situation_cluster.h"

namespace raftarium::control {

inline constexpr const char* kSituationSuffix = ".situation";

// The nodes' files must not change meanwhile. `session` is the directory of the run, or empty if there is none.
base::Status writeSituation(const std::string& path, const ClusterSpec& spec, const Run& run,
                            const std::string& session);

// Creates the cluster `name`, which continues from the saved moment when it is first opened. The file is untrusted.
base::Status importSituation(const std::string& path, const std::string& name);

}  // namespace raftarium::control
