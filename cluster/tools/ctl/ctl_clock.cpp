// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file has raftariumctl cluster clock, which shows or changes the state of the cluster clock.
#include "cluster/common/base/text.h"
#include "cluster/common/clock/paused_warning.h"
#include "cluster/control/action/action_words.h"
#include "cluster/control/socket/supervisor_protocol.h"
#include "cluster/control/why_not.h"
#include "cluster/tools/ctl/ctl_command.h"

#include <absl/strings/str_format.h>
#include <nlohmann/json.hpp>

#include <memory>

namespace raftarium::tools {
namespace {

struct ClockArguments {
    std::string what, factor;
    bool messages = false;
};

base::Result<control::Action> clockActionOf(const ClockArguments& arguments) {
    std::vector<std::string> words{"clock", "--", arguments.what};
    if (arguments.what == "pause") words.back() = "stop";
    if (arguments.what == "resume") words.back() = "run";
    if (!arguments.factor.empty()) words.push_back(arguments.factor);
    if (arguments.messages && arguments.what != "step") return usage("--messages applies only to 'clock step'");
    if (arguments.messages) words.insert(words.begin() + 1, "--messages");
    auto action = control::actionOfWords(std::move(words));
    if (!action) return usage(action.error().text);
    return action;
}

base::Status runClockCommand(const Commands& commands, const ClockArguments& arguments) {
    const auto json = commands.wantsJson("cluster clock");
    if (!json) return json.error();
    std::optional<control::Action> action;
    if (!arguments.what.empty() || arguments.messages) {
        auto parsed = clockActionOf(arguments);
        if (!parsed) return parsed.error();
        action = std::move(*parsed);
    }
    const auto cluster = commands.joined();
    if (!cluster) return cluster.error();
    const clock::ClusterClock& clock = *(*cluster)->clock();
    if (!clock.isShared()) return control::rejectClockAction(control::StopClock{}, (*cluster)->status());
    const auto outcome = action ? (*cluster)->apply(*action) : control::ActionOutcome();
    if (!outcome) return outcome.error();
    if (*json) return print(control::toLine(control::clockToJson(clock)));
    return print(clockText(clock) +
                 (outcome->noEvent ? "; no event occurred, so the step ended at its time limit\n" : "\n"));
}

}  // namespace

std::string clockText(const clock::ClusterClock& clock) {
    const clock::ClockState state = clock.state();
    const int decimals = clock.isRewindable() ? 6 : 4;  // "cluster rewind" can tell moments apart by a microsecond
    return absl::StrFormat("%s at %.*f s, speed %s", state.running ? "running" : "paused", decimals, clock.seconds(),
                           control::speedText(state.speed));
}

void warnIfPaused(const clock::ClusterClock& clock) {
    if (!clock.isPaused()) return;
    std::fputs(clock::kPausedWarning, stderr);
}

void addClockCommand(Commands& commands, CLI::App* cluster) {
    auto* command = cluster->add_subcommand(
        "clock",
        RAFTARIUM_TEXT(
            "Commands",
            "Shows the cluster clock, or controls it (examples: clock stop, clock step, clock speed 1/10, clock run)")
            .source);
    const auto arguments = std::make_shared<ClockArguments>();
    command->add_option("what", arguments->what, "Action: stop, run, step or speed (default: show the state)");
    command->add_option("factor", arguments->factor, "Speed from 1/100 to 4, such as 1/10 or 2");
    command->add_flag("--messages", arguments->messages, "Step to the next message of any kind, including heartbeats");
    commands.onRun(command, [&commands, arguments] { return runClockCommand(commands, *arguments); });
}

}  // namespace raftarium::tools
