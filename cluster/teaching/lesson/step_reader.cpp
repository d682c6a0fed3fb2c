// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/step_reader.h"

#include "cluster/control/action/action_words.h"
#include "cluster/teaching/lesson/facts.h"
#include "cluster/teaching/lesson/pick.h"

#include <absl/strings/str_replace.h>

#include <algorithm>

namespace raftarium::lesson {
namespace {

bool isValidName(std::string_view word) {
    return !word.empty() && word[0] >= 'a' && word[0] <= 'z' &&
           std::all_of(word.begin(), word.end(),
                       [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_'; }) &&
           !isReservedName(word) && word != "and" && word != "or" && word != "not";
}

}  // namespace

void StepReader::declareName(const YAML::Node& where, const std::string& name) {
    if (!isValidName(name))
        m_yaml.note(where, "\"" + name + "\" is not a valid name: use lowercase letters, and avoid reserved words");
    m_known.insert(name);
}

void StepReader::checkNames(const YAML::Node& where, const Expression& expression) {
    for (const std::string& problem : expression.impossibleNames(m_clusterSize)) m_yaml.warn(where, problem);
    for (const std::string& name : expression.names())
        if (!m_known.contains(name))
            m_yaml.note(where, "unknown name \"" + name + "\": no earlier step remembers it, and it is " +
                                   "not a cluster fact (see raftariumctl lesson facts)");
}

Expression StepReader::expression(const YAML::Node& node) {
    auto read = Expression::parse(m_yaml.text(node));
    if (!read) {
        m_yaml.note(node, read.error().text);
        return Expression::constant(false);
    }
    checkNames(node, *read);
    return std::move(*read);
}

Choice StepReader::readChoice(const YAML::Node& item, Pick pick) {
    Choice choice{{}, Expression::constant(false)};
    if (const YAML::Node value = YamlReader::field(item, "value")) {
        if (pick == Pick::none) m_yaml.note(value, "a choice with \"value\" needs \"pick\" in its question");
        choice.value = absl::StrReplaceAll(textWithPlaceholders(value), {{" -> ", " → "}, {" to ", " → "}});
        if (pick == Pick::node) checkNodeName(value, choice.value);
        if (pick == Pick::message && choice.value.find(" → ") == std::string::npos)
            m_yaml.note(value, "name a message by its link, as in \"n1 to n2\"");
    }
    if (choice.value.empty() || item["en"] || item["zh_CN"])
        choice.text = localizedText(item, kChoice, {"right", "expected", "position", "value"});
    else if (m_yaml.isMap(item, "a choice", {"right", "expected", "position", "value"}))
        choice.text = pickedText(pick, choice.value);
    if (const YAML::Node right = YamlReader::field(item, "right")) {
        bool value = false;  // YAML writes it as true, yes or on; one letter may be a name
        const bool isPlain = right.IsScalar() && right.Scalar().size() > 1 && YAML::convert<bool>::decode(right, value);
        choice.right = isPlain ? Expression::constant(value) : expression(right);
    }
    choice.expected = m_yaml.flag(item, "expected", false);
    if (choice.expected && choice.right.text() == "0") m_yaml.note(item, "an \"expected\" choice needs \"right\"");
    return choice;
}

void StepReader::readQuestion(const YAML::Node& node, Step& step) {
    step.ask = optionalText(node, "ask", kQuestion);
    const auto* const pick = std::ranges::find(kPickNames, oneOf(node, "pick", kPickNames));
    if (pick != kPickNames.end()) step.pick = static_cast<Pick>(1 + pick - kPickNames.begin());
    // The choices are evaluated after the step's commands, so read() has read those commands and their names first.
    for (const YAML::Node& item : m_yaml.list(node, "choices")) {
        Choice choice = readChoice(item, step.pick);
        choice.id = step.choices.size();
        if (choice.expected && std::ranges::any_of(step.choices, &Choice::expected))
            m_yaml.note(item, "only one choice of a question can be \"expected\"");
        const std::int64_t last = std::ssize(step.choices) + 1;
        const std::int64_t position = std::clamp<std::int64_t>(m_yaml.number(item, "position", 1, last, last), 1, last);
        step.choices.insert(step.choices.begin() + (position - 1), std::move(choice));
    }
    if (step.ask.empty() != step.choices.empty()) m_yaml.note(node, "a question needs both \"ask\" and \"choices\"");
    if (!step.choices.empty() && (step.choices.size() < 2 || step.choices.size() > 4))
        m_yaml.note(node, "a question needs two to four choices");
    if (step.pick != Pick::none && std::ranges::all_of(step.choices, &std::string::empty, &Choice::value))
        m_yaml.note(node["pick"], "a question with \"pick\" needs choices with a \"value\"");
    const auto isNever = [](const Choice& choice) { return choice.right.text() == "0"; };
    if (!step.choices.empty() && std::all_of(step.choices.begin(), step.choices.end(), isNever))
        m_yaml.note(node, "no choice is marked as correct: give one \"right: true\" or a condition on the cluster");
}

void StepReader::readAction(const YAML::Node& node, Step& step) {
    step.action = optionalText(node, "next", kAction);
    if (const YAML::Node line = node["type"]) {
        if (step.isDirected()) m_yaml.note(line, "a task can have \"next\" or \"type\", but not both");
        std::set<std::string> placeholders;
        const std::string text = oneText(line, kAction, placeholders);
        step.action = {text, text};
        step.typed = true;
    }
    if (const YAML::Node done = node["done"]) step.done = expression(done);
    if (step.task.empty() && (step.isDirected() || step.done))
        m_yaml.note(node, R"("next", "type" and "done" are only allowed with "task")");
    else if (step.isDirected() && !step.done)
        m_yaml.note(node, R"(a task with "next" or "type" needs "done", the condition that its action makes true)");
}

void StepReader::readTask(const YAML::Node& node, Step& step) {
    step.task = optionalText(node, "task", kCaption);
    for (const YAML::Node& item : m_yaml.list(node, "hints")) {
        step.hints.push_back({localizedText(item, kCaption, {"when"}), std::nullopt});
        if (item.IsMap() && item["when"]) step.hints.back().when = expression(item["when"]);
    }
    step.mistakes = mistakes(node);
    const std::vector<YAML::Node> solution = m_yaml.list(node, "solution");
    step.solution = commands(solution);
    readAction(node, step);
    if (step.task.empty()) {
        if (!step.hints.empty() || !solution.empty())
            m_yaml.note(node, "\"hints\" and \"solution\" are only allowed with \"task\"");
        if (!step.mistakes.empty()) m_yaml.note(node, "\"mistakes\" is only allowed with \"task\"");
        return;
    }
    if (solution.empty() || (!node["wait"] && !step.done))
        m_yaml.note(node, "a task needs \"wait\" (when it is complete) and \"solution\" (commands that complete it)");
}

std::string StepReader::oneOf(const YAML::Node& map, const char* key, std::span<const std::string_view> words) {
    return YamlReader::field(map, key) ? oneOf(map[key], words) : std::string();
}

std::string StepReader::oneOf(const YAML::Node& node, std::span<const std::string_view> words) {
    std::string out = m_yaml.text(node);
    if (std::find(words.begin(), words.end(), out) != words.end()) return out;
    std::string known;
    for (const std::string_view word : words) known += (known.empty() ? "" : ", ") + std::string(word);
    m_yaml.note(node, "\"" + out + "\" must be one of " + known);
    return out;
}

std::vector<std::pair<std::string, Expression>> StepReader::names(const YAML::Node& node) {
    std::vector<std::pair<std::string, Expression>> out;
    if (node && !node.IsMap()) m_yaml.note(node, "\"remember\" must map names to expressions, such as old: leader");
    if (!node || !node.IsMap()) return out;
    for (const auto& pair : node) {
        const std::string name = m_yaml.text(pair.first);
        out.emplace_back(name, expression(pair.second));
        declareName(pair.first, name);
    }
    return out;
}

Step StepReader::read(const YAML::Node& node, bool review) {
    Step step;
    step.fileLine = YamlReader::lineOf(node);
    step.review = review;
    if (!m_yaml.isMap(node, "a step",
                      {"remember", "ask",   "choices", "task",      "hints", "solution", "mistakes", "first",
                       "do",       "wait",  "within",  "otherwise", "hold",  "say",      "term",     "header",
                       "show",     "point", "replay",  "pick",      "next",  "type",     "done"}))
        return step;
    step.remember = names(node["remember"]);
    readTask(node, step);
    step.first = optionalText(node, "first", kCaption);
    if (!step.first.empty() && !step.task.empty())
        m_yaml.note(node["first"], "\"first\" is not allowed in a task, because the task's own text says what to do");
    step.commands = commands(m_yaml.list(node, "do"));
    readQuestion(node, step);
    if (const YAML::Node wait = node["wait"]) step.wait = expression(wait);
    if (const YAML::Node within = node["within"]) {
        const auto ms = control::parseTime(m_yaml.text(within));
        if (!ms || *ms == 0) m_yaml.note(within, "\"within\" must be a duration such as 30s");
        step.withinMs = ms.value_or(step.withinMs);
    }
    step.otherwise = optionalText(node, "otherwise", kCaption);
    step.say = optionalText(node, "say", kCaption);
    if (!step.ask.empty() && step.say.empty()) m_yaml.note(node, "a question needs \"say\" to explain the answer");
    step.term = optionalText(node, "term", kTitle);
    if (!step.term.empty() && (step.say.en.find(step.term.en) == std::string::npos ||
                               step.say.in(base::kChinese).find(step.term.in(base::kChinese)) == std::string::npos))
        m_yaml.note(node["term"], "the new term must appear in the caption exactly as written here, in both languages");
    if (node["header"]) {
        auto& values = step.header.emplace();
        for (const YAML::Node& value : m_yaml.list(node, "header")) values.push_back(oneOf(value, kHeaderValues));
    }
    readShow(node["show"], step);
    if (step.typed) step.view.tab = "console";
    if (step.typed && !step.view.workspace.empty())
        m_yaml.note(node["type"], "a step cannot show both the console and a workspace");
    const bool hasCells = step.viewChoice.view == "ring" || step.viewChoice.view == "logs";
    if ((step.pick == Pick::entry && !hasCells) || (step.pick == Pick::message && step.viewChoice.view != "ring"))
        m_yaml.note(node["pick"], "the " + step.viewChoice.view + " view has nothing of this kind to click");
    readTargets(node, step);
    step.showsPresent = !review || node["show"] || node["do"] || node["point"] || node["task"];
    return step;
}

}  // namespace raftarium::lesson
