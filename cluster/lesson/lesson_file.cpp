// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/lesson/lesson_file.h"

#include "cluster/control/text_blocks.h"
#include "cluster/lesson/cluster_reader.h"
#include "cluster/lesson/step_reader.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <array>
#include <string_view>

namespace raftarium::lesson {
namespace {

constexpr std::array<std::string_view, 2> kLooks{"cells", "sheet"};

// "hold: timers": when the step has come to what it says, the members' timers are held, so that all stays as it is
// however long a class talks. The next step that does something lets them go on, unless it says the same.
class Timers {
public:
    explicit Timers(YamlReader& yaml) : m_yaml(yaml) {}

    void arrange(const YAML::Node& node, Step& step) {
        const bool holds = node.IsMap() && node["hold"];
        if (holds && m_yaml.text(node["hold"]) != "timers") m_yaml.note(node["hold"], "only \"timers\" can be held");
        if (!step.task.empty()) {
            if (holds)
                m_yaml.note(node["hold"], "a task cannot hold the timers, because the student controls the cluster");
            return;
        }
        const bool byLine = std::any_of(step.deeds.begin(), step.deeds.end(), isHold);
        if (m_held && !holds && !byLine && (!step.deeds.empty() || step.wait)) {
            step.deeds.insert(step.deeds.begin(), lineOf(step, "hold '*' timers --off"));
            m_held = false;
        }
        if (holds && !m_held && !byLine) {
            if (step.wait) {
                Deed come = lineOf(step, "");
                come.until = step.wait;
                step.deeds.push_back(std::move(come));
            }
            step.deeds.push_back(lineOf(step, "hold '*' timers"));
        }
        m_held = m_held || holds || byLine;
    }

private:
    static bool isHold(const Deed& deed) {
        return deed.line.starts_with("hold ") && deed.line.find(" timers") != std::string::npos;
    }
    static Deed lineOf(const Step& step, const char* line) {
        Deed deed;
        deed.line = line;
        deed.fileLine = step.fileLine;
        return deed;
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
        part.text = steps.words(item, StepReader::kProse, {"minutes"});
        lesson.plan.push_back(std::move(part));
    }
    for (const YAML::Node& item : yaml.list(root, "misconceptions")) {
        if (!yaml.isMap(item, "a misconception", {"wrong", "right"})) continue;
        lesson.misconceptions.push_back({steps.neededWords(item, "wrong", StepReader::kProse),
                                         steps.neededWords(item, "right", StepReader::kProse)});
    }
}

// "2.3": the third of part 2. YAML itself takes 2.10 for 2.1.
void readPlace(YamlReader& yaml, const YAML::Node& node, Lesson& lesson) {
    const std::vector<std::string> numbers = absl::StrSplit(yaml.text(node), '.');
    if (numbers.size() != 2 || !absl::SimpleAtoi(numbers[0], &lesson.part) ||
        !absl::SimpleAtoi(numbers[1], &lesson.place) || lesson.part < 1 || lesson.part > 99 || lesson.place < 1 ||
        lesson.place > 99)
        yaml.note(node, "\"place\" must be a part and a lesson number, such as 2.3");
}

}  // namespace

std::string Lesson::label() const {
    if (part > 0) return std::to_string(part) + "." + std::to_string(place);
    return number > 0 ? std::to_string(number) : std::string();
}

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
    if (!yaml.isMap(root, "a lesson",
                    {"place", "number", "title", "about", "minutes", "looks", "cluster", "steps", "review", "plan",
                     "misconceptions"}))
        return yaml.error();
    Lesson lesson;
    lesson.name = name;
    StepReader steps(yaml);
    if (languages == Languages::oneIsEnough) steps.chooseLanguages(root["title"]);
    lesson.number = static_cast<int>(yaml.number(root, "number", 0, 999, 0));
    if (const YAML::Node place = root["place"]) readPlace(yaml, place, lesson);
    lesson.minutes = static_cast<int>(yaml.number(root, "minutes", 1, 180, 10));
    lesson.looks = steps.oneOf(root, "looks", kLooks);
    lesson.title = steps.neededWords(root, "title", StepReader::kTitle);
    lesson.about = steps.neededWords(root, "about", StepReader::kProse);
    lesson.cluster.name = "lesson-" + name;
    readCluster(yaml, root["cluster"], lesson.cluster);
    steps.setClusterSize(lesson.cluster.nodes);
    Timers timers(yaml);
    for (const YAML::Node& item : yaml.list(root, "steps")) {
        lesson.steps.push_back(steps.read(item, false));
        timers.arrange(item, lesson.steps.back());
    }
    if (lesson.steps.empty()) yaml.note(root, "a lesson needs \"steps\"");
    for (const Step& step : lesson.steps)
        if (lesson.looks == "sheet" && (!step.ask.empty() || !step.task.empty() || !step.first.empty()))
            yaml.note(step.fileLine,
                      "a sheet can only use \"say\": it has no questions, and its captions appear before any action");
    for (const YAML::Node& item : yaml.list(root, "review")) lesson.steps.push_back(steps.read(item, true));
    lesson.played = steps.played();
    readExtras(steps, yaml, root, lesson);
    if (!yaml.good()) return yaml.error();
    return lesson;
}

base::Result<Lesson> readLesson(const std::string& path) {
    const auto text = control::readText(path);
    if (!text) return base::Error{base::Errc::notFound, "the lesson file " + text.error().text};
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
