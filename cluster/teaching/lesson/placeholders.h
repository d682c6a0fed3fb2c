// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions find and replace the {EXPRESSION} placeholders in a text such as "{leader} leads in term {term}".
#pragma once

#include "cluster/teaching/lesson/expression.h"

#include <string>
#include <string_view>
#include <vector>

namespace raftarium::lesson {

// Fails if a brace is not closed or an expression is invalid.
base::Result<std::vector<Expression>> placeholdersOf(std::string_view text);

// Replaces each placeholder with its value, or with "?" if the value is unknown. An invalid placeholder is left as it
// is.
std::string fillIn(std::string_view text, const observe::ClusterState& state, const Names& names);
// Replaces the placeholders with `words` in order, and repeats the last word if there are too few.
std::string fillWith(std::string_view text, const std::vector<std::string>& words);

}  // namespace raftarium::lesson
