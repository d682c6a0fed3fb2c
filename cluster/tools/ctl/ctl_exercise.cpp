// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements "raftariumctl exercise", which runs and grades exercises for students.
#include "cluster/common/archive/file_use.h"
#include "cluster/common/base/catalog.h"
#include "cluster/common/os/atomic_write.h"
#include "cluster/control/action/command_text.h"
#include "cluster/control/spec/paths.h"
#include "cluster/teaching/exercise/attempt.h"
#include "cluster/teaching/exercise/exercise_file.h"
#include "cluster/teaching/exercise/puzzle/scripted_games.h"
#include "cluster/teaching/exercise/results.h"
#include "cluster/teaching/exercise/submissions.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_puzzle.h"
#include "cluster/tools/ctl/ctl_text.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <set>
#include <tuple>

namespace raftarium::tools {
namespace {

using exercise::Exercise;
using exercise::Grade;

struct ExerciseArguments {
    std::string name, student, output, nodeProgram, language = "en", gradescope, metadata, junit, csv;
    std::vector<std::string> files;
    bool hints = false;
    int times = 1, randomGames = 0;

    std::string localize(const base::LocalizedText& words) const { return words.in(language); }
};

base::Status listExercises(const ExerciseArguments&) {
    std::vector<std::vector<std::string>> rows;
    for (const Exercise& one : exercise::builtInExercises()) {
        rows.push_back({one.name, one.title.en, one.title.in(base::kChinese)});
        if (one.puzzle) rows.back().push_back(absl::StrCat("puzzle ", one.puzzle->number));
    }
    return print(columns(rows));
}

std::size_t countSolutions(const Exercise& task) {
    return task.puzzle ? task.puzzle->solutions.size() : task.solutions.size();
}

std::size_t countMistakes(const Exercise& task) {
    return task.puzzle ? task.puzzle->mistakes.size() : task.mistakes.size();
}

base::Status checkExercise(const ExerciseArguments& arguments) {
    const auto one = exercise::findExercise(arguments.name);
    if (!one) return one.error();
    return print(absl::StrCat(one->name, ": valid; goals: ", one->goals.size(), ", solutions: ", countSolutions(*one),
                              ", mistakes: ", countMistakes(*one), "\n", one->warnings));
}

std::string instructions(const Exercise& task, const control::ClusterSpec& spec, const exercise::Grader& grader,
                         const ExerciseArguments& arguments) {
    std::string out =
        absl::StrCat(arguments.localize(task.title), "\n\n", arguments.localize(grader.fillIn(task.task)), "\n\n");
    for (std::size_t i = 0; i < task.goals.size(); ++i)
        absl::StrAppend(&out, "  ", i + 1, ". ", arguments.localize(grader.fillIn(task.goals[i].text)), "\n");
    if (!task.forbidden.empty())
        absl::StrAppend(&out, "  ", arguments.localize(base::localize(RAFTARIUM_TEXT("Course", "Not allowed: "))),
                        absl::StrJoin(task.forbidden, ", "), "\n");
    if (arguments.hints)
        for (const base::LocalizedText& hint : task.hints)
            absl::StrAppend(&out, "  * ", arguments.localize(grader.fillIn(hint)), "\n");
    return absl::StrCat(
        out, "\n",
        arguments.localize(base::localize(RAFTARIUM_TEXT(
            "Course",
            "Your cluster runs until you reach the last goal or press Ctrl-C. Use it from another terminal:"))),
        "\n  raftarium --open ", spec.name, "\n  raftariumctl cluster status --cluster ", spec.name, "\n  ",
        control::etcdctlSetup(control::serversOf(spec)), "\n  export RAFTARIUM_CLUSTER=", spec.name, "\n",
        arguments.hints ? ""
                        : arguments.localize(base::localize(
                              RAFTARIUM_TEXT("Course", "To see hints, run the exercise with --hints."))) +
                              "\n",
        "\n");
}

base::Result<Grade> attemptPuzzle(const Exercise& task, const exercise::AttemptOptions& options,
                                  const ExerciseArguments& arguments) {
    const base::Status played = playPuzzle(
        task, {options.recording, options.student, options.nodeProgram, arguments.language, arguments.hints});
    if (!played) return played.error();
    return exercise::gradeRecording({options.recording, {}}, {&task, {}});
}

base::Status runExercise(const ExerciseArguments& arguments) {
    const auto task = exercise::findExercise(arguments.name);
    if (!task) return task.error();
    if (std::error_code error; std::filesystem::exists(arguments.output, error))
        return usage(arguments.output + " already exists and may be an earlier attempt; choose another file name");
    blockSignals();
    exercise::AttemptOptions options;
    options.recording = arguments.output.empty() ? exercise::unusedRecordingPath(task->name) : arguments.output;
    options.student = std::string(absl::StripAsciiWhitespace(arguments.student));
    if (const char* user = std::getenv("USER"); user != nullptr && options.student.empty()) options.student = user;
    options.nodeProgram = arguments.nodeProgram;
    options.stopRequested = isSignalWaiting;
    options.onStarted = [&](const control::ClusterSpec& spec, const exercise::Grader& grader) {
        (void)print(instructions(*task, spec, grader, arguments));
    };
    options.onReached = [&](const base::LocalizedText& goal) { (void)print("✓ " + arguments.localize(goal) + "\n"); };
    const auto grade = task->puzzle ? attemptPuzzle(*task, options, arguments) : exercise::attempt(*task, options);
    if (!grade) return grade.error();
    return print(absl::StrCat("\n", exercise::resultsText({&*grade, 1}, arguments.language),
                              arguments.localize(base::localize(RAFTARIUM_TEXT("Course", "Submit this file: "))),
                              options.recording, "\n"));
}

base::Result<Grade> playSample(const Exercise& task, bool solves, std::size_t index, exercise::AttemptOptions options) {
    if (isSignalWaiting()) return base::Error{base::Errc::aborted, "the exercise was interrupted"};
    if (task.puzzle)
        return exercise::playScript(task, (solves ? task.puzzle->solutions : task.puzzle->mistakes)[index],
                                    options.recording, options.nodeProgram);
    options.script = &(solves ? task.solutions : task.mistakes)[index];
    options.stopRequested = isSignalWaiting;
    return exercise::attempt(task, options);
}

base::Status tryRandomGames(const Exercise& task, std::size_t length, const ExerciseArguments& arguments) {
    const auto solutions = exercise::playAtRandom(task, {.games = arguments.randomGames,
                                                         .length = length,
                                                         .nodeProgram = arguments.nodeProgram,
                                                         .stopRequested = isSignalWaiting});
    if (!solutions) return solutions.error();
    std::string out = absl::StrCat("random  ", solutions->size(), " of ", arguments.randomGames,
                                   " games solved the puzzle; moves in each game: at most ", length, "\n");
    std::set<std::string> different;
    bool isBeaten = false;
    for (const exercise::Moves& moves : *solutions) {
        different.insert(absl::StrJoin(moves, "; ", [](std::string* text, const auto& move) { *text += move.line(); }));
        isBeaten = isBeaten || moves.size() < length;
    }
    for (const std::string& moves : different) absl::StrAppend(&out, "  ", moves, "\n");
    if (auto printed = print(out); !printed || !isBeaten) return printed;
    return base::Error{base::Errc::aborted, "a random game is shorter than the best solution: add it to \"solutions\""};
}

base::Status tryExercise(const ExerciseArguments& arguments) {
    const auto task = exercise::findExercise(arguments.name);
    if (!task) return task.error();
    if (countSolutions(*task) == 0) return usage(task->name + " has no \"solutions\" to try");
    if (arguments.randomGames > 0 && !task->puzzle)
        return usage("--random needs a puzzle, but " + task->name + " is not one");
    blockSignals();
    int wrong = 0;
    const std::size_t solutions = countSolutions(*task), scripts = solutions + countMistakes(*task);
    for (std::size_t turn = 0; turn < scripts * static_cast<std::size_t>(arguments.times); ++turn) {
        const bool solves = turn % scripts < solutions;
        const std::size_t index = turn % scripts - (solves ? 0 : solutions);
        const std::string label = absl::StrCat(solves ? "solution-" : "mistake-", index + 1);
        exercise::AttemptOptions options;
        options.recording = exercise::unusedRecordingPath(task->name + "-" + label);
        options.nodeProgram = arguments.nodeProgram;
        const auto grade = playSample(*task, solves, index, options);
        if (!grade) return base::Error{grade.error().code, label + ": " + grade.error().text};
        const bool expected = grade->passed() == solves;
        wrong += expected ? 0 : 1;
        if (expected) std::remove(options.recording.c_str());
        (void)print(absl::StrCat(label, "  ", expected ? "as expected" : "UNEXPECTED, see " + options.recording, "  ",
                                 arguments.localize(grade->reason()), "\n"));
        for (const exercise::GoalResult& goal : grade->goals)
            if (!expected && !goal.diagnostics.empty()) (void)print("  Final values: " + goal.diagnostics + "\n");
    }
    if (wrong == 0 && task->puzzle && arguments.randomGames > 0)
        return tryRandomGames(*task, task->puzzle->bestSolution().size(), arguments);
    if (wrong == 0) return {};
    return base::Error{base::Errc::aborted, absl::StrCat(wrong, " of the attempts did not get the expected grade")};
}

// In "--csv alice.raftrace bob.raftrace" the output file was forgotten, and a submission would take its place.
base::Status checkOutputFiles(const ExerciseArguments& arguments) {
    for (const std::string& path : {arguments.gradescope, arguments.junit, arguments.csv}) {
        if (path.ends_with(".raftrace") || exercise::mayBeSubmission(path))
            return usage("cannot write results to " + path + ", which looks like a submission; choose another file");
        if (auto checked = archive::checkReplaceable(path, archive::FileKind::text); !checked) return checked;
    }
    return {};
}

// Among equal scores, prefers the row whose feedback is most useful to the student.
const Grade& bestGrade(const std::vector<Grade>& grades) {
    const auto rank = [](const Grade& grade) {
        return std::tuple(grade.points(), grade.rejection.empty(), !grade.processIds.empty(), !grade.skipped);
    };
    return *std::max_element(grades.begin(), grades.end(),
                             [&](const Grade& a, const Grade& b) { return rank(a) < rank(b); });
}

base::Status gradeExercise(const ExerciseArguments& arguments) {
    std::optional<Exercise> task;
    if (!arguments.name.empty()) {
        auto found = exercise::findExercise(arguments.name);
        if (!found) return found.error();
        task = std::move(*found);
    }
    if (auto checked = checkOutputFiles(arguments); !checked) return checked;
    exercise::GradeOptions options;
    options.exercise = task ? &*task : nullptr;
    if (!arguments.student.empty()) options.students = {arguments.student};
    if (!arguments.metadata.empty()) {
        auto submitters = exercise::readGradescopeSubmitters(arguments.metadata);
        if (!submitters) return submitters.error();
        options.students = std::move(*submitters);
    }
    const std::vector<Grade> grades = exercise::gradeSubmissions(arguments.files, options);
    const Grade& best = bestGrade(grades);
    for (const auto& [path, text] :
         {std::pair{arguments.gradescope, exercise::resultsGradescope(best, arguments.language)},
          {arguments.junit, exercise::resultsJunit(grades, arguments.language)},
          {arguments.csv, exercise::resultsCsv(grades, arguments.language)}})
        if (auto saved = path.empty() ? base::Status() : os::writeTextAtomically(path, text); !saved) return saved;
    if (auto printed = print(exercise::resultsText(grades, arguments.language)); !printed) return printed;
    const auto total = std::count_if(grades.begin(), grades.end(), [](const Grade& grade) { return !grade.skipped; });
    const auto passed = std::count_if(grades.begin(), grades.end(), [](const Grade& grade) { return grade.passed(); });
    if (passed == total) return {};
    return base::Error{base::Errc::aborted, absl::StrCat(total - passed, " of ", total, " submissions did not pass")};
}

}  // namespace

void addExerciseCommands(Commands& commands) {
    auto* exercises = commands.app().add_subcommand(
        "exercise", RAFTARIUM_TEXT("Commands", "Runs and grades student exercises").source);
    exercises->require_subcommand(1);
    auto arguments = std::make_shared<ExerciseArguments>();
    const auto add = [&](const char* name, const char* help, base::Status (*work)(const ExerciseArguments&)) {
        CLI::App* const command = exercises->add_subcommand(name, help);
        commands.onRun(command, [arguments, work] { return work(*arguments); });
        return command;
    };
    add("list", "Lists the built-in exercises and puzzles", listExercises);
    auto* run = add("run", "Starts a cluster for an exercise and records your attempt", runExercise);
    auto* grade = add("grade", "Grades submissions and exits with status 1 if any submission fails", gradeExercise);
    auto* check = add("check", "Checks an exercise file and reports errors with line numbers", checkExercise);
    auto* trying =
        add("try", "Tests an exercise by running and grading its correct and incorrect sample solutions", tryExercise);
    for (CLI::App* command : {run, check, trying})
        command->add_option("exercise", arguments->name, "Name of a built-in exercise, or path to a file")->required();
    for (CLI::App* command : {run, grade, trying})
        command->add_option("--lang", arguments->language, "Output language: en or zh_CN")
            ->check(CLI::IsMember({"en", "zh_CN"}));
    for (CLI::App* command : {run, trying})
        command->add_option(
            "--node-program", arguments->nodeProgram,
            "Path to raftarium-node (by default, it is expected in the same directory as raftariumctl)");
    run->add_option("--student", arguments->student,
                    "Your name, student ID or email address, whichever your course requires (default: $USER)");
    run->add_option("-o,--output", arguments->output, "Recording file to write (default: EXERCISE.raftrace)");
    run->add_flag("--hints", arguments->hints, "Show hints along with the task");
    trying
        ->add_option("--times", arguments->times,
                     "Number of times to run each sample solution, whether correct or incorrect")
        ->check(CLI::Range(1, 1000))
        ->capture_default_str();
    trying
        ->add_option("--random", arguments->randomGames,
                     "Also play this many games of a puzzle with random moves, and count those that solve it")
        ->check(CLI::Range(1, 100'000));
    grade
        ->add_option("recording", arguments->files, "Recordings to grade, or folders or zip archives that contain them")
        ->required();
    grade->add_option("--exercise", arguments->name,
                      "Name or path of the assigned exercise; recordings of other exercises get a score of 0");
    auto* student = grade->add_option("--student", arguments->student, "Accept only recordings made by this student");
    grade
        ->add_option("--gradescope-metadata", arguments->metadata,
                     "Accept only recordings made by a student listed in this submission_metadata.json file")
        ->excludes(student);
    grade->add_option("--gradescope", arguments->gradescope,
                      "Write the highest grade among the recordings to this file, in Gradescope's results.json format");
    grade->add_option("--junit", arguments->junit, "Write JUnit XML to this file");
    grade->add_option("--csv", arguments->csv, "Write the grades to this file in CSV format");
}

}  // namespace raftarium::tools
