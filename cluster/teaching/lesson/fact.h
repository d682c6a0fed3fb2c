// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Fact is a named property of the cluster that conditions can use, such as commit(n2).
#pragma once

#include "cluster/observe/cluster_state.h"
#include "cluster/observe/facet_set.h"
#include "cluster/teaching/lesson/value.h"

#include <span>

namespace raftarium::lesson {

// Needs says which facets a fact is computed from, and which nodes must have them. Otherwise the fact is unknown.
struct Needs {
    enum class Of : std::uint8_t {
        node,       // the node that the first argument names; without an argument, any node
        anyNode,    // for the highest term and the like
        everyNode,  // for counts; a node that is down and has never reported is not counted
        leader,
    };
    Of of = Of::anyNode;
    observe::FacetSet facets = {};  // empty if the fact comes from the supervisor
};

struct Fact {
    const char* name;
    std::size_t argumentsMin, argumentsMax;
    const char* form;  // "commit(NODE)"
    const char* help;
    Value (*of)(const observe::ClusterState& state, std::span<const Value> arguments);
    Needs needs;
    // If this is set, the fact's name without arguments is an ordinary name that a file may remember. Set it for new
    // facts, so that existing lessons and exercises keep working.
    bool sharesName = false;
};

}  // namespace raftarium::lesson
