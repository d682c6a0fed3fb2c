// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The member that is tested, and another one.
#pragma once

#include <cstdint>

namespace raftarium::node {
inline constexpr std::uint64_t kSelf = 1, kPeer = 2;
}
