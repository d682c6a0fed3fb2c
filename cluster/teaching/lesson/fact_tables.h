// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header declares the tables that facts() combines, one for each topic, and the helpers that they share.
#pragma once

#include "cluster/teaching/lesson/fact.h"

#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace raftarium::lesson::fact_tables {

std::span<const Fact> roleFacts();     // role_facts.cpp: processes, roles and elections
std::span<const Fact> logFacts();      // log_facts.cpp: logs and replication
std::span<const Fact> storageFacts();  // storage_facts.cpp: the store, the WAL and leases
std::span<const Fact> keyFacts();      // key_facts.cpp: single keys and their watchers

using observe::ClusterState;
using observe::Facet;
using observe::NodeState;
using observe::ProcessState;
using observe::Role;
using Arguments = std::span<const Value>;
using S = const ClusterState&;  // S and A keep the lambdas in the tables short
using A = Arguments;

inline constexpr Needs kNoFacet;
constexpr Needs ofNode(observe::FacetSet facets) { return {Needs::Of::node, facets}; }
constexpr Needs ofAnyNode(observe::FacetSet facets) { return {Needs::Of::anyNode, facets}; }
constexpr Needs ofEveryNode(observe::FacetSet facets) { return {Needs::Of::everyNode, facets}; }
constexpr Needs ofLeader(observe::FacetSet facets) { return {Needs::Of::leader, facets}; }

inline Value number(std::uint64_t value) { return static_cast<std::int64_t>(value); }
inline Value number(std::int64_t value) { return value; }
inline Value count(std::size_t value) { return static_cast<std::int64_t>(value); }
inline bool runs(const NodeState& node) { return node.process == ProcessState::running; }

// Returns null if no current member has this name.
const NodeState* member(const ClusterState& state, const Value& name);
// The members are sorted by name, so the order is the same on every run.
std::vector<const NodeState*> members(const ClusterState& state);
// Returns the running leader with the highest term, or null.
const NodeState* leaderOf(const ClusterState& state);

// Applies `get` to the named member, or returns 0 if there is no such member.
template <typename Get>
Value ofMember(const ClusterState& state, const Value& name, Get get) {
    const NodeState* node = member(state, name);
    return node == nullptr ? Value(std::int64_t{0}) : Value(get(*node));
}

}  // namespace raftarium::lesson::fact_tables
