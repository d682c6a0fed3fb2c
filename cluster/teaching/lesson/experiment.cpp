// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/experiment.h"

#include "cluster/common/base/catalog.h"
#include "cluster/teaching/laboratory/play_options.h"

#include <memory>
#include <utility>

namespace raftarium::lesson {

namespace {

// With its rule, the experiment about PreVote delivers a pre-vote request in place of a vote request.
base::Text actionText(const schedule::Schedule& source, std::size_t index, bool withRule) {
    schedule::Step step = source.steps[index];
    if (withRule && source.without == schedule::MissingRule::preVote &&
        step.message.kind == telemetry::MessageKind::voteRequest)
        step.message.kind = telemetry::MessageKind::preVoteRequest;
    return schedule::textOf(step);
}

Step& addPlayStep(Lesson& lesson, std::size_t played, bool withRule) {
    Step& step = lesson.steps.emplace_back();
    const schedule::Schedule& source = *lesson.experiment;
    step.commands.emplace_back(
        PlaySchedule{source.name, static_cast<std::int64_t>(played), withRule, lesson.experiment});
    step.commands.back().line = played == 0 ? "play " + source.name : schedule::lineOf(source.steps[played - 1]);
    step.viewChoice.view = observe::kViewNames.front();
    step.header = {"term", "checks"};
    if (played > 0)
        step.first = step.say = base::localize(RAFTARIUM_TEXT("Course", "{0}."),
                                               {base::localizeText(actionText(source, played - 1, withRule))});
    if (played == source.steps.size() && source.breaks) step.targets.push_back({observe::TargetKind::checks});
    if (played == source.steps.size() && source.breaks == observe::Property::electionSafety)
        step.targets.push_back({observe::TargetKind::votes});
    return step;
}

}  // namespace

Lesson experimentOf(schedule::Schedule source) {
    using base::localize;
    Lesson lesson;
    lesson.name = "experiment-" + source.name;
    lesson.title = lesson.about = source.title;
    lesson.cluster = laboratory::clusterFor(source);
    lesson.cluster.pace = control::PacePreset::classroom;
    lesson.played = source.name;
    lesson.experiment = std::make_shared<const schedule::Schedule>(std::move(source));
    const schedule::Schedule& played = *lesson.experiment;
    const schedule::RuleInfo& rule = schedule::ruleInfo(played.without);
    const bool disablesRule = played.without != schedule::MissingRule::none;

    addPlayStep(lesson, 0, false).say =
        disablesRule ? localize(RAFTARIUM_TEXT("Course", "The rule “{0}” is disabled. {1}"),
                                {localize(rule.title), localize(rule.without)})
                     : localize(RAFTARIUM_TEXT("Course", "These nodes follow all of Raft’s rules."));
    for (std::size_t count = 1; count <= played.steps.size(); ++count) addPlayStep(lesson, count, false);
    if (!disablesRule) return lesson;
    if (!played.about.empty())
        lesson.misconceptions.push_back(
            {localize(RAFTARIUM_TEXT("Course", "Raft works just as well without the rule “{0}”."),
                      {localize(rule.title)}),
             played.about});

    Step& again = addPlayStep(lesson, 0, true);
    again.first = localize(RAFTARIUM_TEXT("Course", "We enable the rule again, and start new nodes."));
    again.say =
        localize(RAFTARIUM_TEXT("Course", "The same steps now run with the rule “{0}”."), {localize(rule.title)});
    for (std::size_t count = 1; count <= played.steps.size(); ++count) addPlayStep(lesson, count, true);
    if (!played.costs.empty())
        lesson.steps.emplace_back().say =
            localize(RAFTARIUM_TEXT("Course", "The rule has a cost: {0}"), {played.costs});
    return lesson;
}

LocalizedText experimentCaption(const schedule::Schedule& source, const laboratory::StepReport& report, bool withRule) {
    const LocalizedText& ending = withRule ? source.with : source.about;
    const bool isAsExpected = report.broken.has_value() == (!withRule && source.breaks.has_value());
    if (report.step + 1 == source.steps.size() && isAsExpected && !ending.empty()) return ending;
    if (!report.happened)
        return base::localizeText({RAFTARIUM_TEXT("Course", "This step cannot happen: {0}."), {report.said}});
    const schedule::Step& step = source.steps[report.step];
    if (!withRule && !step.say.empty()) return step.say;
    return base::localizeText(
        {RAFTARIUM_TEXT("Course", "{0}. {1}."), {actionText(source, report.step, withRule), report.said}});
}

}  // namespace raftarium::lesson
