// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Checks Raft's safety properties (paper, figure 3) and the linearizability of clients' calls on a running cluster, or
// on a recording, from telemetry alone. The first broken property ends the checks: what comes behind it may only follow
// from it. Memory is bounded, whatever the length of the run.
//
// The facets of an inferred node come from sources that lag each other. For such a node, a violation is reported only
// if it holds in any order in which the sources can be seen.
//
// Waiting never proves that an event is missing, because cluster time can run at any speed and a stream can be late by
// any amount. A violation rests on events that were seen, and on the order within one node's stream.
#pragma once

#include "cluster/observe/checks/call_checks.h"
#include "cluster/observe/checks/commit_checks.h"
#include "cluster/observe/checks/election_checks.h"
#include "cluster/observe/checks/log_checks.h"
#include "cluster/observe/checks/store_checks.h"

#include <map>
#include <optional>

namespace raftarium::observe {

struct ClusterState;

enum class LightState : std::uint8_t {
    unknown,  // nothing was there to check yet, or telemetry is missing
    kept,
    broken,
    notChecked,  // the nodes lack the facets that the check needs
};
struct Light {
    LightState state = LightState::unknown;
    base::Text text;         // what was checked, or why nothing can be said now
    bool isVacuous = false;  // it is unknown only because there is no request or no second log to check
};

class Checker {
public:
    // Each event once. Those of one member in their order; those of several may come late.
    void add(const Event& event);

    // Checks on after a broken property: what was seen is forgotten, and the members are as they are now.
    void beginAt(const ClusterState& now);

    Light light(Property property) const;
    const MaybeViolation& violation() const { return m_violation; }

private:
    struct Visitor;
    void silent(CheckedMember& member, TimeNs at, std::uint64_t lost);
    void beginAnew();
    std::string nameOf(NodeId id) const;
    std::optional<base::Text> whyNotChecked(Property property) const;
    std::optional<base::Text> whyUnknown(Property property) const;
    base::Text whatWasChecked(Property property) const;

    std::map<NodeId, CheckedMember> m_members;
    std::map<NodeId, std::string> m_names;
    std::uint64_t m_clusterId = 0;
    TimeNs m_nowNs = 0;
    ElectionChecks m_elections;
    LogChecks m_logs;
    CommitChecks m_commits;
    StoreChecks m_stores;
    CallChecks m_calls;
    MaybeViolation m_violation;
};

}  // namespace raftarium::observe
