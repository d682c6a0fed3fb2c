// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of StepReader that reads a step's "show" block.
#include "cluster/teaching/lesson/step_reader.h"

#include <algorithm>
#include <array>

namespace raftarium::lesson {
namespace {

// The inspector's tabs; tests/gui holds them against gui/app/startup/options.h.
constexpr std::array<std::string_view, 11> kTabs{"node",    "log",     "keys",     "watches", "leases", "wal",
                                                 "storage", "members", "security", "console", "rules"};
constexpr std::array<std::string_view, 2> kWorkspaces{"keys", "wal"};
constexpr std::array<std::string_view, 2> kDiscs{"value", "term"};
// "accent" comes last, so it is the first option found only if it is the only one.
constexpr std::array<const char*, 4> kViewOptionKeys{"layers", "keys", "pending", "accent"};
constexpr std::array<std::string_view, 1> kRingAccents{"watchers"};

std::string storageViewNames() {
    std::string names;
    for (const std::string_view name : observe::kViewNames)
        if (!observe::layersOfView(name).empty()) names.append(names.empty() ? "" : ", ").append(name);
    return names;
}

bool showsLayer(const observe::ViewChoice& choice, const std::string& layer) {
    return choice.layers.empty() || std::ranges::count(choice.layers, layer) > 0;
}

}  // namespace

std::string StepReader::textWithPlaceholders(const YAML::Node& node) {
    std::string text = m_yaml.text(node);
    std::set<std::string> found;
    checkText(node, text, found);
    return text;
}

void StepReader::readViewOptions(const YAML::Node& show, const Step& step) {
    const auto layers = observe::layersOfView(m_viewChoice.view);
    if (show["layers"]) {
        m_viewChoice.layers.clear();
        for (const YAML::Node& layer : m_yaml.list(show, "layers")) m_viewChoice.layers.push_back(oneOf(layer, layers));
        if (!showsLayer(m_viewChoice, m_viewChoice.accent)) m_viewChoice.accent.clear();
    }
    if (const YAML::Node accent = show["accent"]) {
        m_viewChoice.accent = oneOf(accent, layers);
        if (std::ranges::count(layers, m_viewChoice.accent) > 0 && !showsLayer(m_viewChoice, m_viewChoice.accent))
            m_yaml.note(accent, "the accent \"" + m_viewChoice.accent + "\" is hidden: add it to \"layers\"");
    }
    if (show["keys"]) {
        m_viewChoice.keys.clear();
        for (const YAML::Node& key : m_yaml.list(show, "keys")) m_viewChoice.keys.push_back(textWithPlaceholders(key));
    }
    if (const YAML::Node pending = show["pending"]) {
        m_viewChoice.pendingRequest = textWithPlaceholders(pending);
        if (step.ask.empty())
            m_yaml.note(pending, "\"pending\" needs \"ask\", because it is shown only while a question is open");
    }
}

// The view and its options stay in effect until a step names a view. Only the pending request lasts for one step.
void StepReader::readViewChoice(const YAML::Node& show, Step& step) {
    const auto* option = std::ranges::find_if(
        kViewOptionKeys, [&show](const char* key) { return static_cast<bool>(YamlReader::field(show, key)); });
    const bool hasOptions = option != kViewOptionKeys.end();
    const bool isPlainTask = !step.task.empty() && !step.done && step.view.tab.empty() && !hasOptions;
    m_viewChoice.pendingRequest.clear();
    if (!step.view.picture.empty() || isPlainTask) {
        m_viewChoice = {};
        m_viewChoice.view = step.view.picture.empty() ? observe::kViewNames.front() : step.view.picture;
    }
    if (hasOptions && !observe::layersOfView(m_viewChoice.view).empty()) {
        readViewOptions(show, step);
        step.view.picture = m_viewChoice.view;  // the student may have switched to another view
    } else if (hasOptions && m_viewChoice.view == "ring" && std::string_view(*option) == "accent") {
        m_viewChoice.accent = oneOf(show["accent"], kRingAccents);
        step.view.picture = m_viewChoice.view;
    } else if (hasOptions && std::ranges::count(observe::kViewNames, m_viewChoice.view) > 0) {
        m_yaml.note(show[*option], "\"" + std::string(*option) + "\" does not apply to the " + m_viewChoice.view +
                                       " view: set \"picture\" to one of " + storageViewNames());
    }
    step.viewChoice = m_viewChoice;
}

void StepReader::readShow(const YAML::Node& show, Step& step) {
    if (!show || !m_yaml.isMap(show, "show",
                               {"picture", "tab", "select", "entry", "pause", "disc", "timers", "layers", "accent",
                                "keys", "pending", "workspace"}))
        return readViewChoice(YAML::Node(YAML::NodeType::Map), step);
    View& view = step.view;
    view.picture = oneOf(show, "picture", observe::kViewNames);
    view.tab = oneOf(show, "tab", kTabs);
    view.workspace = oneOf(show, "workspace", kWorkspaces);
    if (!view.tab.empty() && !view.workspace.empty())
        m_yaml.note(show["workspace"], "a step cannot show both a tab and a workspace");
    view.disc = oneOf(show, "disc", kDiscs);
    if (const YAML::Node select = show["select"]) {
        view.select = textWithPlaceholders(select);
        checkNodeName(select, view.select);
    }
    view.timers = m_yaml.flag(show, "timers", false);
    view.pause = m_yaml.flag(show, "pause", false);
    if (const YAML::Node entry = show["entry"]) step.entry = expression(entry);
    readViewChoice(show, step);
}

}  // namespace raftarium::lesson
