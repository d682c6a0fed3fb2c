// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/puzzle/puzzle_reader.h"

#include "cluster/teaching/lesson/library.h"

#include <algorithm>

namespace raftarium::exercise {
namespace puzzle_reader {
namespace {

using lesson::StepReader;
using yaml::YamlReader;

constexpr int kMaxNumber = 999;

bool addsNodes(const YAML::Node& list) {
    return list && list.IsSequence() && std::any_of(list.begin(), list.end(), [](const YAML::Node& item) {
               const auto move = Move::parse(item.Scalar(), 1);
               return move && move->addsNode();
           });
}

// A partition lists all nodes, and a change needs its messages within one turn.
void checkMemberChanges(YamlReader& yaml, const YAML::Node& root, const Puzzle& puzzle) {
    Moves moves = puzzle.preparation;
    for (const MoveRule& rule : puzzle.rules) moves.push_back(rule.pattern);
    if (std::ranges::any_of(moves, &Move::changesMembers) &&
        (puzzle.holdsMessages || std::ranges::count(moves, Move::Kind::partition, &Move::kind) > 0))
        yaml.note(root, "a puzzle with membership changes cannot have partition, deliver or drop; use cut or isolate");
}

std::vector<MoveRule> readRules(YamlReader& yaml, StepReader& texts, const YAML::Node& root, int nodes) {
    std::vector<MoveRule> rules;
    const std::vector<YAML::Node> items = yaml.list(root, "moves");
    for (const YAML::Node& item : items) {
        if (item.IsMap() && (!yaml.isMap(item, "a move", {"do", "say"}) || !item["do"])) {
            yaml.note(item, "a move with a label needs \"do\" and \"say\"");
            continue;
        }
        auto rule = MoveRule::parse(yaml.text(item.IsMap() ? item["do"] : item), nodes);
        if (!rule) {
            yaml.note(item, rule.error().text);
            continue;
        }
        if (item.IsMap()) rule->label = texts.requiredText(item, "say", StepReader::kTitle);
        if (item.IsMap() && rule->pattern.kind != Move::Kind::request)
            yaml.note(item, "only a client's request can have a label of its own");
        rules.push_back(std::move(*rule));
    }
    if (items.empty()) yaml.note(root, "a puzzle needs \"moves\", such as [kill, start, timeout]");
    return rules;
}

// If `puzzle` is given, the moves must be among those that it allows.
Moves readMoves(YamlReader& yaml, const YAML::Node& list, int nodes, const Puzzle* puzzle) {
    Moves moves;
    const char* const expected = "in a puzzle, write a list of moves, such as [\"kill n1\", \"timeout n2\"]";
    if (list && !list.IsSequence()) yaml.note(list, expected);
    if (!list || !list.IsSequence()) return moves;
    for (const YAML::Node& item : list) {
        auto move =
            item.IsScalar() ? Move::parse(item.Scalar(), nodes) : base::Error{base::Errc::invalidArgument, expected};
        if (!move) {
            yaml.note(item, move.error().text);
            continue;
        }
        const auto allows = [&move](const MoveRule& rule) { return rule.allows(*move); };
        if (puzzle != nullptr && move->kind != Move::Kind::answer && std::ranges::none_of(puzzle->rules, allows))
            yaml.note(item, "\"" + move->line() + "\" is not among this puzzle's \"moves\"");
        moves.push_back(std::move(*move));
    }
    return moves;
}

std::string readLessonName(YamlReader& yaml, const YAML::Node& node) {
    if (!node) return {};
    std::string name = yaml.text(node);
    if (std::ranges::count(lesson::lessonFiles(), name, &yaml::EmbeddedFile::name) == 0)
        yaml.note(node, "unknown lesson \"" + name + "\"; run 'raftariumctl lesson list' to list the lessons");
    return name;
}

}  // namespace
}  // namespace puzzle_reader

Puzzle readPuzzle(yaml::YamlReader& yaml, lesson::StepReader& texts, const YAML::Node& root, const Exercise& exercise) {
    using namespace puzzle_reader;

    if (root["forbidden"])
        yaml.note(root["forbidden"], "a puzzle cannot have \"forbidden\", because it allows only its \"moves\"");
    if (exercise.cluster.pace != control::PacePreset::classroom)
        yaml.note(root["cluster"], "a puzzle always runs at the classroom pace, so remove \"pace\"");
    Puzzle puzzle;
    puzzle.addsNodes = addsNodes(root["moves"]) || addsNodes(root["prepare"]);
    const int nodes = puzzle.addsNodes ? static_cast<int>(control::kNodesMax) : exercise.cluster.nodes;
    puzzle.number = static_cast<int>(yaml.number(root, "number", 1, kMaxNumber, 0));
    puzzle.rules = readRules(yaml, texts, root, nodes);
    puzzle.preparation = readMoves(yaml, root["prepare"], nodes, nullptr);
    puzzle.holdsMessages = std::ranges::any_of(puzzle.rules, &Move::concernsMessages, &MoveRule::pattern);
    checkMemberChanges(yaml, root, puzzle);
    for (const YAML::Node& script : yaml.list(root, "solutions"))
        puzzle.solutions.push_back(readMoves(yaml, script, nodes, &puzzle));
    for (const YAML::Node& script : yaml.list(root, "mistakes"))
        puzzle.mistakes.push_back(readMoves(yaml, script, nodes, &puzzle));
    if (root["point"]) puzzle.point = texts.localizedText(root["point"], StepReader::kProse);
    puzzle.lesson = readLessonName(yaml, root["lesson"]);
    return puzzle;
}

std::vector<Answer> readAnswers(yaml::YamlReader& yaml, lesson::StepReader& texts, const YAML::Node& goal) {
    using lesson::StepReader;
    std::vector<Answer> answers;
    for (const YAML::Node& item : yaml.list(goal, "answers"))
        if (yaml.isMap(item, "an answer", {"say", "wrong"}))
            answers.push_back(
                {texts.requiredText(item, "say", StepReader::kChoice),
                 item["wrong"] ? texts.localizedText(item["wrong"], StepReader::kProse) : LocalizedText()});
    const auto isRight = [](const Answer& answer) { return answer.whyWrong.empty(); };
    if (answers.size() < 2 || std::ranges::count_if(answers, isRight) != 1)
        yaml.note(goal, "\"answers\" needs one right answer, and others that say why they are \"wrong\"");
    if (goal["when"]) yaml.note(goal, "a goal has either \"when\" or \"answers\", but not both");
    return answers;
}

void rejectPuzzleKeys(yaml::YamlReader& yaml, const YAML::Node& root) {
    const auto reject = [&yaml](const YAML::Node& map, std::initializer_list<const char*> keys) {
        for (const char* key : keys)
            if (const YAML::Node node = yaml::YamlReader::field(map, key))
                yaml.note(node, "only a puzzle can have \"" + std::string(key) + "\"; add \"turns: true\"");
    };
    reject(root, {"number", "moves", "point", "lesson"});
    if (root["cluster"]) reject(root["cluster"], {"logs"});
    if (root["goals"] && root["goals"].IsSequence())
        for (const YAML::Node& goal : root["goals"]) reject(goal, {"hidden", "answers"});
}

}  // namespace raftarium::exercise
