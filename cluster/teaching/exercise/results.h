// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions format grades for people and for course software. Student names and file names are escaped, so
// they remain plain text in every format.
#pragma once

#include "cluster/teaching/exercise/grade.h"

#include <span>
#include <string>
#include <string_view>

namespace raftarium::exercise {

using Language = std::string_view;  // a language code, such as "en" or "zh_CN"

std::string resultsText(std::span<const Grade> grades, Language language);
std::string resultsCsv(std::span<const Grade> grades, Language language);    // one row per grade
std::string resultsJunit(std::span<const Grade> grades, Language language);  // one suite per grade
std::string resultsGradescope(const Grade& grade, Language language);        // results.json

}  // namespace raftarium::exercise
