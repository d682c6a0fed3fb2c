// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/credentials.h"

namespace raftarium::client {

// Checks that the credential files are usable. The error names the file that is not.
base::Status checkFiles(const Credentials& credentials);

}  // namespace raftarium::client
