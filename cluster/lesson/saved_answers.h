// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Saved answers refer to choices by their order in the lesson file, so a choice that is appended later and shown in
// another position does not change their meaning. These functions convert to and from the order on screen.
#pragma once

#include "cluster/lesson/run.h"

namespace raftarium::lesson {

// There is one answer for each question so far. Only `chosen` and the votes are converted.
std::vector<Answer> inFileOrder(const Lesson& lesson, std::vector<Answer> answers);
std::vector<Answer> inShownOrder(const Lesson& lesson, std::vector<Answer> answers);

}  // namespace raftarium::lesson
