// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Plays a schedule on the real processes of a cluster: every message is held and every timer stands, and what the
// schedule says is let happen, one step after the other. After each step the player waits until nothing moves any more;
// it waits for that and for nothing else, so that a step comes out the same however fast the machine is.
//
// The cluster has as many members as the schedule (clusterFor()). Everybody else may look at it meanwhile, but must not
// act on it.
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
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::laboratory {

// A cluster for this schedule, whose members lack its rule. Its name says so: "without-one-vote-a-term".
control::CreateOptions clusterFor(const schedule::Schedule& schedule);

// The schedule's rule spoke against what a member was asked to do. One that lacks the rule did it all the same.
struct Objection {
    std::string member;
    observe::RuleDecision decision;
};

// What came of a step.
struct StepReport {
    std::size_t step = 0;              // of the schedule, from 0
    bool happened = true;              // false: what it asks for was not there, because something was prevented before
    base::Text said;                   // "n3 votes for n2 in term 2"; or why it could not happen
    std::vector<std::string> members;  // that did something
    std::optional<telemetry::MessageKey> message;  // that arrived or was lost
    // Its events lie behind the first and up to the second (CLOCK_MONOTONIC).
    observe::TimeNs fromNs = 0, toNs = 0;
    std::vector<schedule::MessageChoice> held;  // the messages that wait now
    std::optional<Objection> objection;
    observe::MaybeViolation broken;  // the light that is red by now, with its two facts
    // All that members did, without times and ids: equal in two plays where the same happened.
    std::vector<std::string> acts;
};

class Player {
public:
    // `cluster`: the name of one that has a supervisor. It may be in any state.
    static base::Result<std::unique_ptr<Player>> create(const std::string& cluster, schedule::Schedule schedule,
                                                        PlayOptions options = {});
    // Clients' calls that still wait end with their members: stop these before.
    virtual ~Player() = default;

    // The members begin anew, without the data they had, and come to where the schedule begins. Blocks.
    virtual base::Status begin() = 0;
    // The next step. Blocks until its members rest. Not behind the last step.
    virtual base::Result<StepReport> next() = 0;
    // One step more at the end of the schedule, for somebody who makes it up as it goes.
    virtual void append(schedule::Step step) = 0;
    // From any thread: begin() and next() return soon, with Errc::aborted.
    virtual void cancel() = 0;

    virtual const schedule::Schedule& schedule() const = 0;
    virtual const std::vector<StepReport>& reports() const = 0;  // of the steps that were played since begin()
    bool atEnd() const { return reports().size() == schedule().steps.size(); }
};

// Where the same schedule came out differently, without the rule and with it: the step, and what happened there with
// the rule. Nothing if all was the same.
struct Difference {
    std::size_t step = 0;
    base::Text why;
};
std::optional<Difference> firstDifference(const std::vector<StepReport>& without, const std::vector<StepReport>& with);

// The step in which a fact was told, from 1; 0: before the first.
std::size_t stepOf(const observe::Fact& fact, const std::vector<StepReport>& steps);

// A whole play in a cluster of its own, which is gone afterwards. `onStep` is called after each step; false ends it.
struct PlayResult {
    std::vector<StepReport> steps;
    observe::MaybeViolation broken;
};
base::Result<PlayResult> playOnce(const schedule::Schedule& schedule, const PlayOptions& options,
                                  const std::string& nodeProgram = {},
                                  const std::function<bool(const StepReport&)>& onStep = {});

}  // namespace raftarium::laboratory
