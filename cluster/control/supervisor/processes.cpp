// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/processes.h"

#include "cluster/control/capabilities.h"
#include "cluster/control/engine.h"
#include "cluster/control/etcd_program.h"
#include "cluster/control/given/first_disks.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/ports.h"
#include "cluster/control/spec/tls_files.h"
#include "cluster/control/supervisor/node_command.h"
#include "cluster/control/supervisor/proxied_process.h"
#include "cluster/control/why_not.h"

#include <csignal>
#include <thread>
#include <unistd.h>

namespace raftarium::control {

using observe::ProcessState;

namespace {

base::Status awaitPorts(const NodeSpec& node, std::chrono::milliseconds within) {
    const auto deadline = std::chrono::steady_clock::now() + within;
    for (const std::uint16_t port : {node.clientPort, node.peerPort}) {
        while (!portIsFree(port)) {
            if (std::chrono::steady_clock::now() > deadline)
                return base::sayError(base::Errc::unavailable,
                                      {RAFTARIUM_TEXT("Control",
                                                      "{1} needs port {0}, but another program is using that port: "
                                                      "stop that program, then try again"),
                                       {port, node.name}});
            std::this_thread::sleep_for(std::chrono::milliseconds(10));
        }
    }
    return {};
}

base::Error unusableEtcdProgram(const ClusterSpec& cluster, const base::Error& error) {
    return base::sayError(error.code,
                          {RAFTARIUM_TEXT("Control",
                                          "{0}. To use another etcd program, stop the cluster and run 'raftariumctl "
                                          "cluster start {1} --etcd-program PATH'"),
                           {textOf(error), cluster.name}});
}

base::Result<std::string> programOfEtcdNode(const ClusterSpec& cluster, const NodeSpec& node) {
    auto program = findEtcdProgram(node.program);
    if (!program) return unusableEtcdProgram(cluster, program.error());
    return program;
}

// The proxies and the Raftarium nodes of a cluster use the same directory.
base::Status addNotesDirectory(const ClusterSpec& cluster, Command& command) {
    const auto directory = notesDirectory(cluster.directory);
    if (!directory) return directory.error();
    command.arguments.push_back("--notes-dir=" + *directory);
    return {};
}

}  // namespace

// Prepares everything that the node needs to start, and returns the command to run.
base::Result<Command> Processes::prepare(std::size_t index, const NodeEntry& node) const {
    const ClusterSpec cluster = m_table.spec();
    const NodeSpec& spec = node.spec;
    if (auto made = ensureCertificates(cluster); !made) return made.error();
    if (auto free = awaitPorts(spec, m_timeouts.portsWithin); !free) return free.error();
    if (auto copied = copyFirstMembership(cluster, spec); !copied) return copied.error();
    Command command;
    command.outputFile = logFile(cluster.directory, spec.name);
    if (auto made = makeDirectory(cluster.directory + "/logs"); !made) return made.error();
    const auto begin = beginLog(command.outputFile);
    if (!begin) return begin.error();
    ::unlink(spec.adminSocket.c_str());
    auto program = capabilitiesOf(spec.engine).proxied ? programOfEtcdNode(cluster, spec)
                   : cluster.lacksRule()               ? findMutantProgram(m_program)
                                                       : base::Result<std::string>(m_program);
    if (!program) return program.error();
    command.program = std::move(*program);
    command.arguments = engineOf(spec.engine).arguments(cluster, spec);
    if (m_timersHeld(spec.id) || !cluster.logs.empty())
        command.arguments.emplace_back("--initial-election-tick-advance=false");
    if (m_table.clock()->isShared()) command.arguments.push_back("--clock-file=" + m_table.clock()->path());
    if (m_table.delaysAtReceiver()) command.arguments.emplace_back("--delay-at-receiver=true");
    if (hasProxiedNode(cluster) && !capabilitiesOf(spec.engine).proxied)
        if (auto added = addNotesDirectory(cluster, command); !added) return added.error();
    command.environment = nodeEnvironment();
    command.onStarted = [&table = m_table, index](pid_t pid) { table.started(index, pid); };
    command.onExited = [&table = m_table, index, log = command.outputFile, from = *begin](int exitCode, int signal) {
        const ProcessExit exit = readExit(exitCode, signal, log, from);
        table.exited(index, exit.code, exit.signal, exitText(exit), exit.message);
    };
    return command;
}

base::Result<Processes::ProxyLaunch> Processes::prepareProxy(const NodeSpec& node) const {
    const ClusterSpec cluster = m_table.spec();
    auto version = etcdVersion(node.program);
    if (!version) return unusableEtcdProgram(cluster, version.error());
    auto program = findCtlProgram(m_program);
    if (!program) return program.error();
    Command command;
    command.program = std::move(*program);
    command.arguments = proxyArguments(cluster, node);
    if (auto added = addNotesDirectory(cluster, command); !added) return added.error();
    command.environment = toolEnvironment();
    command.outputFile = proxyLogFile(cluster.directory, node.name);
    const auto begin = beginLog(command.outputFile);
    if (!begin) return begin.error();
    return ProxyLaunch{std::move(command), *begin, std::move(*version)};
}

base::Status Processes::launchProxied(std::size_t index, const NodeSpec& node, Command etcd) {
    auto proxy = prepareProxy(node);
    if (!proxy) return notStarted(index, proxy.error());
    const auto process = std::make_shared<ProxiedProcess>(
        m_host, [&table = m_table, index](base::Text why) { table.notStarted(index, std::move(why)); });
    adaptEtcdFlags(proxy->etcdVersion, etcd.arguments);
    m_table.setProxied(index, process, std::move(proxy->etcdVersion));
    m_table.launching(index);
    if (auto launched = process->launchEtcd(std::move(etcd)); !launched) return notStarted(index, launched.error());
    return process->launchProxy(std::move(proxy->command), proxy->logBegin);
}

base::Status Processes::notStarted(std::size_t index, const base::Error& error) {
    m_table.notStarted(index, textOf(error));
    return error;
}

base::Status Processes::launch(std::size_t index, const std::vector<std::string>& flags) {
    const auto node = m_table.begin(index);
    if (!node) return node.error();
    auto command = prepare(index, *node);
    if (!command) return notStarted(index, command.error());
    command->arguments.insert(command->arguments.end(), flags.begin(), flags.end());
    if (capabilitiesOf(node->spec.engine).proxied) return launchProxied(index, node->spec, std::move(*command));
    m_table.launching(index);
    const base::Status launched = m_host.launch(std::move(*command));
    return launched ? launched : notStarted(index, launched.error());
}

base::Status Processes::start(const std::string& node) {
    const auto index = m_table.find(node);
    if (!index) return index.error();
    return launch(*index);
}

base::Status Processes::startAll() {
    base::Status first;
    const std::vector<NodeEntry> nodes = m_table.nodes();
    for (std::size_t index = 0; index < nodes.size(); ++index) {
        if (nodes[index].isGone() || nodes[index].state != ProcessState::stopped) continue;
        auto launched = launch(index);
        if (!launched && launched.error().code != base::Errc::exists && first) first = launched;
    }
    return first;
}

// A paused process only receives the signal once it is resumed.
void Processes::terminate(const NodeEntry& node) {
    m_host.signal(node.pid, SIGTERM);
    m_host.signal(node.pid, SIGCONT);
}

base::Status Processes::awaitEnd(const Running& nodes, bool killAfterGrace) {
    if (killAfterGrace) {
        if (m_table.awaitEnd(nodes, m_timeouts.grace)) return {};
        for (const auto& [index, node] : nodes) m_host.signal(node.pid, SIGKILL);
    }
    if (!m_table.awaitEnd(nodes, m_timeouts.proxyWithin))
        for (const auto& [index, node] : nodes)
            if (node.proxied) node.proxied->killProxy();
    if (m_table.awaitEnd(nodes, m_timeouts.killedWithin)) return {};
    return base::sayError(
        base::Errc::timeout,
        {RAFTARIUM_TEXT("Control", "a node was killed but has not exited yet; it may be blocked on disk I/O"), {}});
}

base::Result<Processes::Running> Processes::runningOne(const std::string& name) {
    const auto index = m_table.find(name);
    if (!index) return index.error();
    NodeEntry node = m_table.settled(*index);
    if (node.pid == 0) return notRunning(name);
    return Running{{*index, std::move(node)}};
}

base::Status Processes::stop(const std::string& name) {
    const auto node = runningOne(name);
    if (!node) return node.error();
    terminate(node->front().second);
    return awaitEnd(*node, true);
}

base::Status Processes::kill(const std::string& name) {
    const auto node = runningOne(name);
    if (!node) return node.error();
    m_host.signal(node->front().second.pid, SIGKILL);
    return awaitEnd(*node, false);
}

base::Status Processes::killAll(const std::function<void(std::size_t, bool)>& beforeKill) {
    Running running;
    const std::size_t count = m_table.nodes().size();
    for (std::size_t index = 0; index < count; ++index)
        if (NodeEntry node = m_table.settled(index); !node.isGone() && node.pid != 0)
            running.emplace_back(index, std::move(node));
    for (const auto& [index, node] : running) m_host.signal(node.pid, SIGSTOP);
    // pause() waits until all threads have stopped.
    for (const auto& [index, node] : running)
        beforeKill(index, node.state != ProcessState::paused && m_host.pause(node.pid));
    for (const auto& [index, node] : running) m_host.signal(node.pid, SIGKILL);
    return awaitEnd(running, false);
}

base::Status Processes::pause(const std::string& name) {
    const auto node = runningOne(name);
    if (!node) return node.error();
    const auto& [index, entry] = node->front();
    if (entry.state == ProcessState::paused) return alreadyPaused(name);
    const bool paused = entry.proxied ? entry.proxied->pause() : m_host.pause(entry.pid);
    if (paused && m_table.paused(index, entry.starts)) return {};
    return base::sayError(base::Errc::unavailable,
                          {RAFTARIUM_TEXT("Control", "{0} exited while it was being paused"), {name}});
}

base::Status Processes::resume(const std::string& name) {
    const auto index = m_table.find(name);
    if (!index) return index.error();
    const NodeEntry node = m_table.at(*index);
    if (node.pid == 0) return notRunning(name);
    if (node.state != ProcessState::paused) return notPaused(name);
    if (node.proxied)
        node.proxied->resume();
    else
        m_host.signal(node.pid, SIGCONT);
    if (!m_table.resumed(*index, node.starts)) return notRunning(name);
    return {};
}

base::Status Processes::restart(const std::string& name, const std::vector<std::string>& flags) {
    const auto index = m_table.find(name);
    if (!index) return index.error();
    if (m_table.at(*index).state != ProcessState::stopped) {
        auto stopped = stop(name);
        if (!stopped && stopped.error().code != base::Errc::unavailable) return stopped;
    }
    return launch(*index, flags);
}

base::Status Processes::stopAll(const std::string& except) {
    Running running;
    const std::size_t count = m_table.nodes().size();
    for (std::size_t index = 0; index < count; ++index) {
        if (const NodeEntry now = m_table.at(index); now.isGone() || now.spec.name == except) continue;
        NodeEntry node = m_table.settled(index);
        if (node.pid == 0) continue;
        terminate(node);
        running.emplace_back(index, std::move(node));
    }
    return awaitEnd(running, true);
}

base::Status Processes::awaitLeave(const std::string& name, std::chrono::milliseconds within) {
    const auto node = runningOne(name);
    if (!node) return {};
    const NodeEntry& entry = node->front().second;
    if (entry.state == ProcessState::paused) m_host.signal(entry.pid, SIGKILL);
    if (m_table.awaitEnd(*node, within)) return {};
    terminate(entry);
    return awaitEnd(*node, true);
}

}  // namespace raftarium::control
