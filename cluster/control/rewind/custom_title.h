// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A user's title for a run is a file in the run's directory, so it follows the run into a branch or a situation.
#pragma once

#include "cluster/common/base/result.h"

#include <string>

namespace raftarium::control {

inline std::string customTitleFileOf(const std::string& runDirectory) { return runDirectory + "/title"; }

// The file is untrusted. The result is empty unless it is a title that writeCustomTitle() accepts.
std::string readCustomTitle(const std::string& runDirectory);
// A title is one line of at most 80 characters. Spaces around it are removed, and an empty title deletes the file.
base::Status writeCustomTitle(const std::string& runDirectory, const std::string& title);

}  // namespace raftarium::control
