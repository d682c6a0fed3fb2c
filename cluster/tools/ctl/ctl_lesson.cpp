// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file defines `raftariumctl lesson`, which checks and runs lessons without a window.
#include "cluster/common/base/clock.h"
#include "cluster/teaching/course/built_in.h"
#include "cluster/teaching/lesson/advice.h"
#include "cluster/teaching/lesson/etcd_support.h"
#include "cluster/teaching/lesson/facts.h"
#include "cluster/teaching/lesson/guessing.h"
#include "cluster/teaching/lesson/headless_run.h"
#include "cluster/teaching/lesson/lesson_file.h"
#include "cluster/teaching/lesson/library.h"
#include "cluster/teaching/lesson/mistakes.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_text.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstdio>
#include <format>
#include <fstream>
#include <map>

namespace raftarium::tools {
namespace {

using lesson::Lesson;

struct LessonArguments {
    std::vector<std::string> names;
    std::string nodeProgram, record = "lesson-soak.txt", language = "en";
    std::string engine = "raftarium", etcdProgram;
    bool wrongAnswers = false, mistakes = false, guessingRates = false;
    std::int64_t talkSeconds = 0;
    int times = 20;
};

base::Status listLessons(const Commands& commands, const LessonArguments& arguments) {
    const auto format = commands.format();
    if (!format) return format.error();
    auto all = course::lessonsInOrder();
    if (!all) return all.error();
    if (arguments.engine == "etcd")
        std::erase_if(*all, [](const Lesson& one) { return lesson::whyNotOnEtcd(one).has_value(); });
    if (*format == Format::json) {
        auto out = nlohmann::ordered_json::array();
        for (const Lesson& one : *all)
            out.push_back({{"name", one.name},
                           {"title", {{"en", one.title.en}, {"zh_CN", one.title.in(base::kChinese)}}},
                           {"minutes", one.minutes},
                           {"etcd", !lesson::whyNotOnEtcd(one)}});
        return print(out.dump() + "\n");
    }
    std::vector<std::vector<std::string>> rows;
    for (const Lesson& one : *all)
        rows.push_back({one.name, std::to_string(one.minutes) + " min", one.title.en, one.title.in(base::kChinese)});
    return print(columns(rows));
}

// All lessons where none is named.
base::Result<std::vector<Lesson>> chosenLessons(const std::vector<std::string>& names) {
    if (names.empty()) return course::lessonsInOrder();
    std::vector<Lesson> out;
    for (const std::string& name : names) {
        auto found = lesson::findLesson(name);
        if (!found) return found.error();
        out.push_back(std::move(*found));
    }
    return out;
}

std::string guessingReport(const std::vector<Lesson>& course, bool withRates) {
    std::vector<std::vector<std::string>> rows{{"GROUP", "GUESS", "QUESTIONS", "CORRECT", "CHANCE"}};
    std::string warnings;
    for (const lesson::GuessingRate& rate : lesson::guessingRates(course)) {
        rows.push_back({rate.group(), std::string(rate.cue), std::to_string(rate.questions),
                        std::to_string(rate.percent()) + "%", std::to_string(rate.percentByChance()) + "%"});
        if (rate.givesAwayAnswers()) warnings += "warning: " + rate.warning() + "\n";
    }
    if (!withRates) return warnings;
    std::string skipped;
    for (const Lesson& one : course)
        for (const lesson::Step& step : one.steps)
            if (!step.ask.empty() && !lesson::expectedChoice(step))
                skipped +=
                    one.name + ".yaml:" + std::to_string(step.fileLine) +
                    ": this question is not counted; add \"expected: true\" to the choice that will be correct\n";
    return skipped + columns(rows) + warnings;
}

base::Status checkLessons(const LessonArguments& arguments) {
    const auto lessons = chosenLessons(arguments.names);
    if (!lessons) return lessons.error();
    std::string out;
    for (const Lesson& one : *lessons) {
        out += one.name + ": valid, " + std::to_string(one.steps.size()) +
               (one.steps.size() == 1 ? " step, " : " steps, ") + std::to_string(one.questions()) +
               (one.questions() == 1 ? " question\n" : " questions\n");
        out += one.warnings;
        for (const lesson::Advice& advice : lesson::adviceOn(one))
            out += one.name + ".yaml:" + std::to_string(advice.fileLine) + ": suggestion: " + advice.text + "\n";
    }
    return print(out + guessingReport(*lessons, arguments.guessingRates));
}

std::string elapsedSince(base::Nanoseconds begin) {
    return goDuration((base::SystemClock().monotonicNow() - begin) / base::kMillisecond * base::kMillisecond);
}

base::Status runMistakes(const Lesson& chosen, const LessonArguments& arguments) {
    const base::Nanoseconds begin = base::SystemClock().monotonicNow();
    lesson::HeadlessOptions options;
    options.nodeProgram = arguments.nodeProgram;
    const std::vector<lesson::MistakeResult> results = lesson::playMistakes(chosen, options);
    if (results.empty()) return print(chosen.name + ": no task lists any mistakes\n");
    std::string problems;
    for (const lesson::MistakeResult& result : results) {
        if (result.status)
            std::printf("%3zu rejected: %s\n", result.step + 1, result.commands.c_str());
        else
            problems += (problems.empty() ? "" : "\n") + result.status.error().text;
    }
    std::fflush(stdout);
    if (!problems.empty()) return base::Error{base::Errc::aborted, problems};
    return print(chosen.name + ": done in " + elapsedSince(begin) + ", " + std::to_string(results.size()) +
                 (results.size() == 1 ? " mistake" : " mistakes") + " rejected\n");
}

base::Status runSteps(const Lesson& chosen, const LessonArguments& arguments) {
    const auto said = [&](const base::LocalizedText& words) { return words.in(arguments.language); };
    lesson::HeadlessOptions options;
    options.nodeProgram = arguments.nodeProgram;
    options.wrongAnswers = arguments.wrongAnswers;
    options.pauseMs = arguments.talkSeconds * 1000;
    options.onCommand = [](const std::string& line) {
        std::printf("        $ %s\n", line.c_str()), std::fflush(stdout);
    };
    options.onCaption = [&](const lesson::Run& run) {
        if (const lesson::Answer* answer = run.currentAnswer()) {
            std::printf("    ? %s\n", said(answer->question).c_str());
            for (std::size_t i = 0; i < answer->choices.size(); ++i)
                std::printf("      %s %c  %s\n", answer->actual == i ? "*" : " ", static_cast<char>('A' + i),
                            said(answer->choices[i]).c_str());
        }
        if (!run.text().empty()) std::printf("%3zu %s\n", run.step() + 1, said(run.text()).c_str());
        std::fflush(stdout);
    };
    const base::Nanoseconds begin = base::SystemClock().monotonicNow();
    const auto answers = lesson::runHeadless(chosen, options);
    if (!answers) return answers.error();
    return print(chosen.name + ": done in " + elapsedSince(begin) + ", " +
                 std::to_string(std::ranges::count_if(*answers, &lesson::Answer::right)) + " of " +
                 std::to_string(answers->size()) + " answers correct\n");
}

base::Status runLesson(const LessonArguments& arguments) {
    auto found = lesson::findLesson(arguments.names.front());
    if (!found) return found.error();
    if (arguments.engine == "etcd" || !arguments.etcdProgram.empty())
        if (auto usable = lesson::useEtcd(*found, arguments.etcdProgram); !usable) return usable;
    for (int time = 0; time < arguments.times; ++time)
        if (auto ran = arguments.mistakes ? runMistakes(*found, arguments) : runSteps(*found, arguments); !ran)
            return ran;
    return {};
}

// Each run adds a line to the results file: "NAME SECONDS" or "NAME failed: why". Runs that are already listed are
// skipped, so an interrupted soak can be resumed.
base::Status soak(const LessonArguments& arguments) {
    const auto lessons = chosenLessons(arguments.names);
    if (!lessons) return lessons.error();
    std::map<std::string, int> done;
    int failures = 0;
    std::ifstream before(arguments.record);
    for (std::string line; std::getline(before, line);) {
        ++done[line.substr(0, line.find(' '))];
        failures += line.find(" failed: ") != std::string::npos;
    }
    std::ofstream record(arguments.record, std::ios::app);
    const base::SystemClock clock;
    for (int time = 1; time <= arguments.times; ++time) {
        for (const Lesson& one : *lessons) {
            if (done[one.name] >= time) continue;
            lesson::HeadlessOptions options;
            options.nodeProgram = arguments.nodeProgram;
            options.wrongAnswers = time % 2 == 0;
            options.pauseMs = arguments.talkSeconds * 1000;
            const base::Nanoseconds begin = clock.monotonicNow();
            const auto answers = lesson::runHeadless(one, options);
            const std::string seconds = std::format(
                "{:.1f}", static_cast<double>(clock.monotonicNow() - begin) / static_cast<double>(base::kSecond));
            const std::string line = one.name + " " + (answers ? seconds : "failed: " + answers.error().text);
            failures += answers ? 0 : 1;
            ++done[one.name];
            record << line << std::endl;
            if (!record) return base::Error{base::Errc::ioError, "cannot write to " + arguments.record};
            std::printf("%d  %s\n", time, line.c_str());
            std::fflush(stdout);
        }
    }
    if (failures == 0) return {};
    return base::Error{base::Errc::aborted, std::to_string(failures) + " runs failed; see " + arguments.record};
}

base::Status listFacts() {
    std::vector<std::vector<std::string>> rows;
    for (const lesson::Fact& fact : lesson::facts()) rows.push_back({fact.form, fact.help});
    return print(columns(rows));
}

void addTalk(CLI::App* command, LessonArguments& arguments) {
    command
        ->add_option("--talk", arguments.talkSeconds,
                     "Pause for this many seconds at each caption, question and task to check that captions stay "
                     "accurate during long pauses")
        ->check(CLI::Range(0, 3600));
}

void addLessonEngine(CLI::App* command, LessonArguments& arguments, const std::string& help) {
    command->add_option("--engine", arguments.engine, help)->check(CLI::IsMember({"raftarium", "etcd"}));
}

void addNodeProgram(CLI::App* command, LessonArguments& arguments) {
    command->add_option("--node-program", arguments.nodeProgram,
                        "Path to raftarium-node (by default, it is expected in the same directory as raftariumctl)");
}

}  // namespace

void addLessonCommands(Commands& commands) {
    auto* lessons = commands.app().add_subcommand(
        "lesson", RAFTARIUM_TEXT("Commands", "Runs lessons on a live cluster without opening a window").source);
    lessons->require_subcommand(1);
    auto* list = lessons->add_subcommand(
        "list", "Lists the lessons (use -w json to include both the English and Chinese titles)");
    auto listed = std::make_shared<LessonArguments>();
    addLessonEngine(list, *listed, "List only the lessons that can run on this engine");
    commands.onRun(list, [&commands, listed] { return listLessons(commands, *listed); });

    auto* check = lessons->add_subcommand("check", "Checks lesson files and reports errors with line numbers");
    auto checked = std::make_shared<LessonArguments>();
    check->add_option("lesson", checked->names, "Lesson names or files (default: all built-in lessons)");
    check->add_flag("--guessing-rates", checked->guessingRates,
                    "Show how often cues such as the longest choice give the correct answer across these lessons");
    commands.onRun(check, [checked] { return checkLessons(*checked); });

    auto* run = lessons->add_subcommand("run", "Runs a lesson from start to finish on a separate cluster");
    auto running = std::make_shared<LessonArguments>();
    run->add_option("lesson", running->names,
                    "Lesson to run, specified by name or file path")
        ->required()
        ->expected(1);
    run->add_flag("--wrong-answers", running->wrongAnswers, "Answer the lesson's questions incorrectly");
    run->add_flag("--mistakes", running->mistakes,
                  "Play the wrong attempts that each task lists under 'mistakes', and fail if a task accepts one");
    running->times = 1;
    run->add_option("--times", running->times, "Number of runs; the first failure stops them")
        ->check(CLI::Range(1, 10'000))
        ->capture_default_str();
    run->add_option("--lang", running->language, "Output language: en or zh_CN")->check(CLI::IsMember({"en", "zh_CN"}));
    addLessonEngine(run, *running, "Run the lesson on this engine");
    run->add_option("--etcd-program", running->etcdProgram, "Path to the etcd program; implies --engine etcd");
    addTalk(run, *running);
    addNodeProgram(run, *running);
    commands.onRun(run, [running] { return runLesson(*running); });

    auto* soaking =
        lessons->add_subcommand("soak", "Runs lessons repeatedly as a soak test, which can be resumed if interrupted");
    auto soaked = std::make_shared<LessonArguments>();
    soaking->add_option("lesson", soaked->names, "Lesson names or files (default: all lessons)");
    soaking->add_option("--times", soaked->times, "Number of runs per lesson")
        ->check(CLI::Range(1, 10'000))
        ->capture_default_str();
    soaking->add_option("--record", soaked->record, "Results file, with one line per run")->capture_default_str();
    addTalk(soaking, *soaked);
    addNodeProgram(soaking, *soaked);
    commands.onRun(soaking, [soaked] { return soak(*soaked); });

    auto* asked = lessons->add_subcommand("facts", "Lists the facts that can be used in a lesson's conditions");
    commands.onRun(asked, [] { return listFacts(); });
}

}  // namespace raftarium::tools
