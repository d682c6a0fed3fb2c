// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/schedule/schedule_file.h"

#include "cluster/common/yaml/yaml_reader.h"
#include "cluster/teaching/schedule/impossible_steps.h"

#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <set>
#include <utility>

namespace raftarium::schedule {
namespace {

using yaml::YamlReader;

constexpr std::size_t kValueBytesMax = 1'400'000;  // the largest request that a member accepts
constexpr std::size_t kNameMax = 60;

constexpr std::pair<Act, const char*> kActs[] = {
    {Act::timer, "timer"},   {Act::arrives, "arrives"}, {Act::lost, "lost"},       {Act::dies, "dies"},
    {Act::starts, "starts"}, {Act::hangs, "hangs"},     {Act::forgets, "forgets"}, {Act::writes, "writes"},
    {Act::reads, "reads"},   {Act::voters, "voters"}};

constexpr const char* kStepHelp =
    "a step must be one of: \"timer: n1\", \"arrives: vote request from n1 to n2\", \"lost: append from n1 to n2\", "
    "\"dies: n1\", \"starts: n1\", \"hangs: n1\", \"forgets: n1\", \"writes: x = 1 at n1\", \"reads: x at n1\", "
    "\"voters: n1, n2 at n1\"";

std::string kinds() {
    std::string out;
    for (int kind = 0; kind < static_cast<int>(telemetry::MessageKind::other); ++kind)
        out += (out.empty() ? "" : ", ") + kindName(static_cast<telemetry::MessageKind>(kind));
    return out;
}

class ScheduleReader {
public:
    explicit ScheduleReader(YamlReader& yaml) : m_yaml(yaml) {}

    void read(const YAML::Node& root, Schedule& out) {
        if (!m_yaml.isMap(root, "a schedule",
                          {"title", "about", "with", "costs", "without", "breaks", "members", "leader", "voters",
                           "pre-vote", "check-quorum", "steps"}))
            return;
        out.title = words(root["title"]);
        out.about = words(root["about"]);
        out.with = words(root["with"]);
        out.costs = words(root["costs"]);
        out.members = static_cast<int>(m_yaml.number(root, "members", 1, kMembersMax, 3));
        m_members = out.members;
        readRule(root, out);
        out.preVote = m_yaml.flag(root, "pre-vote", false);
        out.checkQuorum = m_yaml.flag(root, "check-quorum", false);
        if (const YAML::Node leader = root["leader"]) out.leader = member(leader, m_yaml.text(leader));
        if (const YAML::Node voters = root["voters"]) readFirstVoters(voters, out);
        for (const YAML::Node& item : m_yaml.list(root, "steps")) out.steps.push_back(step(item));
        if (out.steps.empty()) m_yaml.note(root, "a schedule needs \"steps\"");
        if (out.steps.size() > kStepsMax)
            m_yaml.note(root["steps"],
                        std::to_string(out.steps.size()) + " steps exceed the limit of " + std::to_string(kStepsMax));
    }

private:
    void readRule(const YAML::Node& root, Schedule& out) {
        if (const YAML::Node rule = root["without"]) {
            const std::string name = m_yaml.text(rule);
            const auto known = missingRule(name);
            if (!known && !name.empty()) {
                std::vector<std::string> names;
                for (const RuleInfo& one : missingRules()) names.emplace_back(one.name);
                m_yaml.note(rule, "unknown rule \"" + name + "\"; the rules are " + absl::StrJoin(names, ", "));
            }
            out.without = known.value_or(MissingRule::none);
        }
        out.breaks = ruleInfo(out.without).keeps;
        const YAML::Node breaks = root["breaks"];
        if (!breaks) return;
        const std::string name = m_yaml.text(breaks);
        out.breaks = propertyOfName(name);
        if (out.breaks || name == "nothing") return;
        std::string names = "nothing";
        for (std::size_t property = 0; property < observe::kPropertyCount; ++property)
            names += std::string(", ") + propertyName(static_cast<observe::Property>(property));
        m_yaml.note(breaks, "unknown safety check \"" + name + "\"; \"breaks\" must be one of " + names);
    }

