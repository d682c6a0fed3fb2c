// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A local cluster serves only its owner and root, unless its supervisor has this environment variable.
#pragma once

#include <cstdlib>
#include <string_view>

namespace raftarium::base {

inline constexpr const char* kAllowOtherUsersVariable = "RAFTARIUM_ALLOW_OTHER_USERS";

inline bool allowsOtherUsers() {
    const char* const value = std::getenv(kAllowOtherUsersVariable);
    return value != nullptr && std::string_view(value) == "1";
}

}  // namespace raftarium::base
