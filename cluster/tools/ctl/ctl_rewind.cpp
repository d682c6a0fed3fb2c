// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file has raftariumctl cluster rewind, branches and save.
#include "cluster/common/base/shell_word.h"
#include "cluster/common/base/text.h"
#include "cluster/control/progress.h"
#include "cluster/control/rewind/run_files.h"
#include "cluster/control/socket/supervisor_protocol.h"
#include "cluster/control/spec/paths.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_exit.h"
#include "cluster/tools/ctl/ctl_text.h"
#include "cluster/tools/ctl/progress_line.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>
#include <absl/strings/strip.h>
#include <nlohmann/json.hpp>

#include <cmath>

namespace raftarium::tools {

namespace ctl_rewind {
namespace {

struct Arguments {
    std::string seconds, file, title;
    int branch = 0, renamedBranch = 0;
    bool restart = false;
};

double secondsOf(base::Nanoseconds ns) { return static_cast<double>(ns) / static_cast<double>(base::kSecond); }

// Accepts "12.5", and also the printed forms: "12.5 s" on the command line, and "00:12.5" in the app.
base::Result<base::Nanoseconds> parseClusterTime(const std::string& text) {
    constexpr double kMaxSeconds = 1e9, kInstantsPerSecond = 1e6;
    double seconds = 0;
    for (const auto field : absl::StrSplit(absl::StripSuffix(text, "s"), absl::MaxSplits(':', 2))) {
        double number = 0;
        if (!absl::SimpleAtod(field, &number) || !(number >= 0 && 60 * seconds + number <= kMaxSeconds))
            return usage("cannot rewind to \"" + text +
                         "\": give the cluster time in seconds, as 'raftariumctl cluster clock' prints it");
        seconds = 60 * seconds + number;
    }
    return std::llround(seconds * kInstantsPerSecond) * clock::kInstantNs;
}

base::Status printRewound(control::Cluster& cluster, bool asJson) {
    const auto past = cluster.past();
    if (!past) return past.error();
    if (asJson) {
        nlohmann::json object = control::clockToJson(*cluster.clock());
        object["branch"] = past->keptBranch == 0 ? nlohmann::json() : nlohmann::json(past->keptBranch);
        return print(control::toLine(object));
    }
    std::string text = clockText(*cluster.clock()) + "\n";
    for (const control::Branch& branch : past->branches)
        if (branch.number == past->keptBranch)
            text += "the previous run is kept as branch " + std::to_string(branch.number) + " (" +
                    control::titleOf(branch).english() + ")\n";
    return print(text);
}

base::Status restartNodes(const Commands& commands, bool asJson) {
    const auto cluster = commands.joined();
    if (!cluster) return cluster.error();
    const std::uint32_t rewindsBefore = (*cluster)->clock()->rewinds();
    if (auto done = (*cluster)->rewind({.restart = true}); !done) return done;
    const bool hasRestarted = (*cluster)->clock()->rewinds() != rewindsBefore;
    if (asJson) {
        nlohmann::json object = control::clockToJson(*(*cluster)->clock());
        object["restarted"] = hasRestarted;
        return print(control::toLine(object));
    }
    return print(clockText(*(*cluster)->clock()) +
                 (hasRestarted ? "\nthe nodes have restarted, and the cluster is rewindable from here on\n"
                               : "\nthe cluster is still rewindable, so no node was restarted\n"));
}

base::Status rewind(const Commands& commands, const Arguments& arguments) {
    const auto json = commands.wantsJson("cluster rewind");
    if (!json) return json.error();
    if (arguments.restart) return restartNodes(commands, *json);
    if (arguments.seconds.empty() == (arguments.branch == 0))
        return usage("give a cluster time in seconds, --branch NUMBER or --restart");
    const auto sinceOriginNs = arguments.branch == 0 ? parseClusterTime(arguments.seconds) : base::Nanoseconds{0};
    if (!sinceOriginNs) return sinceOriginNs.error();
    const auto cluster = commands.joined();
    if (!cluster) return cluster.error();
    {
        ProgressLine line;
        const control::ProgressTold told([&line](std::int64_t done, std::int64_t all) {
            line.show("Rewinding (Ctrl+C cancels)", control::percentDone(done, all));
            return true;
        });
        if (auto done = (*cluster)->rewind({(*cluster)->clock()->originNs() + *sinceOriginNs, arguments.branch}); !done)
            return done;
    }
    if (arguments.branch != 0) warnIfRestarted(**cluster);
    return printRewound(**cluster, *json);
}

nlohmann::json branchesToJson(const std::vector<control::Branch>& branches) {
    nlohmann::json array = nlohmann::json::array();
    for (const control::Branch& branch : branches)
        array.push_back({{"number", branch.number},
                         {"name", branch.name},
                         {"title", control::titleOf(branch).english()},
                         {"fromSeconds", secondsOf(branch.forkNs - branch.originNs)},
                         {"toSeconds", secondsOf(branch.endNs - branch.originNs)},
                         {"disks", control::lastDisksOf(branch.directory)},
                         {"recording", control::recordingOf(branch.directory)}});
    return array;
}

std::string branchesText(const control::Past& past) {
    std::vector<std::vector<std::string>> rows{{"BRANCH", "FROM", "TO", "TITLE", "FILES"}};
    for (const control::Branch& branch : past.branches) {
        const bool isEarlier = past.rewindable && branch.seed != past.seed;
        rows.push_back({std::to_string(branch.number), control::secondsText(branch.forkNs - branch.originNs) + " s",
                        control::secondsText(branch.endNs - branch.originNs) + " s",
                        control::titleOf(branch).english() + (isEarlier ? " (an earlier session)" : ""),
                        branch.directory});
    }
    std::string text = past.branches.empty() ? "there are no branches\n" : columns(rows);
    if (past.cutoff) text += control::whyNotContinueFrom(past, clock::kNever)->text + "\n";
    return text;
}

// The branches are files, so they can be listed even if the cluster is stopped or was not started as rewindable.
base::Status listBranches(const Commands& commands, const Arguments& arguments) {
    const auto json = commands.wantsJson("cluster branches");
    if (!json) return json.error();
    const auto name = commands.chosenCluster();
    if (!name) return name.error();
    const auto cluster = control::openCluster(*name, {});
    if (!cluster) return cluster.error();
    if (arguments.branch != 0) {
        if (auto deleted = (*cluster)->deleteBranch(arguments.branch); !deleted) return deleted;
        return print("deleted branch " + std::to_string(arguments.branch) + " and its disks\n");
    }
    if (arguments.renamedBranch != 0)
        if (auto renamed = (*cluster)->renameBranch(arguments.renamedBranch, arguments.title); !renamed) return renamed;
    const auto past = (*cluster)->past();
    if (!past) return past.error();
    return print(*json ? control::toLine(branchesToJson(past->branches)) : branchesText(*past));
}

base::Status save(const Commands& commands, const Arguments& arguments) {
    const auto cluster = commands.joined();
    if (!cluster) return cluster.error();
    if (auto saved = (*cluster)->saveSituation(arguments.file); !saved) return saved;
    if (!(*cluster)->clock()->isInLockstep())
        std::fputs("Warning: the cluster is not rewindable now, so its nodes will restart from their disks.\n", stderr);
    return print("saved; open it with 'raftariumctl cluster start NAME --from " + base::shellWord(arguments.file) +
                 "'\n");
}

}  // namespace
}  // namespace ctl_rewind

void warnIfRestarted(control::Cluster& cluster) {
    const auto past = cluster.past();
    if (past && past->restart != control::Past::Restart::none)
        std::fprintf(stderr, "Warning: %s\n", control::restartText(past->restart).english().c_str());
}

void addRewindCommands(Commands& commands, CLI::App* cluster) {
    const auto arguments = std::make_shared<ctl_rewind::Arguments>();
    const CLI::Range branchNumber(1, 1'000'000);
    auto* rewind = cluster->add_subcommand(
        "rewind",
        RAFTARIUM_TEXT(
            "Commands",
            "Takes a rewindable cluster back to an earlier time and pauses it; what followed is kept as a branch")
            .source);
    auto* time = rewind->add_option("seconds", arguments->seconds, "Cluster time, as 'cluster clock' prints it");
    auto* branch =
        rewind->add_option("--branch", arguments->branch, "Go to the end of this branch instead")->check(branchNumber);
    rewind
        ->add_flag("--restart", arguments->restart,
                   "Restart the nodes from their disks, to make the cluster rewindable again")
        ->excludes(time)
        ->excludes(branch);
    commands.onRun(rewind, [&commands, arguments] { return ctl_rewind::rewind(commands, *arguments); });

    auto* branches = cluster->add_subcommand(
        "branches", RAFTARIUM_TEXT("Commands", "Lists the runs that rewinds have set aside").source);
    auto* deleted =
        branches->add_option("--delete", arguments->branch, "Delete this branch and its disks")->check(branchNumber);
    auto* renamed = branches->add_option("--rename", arguments->renamedBranch, "Rename this branch")
                        ->check(branchNumber)
                        ->excludes(deleted);
    renamed->needs(
        branches->add_option("--title", arguments->title, "New title for --rename; \"\" restores the automatic title")
            ->needs(renamed));
    commands.onRun(branches, [&commands, arguments] { return ctl_rewind::listBranches(commands, *arguments); });

    auto* save = cluster->add_subcommand(
        "save",
        RAFTARIUM_TEXT("Commands", "Saves the cluster at this moment in one file, for 'cluster start --from'").source);
    save->add_option("file", arguments->file, "File to write, such as lost-write.situation")->required();
    commands.onRun(save, [&commands, arguments] { return ctl_rewind::save(commands, *arguments); });
}

}  // namespace raftarium::tools
