// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An experiment is a lesson that is generated from a schedule. It plays the schedule without its rule, and then with
// it.
#pragma once

#include "cluster/teaching/laboratory/step_report.h"
#include "cluster/teaching/lesson/lesson.h"

#include <string_view>

namespace raftarium::lesson {

// findLesson() reads a schedule's name or file after this prefix.
inline constexpr std::string_view kExperimentPrefix = "schedule:";

Lesson experimentOf(schedule::Schedule source);
// Says what a step has done. The author's text is used only if the step turned out as the author expected.
LocalizedText experimentCaption(const schedule::Schedule& source, const laboratory::StepReport& report, bool withRule);

}  // namespace raftarium::lesson
