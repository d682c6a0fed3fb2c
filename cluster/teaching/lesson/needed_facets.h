// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions list the facets that a condition or a caption needs. If an engine lacks one of them, the condition
// cannot be evaluated on that engine.
#pragma once

#include "cluster/teaching/lesson/expression.h"

#include <string_view>
#include <vector>

namespace raftarium::lesson {

// Each facet is listed once, in the order of the enum.
std::vector<telemetry::Facet> facetsNeededBy(const Expression& expression);
// Lists the facets that the {placeholders} in a string need. A string with an invalid placeholder needs none.
std::vector<telemetry::Facet> facetsNeededBy(std::string_view text);

}  // namespace raftarium::lesson
