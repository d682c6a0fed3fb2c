// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The errors that the store answers with: those of etcd's API.
#pragma once

#include "cluster/common/base/api_error.h"

namespace raftarium::mvcc {

using base::ApiError;
using base::apiErrorOf;
using base::apiErrorText;
using base::makeError;

}  // namespace raftarium::mvcc
