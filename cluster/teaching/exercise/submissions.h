// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// gradeSubmissions() turns files, folders and zip archives into rows of grades, so that no student goes missing.
//
// * Every recording gets a row, and so does everything that cannot be read.
// * A folder or archive without a recording gets one row.
// * Any other file gets a row as well, because it may be all that a student sent. The exception is a student's own
//   folder, where such files are listed in that student's row (Grade::attachments).
#pragma once

#include "cluster/teaching/exercise/grade.h"

#include <string>
#include <vector>

namespace raftarium::exercise {

// Returns at least one row per path, with Grade::copyOf filled in, or no rows if grading was canceled.
std::vector<Grade> gradeSubmissions(const std::vector<std::string>& paths, const GradeOptions& options);

// Copies the recording of a row to `destination`, even from a zip archive. `file` is the row's Grade::file, and `paths`
// are those that were graded.
base::Status copySubmission(const std::vector<std::string>& paths, const std::string& file,
                            const std::string& destination);

// Returns the email addresses and student IDs in Gradescope's submission_metadata.json. The list is never empty.
base::Result<std::vector<std::string>> readGradescopeSubmitters(const std::string& path);

}  // namespace raftarium::exercise
