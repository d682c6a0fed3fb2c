// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function does to a WAL what a power failure does: it discards the data that was written but not synced.

#pragma once

#include "cluster/common/base/result.h"
#include "cluster/observe/storage/disk_model.h"

#include <string>

namespace raftarium::control {

// The node must be down or frozen. If the WAL has grown past `written`, the node may also have synced more, so the WAL
// is left as it is and the result is false.
base::Result<bool> cutWal(const std::string& dataDirectory, observe::WalOffset synced, observe::WalOffset written);

}  // namespace raftarium::control
