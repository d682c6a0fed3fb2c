// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A directed task accepts only the actions that lead to the same state as its solution, because the following steps
// rely on that state. The window offers several ways to do one thing, such as isolating a node.
#pragma once

#include "cluster/teaching/lesson/command.h"

namespace raftarium::lesson {

// Returns true if `action` does what `command` does, or a part of it. `action` is null for a client's request.
bool contributesTo(const Command& command, const control::Action* action, const observe::ClusterState& state);
// Returns true if the command would kill, start, freeze or resume a node, and the student has already done that.
bool isDoneAlready(const Command& command, const observe::ClusterState& state);

// Returns true if `line` is `wanted`, apart from the program's name, quotes and the form of its flags. A command that
// only reads is harmless too, unless it could pass for a wanted read.
bool mayTypeInstead(const std::string& line, const std::string& wanted);
bool isReadOnlyCommand(const std::string& line);

}  // namespace raftarium::lesson
