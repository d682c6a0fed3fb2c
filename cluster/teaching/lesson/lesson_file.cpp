// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/lesson_file.h"

#include "cluster/control/action/timer_actions.h"
#include "cluster/control/text_blocks.h"
#include "cluster/teaching/lesson/cluster_reader.h"
#include "cluster/teaching/lesson/etcd_support.h"
#include "cluster/teaching/lesson/lesson_file_migration.h"
#include "cluster/teaching/lesson/step_reader.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace raftarium::lesson {
namespace {

constexpr std::array<std::string_view, 2> kLooks{"cells", "sheet"};
constexpr std::array<std::string_view, 3> kLessonEngines{"raftarium", "etcd", "both"};

// TimerHolds turns "hold: timers" into commands. The timers are held once the step's condition holds, so nothing
// changes during a discussion. The next step that runs or waits for something releases them, unless it holds them too.
class TimerHolds {
public:
    TimerHolds(YamlReader& yaml, bool startsHeld) : m_yaml(yaml), m_held(startsHeld) {}

    void arrange(const YAML::Node& node, Step& step) {
        const bool holds = node.IsMap() && node["hold"];
        if (holds && m_yaml.text(node["hold"]) != "timers") m_yaml.note(node["hold"], "only \"timers\" can be held");
        if (!step.task.empty() && !step.done) {
            if (holds)
                m_yaml.note(node["hold"], "a task cannot hold the timers, because the student controls the cluster");
            return;
        }
        const bool byCommand = std::any_of(step.commands.begin(), step.commands.end(), isHold);
        if (m_held && !holds && !byCommand && (!step.commands.empty() || step.wait)) {
            step.commands.insert(step.commands.begin(), atLineOf(step, *Command::parse("hold '*' timers --off")));
            m_held = false;
        }
        if (holds && !m_held && !byCommand) {
            if (step.wait) step.commands.push_back(atLineOf(step, Command(WaitUntil{*step.wait})));
            step.commands.push_back(atLineOf(step, *Command::parse("hold '*' timers")));
        }
        m_held = m_held || holds || byCommand;
        const auto last = std::find_if(step.commands.rbegin(), step.commands.rend(), isHold);
        if (last != step.commands.rend() &&
            control::Action(*last->action<control::HoldLink>()) == control::holdTimers(false))
            m_held = false;
    }

private:
    static bool isHold(const Command& command) {
        const auto* hold = command.action<control::HoldLink>();
        return hold != nullptr && control::targetsTimers(hold->to);
    }
    static Command atLineOf(const Step& step, Command command) {
        command.fileLine = step.fileLine;
        return command;
    }

    YamlReader& m_yaml;
    bool m_held = false;
};

void readExtras(StepReader& steps, YamlReader& yaml, const YAML::Node& root, Lesson& lesson) {
    for (const YAML::Node& item : yaml.list(root, "plan")) {
        PlanPart part;
        part.minutes = static_cast<int>(yaml.number(item, "minutes", 1, 180, 0));
        if (part.minutes == 0 && !YamlReader::field(item, "minutes"))
            yaml.note(item, "each part of the lesson plan needs \"minutes\"");
        part.text = steps.localizedText(item, StepReader::kProse, {"minutes"});
        lesson.plan.push_back(std::move(part));
    }
    for (const YAML::Node& item : yaml.list(root, "misconceptions")) {
        if (!yaml.isMap(item, "a misconception", {"wrong", "right"})) continue;
        lesson.misconceptions.push_back({steps.requiredText(item, "wrong", StepReader::kProse),
                                         steps.requiredText(item, "right", StepReader::kProse)});
    }
}

void readEngine(StepReader& steps, YamlReader& yaml, const YAML::Node& root, Lesson& lesson) {
    const std::string engine = steps.oneOf(root, "engine", kLessonEngines);
    lesson.raftariumOnly = engine == "raftarium";
    if (!yaml.good() || engine.empty() || lesson.raftariumOnly) return;
    lesson.besideEtcd = engine == "both";
    if (const base::Status usable = useEtcd(lesson, {}); !usable) yaml.note(root["engine"], usable.error().text);
    const auto isTask = [](const Step& step) { return !step.task.empty(); };
    if (lesson.besideEtcd && std::ranges::any_of(lesson.steps, isTask))
        yaml.note(root["engine"], "a lesson with two clusters cannot have tasks");
}

// Reads "replay" for the lesson's last step. The file counts steps from 1, as the window does.
void readReplay(YamlReader& yaml, const YAML::Node& item, Lesson& lesson) {
    const YAML::Node replay = YamlReader::field(item, "replay");
    if (!replay) return;
    Step& step = lesson.steps.back();
    if (step.showsPresent)
        return yaml.note(replay, R"("replay" is only allowed in a review question without "show", "do" or "point")");
    const std::int64_t count = std::ranges::count(lesson.steps, false, &Step::review);
    const std::int64_t number = yaml.number(item, "replay", 1, count, 0);
    if (number < 1 || number > count) return;
    step.replay = static_cast<std::size_t>(number - 1);
    if (lesson.steps[*step.replay].say.empty())
        yaml.note(replay, "step " + std::to_string(number) + R"( cannot be replayed, because it has no "say")");
}

}  // namespace

