// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions look up the facts that conditions can use. `raftariumctl lesson facts` lists them all.
#pragma once

#include "cluster/teaching/lesson/fact.h"

#include <span>
#include <string_view>

namespace raftarium::lesson {

std::span<const Fact> facts();
const Fact* findFact(std::string_view name);  // null if there is no such fact
bool isReservedName(std::string_view name);

// Returns false if the nodes that the fact depends on lack a facet that it needs.
bool isKnown(const Fact& fact, const observe::ClusterState& state, std::span<const Value> arguments);

}  // namespace raftarium::lesson
