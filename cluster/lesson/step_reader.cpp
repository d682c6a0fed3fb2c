// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/lesson/step_reader.h"

#include "cluster/control/action/action_words.h"
#include "cluster/lesson/command_nodes.h"
#include "cluster/lesson/deed.h"
#include "cluster/lesson/facts.h"
#include "cluster/lesson/placeholders.h"

#include <absl/strings/numbers.h>

#include <algorithm>

namespace raftarium::lesson {
namespace {

constexpr std::size_t kPlaceholdersMax = 6;

// In half-widths, as fixed-width fonts have it: enough to tell whether a text has room.
std::size_t widthOf(std::string_view text) {
    std::size_t width = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const auto byte = static_cast<unsigned char>(text[i]);
        if ((byte & 0xC0) == 0x80) continue;
        width += byte >= 0xE3 ? 2 : 1;
    }
    return width;
}

bool isAName(std::string_view word) {
    return !word.empty() && word[0] >= 'a' && word[0] <= 'z' &&
           std::all_of(word.begin(), word.end(),
                       [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_'; }) &&
           !isReservedName(word) && word != "and" && word != "or" && word != "not";
}

}  // namespace

void StepReader::chooseLanguages(const YAML::Node& title) {
    m_oneIsEnough = title && (title.IsScalar() || (title.IsMap() && !(title["en"] && title["zh_CN"])));
}

std::string StepReader::oneText(const YAML::Node& text, std::size_t room, std::set<std::string>& found) {
    std::string out = m_yaml.text(text);
    checkText(text, out, found);
    const std::size_t width = widthOf(out);
    if (width > room)
        m_yaml.note(text, "the text is too long: it needs " + std::to_string(width) + " columns, and the limit is " +
                              std::to_string(room) + " (a Chinese character counts as two)");
    return out;
}

Words StepReader::words(const YAML::Node& node, std::size_t room, std::initializer_list<std::string_view> others) {
    Words out;
    std::set<std::string> inEnglish, inChinese;
    if (m_oneIsEnough && node.IsScalar()) {
        const std::string text = oneText(node, room, inEnglish);
        return {text, text};
    }
    std::vector<std::string_view> keys{"en", "zh_CN"};
    keys.insert(keys.end(), others);
    if (!node.IsMap()) {
        m_yaml.note(node,
                    m_oneIsEnough ? "expected a string" : "expected a text in both languages: en: ... and zh_CN: ...");
        return out;
    }
    std::vector<std::string> optionalLanguages;
    for (const auto& pair : node) {
        const std::string key = pair.first.IsScalar() ? pair.first.Scalar() : std::string();
        if (std::find(keys.begin(), keys.end(), key) != keys.end()) continue;
        if (base::isLanguageCode(key) && pair.second.IsScalar())
            optionalLanguages.push_back(key);
        else
            m_yaml.note(pair.first, "\"" + key + "\" is not a supported language; use en and zh_CN");
    }
    const YAML::Node english = node["en"], chinese = node["zh_CN"];
    if (english) out.en = oneText(english, room, inEnglish);
    if (chinese) out.set(base::kChinese, oneText(chinese, room, inChinese));
    if (english && chinese) {
        if (inEnglish != inChinese)
            m_yaml.note(node, "the English and Chinese texts must have the same {...} placeholders");
    } else if (m_oneIsEnough && (english || chinese)) {
        const std::string text = out.in(base::kChinese);
        out = {text, text};
    } else {
        if (!english) m_yaml.note(node, "the en text is missing");
        if (!chinese) m_yaml.note(node, "the zh_CN text is missing");
    }
    for (const std::string& language : optionalLanguages) {
        std::set<std::string> placeholders;
        out.set(language, oneText(node[language], room, placeholders));
        if (placeholders != (english ? inEnglish : inChinese))
            m_yaml.note(node[language], "the " + language + " text must use the same {...} placeholders as the others");
    }
    return out;
}

Words StepReader::optionalWords(const YAML::Node& map, const char* key, std::size_t room) {
    const YAML::Node node = YamlReader::field(map, key);
    return node ? words(node, room) : Words();
}

Words StepReader::neededWords(const YAML::Node& map, const char* key, std::size_t room) {
    if (!YamlReader::field(map, key)) m_yaml.note(map, "\"" + std::string(key) + "\" is missing");
    return optionalWords(map, key, room);
}

void StepReader::checkText(const YAML::Node& where, const std::string& text, std::set<std::string>& found) {
    const auto placeholders = placeholdersOf(text);
    if (!placeholders) {
        m_yaml.note(where, placeholders.error().text);
        return;
    }
    for (const Expression& one : *placeholders) {
        checkNames(where, one);
        found.insert(one.text());
    }
}

void StepReader::checkNames(const YAML::Node& where, const Expression& expression) {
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

void StepReader::checkNodeName(const YAML::Node& where, const std::string& name) {
    int number = 0;
    if (m_clusterSize == 0 || !name.starts_with('n') || !absl::SimpleAtoi(name.substr(1), &number)) return;
    if (number >= 1 && number <= m_clusterSize) return;
    const std::string last = "n" + std::to_string(m_clusterSize);
    m_yaml.note(where, "there is no node \"" + name + "\": the cluster has " +
                           (m_clusterSize == 1 ? "only n1" : "n1 to " + last) +
                           " (set \"nodes\" under \"cluster\", or add a member first)");
}

void StepReader::checkNodes(const YAML::Node& where, const Doing& command) {
    const auto* action = std::get_if<control::Action>(&command);
    if (action != nullptr && std::holds_alternative<control::AddNode>(*action)) m_clusterSize = 0;
    for (const std::string& name : nodesNamedIn(command)) checkNodeName(where, name);
}

void StepReader::checkDeed(const YAML::Node& where, const Deed& deed) {
    const auto placeholders = placeholdersOf(deed.line);
    if (!placeholders || placeholders->size() > kPlaceholdersMax) {
        m_yaml.note(where, placeholders ? "too many {...} placeholders in one line" : placeholders.error().text);
        return;
    }
    for (const Expression& one : *placeholders) checkNames(where, one);
    // What they will stand for is not known yet: some way to read the line must be right, with a member's name or a
    // number in each place.
    base::Status problem;
    for (std::size_t way = 0; way < (std::size_t{1} << placeholders->size()); ++way) {
        std::vector<std::string> stand{};
        for (std::size_t i = 0; i < placeholders->size(); ++i) stand.emplace_back(((way >> i) & 1) == 0 ? "n1" : "1");
        if (stand.empty()) stand.emplace_back();
        const auto doing = parseDeed(fillWith(deed.line, stand));
        if (doing) {
            if (!deed.refused) checkNodes(where, *doing);
            const auto* call = std::get_if<Call>(&*doing);
            const auto* play = std::get_if<Play>(&*doing);
            if (play != nullptr && m_played.empty()) m_played = play->schedule;
            const std::string name = call != nullptr ? call->as : play != nullptr ? play->as : std::string();
            if (name.empty()) return;
            if (!isAName(name))
                m_yaml.note(where,
                            "\"" + name + "\" is not a valid name: use lowercase letters, and avoid reserved words");
            if (deed.background) m_yaml.note(where, "a background command has no result to name");
            m_known.insert(name);
            return;
        }
        if (problem) problem = doing.error();
    }
    m_yaml.note(where, problem.error().text);
}

std::vector<Deed> StepReader::deeds(const YAML::Node& map, const char* key) {
    std::vector<Deed> out;
    for (const YAML::Node& item : m_yaml.list(map, key)) {
        Deed deed;
        deed.fileLine = YamlReader::lineOf(item);
        if (item.IsMap()) {
            if (!m_yaml.isMap(item, "a command", {"refused", "background", "until"}) || item.size() != 1 ||
                !(item["refused"] || item["background"] || item["until"])) {
                m_yaml.note(item,
                            "expected a command line, \"refused: LINE\", \"background: LINE\" or \"until: CONDITION\"");
                continue;
            }
            if (item["until"]) {
                deed.until = expression(item["until"]);
                out.push_back(std::move(deed));
                continue;
            }
            deed.refused = static_cast<bool>(item["refused"]);
            deed.background = !deed.refused;
            deed.line = m_yaml.text(deed.refused ? item["refused"] : item["background"]);
        } else {
            deed.line = m_yaml.text(item);
        }
        if (!deed.line.empty()) checkDeed(item, deed);
        out.push_back(std::move(deed));
    }
    return out;
}

void StepReader::readQuestion(const YAML::Node& node, Step& step) {
    step.ask = optionalWords(node, "ask", kQuestion);
    // Which choice was right is asked at the reveal, when the step's own deeds are done: see read().
    for (const YAML::Node& item : m_yaml.list(node, "choices")) {
        Choice choice{words(item, kChoice, {"right"}), Expression::constant(false)};
        if (const YAML::Node right = YamlReader::field(item, "right")) {
            bool value = false;  // YAML writes it as true, yes or on; one letter may be a name
            const bool isPlain =
                right.IsScalar() && right.Scalar().size() > 1 && YAML::convert<bool>::decode(right, value);
            choice.right = isPlain ? Expression::constant(value) : expression(right);
        }
        step.choices.push_back(std::move(choice));
    }
    if (step.ask.empty() != step.choices.empty()) m_yaml.note(node, "a question needs both \"ask\" and \"choices\"");
    if (!step.choices.empty() && (step.choices.size() < 2 || step.choices.size() > 4))
        m_yaml.note(node, "a question needs two to four choices");
    const auto isNever = [](const Choice& choice) { return choice.right.text() == "0"; };
    if (!step.choices.empty() && std::all_of(step.choices.begin(), step.choices.end(), isNever))
        m_yaml.note(node, "no choice is marked as correct: give one \"right: true\" or a condition on the cluster");
}

void StepReader::readTask(const YAML::Node& node, Step& step) {
    step.task = optionalWords(node, "task", kCaption);
    for (const YAML::Node& item : m_yaml.list(node, "hints")) {
        step.hints.push_back({words(item, kCaption, {"when"}), std::nullopt});
        if (item.IsMap() && item["when"]) step.hints.back().when = expression(item["when"]);
    }
    step.solution = deeds(node, "solution");
    if (step.task.empty()) {
        if (!step.hints.empty() || !step.solution.empty())
            m_yaml.note(node, "\"hints\" and \"solution\" are only allowed with \"task\"");
        return;
    }
    if (step.solution.empty() || !node["wait"])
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
        if (!isAName(name))
            m_yaml.note(pair.first,
                        "\"" + name + "\" is not a valid name: use lowercase letters, and avoid reserved words");
        out.emplace_back(name, expression(pair.second));
        m_known.insert(name);
    }
    return out;
}

Step StepReader::read(const YAML::Node& node, bool review) {
    Step step;
    step.fileLine = YamlReader::lineOf(node);
    step.review = review;
    if (!m_yaml.isMap(node, "a step",
                      {"remember", "ask", "choices", "task", "hints", "solution", "first", "do", "wait", "within",
                       "otherwise", "hold", "say", "term", "show"}))
        return step;
    step.remember = names(node["remember"]);
    readTask(node, step);
    step.first = optionalWords(node, "first", kCaption);
    if (!step.first.empty() && !step.task.empty())
        m_yaml.note(node["first"], "\"first\" is not allowed in a task, because the task's own text says what to do");
    step.deeds = deeds(node, "do");
    readQuestion(node, step);
    if (const YAML::Node wait = node["wait"]) step.wait = expression(wait);
    if (const YAML::Node within = node["within"]) {
        const auto ms = control::parseTime(m_yaml.text(within));
        if (!ms || *ms == 0) m_yaml.note(within, "\"within\" must be a duration such as 30s");
        step.withinMs = ms.value_or(step.withinMs);
    }
    step.otherwise = optionalWords(node, "otherwise", kCaption);
    step.say = optionalWords(node, "say", kCaption);
    if (!step.ask.empty() && step.say.empty()) m_yaml.note(node, "a question needs \"say\" to explain the answer");
    step.term = optionalWords(node, "term", kTitle);
    if (!step.term.empty() && (step.say.en.find(step.term.en) == std::string::npos ||
                               step.say.in(base::kChinese).find(step.term.in(base::kChinese)) == std::string::npos))
        m_yaml.note(node["term"], "the new term must appear in the caption exactly as written here, in both languages");
    readShow(node["show"], step);
    return step;
}

}  // namespace raftarium::lesson
