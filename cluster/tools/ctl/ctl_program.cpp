// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file builds the command trees of raftariumctl, etcdctl and etcdutl.
#include "cluster/tools/ctl/ctl_command.h"

namespace raftarium::tools {
namespace {

void addServerFlags(Commands& commands) {
    CLI::App& app = commands.app();
    Global& global = commands.global();
    const bool ours = commands.program() == Program::raftariumctl;
    app.add_option("--endpoints", global.endpoints,
                   std::string("Comma-separated server endpoints (default: ") +
                       (ours ? "the local cluster)" : "127.0.0.1:2379)"))
        ->multi_option_policy(CLI::MultiOptionPolicy::Join)  // joined with newlines
        ->envname("ETCDCTL_ENDPOINTS");
    app.add_option("--dial-timeout", global.dialTimeout, "Timeout for connecting to an endpoint")
        ->envname("ETCDCTL_DIAL_TIMEOUT");
    app.add_option("--command-timeout", global.commandTimeout, "Maximum time to wait for a command to complete")
        ->envname("ETCDCTL_COMMAND_TIMEOUT");
    app.add_option("--keepalive-time", global.keepAliveTime, "Keepalive ping interval (default and minimum: 6s)")
        ->envname("ETCDCTL_KEEPALIVE_TIME");
    app.add_option("--keepalive-timeout", global.keepAliveTimeout, "Keepalive ping timeout (default: 5s)")
        ->envname("ETCDCTL_KEEPALIVE_TIMEOUT");
    app.add_option("-d,--discovery-srv", global.discoveryDomain,
                   "Not supported because Raftarium does not implement DNS discovery")
        ->envname("ETCDCTL_DISCOVERY_SRV");
    app.add_option("--discovery-srv-name", global.discoveryName,
                   "Accepted for compatibility with etcdctl; only applies to --discovery-srv")
        ->envname("ETCDCTL_DISCOVERY_SRV_NAME");
    app.add_flag("--insecure-discovery")
        ->description("Accepted for compatibility with etcdctl; only applies to --discovery-srv")
        ->envname("ETCDCTL_INSECURE_DISCOVERY");
}

void addCredentialFlags(CLI::App& app, Global& global) {
    app.add_option(
           "--cacert", global.credentials.caFile,
           "CA bundle (PEM) for verifying server certificates (default: the cluster's own CA, or the system's CAs)")
        ->envname("ETCDCTL_CACERT");
    app.add_option("--cert", global.credentials.certFile, "Client certificate (PEM), for servers that require one")
        ->envname("ETCDCTL_CERT");
    app.add_option("--key", global.credentials.keyFile, "Private key for --cert (PEM)")->envname("ETCDCTL_KEY");
    app.add_option("--user", global.credentials.user,
                   "Credentials in the form NAME[:PASSWORD]; if you omit the password, you are prompted for it")
        ->envname("ETCDCTL_USER");
    app.add_option("--password", global.credentials.password,
                   "Password for authentication; if set, the whole value of --user is treated as the user name")
        ->envname("ETCDCTL_PASSWORD");
    app.add_flag("--insecure-transport", global.insecureTransport,
                 "Connect without TLS if an endpoint has no URL scheme and no TLS files are given (default: true)")
        ->envname("ETCDCTL_INSECURE_TRANSPORT");
    app.add_flag("--insecure-skip-tls-verify", global.credentials.skipVerify,
                 "Skip server certificate verification (insecure; for testing only)")
        ->envname("ETCDCTL_INSECURE_SKIP_TLS_VERIFY");
}

CLI::Option* addFormatFlag(CLI::App& app, Global& global) {
    return app.add_option("-w,--write-out", global.writeOut, "Output format: simple, json, table, fields or protobuf");
}

// Adds etcdctl's commands.
void addClient(Commands& commands) {
    CLI::App& app = commands.app();
    Global& global = commands.global();
    addServerFlags(commands);
    addCredentialFlags(app, global);
    addFormatFlag(app, global)->envname("ETCDCTL_WRITE_OUT");
    app.add_flag("--hex", global.hex, "Print keys and values as hex")->envname("ETCDCTL_HEX");
    app.add_flag("--debug")
        ->description("Accepted for compatibility with etcdctl; has no effect")
        ->envname("ETCDCTL_DEBUG");
    addKeyCommands(commands);
    addTxnCommand(commands);
    addAuthCommands(commands);
    addUserCommands(commands);
    addRoleCommands(commands);
    addWatchCommand(commands);
    addLockCommand(commands);
    addElectCommand(commands);
    addMemberCommands(commands);
    addEndpointCommands(commands);
    addLeaseCommands(commands);
    addMaintenanceCommands(commands);
    addDowngradeCommands(commands);
    addMirrorCommand(commands);
    addCheckCommands(commands);
}

void addOwn(Commands& commands) {
    addClusterCommands(commands);
    addKeysCommands(commands);
    addWalCommands(commands);
    addPostMortemCommand(commands);
    addTraceCommands(commands);
    addBenchCommands(commands);
    addLessonCommands(commands);
    addScheduleCommands(commands);
    addExerciseCommands(commands);
    addProxyCommand(commands);
    addCommandsCommand(commands);
}

}  // namespace

void addProgram(Commands& commands) {
    CLI::App& app = commands.app();
    const Program program = commands.program();
    app.require_subcommand(1);
    app.fallthrough();
    app.set_version_flag("--version", versionText(program));
    if (program == Program::raftariumctl) {
        app.description(
            "Raftarium's command-line tool. Runs local clusters, injects faults, and acts as a client for any etcd v3 "
            "cluster.");
        app.add_option("--cluster", commands.global().cluster,
                       "Local cluster to use (default: the running cluster, if there is only one)")
            ->envname("RAFTARIUM_CLUSTER");
    } else {
        app.description(
            program == Program::etcdctl
                ? "Raftarium's version of etcdctl, a command-line client for any etcd v3 cluster."
                : "Raftarium's version of etcdutl, a tool that operates directly on a member's data files.");
    }
    if (program == Program::etcdutl)
        addFormatFlag(app, commands.global());
    else
        addClient(commands);
    addDefragCommand(commands);
    addSnapshotCommands(commands);
    if (program != Program::etcdctl) addFileCommands(commands);
    if (program == Program::raftariumctl) addOwn(commands);
    addVersionCommand(commands);
    addCompletionCommand(commands);
}

}  // namespace raftarium::tools
