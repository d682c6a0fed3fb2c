// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Tools that modify a member's files take this lock first, which ensures that the member is not running.
#pragma once

#include "cluster/common/base/file_system.h"
#include "cluster/common/base/result.h"

#include <memory>
#include <string>

namespace raftarium::node {

// Locks the newest segment in a WAL directory, as a running member does, until the returned file is closed.
base::Result<std::unique_ptr<base::File>> lockLog(base::FileSystem& fs, const std::string& directory);

}  // namespace raftarium::node
