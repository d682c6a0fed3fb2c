// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions examine the data directories of a stopped cluster and work out how to recover it. They never modify
// the directories or open a network connection.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/inspect/load_progress.h"
#include "cluster/inspect/postmortem/report.h"

#include <string>
#include <vector>

namespace raftarium::inspect {

// Each path is a data directory or a parent of some. Damage becomes a warning in the report; the call fails only if a
// path contains no data directory, or if it is canceled. Progress starts over for each file that is read.
// `backup` is an older snapshot file that the WALs may continue. The call also fails if that file cannot be read.
base::Result<PostMortemReport> examineCluster(const std::vector<std::string>& paths,
                                              const ProgressCallback& progress = {}, const std::string& backup = {});

// Writes the store that `option` would recover to a new snapshot file. A cluster restored from the file has new member
// IDs and peer URLs, so it cannot contact the original members (see control::createClusterFromSnapshot()).
base::Status writeRecoverySnapshot(const RecoveryOption& option, const std::string& path,
                                   const ProgressCallback& progress = {});

}  // namespace raftarium::inspect
