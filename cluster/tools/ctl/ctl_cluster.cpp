// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl cluster ...: create, list, status, log, destroy.
#include "cluster/common/base/coding.h"
#include "cluster/common/base/text.h"
#include "cluster/common/telemetry/hanging_disk.h"
#include "cluster/control/action/command_text.h"
#include "cluster/control/capabilities.h"
#include "cluster/control/client/users_client.h"
#include "cluster/control/etcd_program.h"
#include "cluster/control/join/join.h"
#include "cluster/control/socket/supervisor_protocol.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/store/node_access.h"
#include "cluster/control/store/reported_state.h"
#include "cluster/control/store/store_probe.h"
#include "cluster/control/why_not.h"
#include "cluster/observe/storage/storage_names.h"
#include "cluster/tools/ctl/ctl_cluster_engine.h"
#include "cluster/tools/ctl/ctl_cluster_health.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_given_logs.h"
#include "cluster/tools/ctl/ctl_text.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstdio>
#include <map>

namespace raftarium::tools {
namespace {

using control::Cluster;
using control::ClusterStatus;
using observe::ProcessState;

constexpr std::int64_t kAnswerWithinMs = 1000;

// Who leads in which term, as the running nodes themselves say it.
std::map<std::uint64_t, client::StatusResult> askNodes(const ClusterStatus& status) {
    const client::Credentials credentials = status.spec.credentials();
    client::Credentials anonymous = credentials;
    anonymous.user = anonymous.password = "";
    std::map<std::uint64_t, client::StatusResult> out;
    for (const auto& node : status.nodes) {
        if (node.process != ProcessState::running) continue;
        // A login needs a quorum, so it is used only for a node that requires it.
        auto answer = control::statusOf(node.spec, anonymous, kAnswerWithinMs);
        if (!answer && !credentials.user.empty() && client::wantsUser(answer.error()))
            answer = control::statusOf(node.spec, credentials, control::StoreProbe::kLoginTimeoutMs);
        if (!answer) continue;
        // etcd reports the term of its last applied entry, but its proxy reads the current one from the WAL.
        if (control::capabilitiesOf(node.spec.engine).proxied)
            if (const auto state = control::reportedStateOf(node.spec, kAnswerWithinMs))
                answer->raftTerm = std::max(answer->raftTerm, state->term);
        out[node.spec.id] = std::move(*answer);
    }
    return out;
}

struct Standing {
    std::string role;  // empty if it gives no answer
    std::uint64_t term = 0;
    std::int64_t revision = 0;
};

Standing standingOf(const std::map<std::uint64_t, client::StatusResult>& answers, std::uint64_t id) {
    const auto it = answers.find(id);
    if (it == answers.end()) return {};
    const client::StatusResult& status = it->second;
    return {status.leader == id  ? "leader"
            : status.learner     ? "learner"
            : status.leader == 0 ? "no leader"
                                 : "follower",
            status.raftTerm, status.header.revision};
}

// With what the nodes themselves say; null where one gives no answer.
nlohmann::json statusJson(const ClusterStatus& status) {
    nlohmann::json out = control::statusToJson(status);
    const auto answers = status.running ? askNodes(status) : std::map<std::uint64_t, client::StatusResult>();
    for (std::size_t i = 0; i < status.nodes.size(); ++i) {
        const Standing standing = standingOf(answers, status.nodes[i].spec.id);
        const bool known = !standing.role.empty();
        nlohmann::json& node = out["nodes"][i];
        node["role"] = known ? nlohmann::json(standing.role) : nlohmann::json();
        node["term"] = known ? nlohmann::json(standing.term) : nlohmann::json();
        node["revision"] = known ? nlohmann::json(standing.revision) : nlohmann::json();
    }
    ClusterHealth(status, answers).addTo(out);
    return out;
}

std::string faultText(const observe::LinkFaults& link, const std::map<std::uint64_t, std::string>& names) {
    const auto nameOf = [&](std::uint64_t id) {
        const auto it = names.find(id);
        return it == names.end() ? base::hexId(id) : it->second;
    };
    std::string out = nameOf(link.from) + (link.from == link.to ? " timers:" : " -> " + nameOf(link.to) + ":");
    if (link.cut) out += " cut";
    if (link.delayNs != 0 || link.jitterNs != 0) out += " delay " + goDuration(link.delayNs);
    if (link.jitterNs != 0) out += " jitter " + goDuration(link.jitterNs);
    if (link.hold) out += " hold";
    if (link.duplicateShare > 0)
        out += " repeat " + std::to_string(static_cast<int>(link.duplicateShare * 100 + 0.5)) + "%";
    if (link.dropShare > 0) out += " drop " + std::to_string(static_cast<int>(link.dropShare * 100 + 0.5)) + "%";
    return out;
}

// Only the node itself knows its stalls. The result is empty if it has none or does not respond.
std::string stallText(const control::NodeSpec& node) {
    if (!control::capabilitiesOf(node.engine).storeInternals) return {};
    const auto state = client::ControlClient::create("unix:" + node.adminSocket)->state();
    if (!state || !state->holds.any()) return {};
    return node.name + " stalled: " + observe::stalledWork(state->holds) + "\n";
}

std::string remarkOf(const control::NodeStatus& node) {
    if (node.disk.none()) return node.text;
    const std::string disk = telemetry::hangs(node.disk) ? "disk frozen"
                             : node.disk.failNext        ? "next fsync will fail"
                                                  : "each fsync takes " + goDuration(node.disk.syncDelayNs) + " longer";
    return node.text.empty() ? disk : node.text + "; " + disk;
}

std::string paceText(const control::ClusterSpec& spec) {
    const control::PaceSpec preset = control::paceOf(spec.pace);
    std::string name = control::paceName(spec.pace);
    if (preset != spec.timing) {
        const bool adjusted = control::hasProxiedNode(spec) && control::etcdPace(preset) == spec.timing;
        name = adjusted ? name + ", adjusted for etcd" : "own";
    }
    return name + " (heartbeat " + goDuration(spec.timing.heartbeatMs * 1'000'000) + ", election " +
           goDuration(spec.timing.electionMs * 1'000'000) + " to " + goDuration(spec.timing.electionMs * 2'000'000) +
           ", link delay " + goDuration(spec.timing.linkDelayMs * 1'000'000) + ")";
}

std::string statusText(const ClusterStatus& status) {
    std::string out = "cluster    " + status.spec.name + (status.running ? " (running)" : " (not running)") + "\n";
    if (!status.problem.empty()) out += "problem    " + status.problem + "\n";
    if (status.spec.nodes.empty()) return out;
    out += "directory  " + status.spec.directory + ", " + humanBytes(status.diskBytes) + "\n";
    out += "engine     " + enginesText(status) + "\n";
    out += "pace       " + paceText(status.spec) + "\n";
    if (status.clock->isShared()) out += "clock      " + clockText(*status.clock) + "\n";
    if (!status.spec.copiedFrom.empty()) out += "copied     from " + status.spec.copiedFrom + "\n";
    if (status.spec.tls != control::ClientTls::off) {
        out += std::string("clients    TLS, ") +
               (status.spec.tls == control::ClientTls::mutual ? "client certificate required"
                                                              : "no client certificate required") +
               "\n";
        out += "etcdctl    " + control::etcdctlCall(control::serversOf(status.spec)) + "\n";
    }
    out += std::string("protocol   pre-vote ") + (status.spec.preVote ? "on" : "off") + ", check-quorum " +
           (status.spec.checkQuorum ? "on" : "off") + "\n";
    const auto answers = status.running ? askNodes(status) : std::map<std::uint64_t, client::StatusResult>();
    if (status.running) out += ClusterHealth(status, answers).text();
    out += "\n";
    std::vector<std::vector<std::string>> rows{
        {"NODE", "STATE", "PID", "ROLE", "TERM", "REVISION", "ENDPOINT", "ID", ""}};
    std::map<std::uint64_t, std::string> names;
    for (const auto& node : status.nodes) {
        names[node.spec.id] = node.spec.name;
        const Standing standing = standingOf(answers, node.spec.id);
        const bool known = !standing.role.empty();
        rows.push_back({node.spec.name, control::processStateName(node.process),
                        node.pid != 0 ? std::to_string(node.pid) : "-", standing.role,
                        known ? std::to_string(standing.term) : "", known ? std::to_string(standing.revision) : "",
                        control::etcdctlEndpoint(node.spec), base::hexId(node.spec.id), remarkOf(node)});
    }
    out += columns(rows);
    std::string faults;
    for (const auto& link : status.faults) faults += faultText(link, names) + "\n";
    for (const auto& node : status.nodes)
        if (answers.contains(node.spec.id)) faults += stallText(node.spec);
    return faults.empty() ? out : out + "\n" + faults;
}

base::Status showStatus(const Commands& commands) {
    const auto format = commands.format();
    if (!format) return format.error();
    const auto name = commands.chosenCluster();
    if (!name) return name.error();
    if (auto known = commands.actIn(*name); !known) return known;
    auto all = control::listClusters();
    if (!all) return all.error();
    for (ClusterStatus& status : *all) {
        if (status.spec.name != *name) continue;
        if (status.isUnknown()) return base::Error{base::Errc::unavailable, status.problem};
        addEtcdVersions(status);
        return print(*format == Format::json ? control::toLine(statusJson(status)) : statusText(status));
    }
    return base::Error{base::Errc::notFound,
                       "there is no cluster \"" + *name + "\" in " + control::clustersDirectory()};
}

base::Status list(const Commands& commands) {
    const auto format = commands.format();
    if (!format) return format.error();
    const auto all = control::listClusters();
    if (!all) return all.error();
    if (*format == Format::json) {
        nlohmann::json out = nlohmann::json::array();
        for (const ClusterStatus& status : *all) out.push_back(control::statusToJson(status));
        return print(control::toLine(out));
    }
    if (all->empty()) return print(std::string("no clusters yet: create one with 'raftariumctl cluster start'\n"));
    std::vector<std::vector<std::string>> rows{{"NAME", "STATE", "NODES", "PACE", "TLS", "DISK", ""}};
    for (const ClusterStatus& status : *all) {
        std::size_t up = 0;
        for (const auto& node : status.nodes) up += node.process == ProcessState::running ? 1 : 0;
        const std::string nodes = std::to_string(status.spec.nodes.size());
        rows.push_back({status.spec.name, status.running ? "running" : "stopped",
                        status.running && !status.isUnknown() ? std::to_string(up) + " of " + nodes + " up" : nodes,
                        control::paceName(status.spec.pace), control::clientTlsName(status.spec.tls),
                        humanBytes(status.diskBytes),
                        status.problem.empty() && status.spec.joined && !status.running
                            ? "left behind: " + control::abandonedText(status.spec).english()
                            : status.problem});
    }
    return print(columns(rows));
}

base::Status act(const Commands& commands, const std::function<base::Status(Cluster&)>& action) {
    auto cluster = commands.joined();
    if (!cluster) return cluster.error();
    return action(**cluster);
}

}  // namespace

void addCreateOptions(CLI::App* command, CreateArguments& arguments) {
    command->add_option("--nodes", arguments.create.nodes, "Number of nodes, from 1 to 9")->capture_default_str();
    command->add_option("--pace", arguments.pace, "Pace preset: classroom (slow enough to watch), paper or etcd")
        ->check(CLI::IsMember({"classroom", "paper", "etcd"}))
        ->capture_default_str();
    command
        ->add_option("--quota-backend-bytes", arguments.create.quotaBytes,
                     "Storage quota for each node, in bytes; 0 means 2 GiB")
        ->check(CLI::NonNegativeNumber);
    command
        ->add_option("--snapshot-count", arguments.create.snapshotCount,
                     "Number of log entries between snapshots (0 means 100000); this many entries are also retained "
                     "for lagging followers")
        ->check(CLI::Range(std::int64_t{0}, control::kSnapshotCountMax));
    command->add_flag(
        "--tls", arguments.tls,
        "Serve clients over HTTPS; a CA and certificates for localhost are generated in the cluster's directory");
    command->add_flag("--client-cert-auth", arguments.clientCertAuth,
                      "Require a client certificate signed by the cluster's CA; implies --tls");
    command
        ->add_option_function<std::string>(
            "--logs", [&arguments](const std::string& file) { arguments.logsFile = file; },
            "File with the log that each node starts with, one on each line, as in 'S1: 1 1 2'; or figure-7, "
            "figure-8c, or - for standard input")
        ->type_name("FILE");
    addEngineOptions(command, arguments);
}

control::CreateOptions createOptions(const CreateArguments& arguments) {
    control::CreateOptions options = arguments.create;
    options.pace = control::pacePreset(arguments.pace).value_or(control::PacePreset::classroom);
    options.engine = chosenEngine(arguments);
    options.tls = arguments.clientCertAuth ? control::ClientTls::mutual
                  : arguments.tls          ? control::ClientTls::server
                                           : control::ClientTls::off;
    return options;
}

void addClusterCommands(Commands& commands) {
    auto* cluster = commands.app().add_subcommand(
        "cluster", RAFTARIUM_TEXT("Commands", "Manages local clusters and injects faults").source);
    cluster->require_subcommand(1);

    auto* create =
        cluster->add_subcommand("create", RAFTARIUM_TEXT("Commands", "Creates a cluster without starting it").source);
    auto arguments = std::make_shared<CreateArguments>();
    create->add_option("name", arguments->create.name, "Cluster name (a-z, 0-9 and -)")->required();
    addCreateOptions(create, *arguments);
    commands.onRun(create, [create, arguments]() -> base::Status {
        if (auto checked = checkEngineFlags(*arguments); !checked) return checked;
        if (auto read = readLogsFlag(*arguments, create->count("--nodes") > 0); !read) return read;
        const auto spec = control::createCluster(createOptions(*arguments));
        if (!spec) return spec.error();
        return print("created cluster " + spec->name + " with " + std::to_string(spec->nodes.size()) +
                     (spec->nodes.size() == 1 ? " node in " : " nodes in ") + spec->directory +
                     "\nstart it with 'raftariumctl cluster start " + spec->name + "'\n");
    });

    addClusterStartCommand(commands, cluster);
    addJoinCommands(commands, cluster);
    addActionCommands(commands, cluster);
    addChaosCommand(commands, cluster);
    addForkCommand(commands, cluster);
    addClockCommand(commands, cluster);
    addRewindCommands(commands, cluster);
    addHeldCommand(commands, cluster);
    addFeedCommand(commands, cluster);
    commands.onRun(
        cluster->add_subcommand(
            "status",
            RAFTARIUM_TEXT("Commands", "Shows the nodes, faults, pace and alarms, and compares the nodes' data")
                .source),
        [&] { return showStatus(commands); });
    commands.onRun(cluster->add_subcommand("list", RAFTARIUM_TEXT("Commands", "Lists your clusters").source),
                   [&] { return list(commands); });

    auto* log =
        cluster->add_subcommand("log", RAFTARIUM_TEXT("Commands", "Prints a node's most recent log output").source);
    auto logNode = std::make_shared<std::string>();
    auto bytes = std::make_shared<std::size_t>(8192);
    log->add_option("node", *logNode, "Name of the node")->required();
    log->add_option("--bytes", *bytes, "Number of bytes to print")->capture_default_str();
    commands.onRun(log, [&commands, logNode, bytes] {
        return act(commands, [&](Cluster& joined) -> base::Status {
            std::vector<std::string> names;
            for (const auto& known : joined.status().nodes) names.push_back(known.spec.name);
            if (std::find(names.begin(), names.end(), *logNode) == names.end())
                return control::unknownNode(*logNode, names);
            return print(joined.logTail(*logNode, *bytes));
        });
    });

    auto* destroy = cluster->add_subcommand(
        "destroy", RAFTARIUM_TEXT("Commands", "Deletes a stopped cluster and all its data").source);
    auto name = std::make_shared<std::string>();
    auto yes = std::make_shared<bool>(false);
    destroy->add_option("name", *name, "Name of the cluster")->required();
    destroy->add_flag("--yes", *yes, "Confirm the deletion");
    commands.onRun(destroy, [name, yes]() -> base::Status {
        if (!*yes) return usage("this deletes cluster " + *name + " and all its data: add --yes to confirm");
        return control::destroyCluster(*name);
    });
}

}  // namespace raftarium::tools
