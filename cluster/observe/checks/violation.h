// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is checked of a running cluster, and what a broken property looks like: the rule, and two facts that cannot both
// be in a cluster that keeps it. Every check looks at telemetry alone.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/observe/subject.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace raftarium::observe {

// The five safety properties of the Raft paper (figure 3), and what clients may expect of it all.
enum class Property : std::uint8_t {
    electionSafety,      // at most one leader in a term
    leaderAppendOnly,    // a leader only adds to its log
    logMatching,         // an index and a term name one entry, with the same entries before it
    leaderCompleteness,  // what is committed is in the logs of all later leaders
    stateMachineSafety,  // all members apply the same entry at an index
    linearizability,     // each call seems to happen at one instant between its question and its answer
};
inline constexpr std::size_t kPropertyCount = 6;
base::Text propertyTitle(Property property);
base::Text propertyMeaning(Property property);  // a whole sentence

// Something that was reported: the event that says so, and a sentence about it.
struct Fact {
    EventRef event;
    base::Text text;
};

struct Violation {
    Property property = Property::electionSafety;
    base::Text rule;  // a whole sentence: what should have been
    Fact earlier, later;
};
using MaybeViolation = std::optional<Violation>;

// The facts in the order of their time.
inline Violation violationOf(Property property, base::Text rule, Fact one, Fact other) {
    if (other.event.atNs < one.event.atNs) std::swap(one, other);
    return {property, std::move(rule), std::move(one), std::move(other)};
}

// "n3", for the sentences.
using NameOf = std::function<std::string(NodeId)>;

}  // namespace raftarium::observe
