// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl cluster start: supervises in the foreground, or leaves a supervisor behind.
#include "cluster/common/base/text.h"
#include "cluster/control/action/command_text.h"
#include "cluster/control/capabilities.h"
#include "cluster/control/etcd_program.h"
#include "cluster/control/fd.h"
#include "cluster/control/join/learner_checks.h"
#include "cluster/control/rewind/situation_file.h"
#include "cluster/control/socket/supervisor_protocol.h"
#include "cluster/control/spec/data_home.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/start_cluster.h"
#include "cluster/control/supervisor/cluster_lock.h"
#include "cluster/control/supervisor/node_command.h"
#include "cluster/tools/ctl/ctl_cluster_engine.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_given_logs.h"

#include <absl/strings/str_join.h>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <csignal>
#include <cstdio>
#include <fcntl.h>
#include <filesystem>
#include <mutex>
#include <poll.h>
#include <spawn.h>
#include <sys/eventfd.h>
#include <sys/signalfd.h>
#include <sys/wait.h>
#include <unistd.h>
#include <utility>

namespace raftarium::tools {

namespace {

using control::Cluster;
using control::ClusterStatus;
using observe::ProcessState;

constexpr std::chrono::seconds kUpWithin{20};
constexpr const char* kDefaultCluster = "demo";
constexpr const char* kSupervising = "supervising the cluster; press Ctrl-C to stop all nodes\n";

struct StartArguments : CreateArguments {
    std::string node, nodeProgram;
    bool nodesGiven = false, paceGiven = false, tlsGiven = false, quotaGiven = false, snapshotCountGiven = false;
    bool newGiven = false;  // something that only a new cluster takes
    bool detach = false, rewindable = false, hasGivenLogs = false;
    std::string from;  // a saved situation
};

// Waits until no node is starting any more, by asking: the answer of a supervisor in another process counts, too.
ClusterStatus awaitUp(Cluster& cluster) {
    const auto deadline = std::chrono::steady_clock::now() + kUpWithin;
    while (true) {
        ClusterStatus status = cluster.status();
        bool starting = false;
        for (const auto& node : status.nodes) starting = starting || node.process == ProcessState::starting;
        if (!starting || std::chrono::steady_clock::now() > deadline) return status;
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
}

// `wanted`: the node that was to run; empty: all.
base::Status printUp(const ClusterStatus& status, const std::string& wanted) {
    for (const auto& node : status.nodes) {
        const auto warning = control::untestedEtcdWarning(node.version);
        if (!warning) continue;
        std::fprintf(stderr, "Warning: %s\n", warning->english().c_str());
        break;
    }
    std::string out, failed;
    for (const auto& node : status.nodes) {
        out += node.spec.name + "  " + control::processStateName(node.process) + "  " + node.spec.clientUrl() +
               (node.text.empty() ? "" : "  " + node.text) + "\n";
        const bool isWanted = wanted.empty() || node.spec.name == wanted;
        const bool isGivenAsDown =
            !status.spec.logs.empty() && node.text == control::exitText({0, SIGKILL, {}}).english();
        if (node.process == ProcessState::stopped && !node.spec.isForeign() && isWanted && !isGivenAsDown)
            failed += (failed.empty() ? "" : ", ") + node.spec.name;
    }
    if (auto printed = print(out + control::etcdctlSetup(control::serversOf(status.spec)) + "\n"); !printed)
        return printed;
    if (failed.empty()) return {};
    return base::Error{base::Errc::unavailable,
                       "not running: " + failed + "; their output is in " + status.spec.directory + "/logs"};
}

// Until Ctrl-C, SIGTERM, or somebody stops the cluster. The signals are blocked already.
base::Status supervise(Cluster& cluster) {
    const control::Fd ended(::eventfd(0, EFD_CLOEXEC));
    const int endedFd = ended.get();
    cluster.onEnded([endedFd] {
        const std::uint64_t one = 1;
        [[maybe_unused]] const ssize_t written = ::write(endedFd, &one, sizeof one);
    });
    cluster.onEvent([](const observe::Event& event) {
        if (const auto* change = std::get_if<observe::ProcessChanged>(&event.kind)) {
            std::printf("%s  %s%s%s\n", change->name.c_str(), control::processStateName(change->state),
                        change->text.empty() ? "" : ": ", change->text.c_str());
        } else if (const auto* action = std::get_if<observe::ActionTaken>(&event.kind)) {
            std::printf("%s: %s%s%s\n", action->by.c_str(), action->line.c_str(), action->error.empty() ? "" : ": ",
                        action->error.c_str());
        }
        std::fflush(stdout);
    });
    sigset_t signals;
    ::sigemptyset(&signals);
    for (const int number : {SIGINT, SIGTERM, SIGHUP}) ::sigaddset(&signals, number);
    const control::Fd caught(::signalfd(-1, &signals, SFD_CLOEXEC));
    pollfd polled[] = {{ended.get(), POLLIN, 0}, {caught.get(), POLLIN, 0}};
    const auto sleep = [&](std::chrono::milliseconds time) {
        return ::poll(polled, 2, static_cast<int>(time.count())) <= 0;
    };
    base::Status healthy = cluster.status().spec.joined ? control::awaitCatchUp(cluster, sleep) : base::Status();
    while (healthy && ::poll(polled, 2, -1) < 0) {
    }
    if (polled[1].revents != 0) std::fprintf(stderr, "stopping all nodes\n");
    if (auto stopped = cluster.apply(control::StopAll{}); !stopped)
        std::fprintf(stderr, "Error: %s\n", stopped.error().text.c_str());
    cluster.onEnded({});
    return healthy;
}

// A situation that has just been opened keeps its stopped nodes.
bool hasJustResumed(Cluster& cluster, bool hasNewSupervisor) {
    const auto past = cluster.past();  // this waits for a supervisor that is still resuming
    return hasNewSupervisor && past && past->resumed;
}

base::Status printPause(const Cluster& cluster) {
    return print(clockText(*cluster.clock()) + "; continue with 'raftariumctl cluster clock run'\n");
}

base::Status printResumed(Cluster& cluster) {
    warnIfRestarted(cluster);
    if (auto up = printUp(cluster.status(), "none"); !up) return up;
    return printPause(cluster);
}

base::Status startNodes(Cluster& cluster, const StartArguments& arguments) {
    if (arguments.rewindable && !cluster.clock()->isRewindable())
        return base::Error{base::Errc::exists, "cluster " + arguments.create.name +
                                                   " is already running and is not rewindable: stop it first"};
    if (arguments.node.empty()) return control::startCluster(cluster, control::GivenLogsStart::paused);
    const auto started = cluster.apply(control::StartNode{arguments.node});
    return started ? base::Status() : base::Status(started.error());
}

base::Status startHere(const StartArguments& arguments) {
    blockSignals();  // before any thread exists
    auto cluster = control::openCluster(arguments.create.name, arguments.nodeProgram, arguments.rewindable);
    if (!cluster) return cluster.error();
    if (hasJustResumed(**cluster, (*cluster)->status().ownedHere)) {
        (void)printResumed(**cluster);
        (void)print(std::string(kSupervising));
        return supervise(**cluster);
    }
    if (auto started = startNodes(**cluster, arguments); !started) return started;
    const ClusterStatus status = awaitUp(**cluster);
    auto up = printUp(status, arguments.node);
    if (!status.ownedHere) return up;
    // Nobody stays in a cluster of others for nothing; its files, and this output, go when it is left.
    if (!up && status.spec.joined)
        return base::Error{base::Errc::unavailable,
                           "the learner failed to start:\n" + (*cluster)->logTail(status.nodes.front().spec.name, 800)};
    if (!up) std::fprintf(stderr, "Error: %s\n", up.error().text.c_str());
    if ((*cluster)->clock()->isPaused()) (void)printPause(**cluster);
    (void)print(std::string(kSupervising));  // also if nobody reads it
    return supervise(**cluster);
}

// Another process of this program supervises in a session of its own.
base::Result<pid_t> spawnSupervisor(const StartArguments& arguments, const std::string& log) {
    posix_spawn_file_actions_t actions;
    posix_spawnattr_t attributes;
    ::posix_spawn_file_actions_init(&actions);
    ::posix_spawnattr_init(&attributes);
    ::posix_spawn_file_actions_addopen(&actions, 0, "/dev/null", O_RDONLY, 0);
    ::posix_spawn_file_actions_addopen(&actions, 1, log.c_str(), O_WRONLY | O_CREAT | O_APPEND, 0600);
    ::posix_spawn_file_actions_adddup2(&actions, 1, 2);
    ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);
    std::vector<std::string> words{"raftariumctl", "cluster", "start", arguments.create.name};
    if (!arguments.nodeProgram.empty()) words.push_back("--node-program=" + arguments.nodeProgram);
    if (!arguments.node.empty()) words.push_back("--node=" + arguments.node);
    if (arguments.rewindable) words.emplace_back("--rewindable");
    std::vector<char*> pointers;
    for (std::string& word : words) pointers.push_back(word.data());
    pointers.push_back(nullptr);
    pid_t pid = 0;
    const int failed = ::posix_spawn(&pid, "/proc/self/exe", &actions, &attributes, pointers.data(), environ);
    ::posix_spawn_file_actions_destroy(&actions);
    ::posix_spawnattr_destroy(&attributes);
    if (failed != 0) return control::ioError("cannot start the supervisor", failed);
    return pid;
}

base::Status startDetached(const StartArguments& arguments) {
    if (const auto joined = control::joinCluster(arguments.create.name))
        return startHere(arguments);  // one runs already
    else if (joined.error().code == base::Errc::unimplemented)
        return joined.error();
    const std::string log = control::clusterDirectory(arguments.create.name) + "/supervisor.log";
    const auto begin = control::beginLog(log);
    if (!begin) return begin.error();
    const auto pid = spawnSupervisor(arguments, log);
    if (!pid) return pid.error();
    std::error_code error;
    while (true) {
        // The supervisor must set up a given state alone.
        const bool mayJoin =
            !arguments.hasGivenLogs ||
            control::readTail(log, std::filesystem::file_size(log, error) - *begin).find(kSupervising) !=
                std::string::npos;
        if (auto joined = mayJoin ? control::joinCluster(arguments.create.name) : base::Error()) {
            // It listens before it starts the nodes; asking it to start them as well is harmless and waits for them.
            const bool resumed = hasJustResumed(**joined, true);
            auto started = resumed || arguments.hasGivenLogs ? base::Status() : startNodes(**joined, arguments);
            if (!started && started.error().code != base::Errc::exists) return started;
            auto up = resumed ? printResumed(**joined) : printUp(awaitUp(**joined), arguments.node);
            if (up && !resumed && (*joined)->clock()->isPaused()) up = printPause(**joined);
            if (!up) return up;
            return print("supervised by process " + std::to_string(*pid) +
                         "; stop it with 'raftariumctl cluster stop --cluster " + arguments.create.name + "'\n");
        }
        if (::waitpid(*pid, nullptr, WNOHANG) == *pid) {
            std::string reason = control::lastLine(log, *begin);
            if (constexpr std::string_view kPrefix = "Error: "; reason.starts_with(kPrefix))
                reason.erase(0, kPrefix.size());
            return base::Error{base::Errc::unavailable,
                               "the supervisor exited: " + reason + " (its output is in " + log + ")"};
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
}

// What only a new cluster takes must be as it is in one that exists.
base::Status checkKnown(const StartArguments& arguments, const control::ClusterSpec& known) {
    if (arguments.logsFile)
        return usage("--logs: cluster " + known.name +
                     " already exists; choose another name, destroy that cluster first, or leave out --logs to start "
                     "it as it is");
    if (arguments.nodesGiven && static_cast<std::size_t>(arguments.create.nodes) != known.nodes.size()) {
        return usage("--nodes=" + std::to_string(arguments.create.nodes) + ": cluster " + known.name +
                     " already exists with " + std::to_string(known.nodes.size()) +
                     " nodes; choose another name, or change it with 'raftariumctl cluster add' and 'remove'");
    }
    const control::ClientTls tls = createOptions(arguments).tls;
    if (arguments.tlsGiven && tls != known.tls) {
        return usage(std::string(tls == control::ClientTls::mutual ? "--client-cert-auth" : "--tls") + ": cluster " +
                     known.name + " already exists with TLS " + control::clientTlsName(known.tls) +
                     "; TLS cannot be changed later, so choose another name");
    }
    if (arguments.paceGiven && control::pacePreset(arguments.pace) != known.pace) {
        return usage("--pace=" + arguments.pace + ": cluster " + known.name +
                     " already exists with a different pace; change it with 'raftariumctl cluster pace " +
                     arguments.pace +
                     (control::hasProxiedNode(known) ? " --cluster " + known.name + "' while it is stopped"
                                                     : "' while it is running"));
    }
    const auto fixed = [&](const char* flag, std::int64_t given, std::int64_t has) {
        return usage(flag + ("=" + std::to_string(given)) + ": cluster " + known.name +
                     " already exists with the value " + std::to_string(has) + "; choose another name");
    };
    if (arguments.quotaGiven && arguments.create.quotaBytes != known.quotaBytes)
        return fixed("--quota-backend-bytes", arguments.create.quotaBytes, known.quotaBytes);
    if (arguments.snapshotCountGiven && arguments.create.snapshotCount != known.snapshotCount)
        return fixed("--snapshot-count", arguments.create.snapshotCount, known.snapshotCount);
    return applyEngineFlags(arguments, known);  // last, because it may change the cluster
}

bool hasNode(const control::ClusterSpec& spec, const std::string& name) {
    return std::any_of(spec.nodes.begin(), spec.nodes.end(),
                       [&](const control::NodeSpec& node) { return node.name == name; });
}

// Who types "start n2" after n2 was killed means the node, not a new cluster of that name.
base::Status findNode(Commands& commands, StartArguments& arguments) {
    const std::string name = arguments.create.name, chosen = commands.global().cluster;
    std::vector<std::string> clusters;
    if (!chosen.empty() && chosen != name) {
        const auto spec = control::readSpec(control::clusterDirectory(chosen));
        if (spec && hasNode(*spec, name)) clusters.push_back(chosen);
    } else if (chosen.empty()) {
        const auto all = control::listClusters();
        if (!all) return all.error();
        for (const ClusterStatus& status : *all)
            if (status.running && hasNode(status.spec, name)) clusters.push_back(status.spec.name);
    }
    if (clusters.empty()) return {};
    if (clusters.size() > 1)
        return usage("several running clusters have a node " + name + " (" + absl::StrJoin(clusters, ", ") +
                     "): choose one with --cluster NAME");
    arguments.create.name = clusters.front();
    arguments.node = name;
    return {};
}

// The cluster that a node belongs to when no cluster is named: the running one, as for `kill`. If none is running, it
// is the default cluster or the only one.
base::Result<std::string> clusterForNode(const Commands& commands, const std::string& node) {
    auto chosen = commands.chosenCluster();
    if (chosen || isUsage(chosen.error())) return chosen;
    const auto all = control::listClusters();
    if (!all) return all.error();
    std::vector<std::string> names;
    for (const ClusterStatus& status : *all) names.push_back(status.spec.name);
    if (names.empty() || std::find(names.begin(), names.end(), kDefaultCluster) != names.end())
        return std::string(kDefaultCluster);
    if (names.size() == 1) return names.front();
    return usage("cannot start node " + node + ": no cluster is running; choose one of " + absl::StrJoin(names, ", ") +
                 " with --cluster NAME");
}

// True for names such as "n3", which Raftarium gives to nodes.
bool looksLikeNodeName(const std::string& name) {
    return name.size() > 1 && name.front() == 'n' && name.find_first_not_of("0123456789", 1) == std::string::npos;
}

// Sets the cluster's name if the command line has none, or has a node's name in its place.
base::Status chooseCluster(Commands& commands, StartArguments& arguments) {
    const std::string& flagValue = commands.global().cluster;
    std::string& name = arguments.create.name;
    if (looksLikeNodeName(name) && name != flagValue && arguments.node.empty() && !arguments.newGiven) {
        const auto all = control::listClusters();
        if (!all) return all.error();
        const auto isNamed = [&](const ClusterStatus& status) { return status.spec.name == name; };
        const auto runsNode = [&](const ClusterStatus& status) { return status.running && hasNode(status.spec, name); };
        // findNode() handles the nodes of running clusters.
        if (!all->empty() && std::none_of(all->begin(), all->end(), isNamed) &&
            (!flagValue.empty() || std::none_of(all->begin(), all->end(), runsNode)))
            arguments.node = std::exchange(name, {});
    }
    if (!name.empty()) return {};
    if (arguments.node.empty()) {
        name = flagValue.empty() ? kDefaultCluster : flagValue;
        return {};
    }
    auto chosen = clusterForNode(commands, arguments.node);
    if (!chosen) return chosen.error();
    name = std::move(*chosen);
    return {};
}

base::Status startFromSituation(Commands& commands, StartArguments& arguments) {
    if (arguments.newGiven || !arguments.node.empty())
        return usage(
            "--from cannot be combined with --node or with the options of a new cluster, because the file has its own "
            "settings");
    if (arguments.create.name.empty())
        arguments.create.name = commands.global().cluster.empty() ? kDefaultCluster : commands.global().cluster;
    if (auto checked = control::checkClusterName(arguments.create.name); !checked) return usage(checked.error().text);
    if (auto imported = control::importSituation(arguments.from, arguments.create.name); !imported) return imported;
    return arguments.detach ? startDetached(arguments) : startHere(arguments);
}

base::Status start(Commands& commands, StartArguments& arguments) {
    if (!arguments.from.empty()) return startFromSituation(commands, arguments);
    if (auto read = readLogsFlag(arguments, arguments.nodesGiven); !read) return read;
    if (arguments.rewindable && chosenEngine(arguments) != control::EngineKind::raftarium)
        return usage("--rewindable needs Raftarium nodes, because etcd cannot follow the cluster clock");
    if (auto checked = control::checkDataHome(); !checked) return checked;
    if (auto checked = checkEngineFlags(arguments); !checked) return checked;
    if (auto chosen = chooseCluster(commands, arguments); !chosen) return chosen;
    if (auto checked = control::checkClusterName(arguments.create.name); !checked) return usage(checked.error().text);
    auto known = control::readSpec(control::clusterDirectory(arguments.create.name));
    const auto isNew = [&] { return !known && known.error().code == base::Errc::notFound; };
    if (isNew() && !arguments.newGiven && arguments.node.empty()) {
        if (auto found = findNode(commands, arguments); !found) return found;
        if (!arguments.node.empty()) known = control::readSpec(control::clusterDirectory(arguments.create.name));
    }
    if (isNew() && !arguments.newGiven && !arguments.node.empty()) {
        return base::Error{base::Errc::notFound,
                           "cannot start node " + arguments.node + ": there is no cluster \"" + arguments.create.name +
                               "\"; create it with 'raftariumctl cluster create " + arguments.create.name + "'"};
    }
    if (isNew()) {
        auto created = control::createCluster(createOptions(arguments));
        if (!created) return created.error();
        if (auto said = print("created cluster " + created->name + " with " + std::to_string(created->nodes.size()) +
                              (created->nodes.size() == 1 ? " node in " : " nodes in ") + created->directory + "\n");
            !said) {
            return said;
        }
    } else if (known) {
        if (auto checked = checkKnown(arguments, *known); !checked) return checked;
    }
    arguments.hasGivenLogs = !(known ? known->logs : arguments.create.logs).empty();
    if (arguments.hasGivenLogs && !(known && (known->scripted || control::ClusterLock::holder(known->directory).held)))
        arguments.rewindable = true;
    if (known && known->joined && !control::ClusterLock::holder(known->directory).held) {
        if (arguments.detach)
            return usage(known->name +
                         " is a remote cluster, and its learner can only run in the foreground: remove --detach");
        return stayInJoined(*known, arguments.nodeProgram);
    }
    return arguments.detach ? startDetached(arguments) : startHere(arguments);
}

}  // namespace

void blockSignals() {
    sigset_t signals;
    ::sigemptyset(&signals);
    for (const int number : {SIGINT, SIGTERM, SIGHUP}) ::sigaddset(&signals, number);
    ::pthread_sigmask(SIG_BLOCK, &signals, nullptr);
}

bool isSignalWaiting() {
    sigset_t signals;
    ::sigpending(&signals);
    return ::sigismember(&signals, SIGINT) == 1 || ::sigismember(&signals, SIGTERM) == 1 ||
           ::sigismember(&signals, SIGHUP) == 1;
}

base::Status superviseHere(const std::string& name, const std::string& nodeProgram) {
    StartArguments arguments;
    arguments.create.name = name;
    arguments.nodeProgram = nodeProgram;
    return startHere(arguments);
}

base::Status startInBackground(const std::string& name, const std::string& nodeProgram) {
    StartArguments arguments;
    arguments.create.name = name;
    arguments.nodeProgram = nodeProgram;
    return startDetached(arguments);
}

void addClusterStartCommand(Commands& commands, CLI::App* cluster) {
    auto* command = cluster->add_subcommand(
        "start", RAFTARIUM_TEXT("Commands", "Starts and supervises a cluster, creating it if necessary").source);
    auto arguments = std::make_shared<StartArguments>();
    command->add_option("name", arguments->create.name,
                        "Name of the cluster (default: the value of --cluster, or 'demo')");
    addCreateOptions(command, *arguments);
    command->add_option("--node", arguments->node,
                        "Start only this node; if no cluster name is given, the running cluster is used");
    command->add_flag("--rewindable", arguments->rewindable,
                      "Record the session, so that 'cluster rewind' can go back in it");
    command->add_option("--from", arguments->from,
                        "Create the cluster from a file that 'cluster save' wrote, and leave it paused");
    command->add_flag("--detach", arguments->detach, "Run the supervisor in the background");
    command->add_option("--node-program", arguments->nodeProgram,
                        "Path to raftarium-node (by default, it is expected in the same directory as raftariumctl)");
    commands.onRun(command, [&commands, command, arguments] {
        arguments->nodesGiven = command->count("--nodes") > 0;
        arguments->paceGiven = command->count("--pace") > 0;
        arguments->tlsGiven = arguments->tls || arguments->clientCertAuth;
        arguments->quotaGiven = command->count("--quota-backend-bytes") > 0;
        arguments->snapshotCountGiven = command->count("--snapshot-count") > 0;
        arguments->newGiven = arguments->nodesGiven || arguments->paceGiven || arguments->tlsGiven ||
                              arguments->quotaGiven || arguments->snapshotCountGiven || arguments->logsFile ||
                              hasEngineFlags(*arguments);
        return start(commands, *arguments);
    });
}

}  // namespace raftarium::tools
