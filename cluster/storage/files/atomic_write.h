// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions write a file that the user named, so that an interruption never leaves part of it under that name.
#pragma once

#include "cluster/base/result.h"

#include <functional>
#include <string>
#include <string_view>

namespace raftarium::storage {

// Lets `write` create PATH.part, and renames that to `path` if it succeeds. A device or a pipe is written directly.
base::Status writeAtomically(const std::string& path, const std::function<base::Status(const std::string&)>& write);
base::Status writeTextAtomically(const std::string& path, std::string_view text);

}  // namespace raftarium::storage
