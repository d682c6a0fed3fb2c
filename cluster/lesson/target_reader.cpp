// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of StepReader that reads what a step points at.
#include "cluster/control/requests/client_reporter.h"
#include "cluster/lesson/step_reader.h"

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

observe::Target parseTarget(std::string text) {
    absl::RemoveExtraAsciiWhitespace(&text);
    observe::Target target{takeTargetWord(text)};
    if (target.kind == "at") {
        target.node = takeTargetWord(text);
        target.kind = takeTargetWord(text);
    } else if (target.kind == "node" || target.kind == "log") {
        target.node = takeTargetWord(text);
    }
    // Accept "x=5" for "x = 5", and an entry as its log cell shows it, without "put".
    if (const std::size_t at = text.find('=');
        at != std::string::npos && (target.kind == "entry" || target.kind == "trail" || target.kind == "key")) {
        if (!absl::StrContains(text, " = ")) text.replace(at, 1, " = ");
        absl::RemoveExtraAsciiWhitespace(&text);
        if (target.kind != "key" && !text.starts_with("put ")) text.insert(0, "put ");
    }
    target.name = std::move(text);
    return target;
}

std::string mustBeOneOf(const std::string& word, std::span<const std::string_view> words) {
    if (std::ranges::count(words, word) > 0) return {};
    return "\"" + word + "\" must be one of " + absl::StrJoin(words, ", ", absl::StreamFormatter());
}

// Returns an empty string if the target is well formed and the view can show it.
std::string targetProblem(const observe::Target& target, const std::string& view) {
    const observe::TargetKind* kind = observe::targetKind(target.kind);
    if (kind == nullptr) {
        std::vector<std::string_view> names(observe::kTargetKinds.size());
        std::ranges::transform(observe::kTargetKinds, names.begin(), &observe::TargetKind::name);
        return mustBeOneOf(target.kind, names) + ", as in \"node {leader}\"";
    }
    std::string usage = "write it as \"" + std::string(kind->usage) + "\"";
    if ((kind->needsNode && target.node.empty()) || kind->needsName == target.name.empty()) return usage;
    if (!target.node.empty() && !target.node.starts_with('{') &&
        !(target.node[0] == 'n' && absl::ascii_isdigit(static_cast<unsigned char>(target.node.back()))))
        return "name the node as n1, or with a placeholder such as {leader}";
    for (const char* name : control::kClientNames)
        if ((target.kind == "client" || target.kind == "connection") && target.name != name &&
            absl::EqualsIgnoreCase(target.name, name))
            return std::string("the client's name is spelled ") + name;
    const auto layers = observe::layersOfView(view);
    const bool needsStorage = target.kind == "layer" || target.kind == "key";
    if (view == "space-time" || (needsStorage && layers.empty()) ||
        (target.kind == "log" && (view == "store" || view == "watch")))
        return "the " + view + " view cannot show it, so choose another view, as in show: {picture: " +
               (needsStorage ? "store}" : "logs}");
    if (target.kind == "layer") return mustBeOneOf(target.name, layers);
    if (target.kind != "message") return {};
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
        const observe::Target& target = step.targets.emplace_back(parseTarget(text));
        if (const std::string problem = targetProblem(target, step.viewChoice.view); !problem.empty())
            m_yaml.note(item, std::string("cannot point at \"").append(text).append("\": ").append(problem));
        else if (!target.node.empty())
            checkNodeName(item, target.node);
    }
    if (step.targets.size() > kMaxTargets)
        m_yaml.note(point, "a step can point at no more than " + std::to_string(kMaxTargets) + " things");
}

}  // namespace raftarium::lesson
