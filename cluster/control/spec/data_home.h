// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions make sure that the environment says where clusters are stored.
#pragma once

#include "cluster/common/base/result.h"

namespace raftarium::control {

// Fails with Errc::unavailable, and says what to set, if neither XDG_DATA_HOME nor HOME is usable.
base::Status checkDataHome();

// Creates clustersDirectory() if it is missing.
base::Status makeClustersDirectory();

}  // namespace raftarium::control
