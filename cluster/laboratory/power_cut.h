// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions simulate a power failure, which loses everything that was written to a frozen disk.
#pragma once

#include "cluster/base/result.h"

#include <string>

namespace raftarium::laboratory {

// Saves a copy of the WAL next to the data. Call it when the disk freezes, while the member is idle.
base::Status saveDurableLog(const std::string& dataDirectory);
// Restores the saved WAL. The member must be down.
base::Status restoreDurableLog(const std::string& dataDirectory);

}  // namespace raftarium::laboratory
