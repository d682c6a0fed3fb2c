// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions recognize a request that failed because of who sent it. Repeating such a request does not help.
#pragma once

#include "cluster/common/base/api_error.h"

namespace raftarium::client {

inline bool isDenial(base::ApiError error) {
    using enum base::ApiError;
    return error == permissionDenied || error == userEmpty || error == userNotFound || error == authFailed;
}

inline bool isDenial(const base::Error& error) { return isDenial(base::apiErrorOf(error)); }

}  // namespace raftarium::client
