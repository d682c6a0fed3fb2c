// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements `raftariumctl proxy`, which the supervisor runs in front of each etcd member.
#include "cluster/common/archive/file_use.h"
#include "cluster/common/base/clock.h"
#include "cluster/common/base/coding.h"
#include "cluster/control/proxy/proxy_process.h"
#include "cluster/tools/ctl/ctl_command.h"

#include <limits>

namespace raftarium::tools {
namespace {

struct ProxyArguments {
    proxy::ProxyOptions options;
    std::string id, clientUrl;
    std::uint32_t heartbeatMs = 0, electionMs = 0;
    bool preVote = false;
    bool exitWithParent = false;
};

base::Status runProxyCommand(Commands& commands, const ProxyArguments& arguments) {
    proxy::ProxyOptions options = arguments.options;
    if (auto checked = archive::checkFileKind(options.node.dataDir, archive::FileUse::dataDirectory); !checked)
        return checked;
    if (auto checked =
            checkPemKinds({options.peerTls.certFile, options.peerTls.keyFile, options.peerTls.trustedCaFile});
        !checked)
        return checked;
    options.node.id = base::parseHexId(arguments.id).value_or(0);
    if (options.node.id == 0) return usage("--id must be a member ID in hex, such as 8211f1d0f64f3269");
    if ((arguments.heartbeatMs == 0) != (arguments.electionMs == 0) || arguments.electionMs < arguments.heartbeatMs)
        return usage("--heartbeat-ms and --election-ms must be given together, and --election-ms must not be smaller");
    // etcd ticks once per heartbeat interval, and always checks the quorum.
    if (arguments.heartbeatMs != 0) {
        options.node.pace = {arguments.heartbeatMs * base::kMillisecond, 1,
                             arguments.electionMs / arguments.heartbeatMs};
    }
    options.node.pace.preVote = arguments.preVote;
    if (!arguments.clientUrl.empty()) options.node.client = {{arguments.clientUrl}, commands.global().credentials};
    options.peerTls.clientCertAuth = !options.peerTls.trustedCaFile.empty();
    return proxy::runProxy(options, arguments.exitWithParent);
}

}  // namespace

void addProxyCommand(Commands& commands) {
    auto* command = commands.app().add_subcommand(
        "proxy",
        RAFTARIUM_TEXT(
            "Commands",
            "Relays an etcd member's peer traffic to observe it and inject faults (started by 'cluster start')")
            .source);
    auto arguments = std::make_shared<ProxyArguments>();
    proxy::ProxyOptions& options = arguments->options;
    command->add_option("--name", options.node.name, "Name of the member")->required();
    command->add_option("--id", arguments->id, "ID of the member, in hex")->required();
    command->add_option("--listen", options.listenUrl, "Peer URL that the member advertises")->required();
    command->add_option("--target", options.targetUrl, "Peer URL that the member listens on")->required();
    command->add_option("--admin-socket", options.adminSocket, "Unix socket for telemetry and control")->required();
    command->add_option("--notes-dir", options.notesDirectory, "Private directory shared by the cluster's proxies");
    command->add_option("--data-dir", options.node.dataDir, "Data directory of the member, for following its WAL");
    command->add_option("--client-url", arguments->clientUrl, "Client URL of the member, for its status and keys");
    command->add_option("--pid", options.node.pid, "Process ID of the member; the proxy exits when this process does")
        ->check(CLI::Range(1, std::numeric_limits<int>::max()));
    command->add_option("--heartbeat-ms", arguments->heartbeatMs, "Value of the member's --heartbeat-interval");
    command->add_option("--election-ms", arguments->electionMs, "Value of the member's --election-timeout");
    command->add_flag("--pre-vote", arguments->preVote, "Value of the member's --pre-vote");
    command->add_option("--peer-cert", options.peerTls.certFile, "Peer certificate of the member (PEM)");
    command->add_option("--peer-key", options.peerTls.keyFile, "Private key for --peer-cert (PEM)");
    command->add_option("--peer-cacert", options.peerTls.trustedCaFile, "CA bundle for verifying peer certificates");
    command->add_flag("--owner-only", options.ownerOnly, "Accept connections only from this user and root");
    command->add_flag("--exit-with-parent", arguments->exitWithParent, "Exit when the parent process exits");
    commands.onRun(command, [&commands, arguments] { return runProxyCommand(commands, *arguments); });
}

}  // namespace raftarium::tools
