// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl exercise: tasks for students that mark themselves.
#include "cluster/control/action/command_text.h"
#include "cluster/control/spec/paths.h"
#include "cluster/exercise/attempt.h"
#include "cluster/exercise/exercise_file.h"
#include "cluster/exercise/results.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_text.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>

namespace raftarium::tools {
namespace {

using exercise::Exercise;
using exercise::Grade;

struct ExerciseArguments {
    std::string name, student, output, nodeProgram, language = "en", gradescope, junit, csv;
    std::vector<std::string> files;
    bool hints = false;
    int times = 1;

    exercise::Language said() const { return language == "en" ? &lesson::Words::en : &lesson::Words::zh; }
    std::string say(const lesson::Words& words) const { return words.*said(); }
};

base::Status listExercises(const ExerciseArguments&) {
    std::vector<std::vector<std::string>> rows;
    for (const yaml::EmbeddedFile& file : exercise::embeddedFiles()) {
        const auto one = exercise::exerciseCalled(file.name);
        if (!one) return one.error();
        rows.push_back({one->name, one->title.en, one->title.zh});
    }
    return print(columns(rows));
}

base::Status checkExercise(const ExerciseArguments& arguments) {
    const auto one = exercise::findExercise(arguments.name);
    if (!one) return one.error();
    return print(absl::StrCat(one->name, ": good; goals: ", one->goals.size(), ", solutions: ", one->solutions.size(),
                              ", mistakes: ", one->mistakes.size(), "\n"));
}

// "split-vote.raftrace", then "split-vote-2.raftrace": an earlier attempt may have been the better one.
std::string freeRecording(const std::string& stem) {
    std::string path = stem + ".raftrace";
    std::error_code error;
    for (int number = 2; std::filesystem::exists(path, error); ++number)
        path = absl::StrCat(stem, "-", number, ".raftrace");
    return path;
}

std::string taskSheet(const Exercise& task, const control::ClusterSpec& spec, const exercise::Grader& grader,
                      const ExerciseArguments& arguments) {
    std::string out = absl::StrCat(arguments.say(task.title), "\n\n", arguments.say(grader.filled(task.task)), "\n\n");
    for (std::size_t i = 0; i < task.goals.size(); ++i)
        absl::StrAppend(&out, "  ", i + 1, ". ", arguments.say(grader.filled(task.goals[i].text)), "\n");
    if (!task.forbidden.empty())
        absl::StrAppend(&out, "  ", arguments.say({"Not allowed: ", "不允许："}), absl::StrJoin(task.forbidden, ", "),
                        "\n");
    if (arguments.hints)
        for (const lesson::Words& hint : task.hints)
            absl::StrAppend(&out, "  * ", arguments.say(grader.filled(hint)), "\n");
    return absl::StrCat(
        out, "\n",
        arguments.say({"Your cluster runs. In another terminal:", "你的集群已在运行。请在另一个终端里使用："}),
        "\n  raftarium --open ", spec.name, "\n  raftariumctl cluster status --cluster ", spec.name, "\n  ",
        control::etcdctlSetup(control::serversOf(spec)), "\n",
        arguments.say({"It ends with the last goal, or with Ctrl-C. --hints gives hints.",
                       "达成最后一个目标或按 Ctrl-C 即结束。加上 --hints 可以看到提示。"}),
        "\n\n");
}

base::Status runExercise(const ExerciseArguments& arguments) {
    const auto task = exercise::findExercise(arguments.name);
    if (!task) return task.error();
    if (std::error_code error; std::filesystem::exists(arguments.output, error))
        return usage(arguments.output + " exists, and may be an earlier attempt: name another file");
    blockSignals();
    exercise::AttemptOptions options;
    options.recording = arguments.output.empty() ? freeRecording(task->name) : arguments.output;
    options.student = std::string(absl::StripAsciiWhitespace(arguments.student));
    if (const char* user = std::getenv("USER"); user != nullptr && options.student.empty()) options.student = user;
    options.nodeProgram = arguments.nodeProgram;
    options.givesUp = isSignalWaiting;
    options.onBegun = [&](const control::ClusterSpec& spec, const exercise::Grader& grader) {
        (void)print(taskSheet(*task, spec, grader, arguments));
    };
    options.onReached = [&](const lesson::Words& goal) { (void)print("✓ " + arguments.say(goal) + "\n"); };
    const auto grade = exercise::attempt(*task, options);
    if (!grade) return grade.error();
    return print(absl::StrCat("\n", exercise::resultsText({&*grade, 1}, arguments.said()),
                              arguments.say({"Hand in: ", "请提交："}), options.recording, "\n"));
}

base::Status tryExercise(const ExerciseArguments& arguments) {
    const auto task = exercise::findExercise(arguments.name);
    if (!task) return task.error();
    if (task->solutions.empty()) return usage(task->name + " has no \"solutions\" to try");
    blockSignals();
    int wrong = 0;
    const std::size_t right = task->solutions.size(), ways = right + task->mistakes.size();
    for (std::size_t turn = 0; turn < ways * static_cast<std::size_t>(arguments.times); ++turn) {
        const bool solves = turn % ways < right;
        const std::size_t way = turn % ways - (solves ? 0 : right);
        const std::string label = absl::StrCat(solves ? "solution-" : "mistake-", way + 1);
        exercise::AttemptOptions options;
        options.recording = freeRecording(task->name + "-" + label);
        options.nodeProgram = arguments.nodeProgram;
        options.script = &(solves ? task->solutions : task->mistakes)[way];
        options.givesUp = isSignalWaiting;
        const auto grade = exercise::attempt(*task, options);
        if (!grade) return base::Error{grade.error().code, label + ": " + grade.error().text};
        const bool expected = grade->passed() == solves;
        wrong += expected ? 0 : 1;
        if (expected) std::remove(options.recording.c_str());
        (void)print(absl::StrCat(label, "  ", expected ? "as expected" : "WRONG, see " + options.recording, "  ",
                                 arguments.say(grade->reason()), "\n"));
    }
    if (wrong == 0) return {};
    return base::Error{base::Errc::aborted, absl::StrCat("attempts that were not graded as the file expects: ", wrong)};
}

// A folder stands for the recordings in it and below. One without any stands for itself, and is refused with the
// reason.
std::vector<std::string> recordingsOf(const std::vector<std::string>& paths) {
    std::vector<std::string> out;
    for (const std::string& path : paths) {
        std::vector<std::string> found;
        std::error_code error;
        for (std::filesystem::recursive_directory_iterator it(path, error), end; !error && it != end;
             it.increment(error)) {
            const std::string name = absl::AsciiStrToLower(it->path().filename().string());
            // An archive made on a Mac has a file "._NAME" beside each.
            if (name.ends_with(".raftrace") && !name.starts_with("._")) found.push_back(it->path());
        }
        std::sort(found.begin(), found.end());
        if (found.empty()) found.push_back(path);
        out.insert(out.end(), found.begin(), found.end());
    }
    return out;
}

base::Status gradeExercise(const ExerciseArguments& arguments) {
    std::optional<Exercise> task;
    if (!arguments.name.empty()) {
        auto found = exercise::findExercise(arguments.name);
        if (!found) return found.error();
        task = std::move(*found);
    }
    for (const std::string& result : {arguments.gradescope, arguments.junit, arguments.csv})
        if (result.ends_with(".raftrace"))
            return usage(result + " would be overwritten: name a file for the results before it");
    std::vector<Grade> grades;
    for (const std::string& file : recordingsOf(arguments.files))
        grades.push_back(exercise::gradeRecording(file, {task ? &*task : nullptr, arguments.student}));
    const Grade& best = *std::max_element(grades.begin(), grades.end(),
                                          [](const Grade& a, const Grade& b) { return a.points() < b.points(); });
    for (const auto& [path, text] :
         {std::pair{arguments.gradescope, exercise::resultsGradescope(best, arguments.said())},
          {arguments.junit, exercise::resultsJunit(grades, arguments.said())},
          {arguments.csv, exercise::resultsCsv(grades, arguments.said())}})
        if (!path.empty() && !(std::ofstream(path, std::ios::binary) << text).flush())
            return control::ioError("cannot write " + path, errno);
    if (auto printed = print(exercise::resultsText(grades, arguments.said())); !printed) return printed;
    const auto failed = std::count_if(grades.begin(), grades.end(), [](const Grade& grade) { return !grade.passed(); });
    if (failed == 0) return {};
    return base::Error{base::Errc::aborted, absl::StrCat("not passed: ", failed, " of ", grades.size())};
}

}  // namespace

void addExerciseCommands(Commands& commands) {
    auto* exercises = commands.app().add_subcommand("exercise", "Tasks for students that mark themselves");
    exercises->require_subcommand(1);
    auto arguments = std::make_shared<ExerciseArguments>();
    const auto add = [&](const char* name, const char* help, base::Status (*work)(const ExerciseArguments&)) {
        CLI::App* const command = exercises->add_subcommand(name, help);
        commands.onRun(command, [arguments, work] { return work(*arguments); });
        return command;
    };
    add("list", "Lists the exercises that come with the program", listExercises);
    auto* run = add("run", "Gives you a cluster and a task, and records what you do", runExercise);
    auto* grade = add("grade", "Marks recordings; ends with 1 if one has not passed", gradeExercise);
    auto* check = add("check", "Checks an exercise's file: what is wrong, with its line", checkExercise);
    auto* trying = add("try", "Plays an exercise's own solutions and mistakes, and marks them", tryExercise);
    for (CLI::App* command : {run, check, trying})
        command->add_option("exercise", arguments->name, "Name or file")->required();
    for (CLI::App* command : {run, grade, trying})
        command->add_option("--lang", arguments->language, "en or zh_CN")->check(CLI::IsMember({"en", "zh_CN"}));
    for (CLI::App* command : {run, trying})
        command->add_option("--node-program", arguments->nodeProgram,
                            "raftarium-node to run (default: the one beside this)");
    run->add_option("--student", arguments->student, "Your name or number, as the course wants it (default: $USER)");
    run->add_option("-o,--output", arguments->output, "The recording to hand in (default: EXERCISE.raftrace)");
    run->add_flag("--hints", arguments->hints, "Shows the hints with the task");
    trying->add_option("--times", arguments->times, "How often each")
        ->check(CLI::Range(1, 1000))
        ->capture_default_str();
    grade->add_option("recording", arguments->files, "Recordings, or folders of them")->required();
    grade->add_option("--exercise", arguments->name, "The exercise that was set, by name or file: others do not count");
    grade->add_option("--student", arguments->student, "Recordings of anybody else do not count");
    grade->add_option("--gradescope", arguments->gradescope, "Writes Gradescope's results.json, of the best recording");
    grade->add_option("--junit", arguments->junit, "Writes JUnit XML to this file");
    grade->add_option("--csv", arguments->csv, "Writes a table for a spreadsheet to this file");
}

}  // namespace raftarium::tools
