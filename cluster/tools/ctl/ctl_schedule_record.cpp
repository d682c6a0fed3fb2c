// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements "raftariumctl schedule record", which saves the steps that the user chooses on real processes.
#include "cluster/common/os/atomic_write.h"
#include "cluster/control/spec/paths.h"
#include "cluster/teaching/lesson/headless_schedule.h"
#include "cluster/teaching/schedule/schedule_file.h"
#include "cluster/tools/ctl/ctl_command.h"

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>

#include <filesystem>
#include <fstream>
#include <poll.h>
#include <unistd.h>

namespace raftarium::tools {
namespace {

struct RecordArguments {
    std::string file, without, leader, nodeProgram;
    int members = 3;
};

// Returns nullopt at the end of the input and after Ctrl-C.
std::optional<std::string> answeredLine() {
    std::string line;
    while (!isSignalWaiting()) {
        pollfd input{STDIN_FILENO, POLLIN, 0};
        if (::poll(&input, 1, 100) <= 0) continue;
        char letter = 0;
        const bool more = ::read(STDIN_FILENO, &letter, 1) == 1;
        if (!more && line.empty()) break;
        if (!more || letter == '\n') return std::string(absl::StripAsciiWhitespace(line));
        line += letter;
    }
    return std::nullopt;
}

schedule::Step arrivalOf(const schedule::MessageChoice& message) {
    schedule::Step step;
    step.act = schedule::Act::arrives;
    step.message = message;
    return step;
}

// Parses the number of a held message, or a step in file syntax. The step is validated as the next line of the file.
base::Result<schedule::Step> typedStep(const std::string& line, const schedule::Schedule& before,
                                       const std::vector<schedule::MessageChoice>& held) {
    schedule::Schedule longer = before;
    std::size_t number = 0;
    const bool isNumber = absl::SimpleAtoi(line, &number);
    if (isNumber && (number < 1 || number > held.size()))
        return usage("there is no held message with the number " + line);
    if (isNumber) longer.steps.push_back(arrivalOf(held[number - 1]));
    const auto read =
        schedule::parseSchedule(schedule::writeSchedule(longer) + (isNumber ? "" : "  - " + line + "\n"), "line", "");
    if (!read) return read.error();
    return read->steps.back();
}

std::string stepOutcome(const laboratory::StepReport& report) {
    std::string out = report.said.english() + "\n";
    if (report.broken) out += "violated: " + report.broken->rule.english() + "\n";
    for (std::size_t i = 0; i < report.held.size(); ++i)
        absl::StrAppend(&out, "  ", i + 1, "  ", schedule::lineOf(arrivalOf(report.held[i])), "\n");
    return out;
}

// Appends the steps to `written`, except those that are impossible.
base::Status recordSteps(lesson::HeadlessSchedule& cluster, schedule::Schedule written, const std::string& file) {
    (void)print(
        std::string("Type a step (timer: n1, writes: x = 1 at n1, dies: n2 ...) or the number of a held message. Press "
                    "Ctrl-D to finish.\n"));
    std::vector<schedule::MessageChoice> held;
    while (const auto line = answeredLine()) {
        if (line->empty()) continue;
        const auto step = typedStep(*line, written, held);
        if (!step) {
            std::fprintf(stderr, "%s\n", step.error().text.c_str());
            continue;
        }
        const auto report = cluster.play(*step);
        if (!report) return report.error();
        held = report->held;
        (void)print(stepOutcome(*report));
        if (!report->happened) continue;
        written.steps.push_back(*step);
        written.breaks = report->broken ? std::optional(report->broken->property) : std::nullopt;
        if (auto saved = os::writeTextAtomically(file, schedule::writeSchedule(written)); !saved) return saved;
    }
    if (written.steps.empty()) return usage("no steps were recorded, so " + file + " was not written");
    return print(absl::StrCat(file, ": ", written.steps.size(), " steps\n"));
}

base::Status recordSchedule(const RecordArguments& arguments) {
    if (std::error_code error; std::filesystem::exists(arguments.file, error))
        return usage(arguments.file + " already exists: choose another file name");
    schedule::Schedule begin;
    begin.members = arguments.members;
    for (int number = 1; number <= begin.members; ++number)
        if (arguments.leader == absl::StrCat("n", number)) begin.leader = arguments.leader;
    if (begin.leader != arguments.leader)
        return usage(absl::StrCat("--leader ", arguments.leader, ": the members are n1 to n", begin.members));
    begin.without = schedule::missingRule(arguments.without).value_or(schedule::MissingRule::none);
    if (!arguments.without.empty() && begin.without == schedule::MissingRule::none)
        return usage("--without " + arguments.without +
                     ": unknown rule; run 'raftariumctl schedule rules' to list the rules");
    blockSignals();
    const auto cluster = lesson::HeadlessSchedule::start(begin, {}, arguments.nodeProgram);
    if (!cluster) return cluster.error();
    return recordSteps(**cluster, begin, arguments.file);
}

}  // namespace

void addScheduleRecordCommand(Commands& commands, CLI::App* schedules) {
    auto* command =
        schedules->add_subcommand("record", "Records a schedule interactively on real nodes, one step at a time");
    auto arguments = std::make_shared<RecordArguments>();
    command->add_option("file", arguments->file, "File to write")->required();
    command->add_option("--without", arguments->without, "Rule to disable");
    command->add_option("--leader", arguments->leader, "Initial leader (default: none)");
    command->add_option("--members", arguments->members, "Number of members")
        ->check(CLI::Range(1, schedule::kMembersMax))
        ->capture_default_str();
    command->add_option("--node-program", arguments->nodeProgram,
                        "Path to raftarium-node (by default, it is expected in the same directory as raftariumctl)");
    commands.onRun(command, [arguments] { return recordSchedule(*arguments); });
}

}  // namespace raftarium::tools
