// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file declares the facts that exercises need to hide a value from the student and to recognize a read.
#pragma once

#include "cluster/teaching/lesson/fact.h"

namespace raftarium::lesson {

std::span<const Fact> exerciseFacts();

}  // namespace raftarium::lesson
