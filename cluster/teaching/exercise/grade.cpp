// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/grade.h"

#include "cluster/common/base/catalog.h"
#include "cluster/observe/trace/trace_file.h"
#include "cluster/teaching/exercise/exercise_file.h"
#include "cluster/teaching/exercise/recording_grader.h"
#include "cluster/teaching/lesson/placeholders.h"

#include <absl/strings/match.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>

namespace raftarium::exercise {
namespace {

constexpr std::size_t kEventsPerBatch = 20'000;

base::Result<std::unique_ptr<observe::TraceReader>> openReader(const InputFile& file) {
    auto records = file.openRecords();
    if (!records) return records.error();
    return observe::readerOf(std::move(*records));
}

// Fills in the process IDs and returns the exercise's title at the time of recording. Neither depends on the seal.
std::string readBeginning(const InputFile& file, std::vector<std::string>& processIds) {
    constexpr std::size_t kEvents = 200;  // each node's stream opens with its full state
    const auto reader = openReader(file);
    if (!reader) return {};
    if (const auto events = (*reader)->next(kEvents)) {
        for (const observe::Event& event : *events)
            if (const auto* state = std::get_if<observe::Shared<observe::FullState>>(&event.kind))
                processIds.push_back(absl::StrCat(event.node, "/", (*state)->incarnation));
    }
    const auto& [title, wallNs, monotonicNs] = (*reader)->head();
    return title;
}

LocalizedText unreadableReason(const base::Error& error) {
    if (error.code == base::Errc::notFound)
        return base::localize(RAFTARIUM_TEXT(
            "Course",
            "The recording has no seal: it is incomplete, or was not created by \"raftariumctl exercise run\"."));
    return base::localize(RAFTARIUM_TEXT("Course", "The recording cannot be graded: {0}."), {error.text});
}

// The cluster and its preparation must match. Many exercises share those, so one more thing must match as well. Any
// one is enough, because teachers rename files, reword titles and correct goals. Older recordings have no goals
// digest, and get the benefit of the doubt.
bool belongsTo(const Seal& seal, const std::string& title, const Exercise& exercise) {
    return seal.fingerprint == exercise.fingerprint &&
           (seal.goalsDigest.empty() || seal.goalsDigest == exercise.goalsDigest || seal.exercise == exercise.name ||
            title == exercise.title.en);
}

// A recording never selects a file on disk, because the student could have written that file.
base::Result<Exercise> builtInExerciseOf(const Seal& seal, const std::string& title) {
    auto named = builtInExercise(seal.exercise);
    if (named) return named;
    for (const Exercise& other : builtInExercises())
        if (other.fingerprint == seal.fingerprint && (other.goalsDigest == seal.goalsDigest || other.title.en == title))
            return other;
    return named;
}

LocalizedText mismatchReason(const Seal& seal, const std::string& title, const Exercise& exercise,
                             const GradeOptions& options) {
    if (!belongsTo(seal, title, exercise)) {
        if (seal.exercise == exercise.name || title == exercise.title.en)
            return base::localize(RAFTARIUM_TEXT(
                "Course", "The recording did not start from the cluster and setup that this exercise specifies."));
        return base::localize(
            RAFTARIUM_TEXT("Course", "The recording belongs to the exercise \"{0}\", not to \"{1}\"."),
            {seal.exercise, exercise.name});
    }
    if (seal.scripted && !options.allowScripted && exercise.puzzle)
        return base::localize(
            RAFTARIUM_TEXT("Course", "The recording shows the puzzle's own solution, not a student's moves."));
    if (seal.scripted && !options.allowScripted)
        return base::localize(
            RAFTARIUM_TEXT("Course", "The recording was created by \"exercise try\", not by a student."));
    const auto matches = [&](const std::string& student) { return absl::EqualsIgnoreCase(seal.student, student); };
    if (options.students.empty() || std::any_of(options.students.begin(), options.students.end(), matches)) return {};
    LocalizedText expected(options.students.front(), {});
    for (std::size_t i = 1; i < options.students.size(); ++i)
        expected = base::localize(RAFTARIUM_TEXT("Course", "{0}\" or \"{1}"), {expected, options.students[i]});
    return base::localize(RAFTARIUM_TEXT("Course", "The recording was made by \"{0}\", not by \"{1}\"."),
                          {seal.student, expected});
}

// Reads to the end, because a later event can show that an earlier one was a forbidden action.
base::Result<std::vector<GoalResult>> replay(const InputFile& file, const Exercise& exercise, const Seal& seal,
                                             const GradeOptions& options) {
    const auto reader = openReader(file);
    if (!reader) return reader.error();
    RecordingGrader grader(exercise, seal);
    while (true) {
        if (options.isCanceled()) return base::Error{base::Errc::aborted, "grading was canceled"};
        const auto events = (*reader)->next(kEventsPerBatch);
        if (!events) return events.error();
        if (events->empty()) break;
        for (const observe::Event& event : *events) grader.add(event);
    }
    return grader.finish().results(grader.state());
}

Grade withRejection(Grade grade, const Exercise* exercise, const LocalizedText& reason) {
    grade.rejection = reason;
    if (exercise == nullptr) return grade;
    grade.exercise = exercise->name;
    for (const Goal& goal : exercise->goals) {
        const LocalizedText text =
            goal.text.transformed([](const std::string& one) { return lesson::fillWith(one, {"…"}); });
        grade.goals.push_back({text, reason, goal.points, false, {}});
    }
    return grade;
}

}  // namespace

int Grade::points() const {
    int sum = 0;
    for (const GoalResult& goal : goals) sum += goal.reached ? goal.points : 0;
    return sum;
}

int Grade::pointsMax() const {
    int sum = 0;
    for (const GoalResult& goal : goals) sum += goal.points;
    return sum;
}

bool Grade::passed() const { return !goals.empty() && goals.back().reached; }

LocalizedText Grade::reason() const {
    if (!rejection.empty()) return rejection;
    const auto missed = std::find_if(goals.begin(), goals.end(), [](const GoalResult& goal) { return !goal.reached; });
    if (missed == goals.end() && !seal.turns.empty())
        return base::localize(RAFTARIUM_TEXT("Course", "The puzzle was solved. Moves: {0}."),
                              {std::to_string(seal.turns.size())});
    if (missed == goals.end()) return base::localize(RAFTARIUM_TEXT("Course", "All goals were reached."));
    return base::localize(RAFTARIUM_TEXT("Course", "Not reached: {0} {1}"), {missed->goal, missed->reason});
}

Grade rejectSubmission(const std::string& file, const LocalizedText& reason, const GradeOptions& options) {
    Grade grade;
    grade.file = file;
    return withRejection(std::move(grade), options.exercise, reason);
}

Grade gradeRecording(const InputFile& file, const GradeOptions& options) {
    Grade grade;
    grade.file = file.name;
    const std::string title = readBeginning(file, grade.processIds);
    const auto seal = readSeal(file);
    if (!seal) return withRejection(grade, options.exercise, unreadableReason(seal.error()));
    grade.seal = *seal;
    grade.exercise = seal->exercise;
    const auto exercise = options.exercise != nullptr ? *options.exercise : builtInExerciseOf(*seal, title);
    if (!exercise)
        return withRejection(
            grade, nullptr,
            base::localize(
                RAFTARIUM_TEXT("Course", "\"{0}\" is not a built-in exercise. Specify its file with --exercise."),
                {seal->exercise}));
    if (const LocalizedText reason = mismatchReason(*seal, title, *exercise, options); !reason.empty())
        return withRejection(grade, &*exercise, reason);
    auto goals = replay(file, *exercise, *seal, options);
    if (!goals) return withRejection(grade, &*exercise, unreadableReason(goals.error()));
    grade.exercise = exercise->name;
    grade.goals = std::move(*goals);
    return grade;
}

}  // namespace raftarium::exercise
