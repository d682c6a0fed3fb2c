// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// gradeRecording() verifies a submitted recording and replays it to find out which goals the student reached.
#pragma once

#include "cluster/teaching/exercise/grader.h"
#include "cluster/teaching/exercise/seal.h"

#include <functional>
#include <string>
#include <vector>

namespace raftarium::exercise {

struct Grade {
    std::string file, exercise;
    Seal seal;                // empty if it is missing or invalid
    LocalizedText rejection;  // why the submission was not graded; empty if it was
    std::vector<GoalResult> goals;
    // These identify the node processes whose events were recorded. Recordings that share one are copies.
    std::vector<std::string> processIds;

    // The remaining fields are set by gradeSubmissions().
    std::string copyOf;                    // another file with the same events; either may be the original
    std::vector<std::string> attachments;  // other files in the same folder that have no row of their own
    bool skipped = false;                  // an unrelated file among recordings, which does not count as a failure

    int points() const;
    int pointsMax() const;
    bool passed() const;
    LocalizedText reason() const;  // a summary in one or two sentences
};

struct GradeOptions {
    const Exercise* exercise = nullptr;  // the assigned exercise; if null, the built-in one that was recorded
    std::vector<std::string> students;   // the recording must carry one of these names; if empty, any name is accepted
    bool allowScripted = false;          // accepts recordings of the exercise's own solutions and mistakes
    // The callbacks are optional. After a stop request, the results are meaningless.
    std::function<bool()> stopRequested{};
    std::function<void(std::size_t done, std::size_t total)> onProgress{};  // counts recordings in gradeSubmissions()

    bool isCanceled() const { return stopRequested && stopRequested(); }
};

// Any problem with the file is reported in Grade::rejection, which students get to read.
Grade gradeRecording(const InputFile& file, const GradeOptions& options);
// Returns a grade of zero points with the given reason.
Grade rejectSubmission(const std::string& file, const LocalizedText& reason, const GradeOptions& options);

}  // namespace raftarium::exercise
