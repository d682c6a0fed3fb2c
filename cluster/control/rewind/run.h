// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Run is everything that is needed to repeat a session from its first disks: the seed, and each action and client
// request with its time. It also has the digests that a repetition must produce. The format is in run.proto.
#pragma once

#include "cluster/control/rewind/action_replay.h"
#include "cluster/control/rewind/past.h"

namespace raftarium::control {

// A run that exceeds one of these gets a cutoff, and a file that does is rejected.
inline constexpr base::Nanoseconds kMaxRunNs = 6 * 3600 * base::kSecond;
inline constexpr std::size_t kMaxRunBytes = 32 << 20;

struct RunInput {
    base::Nanoseconds atNs = 0;
    std::optional<Action> action{};
    base::Nanoseconds endNs = 0;  // an action that advances the clock ends here, even if it has not finished
    bool running = false;         // a held message is delivered at once only if the clock is paused
    std::uint64_t node = 0;       // without an action, this node got these requests
    std::string requests{};
    bool cancelsChanges = false;  // instead of an action or requests: the unfinished membership changes were canceled
};

struct RunDigest {
    base::Nanoseconds atNs = 0;
    std::uint64_t value = 0;
    friend bool operator==(const RunDigest&, const RunDigest&) = default;
};

struct Run {
    std::uint64_t seed = 0;
    base::Nanoseconds originNs = 0, beginNs = 0, endNs = 0;
    std::vector<RunInput> inputs{};
    std::vector<RunDigest> digests{};  // one for each change
    std::optional<Cutoff> cutoff{};
    std::vector<Action> restartActions{};  // these restore the faults and start the nodes that were up at the end

    Run upTo(base::Nanoseconds timeNs) const;  // the part that is repeated to reach this instant
};

// Inputs and digests are in the order of their times, which upTo() and a replay rely on.
base::Status auditRunOrder(const Run& run);

std::string encodeRun(const Run& run);
base::Result<Run> readRun(const std::string& path);  // the file is untrusted

}  // namespace raftarium::control
