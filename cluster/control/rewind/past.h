// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Past describes which moments a rewindable cluster can go back to, and which branches it has. README.md explains how
// rewinding works. All times are cluster time.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/base/result.h"
#include "cluster/common/base/text.h"

#include <optional>
#include <string>
#include <vector>

namespace raftarium::control {

// A Cutoff is the last moment that can be repeated. The cluster has run on its ordinary clock since then.
struct Cutoff {
    // Saved runs contain these numbers. 3 and 4 must not be reused: see cutoff_migration.h.
    enum class Reason : std::uint8_t {
        notRewindable = 1,
        membershipChange,
        frozenNode = 5,
        load,
        replacedData,
        stuckNode,
        externalStop,
        tooLarge,
        fullDisk,
    };
    base::Nanoseconds atNs = 0;
    Reason reason = Reason::notRewindable;
    friend bool operator==(const Cutoff&, const Cutoff&) = default;
};

// A Branch is a run that was set aside by a rewind, with its disks and its recording.
struct Branch {
    int number = 0;
    std::string name;  // the command of its first action after the fork, such as "timeout n3"; may be empty
    base::Nanoseconds originNs = 0, forkNs = 0, endNs = 0;
    std::uint64_t seed = 0;  // the same for all runs of one session
    std::string directory;
    // These say what the branch, and what the current run, did first that the other did not.
    base::Text difference{}, currentRunDifference{};
    std::string customTitle{};  // if the user has renamed the branch
    friend bool operator==(const Branch&, const Branch&) = default;
};

struct Past {
    // This says why the run began from the disks of a branch or a situation, instead of repeating it.
    enum class Restart : std::uint8_t { none, notRepeatable, mismatch };

    bool rewindable = false;
    std::uint64_t seed = 0;
    base::Nanoseconds originNs = 0;  // where "cluster clock" prints 0
    base::Nanoseconds beginNs = 0;   // the earliest moment that can be continued
    std::optional<Cutoff> cutoff;
    Restart restart = Restart::none;
    bool resumed = false;   // the supervisor began with a saved situation, and has started its nodes itself
    int keptBranch = 0;     // the branch that the latest rewind created, if any
    std::string recording;  // of the current run
    std::vector<Branch> branches;
    std::string customTitle{};  // of the current run, if it continues a renamed branch
    friend bool operator==(const Past&, const Past&) = default;
};

struct RewindRequest {
    base::Nanoseconds toNs = 0;
    int branch = 0;  // if it is not 0, the cluster goes to the end of this branch instead
    // If this is false and the rewind would undo a write that no client on the stage made, it fails with
    // Errc::needsConfirmation.
    bool mayUndoOthersWrites = true;
    // If this is true, the cluster stays at the present, and its nodes restart so that it is rewindable again.
    bool restart = false;
};

std::string recordingOf(const std::string& runDirectory);
std::string secondsText(base::Nanoseconds sinceOriginNs);  // "12.345678"

// These return the user's title for a run, or else its difference from the other run.
base::Text titleOf(const Branch& branch);
base::Text currentRunTitle(const Past& past, const Branch& comparedWith);

base::Text cutoffText(Cutoff::Reason reason);  // completes "..., because"
base::Text restartText(Past::Restart restart);
base::Error notRewindable();
// Returns why the cluster cannot continue from this moment, if it cannot.
std::optional<base::Error> whyNotContinueFrom(const Past& past, base::Nanoseconds atNs);

}  // namespace raftarium::control
