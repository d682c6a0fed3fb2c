// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Fact is a named property of the cluster that conditions can use, such as commit(n2).
#pragma once

#include "cluster/lesson/value.h"
#include "cluster/observe/cluster_state.h"

#include <span>

namespace raftarium::lesson {

struct Fact {
    const char* name;
    std::size_t argumentsMin, argumentsMax;
    const char* form;  // "commit(NODE)"
    const char* help;
    Value (*of)(const observe::ClusterState& state, std::span<const Value> arguments);
    // If this is set, the fact's name without arguments is an ordinary name that a file may remember. Set it for new
    // facts, so that existing lessons and exercises keep working.
    bool sharesName = false;
};

}  // namespace raftarium::lesson
