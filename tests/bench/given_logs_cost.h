// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include "cluster/common/base/result.h"

namespace raftarium::bench {

// Prints how long it takes from the text of Figure 7 until all seven nodes have reported their logs. For comparison, it
// also starts seven empty etcd nodes, if etcd is on the PATH.
base::Status measureGivenLogs(const std::string& nodeProgram);

}  // namespace raftarium::bench
