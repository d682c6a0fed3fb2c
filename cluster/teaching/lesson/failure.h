// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions describe each way in which a step can fail, once for the class and once for the lesson's author.
#pragma once

#include "cluster/common/base/localized_text.h"
#include "cluster/teaching/lesson/command.h"

#include <cstddef>
#include <string>

namespace raftarium::lesson {

struct Failure {
    base::LocalizedText message;  // says what failed and what to do
    std::string detail;           // for the author, in English
};

Failure conditionNotMet(std::string detail);
Failure solutionDidNotWork(std::string detail);
Failure missingValue(const Expression& expression, std::string detail);
Failure invalidValue(const Command& command, const base::Error& error);
Failure commandFailed(const Command& command, const base::Error& error);
Failure commandSucceeded(const Command& command);  // for a command that is expected to fail
Failure noSingleAnswer(std::size_t correctChoices);

}  // namespace raftarium::lesson
