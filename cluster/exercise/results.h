// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Grades in the forms that people and course software read. Names of students and files stay text in all of them.
#pragma once

#include "cluster/exercise/grade.h"

#include <span>
#include <string>

namespace raftarium::exercise {

using Language = std::string Words::*;  // &Words::en or &Words::zh

// Of several recordings each says whether it is a copy of one before it.
std::string resultsText(std::span<const Grade> grades, Language language);
std::string resultsCsv(std::span<const Grade> grades, Language language);    // a row for each, for a spreadsheet
std::string resultsJunit(std::span<const Grade> grades, Language language);  // a suite for each, a case for each goal
std::string resultsGradescope(const Grade& grade, Language language);        // results.json

}  // namespace raftarium::exercise
