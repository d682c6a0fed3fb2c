// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/exercise/grade.h"

#include "cluster/exercise/exercise_file.h"
#include "cluster/lesson/placeholders.h"
#include "cluster/observe/trace/trace_file.h"

#include <absl/strings/match.h>

#include <algorithm>

namespace raftarium::exercise {
namespace {

constexpr std::size_t kEventsAtOnce = 20'000;

Words unreadable(const base::Error& error) {
    if (error.code == base::Errc::notFound)
        return {"The recording has no seal: it was cut short, or not made by \"raftariumctl exercise run\".",
                "这份录制没有封印：它不完整，或者不是用“raftariumctl exercise run”录下的。"};
    return {"The recording cannot be graded: " + error.text + ".", "这份录制无法评分：" + error.text + "。"};
}

Words whyForeign(const Seal& seal, const Exercise& exercise, const GradeOptions& options) {
    if (seal.exercise != exercise.name)
        return {"The recording belongs to the exercise \"" + seal.exercise + "\", not to \"" + exercise.name + "\".",
                "这份录制属于练习“" + seal.exercise + "”，不属于“" + exercise.name + "”。"};
    if (seal.fingerprint != exercise.fingerprint)
        return {"The recording began with another cluster or preparation than this exercise has.",
                "这份录制开始时的集群或准备步骤与本练习不同。"};
    if (seal.scripted && !options.scripted)
        return {"The recording was made by \"exercise try\", not by a student.",
                "这份录制是“exercise try”生成的，不是学生做的。"};
    if (!options.student.empty() && !absl::EqualsIgnoreCase(seal.student, options.student))
        return {"The recording was made by \"" + seal.student + "\", not by \"" + options.student + "\".",
                "这份录制出自“" + seal.student + "”，不是“" + options.student + "”。"};
    return {};
}

base::Result<std::vector<GoalMark>> marksOf(const std::string& file, const Exercise& exercise,
                                            observe::TimeNs beganNs) {
    const auto reader = observe::TraceReader::open(file);
    if (!reader) return reader.error();
    observe::ClusterState state;
    std::optional<Grader> grader;
    while (!grader || !grader->decided()) {
        const auto events = (*reader)->next(kEventsAtOnce);
        if (!events) return events.error();
        if (events->empty()) break;
        for (const observe::Event& event : *events) {
            if (!grader && event.atNs > beganNs) grader.emplace(exercise, state, beganNs);
            observe::reduce(state, event);
            if (grader) grader->add(event, state);
        }
    }
    if (!grader) grader.emplace(exercise, state, beganNs);
    return grader->marks(state);
}

Grade refused(Grade grade, const Exercise* exercise, const Words& why) {
    grade.refusal = why;
    if (exercise == nullptr) return grade;
    grade.exercise = exercise->name;
    for (const Goal& goal : exercise->goals)
        grade.goals.push_back(
            {{lesson::fillWith(goal.text.en, {"…"}), lesson::fillWith(goal.text.zh, {"…"})}, why, goal.points, false});
    return grade;
}

}  // namespace

int Grade::points() const {
    int sum = 0;
    for (const GoalMark& goal : goals) sum += goal.reached ? goal.points : 0;
    return sum;
}

int Grade::pointsMax() const {
    int sum = 0;
    for (const GoalMark& goal : goals) sum += goal.points;
    return sum;
}

bool Grade::passed() const { return !goals.empty() && goals.back().reached; }

Words Grade::reason() const {
    if (!refusal.empty()) return refusal;
    const auto open = std::find_if(goals.begin(), goals.end(), [](const GoalMark& goal) { return !goal.reached; });
    if (open == goals.end()) return {"All goals were reached.", "所有目标都已达成。"};
    return {"Not reached: " + open->goal.en + " " + open->reason.en, "未达成：" + open->goal.zh + open->reason.zh};
}

Grade gradeRecording(const std::string& file, const GradeOptions& options) {
    Grade grade;
    grade.file = file;
    const auto seal = readSeal(file);
    if (!seal) return refused(grade, options.exercise, unreadable(seal.error()));
    grade.seal = *seal;
    grade.exercise = seal->exercise;
    // A recording never chooses a file: its student could have written that.
    const auto exercise = options.exercise != nullptr ? *options.exercise : exerciseCalled(seal->exercise);
    if (!exercise)
        return refused(
            grade, nullptr,
            {"The exercise \"" + seal->exercise + "\" does not come with the program: name its file with --exercise.",
             "程序没有自带练习“" + seal->exercise + "”：请用 --exercise 指定它的文件。"});
    if (const Words why = whyForeign(*seal, *exercise, options); !why.empty()) return refused(grade, &*exercise, why);
    auto marks = marksOf(file, *exercise, seal->beganNs);
    if (!marks) return refused(grade, &*exercise, unreadable(marks.error()));
    grade.goals = std::move(*marks);
    return grade;
}

}  // namespace raftarium::exercise
