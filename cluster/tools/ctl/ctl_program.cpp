// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file builds the command trees of raftariumctl, etcdctl and etcdutl.
#include "cluster/tools/ctl/ctl_program.h"

#include "cluster/common/base/text.h"

#include <algorithm>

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
    app.add_option("--dial-timeout", global.dialTimeout,
                   RAFTARIUM_TEXT("Commands", "Timeout for connecting to an endpoint").source)
        ->envname("ETCDCTL_DIAL_TIMEOUT");
    app.add_option("--command-timeout", global.commandTimeout,
                   RAFTARIUM_TEXT("Commands", "Maximum time to wait for a command to complete").source)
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
    app.add_option(
           "--user", global.credentials.user,
           RAFTARIUM_TEXT("Commands",
                          "Credentials in the form NAME[:PASSWORD]; if you omit the password, you are prompted for it")
               .source)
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
    return app.add_option("-w,--write-out", global.writeOut,
                          RAFTARIUM_TEXT("Commands", "Output format: simple, json, table, fields or protobuf").source);
}

// Adds etcdctl's global flags.
void addClientFlags(Commands& commands) {
    CLI::App& app = commands.app();
    Global& global = commands.global();
    addServerFlags(commands);
    addCredentialFlags(app, global);
    addFormatFlag(app, global)->envname("ETCDCTL_WRITE_OUT");
    app.add_flag("--hex", global.hex, RAFTARIUM_TEXT("Commands", "Print keys and values as hex").source)
        ->envname("ETCDCTL_HEX");
    app.add_flag("--debug")
        ->description("Accepted for compatibility with etcdctl; has no effect")
        ->envname("ETCDCTL_DEBUG");
}

// Adds everything but the commands.
void addProgramRoot(Commands& commands) {
    CLI::App& app = commands.app();
    const Program program = commands.program();
    app.require_subcommand(1);
    app.fallthrough();
    // There is no configuration file. For the sake of one, CLI11 would reject an argument named like a global flag.
    app.option_defaults()->configurable(false);
    app.set_version_flag("--version", versionText(program));
    if (program == Program::raftariumctl) {
        app.description(
            "Raftarium's command-line tool. Runs local clusters, injects faults, and acts as a client for any etcd v3 "
            "cluster.");
        app.add_option(
               "--cluster", commands.global().cluster,
               RAFTARIUM_TEXT("Commands", "Local cluster to use (default: the running cluster, if there is only one)")
                   .source)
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
        addClientFlags(commands);
}

struct CommandBuilder {
    void (*add)(Commands&);
    std::vector<std::string> names;  // the top-level commands that work without any other builder
};

// Returns the program's builders in the order of its help.
std::vector<CommandBuilder> commandBuildersOf(Program program) {
    std::vector<CommandBuilder> builders;
    if (program != Program::etcdutl) {
        builders = {{addKeyCommands, {"get", "put", "del"}},
                    {addTxnCommand, {"txn"}},
                    {addAuthCommands, {"auth"}},
                    {addUserCommands, {"user"}},
                    {addRoleCommands, {"role"}},
                    {addWatchCommand, {"watch"}},
                    {addLockCommand, {"lock"}},
                    {addElectCommand, {"elect"}},
                    {addMemberCommands, {"member"}},
                    {addEndpointCommands, {"endpoint"}},
                    {addLeaseCommands, {"lease"}},
                    {addMaintenanceCommands, {"alarm", "compaction", "move-leader"}},
                    {addDowngradeCommands, {"downgrade"}},
                    {addMirrorCommand, {"make-mirror"}},
                    {addCheckCommands, {"check"}}};
    }
    builders.push_back({addDefragCommand, {"defrag"}});
    builders.push_back({addSnapshotCommands, {"snapshot"}});
    if (program != Program::etcdctl) builders.push_back({addFileCommands, {"backup"}});
    if (program == Program::raftariumctl) {
        builders.push_back({addClusterCommands, {"cluster"}});
        builders.push_back({addKeysCommands, {"keys"}});
        builders.push_back({addWalCommands, {"wal", "db"}});
        builders.push_back({addPostMortemCommand, {"postmortem"}});
        builders.push_back({addTraceCommands, {"trace"}});
        builders.push_back({addBenchCommands, {"bench"}});
        builders.push_back({addLessonCommands, {"lesson"}});
        builders.push_back({addScheduleCommands, {"schedule"}});
        builders.push_back({addExerciseCommands, {"exercise"}});
        builders.push_back({addProxyCommand, {"proxy"}});
        builders.push_back({addCommandsCommand, {}});  // prints the whole tree
    }
    builders.push_back({addVersionCommand, {"version"}});
    builders.push_back({addCompletionCommand, {}});  // prints the whole tree
    return builders;
}

// Returns the first word after the global flags, or an empty string if there is none or another flag comes first.
std::string wordAfterGlobalFlags(const CLI::App& root, const Typed& typed) {
    for (std::size_t at = 0; at < typed.flagsEnd; ++at) {
        const std::string& word = typed.words[at];
        if (word.size() < 2 || word.front() != '-') return word;
        const std::string flag = word.substr(0, word[1] == '-' ? word.find('=') : 2);
        const CLI::Option* const option = root.get_option_no_throw(flag);
        if (option == nullptr || option == root.get_help_ptr()) break;
        if (flag == word && option->get_items_expected_max() > 0) ++at;
    }
    return {};
}

}  // namespace

void addProgram(Commands& commands) { addProgramFor(commands, Typed()); }

void addProgramFor(Commands& commands, const Typed& typed) {
    addProgramRoot(commands);
    const std::string name = wordAfterGlobalFlags(commands.app(), typed);
    const std::vector<CommandBuilder> builders = commandBuildersOf(commands.program());
    for (const CommandBuilder& builder : builders) {
        if (std::ranges::count(builder.names, name) == 0) continue;
        builder.add(commands);
        return;
    }
    for (const CommandBuilder& builder : builders) builder.add(commands);
}

}  // namespace raftarium::tools
