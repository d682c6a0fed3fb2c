// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/mistakes.h"

#include "cluster/common/base/clock.h"
#include "cluster/teaching/lesson/headless_run.h"
#include "cluster/teaching/lesson/settle_detector.h"

#include <algorithm>
#include <atomic>
#include <optional>
#include <thread>

namespace raftarium::lesson {
namespace {

constexpr std::size_t kMaxClusters = 4;

std::string describeMistake(const Mistake& mistake) {
    std::string out;
    for (const Command& command : mistake.commands)
        out += (out.empty() ? "" : "; ") + (command.until() ? "until " + command.until()->text() : command.line);
    return out.empty() ? "no commands" : out;
}

// Returns the lesson up to the task, with the mistake in place of the solution.
Lesson withMistake(Lesson lesson, std::size_t step, const Mistake& mistake) {
    lesson.steps.resize(step + 1);
    Step& task = lesson.steps.back();
    task.solution = mistake.commands;
    if (task.done) task.wait = task.done;
    task.commands.clear();
    task.withinMs = std::max(task.withinMs, Step().withinMs);  // the attempt must not time out while it settles
    return lesson;
}

base::Status playMistake(const Lesson& lesson, std::size_t step, const Mistake& mistake, const HeadlessOptions& given) {
    HeadlessOptions options;
    options.nodeProgram = given.nodeProgram;
    options.pace = given.pace;
    options.speed = given.speed;
    const auto started = HeadlessRun::start(withMistake(lesson, step, mistake), options);
    if (!started) return started.error();
    HeadlessRun& headless = **started;
    const Run& run = headless.run();
    const Expression& goal = *lesson.steps[step].goal();
    const auto facts = [&] { return goal.answers(headless.state(), run.names()); };

    // The app samples the state at arbitrary moments, so it could accept a condition that holds only briefly.
    std::optional<std::string> accepted;
    const auto checkGoal = [&](const observe::Event&) {
        if (!accepted && run.step() == step && run.phase() == Run::Phase::task &&
            goal.holds(headless.state(), run.names()))
            accepted = facts();
    };
    SettleDetector detector(options.pace.electionMs);
    while (!headless.isOver() && !accepted) {
        headless.advance(checkGoal);
        if (run.step() == step && run.solutionFinished() &&
            detector.hasSettled(headless.state(), facts(), headless.now().clusterNs))
            break;
    }
    if (!accepted && run.phase() == Run::Phase::ended) accepted = facts();
    const base::Status finished = headless.finish();
    const std::string what = "the mistake \"" + describeMistake(mistake) + "\"";
    if (accepted)
        return base::Error{base::Errc::aborted, lesson.name + ", step " + std::to_string(step + 1) + " (line " +
                                                    std::to_string(mistake.fileLine) + "): the task accepts " + what +
                                                    " (" + *accepted + "); make \"" +
                                                    (lesson.steps[step].done ? "done" : "wait") + "\" stricter"};
    if (!finished) return base::Error{finished.error().code, "cannot play " + what + ": " + finished.error().text};
    return {};
}

}  // namespace

std::vector<MistakeResult> playMistakes(const Lesson& lesson, const HeadlessOptions& options) {
    std::vector<const Mistake*> mistakes;
    std::vector<MistakeResult> results;
    for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
        for (const Mistake& mistake : lesson.steps[step].mistakes) {
            mistakes.push_back(&mistake);
            results.push_back({step, describeMistake(mistake), {}});
        }
    }
    std::atomic<std::size_t> next{0};
    const auto work = [&] {
        for (std::size_t i = next++; i < mistakes.size(); i = next++)
            results[i].status = playMistake(lesson, results[i].step, *mistakes[i], options);
    };
    std::vector<std::thread> threads;
    while (threads.size() < std::min(mistakes.size(), kMaxClusters)) threads.emplace_back(work);
    for (std::thread& thread : threads) thread.join();
    return results;
}

}  // namespace raftarium::lesson
