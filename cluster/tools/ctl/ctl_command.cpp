// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/ctl/ctl_command.h"

#include "cluster/common/archive/file_use.h"
#include "cluster/control/action/command_text.h"
#include "cluster/control/client/files_check.h"
#include "cluster/control/client/keep_alive.h"
#include "cluster/control/spec/login.h"
#include "cluster/tools/ctl/ctl_password.h"
#include "cluster/tools/ctl/ctl_terminal.h"
#include "cluster/tools/ctl/ctl_text.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <tuple>
#include <unistd.h>
#include <utility>

namespace raftarium::tools {
namespace {

constexpr const char* kDefaultEndpoint = "127.0.0.1:2379";

// Nothing is typed: `otherwise`.
base::Result<std::int64_t> milliseconds(const char* flag, const std::string& typed, std::int64_t otherwise) {
    if (typed.empty()) return otherwise;
    const auto ns = parseDuration(typed);
    if (!ns)
        return usage("invalid argument " + goQuoted(typed) + " for \"" + flag +
                         "\" flag: expected a duration such as 2s or 500ms",
                     Exit::failed);
    return *ns / 1'000'000;
}

}  // namespace

base::Status print(const base::Result<std::string>& text) {
    if (!text) return text.error();
    static const bool isTerminal = ::isatty(STDOUT_FILENO) != 0;
    const std::string escaped = isTerminal ? escapeForTerminal(*text) : std::string();
    const std::string& bytes = isTerminal ? escaped : *text;
    if (std::fwrite(bytes.data(), 1, bytes.size(), stdout) != bytes.size() || std::fflush(stdout) != 0) {
        return base::Error{base::Errc::ioError, "cannot write to standard output"};
    }
    return {};
}

base::Status checkPemKinds(std::initializer_list<std::string> paths) {
    for (const std::string& path : paths)
        if (auto checked = archive::checkFileKind(path, archive::FileUse::pem); !checked)
            return exitingWith(checked.error(), Exit::badArguments);
    return {};
}

void Commands::onRun(CLI::App* command, std::function<base::Status()> work) {
    command->callback([this, work = std::move(work)] { m_work = work; });
}

std::string Commands::needsOf(const CLI::App* command) const {
    const auto it = m_needs.find(command);
    return it == m_needs.end() ? std::string() : it->second;
}

bool Commands::isOnCommandLine(const std::string& flag) const {
    return std::ranges::count(m_app.parse_order(), m_app.get_option_no_throw(flag)) > 0;
}

base::Status Commands::run() { return m_work ? m_work() : usage("no command given"); }

base::Result<Format> Commands::format() const {
    if (const auto format = parseFormat(m_global.writeOut)) return *format;
    return usage("unsupported output format \"" + m_global.writeOut + "\": use simple, json, table, fields or protobuf",
                 Exit::unsupported);
}

base::Result<bool> Commands::wantsJson(const std::string& command) const {
    const auto chosen = format();
    if (!chosen) return chosen.error();
    if (*chosen == Format::simple || *chosen == Format::json) return *chosen == Format::json;
    return usage(command + " supports only text output and -w json");
}

base::Result<Formatter> Commands::formatter() const {
    const auto chosen = format();
    if (!chosen) return chosen.error();
    return Formatter(*chosen, m_global.hex);
}

base::Result<std::string> Commands::chosenCluster() const {
    if (!m_global.cluster.empty()) return m_global.cluster;
    const auto clusters = control::listClusters();
    if (!clusters) return clusters.error();
    std::vector<std::string> running;
    for (const auto& cluster : *clusters) {
        if (cluster.running) running.push_back(cluster.spec.name);
    }
    if (running.size() == 1) return running.front();
    if (running.empty()) {
        return base::Error{base::Errc::unavailable,
                           "no cluster is running: start one with 'raftariumctl cluster start'"};
    }
    std::string names;
    for (const std::string& name : running) names += (names.empty() ? "" : ", ") + name;
    return usage("several clusters are running (" + names + "): choose one with --cluster NAME");
}

base::Result<std::unique_ptr<control::Cluster>> Commands::joined() const {
    const auto name = chosenCluster();
    if (!name) return name.error();
    if (auto known = actIn(*name); !known) return known.error();
    return control::joinCluster(*name);
}

bool Commands::readOnlyRequested() {
    const char* value = std::getenv(client::kReadOnlyVariable);
    return value != nullptr && *value != '\0';
}

base::Result<client::Servers> Commands::servers() const {
    if (!m_servers) {
        const client::Credentials& given = m_global.credentials;
        if (auto checked = checkPemKinds({given.certFile, given.keyFile, given.caFile}); !checked)
            return checked.error();
        if (m_program == Program::etcdctl)
            if (auto usable = checkFiles(); !usable) return usable.error();
        auto chosen = chooseServers();
        if (!chosen) return chosen.error();
        if (auto known = identify(chosen->credentials); !known) return known.error();
        chosen->credentials.readOnly = readOnlyRequested();
        m_servers = std::move(*chosen);
    }
    return *m_servers;
}

// Before anything else, as etcdctl does.
base::Status Commands::checkFiles() const {
    const client::Credentials& given = m_global.credentials;
    for (const auto& [flag, file] :
         {std::pair("--cert", given.certFile), std::pair("--key", given.keyFile), std::pair("--cacert", given.caFile)})
        if (file.empty() && m_app.get_option(flag)->count() > 0)
            return usage(std::string("empty string is passed to ") + flag + " option");
    if (auto usable = client::checkFiles(given); !usable) return exitingWith(usable.error(), Exit::badArguments);
    return {};
}

base::Status Commands::identify(client::Credentials& credentials) const {
    credentials.user = m_global.credentials.user;
    credentials.password = m_global.credentials.password;
    if (credentials.user.empty() || !credentials.password.empty()) return {};
    UserArgument given = parseUser(credentials.user);
    if (!given.password) {
        if (!m_password) {
            auto typed = askPassword("Password: ");
            if (!typed) return typed.error();
            m_password = std::move(*typed);
        }
        given.password = m_password;
    }
    credentials.user = std::move(given.name);
    credentials.password = std::move(*given.password);
    return {};
}

base::Status Commands::actIn(const std::string& cluster) const {
    const client::Credentials& given = m_global.credentials;
    if (given.user.empty()) return {};
    // A name in the environment may be for other servers: nobody is asked for its password.
    const char* const always = std::getenv("ETCDCTL_USER");
    if (always != nullptr && given.user == always && given.password.empty() && !parseUser(given.user).password)
        return {};
    client::Credentials known;
    if (auto asked = identify(known); !asked) return asked;
    control::Logins::set(cluster, {std::move(known.user), std::move(known.password)});
    return {};
}

base::Result<client::Servers> Commands::chooseServers() const {
    const client::Credentials& given = m_global.credentials;
    if (!m_global.discoveryDomain.empty())
        return usage(
            "--discovery-srv: DNS discovery is not supported. List the servers with --endpoints; 'dig +short SRV "
            "_etcd-client._tcp." +
                m_global.discoveryDomain + "' shows them",
            Exit::unsupported);
    client::Servers out;
    out.credentials = given;
    out.credentials.tls = !m_global.insecureTransport;
    const bool clusterOverridesEnvironment =
        !m_global.cluster.empty() && isOnCommandLine("--cluster") && !isOnCommandLine("--endpoints");
    if (!m_global.endpoints.empty() && !clusterOverridesEnvironment) {
        std::string all = m_global.endpoints;  // one flag may have several, and there may be several flags
        std::replace(all.begin(), all.end(), '\n', ',');
        out.endpoints = splitList(all);
        if (out.endpoints.empty()) return usage("--endpoints \"" + m_global.endpoints + "\": no endpoint was given");
        return out;
    }
    if (m_program == Program::etcdctl) {
        if (m_app.get_option("--endpoints")->count() > 0)
            return usage("etcdclient: no available endpoints", Exit::noConnection);
        out.endpoints = {kDefaultEndpoint};
        return out;
    }
    const auto name = chosenCluster();
    if (!name && (isUsage(name.error()) || name.error().code != base::Errc::unavailable)) return name.error();
    if (!name) {
        out.endpoints = {kDefaultEndpoint};
        return out;
    }
    const auto cluster = control::joinCluster(*name);
    if (!cluster) return cluster.error();
    const control::ClusterStatus status = (*cluster)->status();
    // A timeout that the user has chosen is in real time, as it is for etcdctl.
    if (m_app.get_option("--command-timeout")->count() == 0) m_clock = status.clock;
    warnIfPaused(*status.clock);
    control::ClusterSpec running = status.spec;
    running.nodes.clear();
    m_leftOut.clear();
    for (const auto& node : status.nodes)
        if (node.process == observe::ProcessState::running)
            running.nodes.push_back(node.spec);
        else
            m_leftOut.push_back(node.spec.name);
    if (running.nodes.empty()) m_leftOut.clear();
    out.endpoints = control::serversOf(running).endpoints;
    if (out.endpoints.empty()) out.endpoints = control::serversOf(status.spec).endpoints;
    if (status.spec.tls == control::ClientTls::off && !status.spec.joined) {
        out.credentials = {};  // files in the environment are for other servers
        return out;
    }
    const client::Credentials own = status.spec.credentials();
    if (given.caFile.empty()) out.credentials.caFile = own.caFile;
    if (given.certFile.empty() && given.keyFile.empty()) {
        out.credentials.certFile = own.certFile;
        out.credentials.keyFile = own.keyFile;
    }
    return out;
}

base::Result<std::vector<std::string>> Commands::endpoints() const {
    auto chosen = servers();
    if (!chosen) return chosen.error();
    return std::move(chosen->endpoints);
}

base::Result<std::vector<std::string>> Commands::endpointsOfAll() const {
    auto options = reach();
    if (!options) return options.error();
    if (options->clock->isPaused()) options->requestTimeoutMs = 0;  // it waits for a Step
    const auto members = client::EtcdClient::create(*options)->members();
    if (!members) return members.error();
    std::vector<std::string> out;
    for (const auto& member : members->second)
        out.insert(out.end(), member.clientUrls.begin(), member.clientUrls.end());
    return out;
}

base::Result<client::ClientOptions> Commands::clientOptions() const {
    client::ClientOptions options;
    std::int64_t aliveMs = 6000, answerMs = 5000;
    const std::tuple<const char*, const std::string&, std::int64_t&> times[] = {
        {"--dial-timeout", m_global.dialTimeout, options.dialTimeoutMs},
        {"--command-timeout", m_global.commandTimeout, options.requestTimeoutMs},
        {"--keepalive-time", m_global.keepAliveTime, aliveMs},
        {"--keepalive-timeout", m_global.keepAliveTimeout, answerMs}};
    for (const auto& [flag, typed, value] : times) {
        const auto given = milliseconds(flag, typed, value);
        if (!given) return given.error();
        value = *given;
    }
    client::setKeepAlive(aliveMs, answerMs);
    return options;
}

base::Result<client::ClientOptions> Commands::reach() const {
    auto chosen = servers();
    if (!chosen) return chosen.error();
    return connection(std::move(*chosen));
}

base::Result<client::ClientOptions> Commands::connection(client::Servers servers) const {
    auto options = clientOptions();
    if (!options) return options;
    options->endpoints = std::move(servers.endpoints);
    options->credentials = std::move(servers.credentials);
    options->credentials.readOnly = readOnlyRequested();
    options->clock = m_clock;
    return options;
}

base::Result<std::unique_ptr<client::EtcdClient>> Commands::connect(client::Servers servers) const {
    const auto options = connection(std::move(servers));
    if (!options) return options.error();
    return client::EtcdClient::create(*options);
}

base::Result<std::unique_ptr<client::UsersClient>> Commands::users() const {
    const auto options = reach();
    if (!options) return options.error();
    return client::UsersClient::create(*options);
}

base::Result<std::unique_ptr<client::EtcdClient>> Commands::client() const {
    auto chosen = servers();
    if (!chosen) return chosen.error();
    return connect(std::move(*chosen));
}

base::Result<std::unique_ptr<client::EtcdClient>> Commands::clientOf(const std::string& endpoint) const {
    auto chosen = servers();
    if (!chosen) return chosen.error();
    return connect({{endpoint}, std::move(chosen->credentials)});
}

}  // namespace raftarium::tools
