// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// renameAll() renames several files or directories as one step, so that a failure leaves no mix of old and new.
#pragma once

#include "cluster/common/base/result.h"

#include <functional>
#include <string>
#include <vector>

namespace raftarium::os {

struct Rename {
    std::string from, to;
};

// Renames in order, and then calls `commit`. If anything fails, the renames are undone, and the error names any that
// could not be. No target may exist when its turn comes.
base::Status renameAll(const std::vector<Rename>& renames, const std::function<base::Status()>& commit);

}  // namespace raftarium::os
