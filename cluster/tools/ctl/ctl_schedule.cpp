// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements "raftariumctl schedule", which shows step by step what breaks when a Raft rule is disabled.
#include "cluster/common/archive/file_use.h"
#include "cluster/control/supervisor/node_command.h"
#include "cluster/teaching/laboratory/find_schedule.h"
#include "cluster/teaching/lesson/headless_schedule.h"
#include "cluster/teaching/schedule/library.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_text.h"

#include <nlohmann/json.hpp>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <unistd.h>

namespace raftarium::tools {
namespace {

using laboratory::StepReport;
using nlohmann::ordered_json;
using schedule::Schedule;

struct ScheduleArguments {
    std::string name, nodeProgram;
    std::vector<std::string> names;
    bool withRule = false;
    std::int64_t messageMs = 0;
    std::uint32_t seed = 1, tries = 20'000;
};

base::Status listSchedules(const Commands& commands) {
    const auto format = commands.format();
    if (!format) return format.error();
    if (*format == Format::json) {
        auto out = ordered_json::array();
        for (const Schedule& one : schedule::schedules())
            out.push_back({{"name", one.name},
                           {"title", {{"en", one.title.en}, {"zh_CN", one.title.in(base::kChinese)}}},
                           {"without", schedule::ruleInfo(one.without).name},
                           {"breaks", one.breaks ? schedule::propertyName(*one.breaks) : ""},
                           {"steps", one.steps.size()}});
        return print(out.dump() + "\n");
    }
    std::vector<std::vector<std::string>> rows;
    for (const Schedule& one : schedule::schedules())
        rows.push_back({one.name, std::to_string(one.steps.size()) + " steps",
                        std::string("without ") + schedule::ruleInfo(one.without).name, one.title.en});
    return print(columns(rows));
}

base::Status listRules() {
    std::vector<std::vector<std::string>> rows;
    for (const schedule::RuleInfo& rule : schedule::missingRules())
        rows.push_back({rule.name, rule.keeps ? schedule::propertyName(*rule.keeps) : "-", rule.without.source});
    return print(columns(rows));
}

base::Status checkSchedules(const std::vector<std::string>& names) {
    std::vector<Schedule> all;
    if (names.empty()) all = schedule::schedules();
    for (const std::string& name : names) {
        auto found = laboratory::findSchedule(name);
        if (!found) return found.error();
        all.push_back(std::move(*found));
    }
    std::string out;
    for (const Schedule& one : all) out += one.name + ": valid, " + std::to_string(one.steps.size()) + " steps\n";
    return print(out);
}

ordered_json toJson(const observe::MaybeViolation& broken, const std::vector<StepReport>& steps) {
    if (!broken) return nullptr;
    auto facts = ordered_json::array();
    for (const observe::Fact* fact : {&broken->earlier, &broken->later})
        facts.push_back({{"step", stepOf(*fact, steps)}, {"text", fact->text.english()}});
    return {{"light", schedule::propertyName(broken->property)}, {"rule", broken->rule.english()}, {"facts", facts}};
}

ordered_json toJson(const Schedule& played, const lesson::PlayResult& result) {
    auto steps = ordered_json::array();
    for (const StepReport& one : result.steps)
        steps.push_back({{"step", one.step + 1},
                         {"does", schedule::textOf(played.steps[one.step]).english()},
                         {"happened", one.happened},
                         {"said", one.said.english()},
                         {"held", one.held.size()},
                         {"broken", one.broken.has_value()}});
    return {{"steps", steps}, {"broken", toJson(result.broken, result.steps)}};
}

void printStep(const Schedule& played, const StepReport& one, bool differs) {
    const char* const mark = !one.happened ? "-" : one.broken ? "!" : differs ? "*" : " ";
    std::printf("%3zu %s %s. %s.\n", one.step + 1, mark, schedule::textOf(played.steps[one.step]).english().c_str(),
                one.said.english().c_str());
    std::fflush(stdout);
}

std::string brokenText(const lesson::PlayResult& result) {
    std::string out = std::string("violated: ") + schedule::propertyName(result.broken->property) + ". " +
                      result.broken->rule.english() + "\n";
    for (const observe::Fact* fact : {&result.broken->earlier, &result.broken->later})
        out += "  step " + std::to_string(stepOf(*fact, result.steps)) + ": " + fact->text.english() + "\n";
    return out;
}

base::Status asExpected(const Schedule& played, const lesson::PlayResult& result, bool withRule) {
    if (withRule && result.broken)
        return base::Error{base::Errc::aborted, "a safety check failed even with the rule enabled"};
    if (withRule || !played.breaks) return {};
    if (result.broken && result.broken->property == *played.breaks) return {};
    return base::Error{base::Errc::aborted,
                       std::string("the schedule did not violate ") + schedule::propertyName(*played.breaks)};
}

base::Status playSchedule(const Commands& commands, const ScheduleArguments& arguments) {
    const auto format = commands.format();
    if (!format) return format.error();
    const auto found = laboratory::findSchedule(arguments.name);
    if (!found) return found.error();
    const bool plain = *format != Format::json;
    blockSignals();  // so that the cluster is always deleted
    laboratory::PlayOptions options;
    options.messageMs = arguments.messageMs;
    const schedule::RuleInfo& rule = schedule::ruleInfo(found->without);
    if (plain && found->without != schedule::MissingRule::none)
        std::printf("Without the rule \"%s\":\n", rule.title.source);
    const auto without = lesson::playOnce(*found, options, arguments.nodeProgram, [&](const StepReport& one) {
        if (plain) printStep(*found, one, false);
        return !isSignalWaiting();
    });
    if (!without) return without.error();
    if (plain && without->broken) std::printf("%s", brokenText(*without).c_str());
    ordered_json out{{"name", found->name}, {"missing", rule.name}, {"without", toJson(*found, *without)}};
    base::Status good = asExpected(*found, *without, false);
    if (arguments.withRule) {
        if (plain) std::printf("\nReplay with the rule:\n");
        options.withRule = true;
        const auto with = lesson::playOnce(*found, options, arguments.nodeProgram,
                                           [](const StepReport&) { return !isSignalWaiting(); });
        if (!with) return with.error();
        const auto differs = laboratory::firstDifference(without->steps, with->steps);
        out["with"] = toJson(*found, *with);
        out["differs"] = differs ? ordered_json{{"step", differs->step + 1}, {"why", differs->why.english()}} : nullptr;
        for (const StepReport& one : with->steps)
            if (plain) printStep(*found, one, differs && differs->step == one.step);
        if (plain && with->broken) std::printf("%s", brokenText(*with).c_str());
        if (plain && !with->broken && differs)
            std::printf("no violation: step %zu differs. %s\n", differs->step + 1, differs->why.english().c_str());
        if (plain && !found->costs.empty()) std::printf("Cost of the rule: %s\n", found->costs.en.c_str());
        if (good) good = asExpected(*found, *with, true);
    }
    if (!plain)
        if (auto printed = print(out.dump() + "\n"); !printed) return printed;
    return good;
}

// The search runs in the mutant program, because only that can disable rules.
base::Status runFinder(const ScheduleArguments& arguments, std::vector<std::string> words) {
    const auto node = control::findNodeProgram(arguments.nodeProgram);
    if (!node) return node.error();
    const auto program = control::findMutantProgram(*node);
    if (!program) return program.error();
    words.insert(words.begin(), {*program, "find-schedule"});
    std::vector<char*> pointers;
    pointers.reserve(words.size() + 1);
    for (std::string& word : words) pointers.push_back(word.data());
    pointers.push_back(nullptr);
    ::execv(program->c_str(), pointers.data());
    return base::Error{base::Errc::ioError, "cannot run " + *program + ": " + std::strerror(errno)};
}

void addScheduleProgram(CLI::App* command, ScheduleArguments& arguments) {
    command->add_option("--node-program", arguments.nodeProgram,
                        "Path to raftarium-node, whose directory must also contain raftarium-node-mutant (by default, "
                        "both are expected in the same directory as raftariumctl)");
}

}  // namespace

void addScheduleCommands(Commands& commands) {
    auto* schedules = commands.app().add_subcommand(
        "schedule", RAFTARIUM_TEXT("Commands", "Shows what breaks when a Raft rule is disabled").source);
    schedules->require_subcommand(1);
    auto* list = schedules->add_subcommand("list", "Lists the built-in schedules");
    commands.onRun(list, [&commands] { return listSchedules(commands); });
    auto* rules = schedules->add_subcommand(
        "rules", "Lists the rules that can be disabled and the property that each rule protects");
    commands.onRun(rules, [] { return listRules(); });

    auto* check = schedules->add_subcommand("check", "Checks schedule files and reports errors with line numbers");
    auto checked = std::make_shared<ScheduleArguments>();
    check->add_option("schedule", checked->names, "Schedule names or files (default: all built-in schedules)");
    commands.onRun(check, [checked] { return checkSchedules(checked->names); });

    auto* play = schedules->add_subcommand("play", "Plays a schedule on real nodes, with one Raft rule disabled");
    auto played = std::make_shared<ScheduleArguments>();
    play->add_option("schedule", played->name, "Schedule name or file")->required();
    play->add_flag("--with-rule", played->withRule,
                   "Also replay the schedule with the rule enabled, and show where the two runs first differ");
    play->add_option("--message-ms", played->messageMs,
                     "Message delay in milliseconds; a higher value makes the schedule easier to watch")
        ->check(CLI::Range(0, 60'000));
    addScheduleProgram(play, *played);
    commands.onRun(play, [&commands, played] { return playSchedule(commands, *played); });

    addScheduleRecordCommand(commands, schedules);

    auto* find = schedules->add_subcommand(
        "find", "Searches for the shortest schedule that violates safety when a rule is disabled");
    auto sought = std::make_shared<ScheduleArguments>();
    find->add_option("rule", sought->name, "Rule name, as listed by 'schedule rules'")->required();
    find->add_option("--seed", sought->seed, "Random seed; the same seed gives the same result")->capture_default_str();
    find->add_option("--tries", sought->tries, "Number of attempts")->capture_default_str();
    addScheduleProgram(find, *sought);
    commands.onRun(find, [sought] {
        return runFinder(
            *sought, {sought->name, "--seed", std::to_string(sought->seed), "--tries", std::to_string(sought->tries)});
    });

    auto* shorten =
        schedules->add_subcommand("shorten", "Removes unnecessary steps from a schedule and prints the result");
    auto shortened = std::make_shared<ScheduleArguments>();
    shorten->add_option("file", shortened->name, "Schedule file")->required();
    addScheduleProgram(shorten, *shortened);
    commands.onRun(shorten, [shortened]() -> base::Status {
        if (auto usable = archive::checkFileKind(shortened->name, archive::FileUse::schedule); !usable) return usable;
        return runFinder(*shortened, {"--shorten", shortened->name});
    });
}

}  // namespace raftarium::tools
