// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What all commands of raftariumctl share. A command is a CLI11 subcommand whose callback calls run().
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/users_client.h"
#include "cluster/control/controller.h"
#include "cluster/tools/ctl/ctl_exit.h"
#include "cluster/tools/ctl/ctl_format.h"

#include <CLI/CLI.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::tools {

struct Global {
    std::string endpoints;  // as given, with commas; see Commands::servers()
    std::string cluster;
    std::string writeOut = "simple";
    std::string dialTimeout = "2s", commandTimeout = "5s";
    std::string keepAliveTime, keepAliveTimeout;  // empty: as the client has them
    client::Credentials credentials;              // as given; the user's name may have the password behind it
    bool insecureTransport = true;
    bool hex = false;
    std::string discoveryDomain, discoveryName;
    std::string ignored;  // of flags that etcdctl has, and that have no meaning here
};

class Commands {
public:
    explicit Commands(CLI::App& app, Program program = Program::raftariumctl) : m_app(app), m_program(program) {}
    CLI::App& app() { return m_app; }
    Program program() const { return m_program; }
    Global& global() { return m_global; }
    // Returns false for a global flag that is absent or comes from an environment variable.
    bool isOnCommandLine(const std::string& flag) const;

    // The command's work; its error is printed as "Error: text".
    void onRun(CLI::App* command, std::function<base::Status()> work);
    base::Status run();  // what was chosen

    // How many of the words that were typed stand behind "--"; and whether there is one.
    void setWordsBehindFlags(std::size_t count, bool hasSeparator) {
        m_wordsBehindFlags = count;
        m_hasSeparator = hasSeparator;
    }
    std::size_t wordsBehindFlags() const { return m_wordsBehindFlags; }
    bool endsWithSeparator() const { return m_hasSeparator && m_wordsBehindFlags == 0; }

    // What to say when a command is called with too few or too many arguments; without it, which one is wrong.
    void needs(const CLI::App* command, const std::string& text) { m_needs[command] = text; }
    std::string needsOf(const CLI::App* command) const;

    base::Result<Format> format() const;
    base::Result<Formatter> formatter() const;
    // Fails if the format is neither text nor JSON, naming `command` in the error.
    base::Result<bool> wantsJson(const std::string& command) const;
    // --endpoints, else the members of --cluster or of the only cluster that runs, else etcd's own default (under the
    // name etcdctl always that). With the members of a cluster come its files; those that are given on the command line
    // replace them.
    base::Result<client::Servers> servers() const;
    base::Result<std::vector<std::string>> endpoints() const;       // of servers()
    base::Result<std::vector<std::string>> endpointsOfAll() const;  // of all members, as they list themselves
    // The nodes of the local cluster that endpoints() has left out, because they are not running.
    const std::vector<std::string>& leftOut() const { return m_leftOut; }
    base::Result<client::ClientOptions> clientOptions() const;  // but for the servers
    base::Result<client::ClientOptions> reach() const;          // with them
    base::Result<std::unique_ptr<client::EtcdClient>> client() const;
    base::Result<std::unique_ptr<client::EtcdClient>> clientOf(const std::string& endpoint) const;
    base::Result<std::unique_ptr<client::UsersClient>> users() const;
    // Sets name and password as --user and --password say. What is missing is asked for, once.
    base::Status identify(client::Credentials& credentials) const;
    static bool readOnlyRequested();  // see client::kReadOnlyVariable
    // What is done to this cluster from now on is done as that user.
    base::Status actIn(const std::string& cluster) const;
    // --cluster, else the only one that runs.
    base::Result<std::string> chosenCluster() const;
    base::Result<std::unique_ptr<control::Cluster>> joined() const;

private:
    base::Result<client::Servers> chooseServers() const;
    base::Status checkFiles() const;
    base::Result<client::ClientOptions> connection(client::Servers servers) const;
    base::Result<std::unique_ptr<client::EtcdClient>> connect(client::Servers servers) const;

    CLI::App& m_app;
    const Program m_program;
    Global m_global;
    std::function<base::Status()> m_work;
    std::map<const CLI::App*, std::string> m_needs;
    std::size_t m_wordsBehindFlags = 0;
    bool m_hasSeparator = false;
    mutable std::optional<client::Servers> m_servers;  // once they are known
    mutable std::vector<std::string> m_leftOut;
    mutable clock::ClockPtr m_clock = clock::ClusterClock::realTime();  // of the local cluster that they belong to
    mutable std::optional<std::string> m_password;                      // once it was asked for
};

