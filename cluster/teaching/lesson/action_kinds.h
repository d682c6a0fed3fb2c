// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function tells whether a lesson's command is a cluster action of one of the given kinds.
#pragma once

#include "cluster/teaching/lesson/command.h"

namespace raftarium::lesson {

template <typename... Kinds>
bool isActionOf(const Command& command) {
    return ((command.action<Kinds>() != nullptr) || ...);
}

}  // namespace raftarium::lesson
