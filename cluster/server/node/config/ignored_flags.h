// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file validates the etcd flags that are accepted but have no effect here.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/node/config/flag.h"

#include <string>

namespace raftarium::node {

// Returns the text of a warning, which may be empty, or an error if etcd would also reject the value.
base::Result<std::string> checkIgnoredFlag(const WithoutEffect& flag, const std::string& value);

}  // namespace raftarium::node
