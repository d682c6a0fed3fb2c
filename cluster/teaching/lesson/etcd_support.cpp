// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/etcd_support.h"

#include "cluster/control/action/action_needs.h"
#include "cluster/control/capabilities.h"
#include "cluster/teaching/lesson/needed_facets.h"

#include <algorithm>
#include <initializer_list>
#include <string_view>
#include <vector>

namespace raftarium::lesson {
namespace {

using Obstacle = std::optional<base::Text>;

bool isNameAmong(std::string_view name, std::initializer_list<std::string_view> names) {
    return std::ranges::find(names, name) != names.end();
}

bool isSupportedByEtcd(const Command& command) {
    const control::Capabilities& etcd = control::capabilitiesOf(control::EngineKind::etcd);
    if (std::holds_alternative<PlaySchedule>(command.body)) return etcd.timerControl;
    const auto* const action = std::get_if<control::Action>(&command.body);
    return action == nullptr || control::needsOf(*action).isMetBy(etcd);
}

bool etcdProvides(const std::vector<telemetry::Facet>& facets) {
    using enum telemetry::Facet;
    return std::ranges::none_of(facets, [](telemetry::Facet facet) {
        return facet == timer || facet == rules || facet == requests || facet == internals;
    });
}

std::vector<const Expression*> expressionsOf(const Step& step) {
    std::vector<const Expression*> all;
    for (const auto& [name, expression] : step.remember) all.push_back(&expression);
    for (const Choice& choice : step.choices) all.push_back(&choice.right);
    for (const Hint& hint : step.hints)
        if (hint.when) all.push_back(&*hint.when);
    for (const auto* commands : {&step.commands, &step.solution}) {
        for (const Command& command : *commands) {
            if (command.until() != nullptr) all.push_back(command.until());
            for (const Placeholder& placeholder : command.placeholders) all.push_back(&placeholder.expression);
        }
    }
    if (step.done) all.push_back(&*step.done);
    if (step.wait) all.push_back(&*step.wait);
    if (step.entry) all.push_back(&*step.entry);
    return all;
}

bool hasUnknownPlaceholder(const Step& step) {
    std::vector<const LocalizedText*> texts{&step.ask, &step.task, &step.first, &step.say};
    for (const Choice& choice : step.choices) texts.push_back(&choice.text);
    for (const Hint& hint : step.hints) texts.push_back(&hint.text);
    return !std::ranges::all_of(texts,
                                [](const LocalizedText* text) { return etcdProvides(facetsNeededBy(text->en)); });
}

bool showsInternals(const Step& step) {
    const observe::ViewChoice& shown = step.viewChoice;
    const auto isInternal = [](const std::string& layer) {
        return isNameAmong(layer, {"leases", "read", "index", "backend", "size"});
    };
    return step.view.timers || isNameAmong(shown.view, {"watch", "disk"}) ||
           isNameAmong(step.view.tab, {"watches", "rules"}) || std::ranges::any_of(shown.layers, isInternal);
}

Obstacle obstacleIn(const Step& step, std::size_t number) {
    for (const auto* commands : {&step.commands, &step.solution})
        for (const Command& command : *commands)
            if (!isSupportedByEtcd(command))
                return base::Text{RAFTARIUM_TEXT("Lesson", "step {0} runs “{1}”, which etcd does not support"),
                                  {number, command.line}};
    const auto isKnown = [](const Expression* expression) { return etcdProvides(facetsNeededBy(*expression)); };
    if (!std::ranges::all_of(expressionsOf(step), isKnown) || hasUnknownPlaceholder(step) || showsInternals(step))
        return base::Text{RAFTARIUM_TEXT("Lesson", "step {0} needs internal state that etcd does not report"),
                          {number}};
    return std::nullopt;
}

}  // namespace

std::optional<base::Text> whyNotOnEtcd(const Lesson& lesson) {
    if (lesson.raftariumOnly)
        return base::Text{RAFTARIUM_TEXT("Lesson", "it describes things that only Raftarium nodes can show"), {}};
    const control::CreateOptions& cluster = lesson.cluster;
    if (!cluster.logs.empty())
        return base::Text{
            RAFTARIUM_TEXT("Lesson", "it starts from given logs, and etcd appends entries of its own at each start"),
            {}};
    // Whatever its snapshot count, etcd keeps 5,000 entries for lagging followers, so it would not send a snapshot.
    if (!cluster.missingRule.empty() || !cluster.checkQuorum || cluster.snapshotCount != 0)
        return base::Text{RAFTARIUM_TEXT("Lesson", "its cluster has a setting that etcd does not support"), {}};
    for (std::size_t step = 0; step < lesson.steps.size(); ++step)
        if (Obstacle obstacle = obstacleIn(lesson.steps[step], step + 1)) return obstacle;
    return std::nullopt;
}

base::Status useEtcd(Lesson& lesson, const std::string& program) {
    if (const Obstacle obstacle = whyNotOnEtcd(lesson))
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Lesson", "the lesson {0} cannot run on etcd because {1}"), {lesson.name, *obstacle}});
    if (!lesson.besideEtcd) lesson.cluster.engine = control::EngineKind::etcd;
    lesson.cluster.etcdProgram = program;
    lesson.rewindable = false;
    return {};
}

control::CreateOptions etcdClusterBeside(control::CreateOptions first) {
    first.name += "-e";
    first.engine = control::EngineKind::etcd;
    return first;
}

}  // namespace raftarium::lesson
