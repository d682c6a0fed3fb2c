// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl cluster chaos: disturbs a cluster by a timetable that a seed makes again.
#include "cluster/common/base/text.h"
#include "cluster/control/action/action_words.h"
#include "cluster/control/chaos/chaos_run.h"
#include "cluster/control/chaos/cluster_chaos.h"
#include "cluster/tools/ctl/ctl_command.h"

#include <atomic>
#include <csignal>
#include <cstdio>
#include <format>
#include <random>

namespace raftarium::tools {
namespace {

struct ChaosArguments {
    std::uint64_t seed = 0;
    std::string forTime = "60s", every, lasts;
    bool anyNumber = false, onlyPlan = false;
    bool seedGiven = false;
};

std::string lineOf(const control::ChaosAct& act, const std::string& cluster) {
    const std::string at = std::format("{:8.1f} s  ", static_cast<double>(act.atMs) / 1000);
    return at + control::printAction(act.action, {cluster, {}});
}

base::Result<control::ChaosOptions> optionsOf(const ChaosArguments& arguments, const control::ClusterSpec& spec) {
    control::ChaosOptions options = control::chaosFor(spec.timing);
    options.seed = arguments.seedGiven ? arguments.seed : std::random_device()() % 100'000;
    options.anyNumber = arguments.anyNumber;
    for (const auto& [flag, text, into] : {std::tuple("--for", &arguments.forTime, &options.forMs),
                                           {"--every", &arguments.every, &options.everyMs},
                                           {"--lasts", &arguments.lasts, &options.lastsMs}}) {
        if (text->empty()) continue;
        const auto ms = control::parseTime(*text);
        if (!ms) return usage(std::string(flag) + "=" + *text + ": must be a duration such as 60s or 1.5s");
        *into = *ms;
    }
    if (auto checked = control::checkChaos(spec.nodes.size(), options); !checked) return usage(checked.error().text);
    return options;
}

void tell(const control::ChaosRun::Done& done, const std::string& cluster) {
    const char* const how = done.left     ? "  skipped: too many nodes already have faults"
                            : done.status ? ""
                                          : "  failed: ";
    std::printf("%s%s%s\n", lineOf(done.act, cluster).c_str(), how,
                done.status ? "" : done.status.error().text.c_str());
    std::fflush(stdout);
}

base::Status chaos(const Commands& commands, const ChaosArguments& arguments) {
    sigset_t signals;
    ::sigemptyset(&signals);
    for (const int number : {SIGINT, SIGTERM, SIGHUP}) ::sigaddset(&signals, number);
    ::pthread_sigmask(SIG_BLOCK, &signals, nullptr);  // before any thread exists

    auto joined = commands.joined();
    if (!joined) return joined.error();
    const std::shared_ptr<control::Cluster> cluster = std::move(*joined);
    const control::ClusterSpec spec = cluster->status().spec;
    const auto options = optionsOf(arguments, spec);
    if (!options) return options.error();
    std::printf("seed %llu\n", static_cast<unsigned long long>(options->seed));
    if (arguments.onlyPlan) {
        std::string out;
        for (const control::ChaosAct& act : control::planClusterChaos(cluster->status(), *options))
            out += lineOf(act, spec.name) + "\n";
        return print(out);
    }
    std::atomic<bool> ended{false};
    const control::ChaosRun run(cluster, *options, [&](const control::ChaosRun::Done* done) {
        if (done == nullptr)
            ended = true;
        else
            tell(*done, spec.name);
    });
    const timespec moment{0, 100'000'000};
    while (!ended && ::sigtimedwait(&signals, nullptr, &moment) < 0) {
    }
    return {};  // the run heals what it harmed
}

}  // namespace

void addChaosCommand(Commands& commands, CLI::App* cluster) {
    auto* command = cluster->add_subcommand(
        "chaos",
        RAFTARIUM_TEXT("Commands", "Randomly kills, pauses, isolates and slows nodes, then heals the cluster").source);
    auto arguments = std::make_shared<ChaosArguments>();
    command->add_option("--seed", arguments->seed,
                        "Random seed; the same seed produces the same faults (default: a new seed)");
    command->add_option("--for", arguments->forTime, "How long to inject faults, such as 60s")->capture_default_str();
    command->add_option("--every", arguments->every, "Average time between faults (default: depends on the pace)");
    command->add_option("--lasts", arguments->lasts, "Average duration of a fault (default: depends on the pace)");
    command->add_flag("--any-number", arguments->anyNumber, "Allow faults that cause a loss of quorum");
    command->add_flag("--plan", arguments->onlyPlan, "Print the faults without injecting them");
    commands.onRun(command, [&commands, command, arguments] {
        arguments->seedGiven = command->count("--seed") > 0;
        return chaos(commands, *arguments);
    });
}

}  // namespace raftarium::tools
