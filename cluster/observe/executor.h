// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An Executor runs a job once, on any thread and at any later time. The observer has no threads of its own, so its
// owner can lend it one this way.
#pragma once

#include <functional>

namespace raftarium::observe {

using Executor = std::function<void(std::function<void()> job)>;

}  // namespace raftarium::observe
