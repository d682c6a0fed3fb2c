// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of StepReader that reads what a step points at.
#include "cluster/control/requests/client_reporter.h"
#include "cluster/teaching/lesson/step_reader.h"

#include <absl/strings/ascii.h>
#include <absl/strings/match.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <utility>

namespace raftarium::lesson {
namespace {

constexpr std::size_t kMaxTargets = 6;

// A placeholder is one word, even if it contains spaces.
std::string takeTargetWord(std::string& text) {
    const std::size_t end = std::min(text.find(' ', text.starts_with('{') ? text.find('}') : 0), text.size());
    std::string word = text.substr(0, end);
    text.erase(0, end + 1);
    return word;
}

std::string mustBeOneOf(const std::string& word, std::span<const std::string_view> words) {
    if (std::ranges::count(words, word) > 0) return {};
    return "\"" + word + "\" must be one of " + absl::StrJoin(words, ", ", absl::StreamFormatter());
}

base::Result<observe::Target> parseTarget(std::string text) {
    absl::RemoveExtraAsciiWhitespace(&text);
    observe::Target target;
    std::string word = takeTargetWord(text);
    if (word == "at") {
        target.node = takeTargetWord(text);
        word = takeTargetWord(text);
    } else if (word == "node" || word == "log") {
        target.node = takeTargetWord(text);
    }
    const auto kind = observe::targetKindNamed(word);
    if (!kind) {
        std::vector<std::string_view> names(observe::kTargetSyntax.size());
        std::ranges::transform(observe::kTargetSyntax, names.begin(), &observe::TargetSyntax::name);
        return base::Error{base::Errc::invalidArgument, mustBeOneOf(word, names) + ", as in \"node {leader}\""};
    }
    target.kind = *kind;
    // Accept "x=5" for "x = 5", and an entry as its log cell shows it, without "put".
    if (const std::size_t at = text.find('='); at != std::string::npos && (target.kind == observe::TargetKind::entry ||
                                                                           target.kind == observe::TargetKind::trail ||
                                                                           target.kind == observe::TargetKind::key)) {
        if (!absl::StrContains(text, " = ")) text.replace(at, 1, " = ");
        absl::RemoveExtraAsciiWhitespace(&text);
        if (target.kind != observe::TargetKind::key && !text.starts_with("put ")) text.insert(0, "put ");
    }
    target.name = std::move(text);
    return target;
}

// Returns an empty string if the target is well formed and the view can show it.
std::string targetProblem(const observe::Target& target, const std::string& view) {
    const observe::TargetSyntax& syntax = observe::syntaxOf(target.kind);
    std::string usage = "write it as \"" + std::string(syntax.usage) + "\"";
    if ((syntax.needsNode && target.node.empty()) || syntax.needsName == target.name.empty()) return usage;
    if (!target.node.empty() && !target.node.starts_with('{') &&
        !(target.node[0] == 'n' && absl::ascii_isdigit(static_cast<unsigned char>(target.node.back()))))
        return "name the node as n1, or with a placeholder such as {leader}";
    for (const char* name : control::kClientNames)
        if ((target.kind == observe::TargetKind::client || target.kind == observe::TargetKind::connection) &&
            target.name != name && absl::EqualsIgnoreCase(target.name, name))
            return std::string("the client's name is spelled ") + name;
    const auto layers = observe::layersOfView(view);
    const bool needsStorage = target.kind == observe::TargetKind::layer || target.kind == observe::TargetKind::key;
    if (view == "space-time" || (needsStorage && layers.empty()) ||
        (target.kind == observe::TargetKind::log && (view == "store" || view == "watch")))
        return "the " + view + " view cannot show it, so choose another view, as in show: {picture: " +
               (needsStorage ? "store}" : "logs}");
    if (target.kind == observe::TargetKind::layer) return mustBeOneOf(target.name, layers);
    if (target.kind != observe::TargetKind::message) return {};
    std::string rest = target.name;
    const std::string message = takeTargetWord(rest);
    if (!rest.empty() && !rest.starts_with("to ")) return usage;
    return mustBeOneOf(message, observe::kTargetMessageNames);
}

}  // namespace

void StepReader::readTargets(const YAML::Node& node, Step& step) {
    const YAML::Node point = node["point"];
    if (!point) return;
    if (step.say.empty()) m_yaml.note(point, "\"point\" needs \"say\", because it marks what the caption is about");
    for (const YAML::Node& item : point.IsScalar() ? std::vector{point} : m_yaml.list(node, "point")) {
        const std::string text = textWithPlaceholders(item);
        const auto target = parseTarget(text);
        const std::string problem = target ? targetProblem(*target, step.viewChoice.view) : target.error().text;
        if (!problem.empty())
            m_yaml.note(item, std::string("cannot point at \"").append(text).append("\": ").append(problem));
        else if (!target->node.empty())
            checkNodeName(item, target->node);
        if (target) step.targets.push_back(*target);
    }
    if (step.targets.size() > kMaxTargets)
        m_yaml.note(point, "a step can point at no more than " + std::to_string(kMaxTargets) + " things");
}

}  // namespace raftarium::lesson
