// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A StepReport says what one step of a schedule did. StepReporter makes them from a cluster's events.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/observe/checks/checker.h"
#include "cluster/observe/event.h"
#include "cluster/observe/rules/rule_book.h"
#include "cluster/teaching/schedule/schedule.h"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::laboratory {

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

// These are the parts of a step's result that the nodes' events do not tell.
struct StepOutcome {
    std::optional<base::Text> prevented;  // why the step was impossible
    std::optional<telemetry::MessageKey> message;
    std::vector<base::Text> responses;  // that clients received
    std::string waitingNode;            // it has not responded to the step's request yet
    std::vector<schedule::MessageChoice> held;
    observe::TimeNs fromNs = 0, toNs = 0;
};

class StepReporter {
public:
    StepReporter(schedule::MissingRule without, bool withRule) : m_without(without), m_withRule(withRule) {}

    // Pass all events in time order. Nodes without a rule may violate it during the setup, which is not reported.
    void addSetup(const std::vector<observe::Event>& events);
    const StepReport& addStep(const std::vector<observe::Event>& events, StepOutcome outcome);

    const observe::ClusterState& state() const { return m_state; }
    const std::vector<StepReport>& reports() const { return m_reports; }

private:
    void follow(const observe::Event& event);
    std::optional<Objection> objectionIn(const observe::Event& event) const;

    schedule::MissingRule m_without;
    bool m_withRule;
    observe::ClusterState m_state;
    // A double vote is already a violation, but its consequence, two leaders, shows better why the rule exists. So the
    // second checker sees no votes, and its violation is preferred.
    observe::Checker m_checker, m_consequences;
    std::vector<StepReport> m_reports;
};

// The first step at which playbacks without and with the rule differ, and what happened there with the rule.
struct Difference {
    std::size_t step = 0;
    base::Text why;
};
std::optional<Difference> firstDifference(const std::vector<StepReport>& without, const std::vector<StepReport>& with);

// Returns the one-based step in which a fact was reported, or 0 if that was before the first step.
std::size_t stepOf(const observe::Fact& fact, const std::vector<StepReport>& steps);

}  // namespace raftarium::laboratory
