// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions name the files of a rewindable cluster, which run_files.h describes.
#pragma once

#include "cluster/common/base/result.h"

#include <string>

namespace raftarium::control {

inline std::string sessionDirectory(const std::string& cluster) { return cluster + "/session"; }
inline std::string parkedDirectory(const std::string& cluster) { return cluster + "/parked"; }
inline std::string firstDisksOf(const std::string& runDirectory) { return runDirectory + "/start"; }
inline std::string lastDisksOf(const std::string& runDirectory) { return runDirectory + "/disks"; }
inline std::string runFileOf(const std::string& runDirectory) { return runDirectory + "/run"; }
inline std::string branchesDirectory(const std::string& cluster) { return cluster + "/branches"; }
inline std::string branchFileOf(const std::string& runDirectory) { return runDirectory + "/branch.json"; }
// This file exists while the session is a saved situation that has not been opened yet.
inline std::string resumeMarkerOf(const std::string& cluster) { return sessionDirectory(cluster) + "/resume"; }

base::Status removeTree(const std::string& path);

}  // namespace raftarium::control
