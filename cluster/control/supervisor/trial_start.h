// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Does a member start on changed files? A real node is started on a copy of them, and ended as soon as it serves. The
// member itself and its cluster are left alone: the copy has ports of its own, and finds no other member
// (--peer-addresses).
#pragma once

#include "cluster/common/base/result.h"

#include <atomic>
#include <functional>
#include <string>

namespace raftarium::control {

struct TrialRequest {
    std::string log;  // the directory of the member's segments; the data directory around it is copied, if there is one
    std::string folder;  // an empty one; it gets the copy, which stays there
    // The member that may be writing there now: it is paused while its files are copied. Empty: nobody writes.
    std::string cluster, node;
    // Changes the copy; gets the directory of its segments.
    std::function<base::Status(const std::string& log)> change;
};

struct TrialOutcome {
    bool serves = false;    // it began to serve; else it ended by itself
    bool repaired = false;  // it cut off the torn end of its log first
    // Word for word: the reason why it ended, or what it warned of (empty: nothing). Paths are relative to the folder.
    std::string said;
};

// Blocks until the copy serves or has ended. An error: it could not be copied, changed or started; Errc::aborted:
// `canceled` became true.
base::Result<TrialOutcome> tryStart(const TrialRequest& request, const std::atomic<bool>& canceled);

}  // namespace raftarium::control
