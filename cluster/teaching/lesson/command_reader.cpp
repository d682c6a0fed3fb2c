// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of StepReader that reads lists of commands: "do", "solution" and "mistakes".
#include "cluster/teaching/lesson/step_reader.h"

#include <absl/strings/numbers.h>

#include <tuple>

namespace raftarium::lesson {

void StepReader::checkNodeName(const YAML::Node& where, const std::string& name) {
    int number = 0;
    if (m_clusterSize == 0 || !name.starts_with('n') || !absl::SimpleAtoi(name.substr(1), &number)) return;
    if (number >= 1 && number <= m_clusterSize) return;
    const std::string last = "n" + std::to_string(m_clusterSize);
    m_yaml.note(where, "there is no node \"" + name + "\": the cluster has " +
                           (m_clusterSize == 1 ? "only n1" : "n1 to " + last) +
                           " (set \"nodes\" under \"cluster\", or add a member first)");
}

void StepReader::checkCommand(const YAML::Node& where, const Command& command) {
    for (const Placeholder& placeholder : command.placeholders) checkNames(where, placeholder.expression);
    if (!command.refused) {
        if (command.action<control::AddNode>() != nullptr) m_clusterSize = 0;
        for (const std::string& name : command.nodeNames()) checkNodeName(where, name);
    }
    if (const auto* play = std::get_if<PlaySchedule>(&command.body); play != nullptr && m_played.empty())
        m_played = play->schedule;
    if (command.resultName.empty()) return;
    declareName(where, command.resultName);
    if (command.background) m_yaml.note(where, "a background command has no result to name");
}

std::optional<Command> StepReader::command(const YAML::Node& item) {
    if (item.IsMap() && (!m_yaml.isMap(item, "a command", {"refused", "background", "until"}) || item.size() != 1 ||
                         !(item["refused"] || item["background"] || item["until"]))) {
        m_yaml.note(item, "expected a command line, \"refused: LINE\", \"background: LINE\" or \"until: CONDITION\"");
        return std::nullopt;
    }
    if (const YAML::Node until = YamlReader::field(item, "until")) return Command(WaitUntil{expression(until)});
    const bool refused = item.IsMap() && item["refused"];
    const std::string line = m_yaml.text(item.IsMap() ? item[refused ? "refused" : "background"] : item);
    if (line.empty()) return std::nullopt;  // YamlReader::text() has reported it
    auto parsed = Command::parse(line);
    if (!parsed) {
        m_yaml.note(item, parsed.error().text);
        return std::nullopt;
    }
    parsed->refused = refused;
    parsed->background = item.IsMap() && !refused;
    checkCommand(item, *parsed);
    return std::move(*parsed);
}

std::vector<Command> StepReader::commands(const std::vector<YAML::Node>& items) {
    std::vector<Command> out;
    for (const YAML::Node& item : items) {
        auto one = command(item);
        if (!one) continue;
        one->fileLine = YamlReader::lineOf(item);
        out.push_back(std::move(*one));
    }
    return out;
}

std::vector<Mistake> StepReader::mistakes(const YAML::Node& step) {
    std::vector<Mistake> out;
    // Each attempt runs on its own cluster, so the names and members that it adds do not outlive it.
    const std::tuple before{m_known, m_clusterSize, m_played};
    for (const YAML::Node& attempt : m_yaml.list(step, "mistakes")) {
        if (!attempt.IsSequence()) {
            m_yaml.note(attempt,
                        "each mistake must be a list of commands, as in mistakes: [[\"del y\"], [\"kill n1\"]]");
            continue;
        }
        std::vector<YAML::Node> items;
        for (const YAML::Node& item : attempt) items.push_back(item);
        out.push_back({YamlReader::lineOf(attempt), commands(items)});
        std::tie(m_known, m_clusterSize, m_played) = before;
    }
    return out;
}

}  // namespace raftarium::lesson
