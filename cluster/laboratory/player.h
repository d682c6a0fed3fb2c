// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Player plays a schedule on the real processes of a cluster. All messages and timers are held, and the schedule
// releases them one step at a time. After each step the player waits until the members are idle, never for a fixed
// time, so the result does not depend on the speed of the machine.
//
// The cluster must have as many members as the schedule (see clusterFor()). Others may observe it during playback, but
// must not act on it.
#pragma once

#include "cluster/base/result.h"
#include "cluster/base/text.h"
#include "cluster/control/controller.h"
#include "cluster/laboratory/play_options.h"
#include "cluster/observe/checks/violation.h"
#include "cluster/observe/event.h"
#include "cluster/observe/rules/rule_book.h"
#include "cluster/schedule/schedule.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::laboratory {

// Returns the options for a cluster whose members lack the schedule's rule, with a name such as
// "without-one-vote-a-term".
control::CreateOptions clusterFor(const schedule::Schedule& schedule);

// The schedule's rule rejected something that a member was asked to do. A member without the rule did it anyway.
struct Objection {
    std::string member;
    observe::RuleDecision decision;
};

// The result of one step.
struct StepReport {
    std::size_t step = 0;                          // zero-based index in the schedule
    bool happened = true;                          // false if an earlier step made this one impossible
    base::Text said;                               // "n3 votes for n2 in term 2", or why the step was impossible
    std::vector<std::string> members;              // the members that acted
    std::optional<telemetry::MessageKey> message;  // the message that was delivered or lost
    // The step's events are in the range (fromNs, toNs] of CLOCK_MONOTONIC.
    observe::TimeNs fromNs = 0, toNs = 0;
    std::vector<schedule::MessageChoice> held;  // the messages held after the step
    std::optional<Objection> objection;
    observe::MaybeViolation broken;  // the safety violation so far, if any
    // Everything that the members did, without times or IDs, so that two playbacks can be compared.
    std::vector<std::string> acts;
};

class Player {
public:
    // `cluster` is the name of a supervised cluster, which may be in any state.
    static base::Result<std::unique_ptr<Player>> create(const std::string& cluster, schedule::Schedule schedule,
                                                        PlayOptions options = {});
    // Stop the members first, because the destructor waits for pending client requests.
    virtual ~Player() = default;

    // Wipes and restarts the members, and brings them into the schedule's initial state. Blocks.
    virtual base::Status begin() = 0;
    // Plays the next step and blocks until the members are idle. Must not be called after the last step.
    virtual base::Result<StepReport> next() = 0;
    // Appends a step, for building a schedule interactively.
    virtual void append(schedule::Step step) = 0;
    // Makes begin() and next() return Errc::aborted soon. Thread-safe.
    virtual void cancel() = 0;

    // The time of each member's latest event. An observer that has seen these events has caught up with the player.
    virtual const std::map<observe::NodeId, observe::TimeNs>& lastEventTimes() const = 0;
    virtual const schedule::Schedule& schedule() const = 0;
    virtual const std::vector<StepReport>& reports() const = 0;  // one for each step played since begin()
    bool atEnd() const { return reports().size() == schedule().steps.size(); }
};

// The first step at which playbacks without and with the rule differ, and what happened there with the rule.
struct Difference {
    std::size_t step = 0;
    base::Text why;
};
std::optional<Difference> firstDifference(const std::vector<StepReport>& without, const std::vector<StepReport>& with);

// Returns the one-based step in which a fact was reported, or 0 if that was before the first step.
std::size_t stepOf(const observe::Fact& fact, const std::vector<StepReport>& steps);

// playOnce() plays a whole schedule on a temporary cluster. It calls `onStep` after each step, and stops if that
// returns false.
struct PlayResult {
    std::vector<StepReport> steps;
    observe::MaybeViolation broken;
};
base::Result<PlayResult> playOnce(const schedule::Schedule& schedule, const PlayOptions& options,
                                  const std::string& nodeProgram = {},
                                  const std::function<bool(const StepReport&)>& onStep = {});

}  // namespace raftarium::laboratory
