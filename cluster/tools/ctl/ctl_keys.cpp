// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements "raftariumctl keys import", "keys copy" and "keys move", which use the same plan as the app.
#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/text.h"
#include "cluster/control/plan/plan_comparison.h"
#include "cluster/control/plan/plan_sources.h"
#include "cluster/control/progress.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_keys_report.h"
#include "cluster/tools/ctl/ctl_password.h"
#include "cluster/tools/ctl/ctl_run.h"
#include "cluster/tools/ctl/db_command.h"
#include "cluster/tools/ctl/progress_line.h"

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <thread>

namespace raftarium::tools {
namespace {

struct KeysArguments {
    std::string file, filePrefix;  // of an import
    control::CopyRequest copy;     // of a copy or a move
    bool imports = false, dryRun = false, overwrite = false, includeUncertain = false;
    bool includeLeased = false, force = false, showsSecrets = false;
};

std::string quotedKey(const std::string& key) { return "\"" + base::byteText(key) + "\""; }

base::Result<control::WritePlan> planKeysImport(const KeysArguments& arguments) {
    auto plan = control::planImport(arguments.file == "-" ? "/dev/stdin" : arguments.file);
    if (!plan) return plan;
    const std::size_t leftOut = std::erase_if(
        plan->steps, [&](const control::WriteStep& step) { return !step.key.starts_with(arguments.filePrefix); });
    if (plan->steps.empty())
        return base::Error{base::Errc::notFound, "no key in the file starts with " + quotedKey(arguments.filePrefix)};
    if (leftOut > 0)
        plan->notes.push_back({{"", "Keys in the file that do not start with {0} are left out: {1}."},
                               {quotedKey(arguments.filePrefix), leftOut}});
    control::noteNeighbors(*plan, arguments.filePrefix);
    if (arguments.includeUncertain)
        for (control::WriteStep& step : plan->steps) step.choice = 0;
    return plan;
}

base::Error explainCopyError(base::Error error, const client::RangeReader& source,
                             const control::CopyRequest& request) {
    const bool isFromPlan = error.api == 0 && error.said && std::string_view(error.said->pattern.context) == "Plan";
    if (isFromPlan && error.code == base::Errc::invalidArgument) return usage(error.text);
    if (!isFromPlan || error.code != base::Errc::notFound || request.prefix) return error;
    client::RangeOptions options;
    options.rangeEnd = client::prefixEnd(request.from);
    options.countOnly = true;
    if (const auto below = source(request.from, options); below && below->count > 0)
        error.text += ". To " + std::string(request.move ? "move" : "copy") + " the keys that start with it (" +
                      std::to_string(below->count) + "), add --prefix";
    return error;
}

base::Result<control::WritePlan> planKeysCopy(const client::RangeReader& source, const control::CopyRequest& request,
                                              const control::Progress& progress) {
    auto plan = control::planCopy(source, request, progress);
    if (!plan) return explainCopyError(plan.error(), source, request);
    return plan;
}

control::Progress keysProgress(ProgressLine& line, const char* work, std::stop_token interrupted) {
    return [&line, work, interrupted = std::move(interrupted)](std::int64_t done, std::int64_t total) {
        if (total > 0)
            line.show(work, control::percentDone(done, total));
        else
            line.showCount(work, done);
        return !interrupted.stop_requested();
    };
}

// `plan` has the keys of an import. For a copy or a move, it is filled here.
base::Status previewKeys(control::WritePlan& plan, const KeysArguments& arguments, client::ClientOptions servers,
                         const std::stop_token& interrupted) {
    servers.stop = interrupted;
    // A paused cluster serves only serializable reads. A real run has to wait for a quorum anyway.
    const bool serializable = arguments.dryRun && servers.clock->isPaused();
    ProgressLine line;
    if (!arguments.imports) {
        auto copy = planKeysCopy(control::clusterReader(servers, serializable), arguments.copy,
                                 keysProgress(line, "Reading keys", interrupted));
        if (!copy) return copy.error();
        plan = std::move(*copy);
    }
    plan.overwrite = arguments.overwrite;
    plan.includesLeased = arguments.includeLeased;
    plan.ignoresDoubts = arguments.force;
    return control::compareWithCluster(plan, servers, serializable, keysProgress(line, "Comparing keys", interrupted));
}

// After Ctrl-C, the transaction in flight may finish, so that its outcome is known. On a paused cluster it would never
// time out, so it is canceled after a while.
control::WriteResult writeKeys(control::WritePlan& plan, client::ClientOptions servers,
                               const std::stop_token& interrupted) {
    std::stop_source cancel;
    servers.stop = cancel.get_token();
    const std::jthread canceler([&](const std::stop_token& finished) {
        constexpr std::chrono::seconds kGracePeriod{3};
        awaitEither(interrupted, finished);
        std::mutex mutex;
        std::unique_lock lock(mutex);
        std::condition_variable_any().wait_for(lock, finished, kGracePeriod, [] { return false; });
        cancel.request_stop();
    });
    ProgressLine line;
    control::WriteResult result = control::writePlan(plan, servers, keysProgress(line, "Writing keys", interrupted));
    if (!result.status && cancel.stop_requested())
        result = {base::Error{base::Errc::aborted, "stopped by the user"}, true, result.revision};
    return result;
}

base::Status statusOfKeysRun(const control::WritePlan& plan, const control::WriteResult& result) {
    if (!result.status) {
        base::Error error = result.status.error();
        error.text += result.canceled
                          ? "\nYou can repeat the command to write the remaining keys."
                          : "\nOnce the cause is fixed, you can repeat the command to write the remaining keys.";
        return error;
    }
    if (plan.counts().of(control::WriteOutcome::conflict) == 0) return {};
    return base::Error{base::Errc::aborted,
                       "some keys were skipped because another client changed them meanwhile\nYou can repeat the "
                       "command. Add --dry-run first to see what it would do to those keys."};
}

// Returns an empty string unless Commands::servers() chose a local cluster.
std::string localTargetOf(Commands& commands) {
    const bool named = commands.isOnCommandLine("--cluster") && !commands.isOnCommandLine("--endpoints");
    if (!commands.global().endpoints.empty() && !named) return {};
    const auto name = commands.chosenCluster();
    return name ? *name : std::string();
}

base::Status runKeysCommand(Commands& commands, const KeysArguments& arguments) {
    const auto json = commands.wantsJson("keys");
    if (!json) return json.error();
    if (Commands::readOnlyRequested() && !arguments.dryRun)
        return base::Error{base::Errc::aborted, "nothing was written because " +
                                                    std::string(client::kReadOnlyVariable) +
                                                    " is set. To see what the command would do, add --dry-run"};
    const client::Credentials& given = commands.global().credentials;
    if (arguments.file == "-" && !given.user.empty() && given.password.empty() && !parseUser(given.user).password)
        return usage(
            "cannot read both the keys and a password from standard input. Set ETCDCTL_PASSWORD, or name a file");
    // The password prompt and a pipe can block, so they come before Ctrl-C is caught.
    client::Credentials credentials;
    if (auto known = commands.identify(credentials); !known) return known;
    auto plan = arguments.imports ? planKeysImport(arguments) : control::WritePlan();
    if (!plan) return plan.error();

    const Interrupt interrupt;
    const auto servers = commands.reach();
    if (!servers) return servers.error();
    const base::Status previewed = previewKeys(*plan, arguments, *servers, interrupt.token());
    if (interrupt.token().stop_requested()) return control::previewCanceled();
    if (!previewed) return previewed;
    if (auto writable = control::checkWritable(*plan); !writable)
        return base::Error{
            writable.error().code,
            writable.error().text + (arguments.force ? "" : "\nTo import the file anyway, add --force.")};

    KeysReport report{*plan, servers->endpoints, localTargetOf(commands), arguments.dryRun, arguments.showsSecrets};
    if (!arguments.dryRun) report.result = writeKeys(*plan, *servers, interrupt.token());
    const base::Status printed = print(*json ? report.json() : report.text());
    if (auto fits = arguments.dryRun ? control::checkRequestSize(*plan, *servers) : base::Status(); !fits) return fits;
    const base::Status status = statusOfKeysRun(*plan, report.result);
    return status ? printed : status;
}

void addKeysFlags(Commands& commands, CLI::App* command, const std::shared_ptr<KeysArguments>& arguments) {
    command->add_flag("--dry-run", arguments->dryRun,
                      "List what would happen to each key, with its values, and write nothing");
    command->add_flag("--overwrite", arguments->overwrite,
                      "Replace keys that already exist (by default, they are skipped and listed)");
    if (!arguments->copy.move)
        command->add_flag(
            "--include-leased", arguments->includeLeased,
            "Also write the keys that had a lease; they will never expire (by default, they are skipped and listed)");
    db::addShowSecretsFlag(*command, arguments->showsSecrets);
    commands.onRun(command, [&commands, arguments] { return runKeysCommand(commands, *arguments); });
}

void addKeysCopyCommand(Commands& commands, CLI::App* keys, bool moves) {
    auto* command =
        moves ? keys->add_subcommand(
                    "move",
                    RAFTARIUM_TEXT("Commands", "Moves a key or a prefix within a cluster, and keeps leases").source)
              : keys->add_subcommand(
                    "copy",
                    RAFTARIUM_TEXT("Commands", "Copies a key or a prefix within a cluster, without leases").source);
    commands.needs(command, "keys " + command->get_name() + " takes two arguments: FROM and TO");
    auto arguments = std::make_shared<KeysArguments>();
    arguments->copy.move = moves;
    command->add_option("from", arguments->copy.from, "Source key, or source prefix with --prefix")->required();
    command->add_option("to", arguments->copy.to, "Target key, or target prefix with --prefix")->required();
    command->add_flag("--prefix", arguments->copy.prefix,
                      "Select all keys that start with FROM, and replace that prefix with TO");
    addKeysFlags(commands, command, arguments);
}

}  // namespace

void addKeysCommands(Commands& commands) {
    auto* keys = commands.app().add_subcommand(
        "keys", RAFTARIUM_TEXT("Commands", "Imports, copies and moves keys in any cluster").source);
    keys->require_subcommand(1);
    auto* command = keys->add_subcommand(
        "import", RAFTARIUM_TEXT("Commands", "Imports keys and values from a JSON file, without leases").source);
    commands.needs(command, "keys import takes one argument: a JSON file, or - for standard input");
    auto arguments = std::make_shared<KeysArguments>();
    arguments->imports = true;
    command
        ->add_option("file", arguments->file,
                     "JSON file, such as the output of `get --prefix -w json`, or - for standard input")
        ->required();
    command->add_option("--prefix", arguments->filePrefix, "Import only the keys that start with this prefix");
    command->add_flag(
        "--include-uncertain", arguments->includeUncertain,
        "Also write the values that the file marks as doubtful (by default, they are skipped and listed)");
    command->add_flag("--force", arguments->force, "Import a file even if it looks incomplete or wrongly encoded");
    addKeysFlags(commands, command, arguments);
    addKeysCopyCommand(commands, keys, false);
    addKeysCopyCommand(commands, keys, true);
}

}  // namespace raftarium::tools