    // In a user's own file, a single string serves for both languages.
    Words words(const YAML::Node& node) {
        if (!node) return {};
        if (node.IsScalar()) return {node.Scalar(), node.Scalar()};
        std::set<std::string> languages;
        if (node.IsMap())
            for (const auto& pair : node)
                if (pair.second.IsScalar() && base::isLanguageCode(pair.first.Scalar()))
                    languages.insert(pair.first.Scalar());
        // isMap() reports the unknown or repeated keys.
        const bool wellFormed = node.IsMap() && languages.size() == node.size();
        if (!wellFormed && !m_yaml.isMap(node, "a text", {"en", "zh_CN"})) return {};
        Words out;
        for (const auto& pair : node) out.set(pair.first.Scalar(), m_yaml.text(pair.second));
        if (out.en.empty() && !out.empty()) out.en = out.translations().begin()->second;
        out.set(base::kChinese, out.in(base::kChinese));
        return out;
    }

    std::string member(const YAML::Node& where, const std::string& name) {
        for (int number = 1; number <= m_members; ++number)
            if (name == "n" + std::to_string(number)) return name;
        if (!name.empty())
            m_yaml.note(where, "there is no member \"" + name + "\"; " +
                                   (m_members == 1 ? std::string("the only member is n1")
                                                   : "the members are n1 to n" + std::to_string(m_members)));
        return {};
    }

    // Parses "n1, n2", and also accepts Chinese commas.
    std::vector<std::string> members(const YAML::Node& where, const std::string& text) {
        const std::string spaced = absl::StrReplaceAll(text, {{",", " "}, {"，", " "}, {"、", " "}});
        std::vector<std::string> out = absl::StrSplit(spaced, ' ', absl::SkipEmpty());
        for (std::string& name : out) name = member(where, name);
        if (out.empty()) m_yaml.note(where, "name at least one voter");
        std::sort(out.begin(), out.end());
        out.erase(std::unique(out.begin(), out.end()), out.end());
        return out;
    }

    void readFirstVoters(const YAML::Node& node, Schedule& out) {
        std::string text;
        if (node.IsSequence()) {
            for (const YAML::Node& item : node) text += m_yaml.text(item) + " ";
        } else {
            text = m_yaml.text(node);
        }
        out.voters = members(node, text);
        if (std::find(out.voters.begin(), out.voters.end(), out.leader) == out.voters.end())
            m_yaml.note(node, "\"voters\" needs a \"leader\" that is one of the voters");
    }

    // "n1, n2 at n1"
    void readVoters(const YAML::Node& where, const std::string& text, Step& out) {
        const std::size_t at = text.rfind(" at ");
        if (at == std::string::npos)
            return m_yaml.note(where, "expected the new voters and the leader to ask, as in: n1, n2 at n1");
        out.voters = members(where, text.substr(0, at));
        out.node = member(where, text.substr(at + 4));
    }

    // "vote request from n1 to n2"
    void readMessage(const YAML::Node& where, const std::string& text, MessageChoice& out) {
        const std::size_t from = text.find(" from "), to = text.find(" to ", from == std::string::npos ? 0 : from);
        if (from == std::string::npos || to == std::string::npos)
            return m_yaml.note(where,
                               "expected a message type, sender and receiver, as in: vote request from n1 to n2");
        const std::string kind = text.substr(0, from);
        const auto known = kindOfName(kind);
        if (!known) m_yaml.note(where, "unknown message type \"" + kind + "\"; the types are " + kinds());
        out.kind = known.value_or(telemetry::MessageKind::other);
        out.from = member(where, text.substr(from + 6, to - from - 6));
        out.to = member(where, text.substr(to + 4));
        if (!out.from.empty() && out.from == out.to) m_yaml.note(where, out.from + " cannot send a message to itself");
    }

    // "x = 1 at n1", or "x at n1"
    void readCall(const YAML::Node& where, std::string text, Step& out) {
        const std::size_t at = text.rfind(" at ");
        const bool writes = out.act == Act::writes;
        const std::size_t equals = writes ? text.find(" = ") : text.size();
        if (at == std::string::npos || equals == std::string::npos || (writes && equals > at))
            return m_yaml.note(where, writes ? "expected a key, a value and a node, as in: x = 1 at n1"
                                             : "expected a key and a node, as in: x at n1");
        out.node = member(where, text.substr(at + 4));
        text.resize(at);
        out.key = text.substr(0, equals);
        if (writes) out.value = text.substr(equals + 3);
        if (out.key.empty() || out.key.size() > kNameMax || out.value.size() > kNameMax)
            m_yaml.note(where,
                        "a key must have 1 to 60 bytes, and a value at most 60 (use \"bytes\" for a longer value)");
    }