// One or two words, as they are.
struct Words {
    std::string first, second;
    CLI::Option* secondOption = nullptr;
    bool hasSecond() const { return secondOption->count() > 0; }

    void add(CLI::App* command, const char* firstName, const char* secondName) {
        command->add_option(firstName, first)->required();
        secondOption = command->add_option(secondName, second);
    }
};

// Fails for a file that is clearly not a certificate or key. Empty paths pass.
base::Status checkPemKinds(std::initializer_list<std::string> paths);

// Writes to standard output; an error is passed on.
base::Status print(const base::Result<std::string>& text);

// What a new cluster is to be, as typed.
struct CreateArguments {
    control::CreateOptions create;  // name and nodes; see createOptions()
    std::string pace = "classroom";
    std::string engine;  // empty if --engine was not given
    std::optional<std::string> logsFile;
    bool tls = false, clientCertAuth = false;
};
void addCreateOptions(CLI::App* command, CreateArguments& arguments);
control::CreateOptions createOptions(const CreateArguments& arguments);

// All that the program has under its name, flags and commands.
void addProgram(Commands& commands);

void addClusterCommands(Commands& commands);
void addClusterStartCommand(Commands& commands, CLI::App* cluster);
// Starts all nodes of a cluster that exists, and leaves a supervisor; returns when they run.
base::Status startInBackground(const std::string& name, const std::string& nodeProgram);
// Starts the nodes of a cluster that exists, and keeps them until Ctrl-C, a signal, or somebody stops the cluster.
base::Status superviseHere(const std::string& name, const std::string& nodeProgram);
void blockSignals();     // those that end superviseHere(): from now on they wait for it
bool isSignalWaiting();  // one of those has come
// In a cluster of others that was joined (control/join): keeps the learner there, and takes it out at the end.
base::Status stayInJoined(const control::ClusterSpec& spec, const std::string& nodeProgram);
void addJoinCommands(Commands& commands, CLI::App* cluster);
void addActionCommands(Commands& commands, CLI::App* cluster);
void addChaosCommand(Commands& commands, CLI::App* cluster);
void addClockCommand(Commands& commands, CLI::App* cluster);
std::string clockText(const clock::ClusterClock& clock);  // "paused at 12.3000 s, speed 1/10"
void warnIfPaused(const clock::ClusterClock& clock);      // on standard error
void addForkCommand(Commands& commands, CLI::App* cluster);
void addRewindCommands(Commands& commands, CLI::App* cluster);
void warnIfRestarted(control::Cluster& cluster);  // from the disks of a branch or a situation
void addHeldCommand(Commands& commands, CLI::App* cluster);
void addFeedCommand(Commands& commands, CLI::App* cluster);
void addKeyCommands(Commands& commands);
void addKeysCommands(Commands& commands);  // `keys import`, `keys copy` and `keys move`
void addTxnCommand(Commands& commands);
void addAuthCommands(Commands& commands);
void addUserCommands(Commands& commands);
void addRoleCommands(Commands& commands);
void addWatchCommand(Commands& commands);
void addMemberCommands(Commands& commands);
void addEndpointCommands(Commands& commands);
void addLeaseCommands(Commands& commands);
void addMaintenanceCommands(Commands& commands);
std::string versionText(Program program);  // what `version` prints, but for the last line's end
void addVersionCommand(Commands& commands);
void addDefragCommand(Commands& commands);
void addLockCommand(Commands& commands);
void addElectCommand(Commands& commands);
void addMirrorCommand(Commands& commands);
void addCheckCommands(Commands& commands);
void addDowngradeCommands(Commands& commands);
void addFileCommands(Commands& commands);  // etcdutl's on files, but for those of `snapshot`
void addSnapshotCommands(Commands& commands);
void addWalCommands(Commands& commands);
void addOfflineStoreCommands(Commands& commands, CLI::App& database);
void addPostMortemCommand(Commands& commands);
void addTraceCommands(Commands& commands);
void addBenchCommands(Commands& commands);
void addLessonCommands(Commands& commands);
void addScheduleCommands(Commands& commands);
void addScheduleRecordCommand(Commands& commands, CLI::App* schedules);
void addExerciseCommands(Commands& commands);
void addProxyCommand(Commands& commands);
void addCommandsCommand(Commands& commands);
void addCompletionCommand(Commands& commands);

}  // namespace raftarium::tools