std::size_t Lesson::questions() const {
    return static_cast<std::size_t>(
        std::count_if(steps.begin(), steps.end(), [](const Step& step) { return !step.ask.empty(); }));
}

base::Result<Lesson> parseLesson(const std::string& text, const std::string& file, const std::string& name,
                                 Languages languages) {
    YamlReader yaml(file);
    const auto loaded = yaml.load(text);
    if (!loaded) return yaml.error();
    const YAML::Node& root = *loaded;
    migrateLessonFile(root);
    if (!yaml.isMap(root, "a lesson",
                    {"title", "about", "minutes", "looks", "cluster", "engine", "steps", "review", "plan",
                     "misconceptions", "rewindable"}))
        return yaml.error();
    Lesson lesson;
    lesson.name = name;
    StepReader steps(yaml);
    if (languages == Languages::oneIsEnough) steps.chooseLanguages(root["title"]);
    lesson.minutes = static_cast<int>(yaml.number(root, "minutes", 1, 180, 10));
    lesson.looks = steps.oneOf(root, "looks", kLooks);
    lesson.title = steps.requiredText(root, "title", StepReader::kTitle);
    lesson.about = steps.requiredText(root, "about", StepReader::kProse);
    lesson.cluster.name = "lesson-" + name;
    readCluster(yaml, root["cluster"], lesson.cluster);
    lesson.rewindable = yaml.flag(root, "rewindable", false);
    if (lesson.rewindable &&
        (lesson.cluster.pace != control::PacePreset::classroom || !lesson.cluster.missingRule.empty()))
        yaml.note(root["rewindable"], "a rewindable lesson needs the classroom pace and all of Raft's rules");
    steps.setClusterSize(lesson.cluster.nodes);
    TimerHolds timers(yaml, !lesson.cluster.logs.empty());
    for (const YAML::Node& item : yaml.list(root, "steps")) {
        lesson.steps.push_back(steps.read(item, false));
        timers.arrange(item, lesson.steps.back());
        readReplay(yaml, item, lesson);
    }
    if (lesson.steps.empty()) yaml.note(root, "a lesson needs \"steps\"");
    for (const Step& step : lesson.steps)
        if (lesson.looks == "sheet" &&
            (!step.ask.empty() || (!step.task.empty() && !step.isDirected()) || !step.first.empty()))
            yaml.note(step.fileLine,
                      "a sheet can only use \"say\": it has no questions, and its captions appear before any action");
    for (const YAML::Node& item : yaml.list(root, "review")) {
        lesson.steps.push_back(steps.read(item, true));
        readReplay(yaml, item, lesson);
    }
    lesson.played = steps.played();
    readEngine(steps, yaml, root, lesson);
    readExtras(steps, yaml, root, lesson);
    if (!yaml.good()) return yaml.error();
    lesson.warnings = yaml.warnings();
    return lesson;
}

base::Result<Lesson> readLesson(const std::string& path) {
    const auto text = control::readText(path, archive::FileUse::lesson);
    if (!text) return base::Error{base::Errc::notFound, "cannot load the lesson: " + text.error().text};
    std::string name = path.substr(path.rfind('/') + 1);
    name.resize(std::min(name.size(), name.rfind('.')));
    // It becomes part of a cluster's name.
    const std::string cluster = "lesson-" + name;
    if (!std::all_of(name.begin(), name.end(),
                     [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-'; }) ||
        name.empty() || cluster.size() > 36)
        return base::Error{base::Errc::invalidArgument,
                           path +
                               ": a lesson's file name must consist of at most 29 lowercase letters, digits and "
                               "dashes, as in my-lesson.yaml"};
    return parseLesson(*text, path, name, Languages::oneIsEnough);
}

}  // namespace raftarium::lesson