    Step step(const YAML::Node& node) {
        Step out;
        out.fileLine = YamlReader::lineOf(node);
        const auto* act = std::find_if(std::begin(kActs), std::end(kActs),
                                       [&](const auto& one) { return node.IsMap() && node[one.second]; });
        if (act == std::end(kActs)) {
            m_yaml.note(node, kStepHelp);
            return out;
        }
        out.act = act->first;
        const bool message = out.act == Act::arrives || out.act == Act::lost;
        const bool isGood = message                  ? m_yaml.isMap(node, "this step", {act->second, "nth", "say"})
                            : out.act == Act::writes ? m_yaml.isMap(node, "this step", {act->second, "bytes", "say"})
                                                     : m_yaml.isMap(node, "this step", {act->second, "say"});
        if (!isGood) return out;
        const YAML::Node value = node[act->second];
        const std::string text = m_yaml.text(value);
        out.say = words(node["say"]);
        if (text.empty()) return out;
        if (message) {
            readMessage(value, text, out.message);
            out.message.nth = static_cast<int>(m_yaml.number(node, "nth", 1, kStepsMax, 1));
        } else if (out.act == Act::writes || out.act == Act::reads) {
            readCall(value, text, out);
            out.bytes = static_cast<std::size_t>(m_yaml.number(node, "bytes", 0, kValueBytesMax, 0));
        } else if (out.act == Act::voters) {
            readVoters(value, text, out);
        } else {
            out.node = member(value, text);
        }
        return out;
    }

    YamlReader& m_yaml;
    int m_members = 3;
};

std::string quoted(const std::string& text) {
    return "\"" + absl::StrReplaceAll(text, {{"\\", "\\\\"}, {"\"", "\\\""}, {"\n", "\\n"}, {"\t", "\\t"}}) + "\"";
}

std::string textsOf(const Words& words) {
    std::string translations;
    for (const auto& [language, text] : words.translations())
        if (text != words.en) translations += ", " + language + ": " + quoted(text);
    return translations.empty() ? quoted(words.en) : "{en: " + quoted(words.en) + translations + "}";
}

}  // namespace

base::Result<Schedule> parseSchedule(const std::string& text, const std::string& file, const std::string& name) {
    YamlReader yaml(file);
    const auto root = yaml.load(text);
    if (!root) return yaml.error();
    Schedule schedule;
    schedule.name = name;
    ScheduleReader(yaml).read(*root, schedule);
    if (yaml.good())
        for (const auto& [line, problem] : findImpossibleSteps(schedule)) yaml.note(line, problem);
    if (!yaml.good()) return yaml.error();
    return schedule;
}

std::string writeSchedule(const Schedule& schedule) {
    std::string out;
    if (!schedule.title.empty()) out += "title: " + textsOf(schedule.title) + "\n";
    if (!schedule.about.empty()) out += "about: " + textsOf(schedule.about) + "\n";
    if (!schedule.with.empty()) out += "with: " + textsOf(schedule.with) + "\n";
    if (!schedule.costs.empty()) out += "costs: " + textsOf(schedule.costs) + "\n";
    const RuleInfo& rule = ruleInfo(schedule.without);
    if (schedule.without != MissingRule::none) out += std::string("without: ") + rule.name + "\n";
    if (schedule.breaks != rule.keeps)
        out += std::string("breaks: ") + (schedule.breaks ? propertyName(*schedule.breaks) : "nothing") + "\n";
    if (schedule.members != 3) out += "members: " + std::to_string(schedule.members) + "\n";
    if (!schedule.leader.empty()) out += "leader: " + schedule.leader + "\n";
    if (!schedule.voters.empty()) out += "voters: " + absl::StrJoin(schedule.voters, ", ") + "\n";
    if (schedule.preVote) out += "pre-vote: on\n";
    if (schedule.checkQuorum) out += "check-quorum: on\n";
    out += "steps:\n";
    for (const Step& step : schedule.steps) {
        const std::string line = lineOf(step);
        const std::size_t colon = line.find(": ") + 2;
        const bool plain =
            step.act != Act::writes && step.act != Act::reads;  // a client's key or value may need quoting
        out += "  - " + line.substr(0, colon) + (plain ? line.substr(colon) : quoted(line.substr(colon))) + "\n";
        if (step.message.nth != 1) out += "    nth: " + std::to_string(step.message.nth) + "\n";
        if (step.bytes != 0) out += "    bytes: " + std::to_string(step.bytes) + "\n";
        if (!step.say.empty()) out += "    say: " + textsOf(step.say) + "\n";
    }
    return out;
}

}  // namespace raftarium::schedule
