// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/exercise_file.h"

#include "cluster/control/action/action_words.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/text_blocks.h"
#include "cluster/teaching/exercise/digest.h"
#include "cluster/teaching/exercise/puzzle/puzzle_reader.h"
#include "cluster/teaching/lesson/cluster_reader.h"
#include "cluster/teaching/lesson/step_reader.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <filesystem>
#include <set>

namespace raftarium::exercise {
namespace {

using lesson::StepReader;
using yaml::YamlReader;

constexpr std::size_t kTaskColumns = 2000;
constexpr std::size_t kClusterNameMax = 30;  // leaves room for a numeric suffix

// Remembered names are local to each list of steps.
Steps readSteps(YamlReader& yaml, const YAML::Node& list) {
    Steps out;
    if (!list) return out;
    if (!list.IsSequence()) {
        yaml.note(list, "expected a list of steps, such as: - do: [\"kill n1\"]");
        return out;
    }
    StepReader reader(yaml);
    for (const YAML::Node& item : list)
        if (yaml.isMap(item, "a step of an exercise", {"remember", "do", "wait", "within"}))
            out.push_back(reader.read(item, false));
    return out;
}

bool addsMember(const Steps& steps) {
    const auto adds = [](const lesson::Command& command) { return command.action<control::AddNode>() != nullptr; };
    return std::ranges::any_of(steps,
                               [&](const lesson::Step& step) { return std::ranges::any_of(step.commands, adds); });
}

lesson::Expression readCondition(YamlReader& yaml, StepReader& reader, const YAML::Node& item) {
    if (item["when"]) return reader.expression(item["when"]);
    yaml.note(item, "\"when\" is missing; add a condition such as \"running == 3\"");
    return lesson::Expression::constant(false);
}

Goal readGoal(YamlReader& yaml, StepReader& reader, const YAML::Node& item) {
    Goal goal{reader.requiredText(item, "say", StepReader::kProse),
              item["answers"] ? lesson::Expression::constant(false) : readCondition(yaml, reader, item),
              static_cast<int>(yaml.number(item, "points", 0, 1000, 1)), yaml.flag(item, "hidden", false)};
    if (item["answers"]) goal.answers = readAnswers(yaml, reader, item);
    return goal;
}

void readGoals(YamlReader& yaml, StepReader& reader, const YAML::Node& root, Exercise& out) {
    reader.know(kSnapshots);
    reader.know(kRecoveredWatchers);
    reader.know(kTimingActions);
    out.remember = reader.names(root["remember"]);
    for (const YAML::Node& item : yaml.list(root, "goals"))
        if (yaml.isMap(item, "a goal", {"say", "when", "points", "hidden", "answers"}))
            out.goals.push_back(readGoal(yaml, reader, item));
    if (out.goals.empty()) yaml.note(root, "an exercise needs \"goals\"");
    for (const YAML::Node& item : yaml.list(root, "never"))
        if (yaml.isMap(item, "a \"never\" item", {"say", "when"}))
            out.never.push_back(
                {reader.requiredText(item, "say", StepReader::kProse), readCondition(yaml, reader, item)});
    std::set<std::string> verbs;
    for (const control::Action& action : control::actionPrototypes())
        verbs.insert(control::actionWords(action).front());
    for (const YAML::Node& item : yaml.list(root, "forbidden")) {
        out.forbidden.push_back(yaml.text(item));
        if (!verbs.contains(out.forbidden.back()))
            yaml.note(item, "cannot forbid \"" + out.forbidden.back() + "\"; the known actions are " +
                                absl::StrJoin(verbs, ", "));
    }
}

// Hashes the parsed values, so the file's layout, comments and line endings have no effect.
std::string fingerprintOf(const Exercise& exercise) {
    const control::CreateOptions& cluster = exercise.cluster;
    Digest digest;
    digest.add(absl::StrJoin(
        std::tuple(cluster.nodes, cluster.preVote, cluster.checkQuorum, static_cast<int>(cluster.tls),
                   cluster.quotaBytes, cluster.snapshotCount, cluster.corruptCheckMs, cluster.missingRule),
        " "));
    if (!cluster.logs.empty()) digest.add(cluster.logs);
    for (const lesson::Step& step : exercise.preparation)
        for (const lesson::Command& deed : step.commands) digest.add(deed.line);
    if (exercise.puzzle) {
        digest.add(exercise.puzzle->holdsMessages ? "turns with held messages" : "turns");
        for (const Move& move : exercise.puzzle->preparation) digest.add(move.line());
    }
    return digest.finish();
}

std::string goalsDigestOf(const Exercise& exercise) {
    Digest digest;
    for (const Goal& goal : exercise.goals) {
        std::string condition = goal.when.text();
        std::erase_if(condition, [](unsigned char c) { return c <= ' '; });
        digest.add(condition);
    }
    return digest.finish();
}

}  // namespace

base::Result<Exercise> parseExercise(const std::string& text, const std::string& file, const std::string& name) {
    YamlReader yaml(file);
    const auto loaded = yaml.load(text);
    if (!loaded || !yaml.isMap(*loaded, "an exercise",
                               {"title", "task", "hints", "cluster", "prepare", "remember", "goals", "never",
                                "forbidden", "solutions", "mistakes", "turns", "number", "moves", "point", "lesson"}))
        return yaml.error();
    const YAML::Node& root = *loaded;
    Exercise out;
    out.name = name;
    out.cluster.name = "exercise-" + name;
    if (out.cluster.name.size() > kClusterNameMax || !control::checkClusterName(out.cluster.name))
        out.cluster.name = "exercise";
    lesson::readCluster(yaml, root["cluster"], out.cluster);
    StepReader reader(yaml);
    reader.chooseLanguages(root["title"]);
    out.title = reader.requiredText(root, "title", StepReader::kTitle);
    const bool isPuzzle = yaml.flag(root, "turns", false);
    if (!isPuzzle) {
        rejectPuzzleKeys(yaml, root);
        out.preparation = readSteps(yaml, root["prepare"]);
        for (const YAML::Node& script : yaml.list(root, "solutions")) out.solutions.push_back(readSteps(yaml, script));
        for (const YAML::Node& script : yaml.list(root, "mistakes")) out.mistakes.push_back(readSteps(yaml, script));
    }
    if (!addsMember(out.preparation) && std::ranges::none_of(out.solutions, addsMember))
        reader.setClusterSize(out.cluster.nodes);
    readGoals(yaml, reader, root, out);
    out.task = reader.requiredText(root, "task", kTaskColumns);
    for (const YAML::Node& item : yaml.list(root, "hints"))
        out.hints.push_back(reader.localizedText(item, StepReader::kProse));
    if (isPuzzle) out.puzzle = readPuzzle(yaml, reader, root, out);
    if (!yaml.good()) return yaml.error();
    out.warnings = yaml.warnings();
    out.fingerprint = fingerprintOf(out);
    out.goalsDigest = goalsDigestOf(out);
    return out;
}

const std::vector<Exercise>& builtInExercises() {
    static const std::vector<Exercise> all = [] {
        std::vector<Exercise> parsed;
        for (const auto* files : {&embeddedFiles(), &puzzleFiles()})
            for (const yaml::EmbeddedFile& file : *files)
                if (auto one = builtInExercise(file.name)) parsed.push_back(std::move(*one));
        std::ranges::stable_sort(parsed, {}, [](const Exercise& one) { return one.puzzle ? one.puzzle->number : 0; });
        return parsed;
    }();
    return all;
}

base::Result<Exercise> builtInExercise(const std::string& name) {
    std::vector<std::string> names;
    for (const auto* files : {&embeddedFiles(), &puzzleFiles()}) {
        for (const yaml::EmbeddedFile& file : *files) {
            if (name == file.name) return parseExercise(file.text, name + ".yaml", name);
            names.emplace_back(file.name);
        }
    }
    return base::Error{base::Errc::notFound, "unknown exercise \"" + name + "\"; choose one of " +
                                                 absl::StrJoin(names, ", ") +
                                                 ", or give a file path such as ./mine.yaml"};
}

base::Result<Exercise> findExercise(const std::string& nameOrPath) {
    if (!yaml::meansFile(nameOrPath)) {
        auto builtIn = builtInExercise(nameOrPath);
        if (builtIn) return builtIn;
        const base::Status checked = archive::checkFileKind(nameOrPath, archive::FileUse::exercise);
        return checked ? builtIn.error() : checked.error();
    }
    const auto text = control::readText(nameOrPath, archive::FileUse::exercise);
    if (!text) return base::Error{base::Errc::notFound, "cannot load the exercise: " + text.error().text};
    return parseExercise(*text, nameOrPath, std::filesystem::path(nameOrPath).stem());
}

}  // namespace raftarium::exercise
