// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Passwords as etcd keeps them: bcrypt's text, "$2a$10$...". Both functions take long on purpose, some 60 ms at cost
// 10: they are not for a thread that serves calls.
#pragma once

#include "cluster/common/base/result.h"

#include <string>

namespace raftarium::auth {

inline constexpr int kBcryptCostMin = 4;
inline constexpr int kBcryptCostMax = 31;
inline constexpr int kBcryptCostDefault = 10;

// Errc::invalidArgument: bcrypt looks at 72 bytes only, and at none behind a zero byte.
base::Result<std::string> hashPassword(const std::string& password, int cost);
bool passwordMatches(const std::string& password, const std::string& hash);

}  // namespace raftarium::auth
