// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/processes.h"

#include "cluster/control/engine.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/ports.h"
#include "cluster/control/spec/tls_files.h"
#include "cluster/control/supervisor/node_command.h"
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
                                                      "stop that program, then start the node again"),
                                       {port, node.name}});
            std::this_thread::sleep_for(std::chrono::milliseconds(10));
        }
    }
    return {};
}

}  // namespace

// Prepares everything that the node needs to start, and returns the command to run.
base::Result<Command> Processes::prepare(std::size_t index, const NodeEntry& node) const {
    const ClusterSpec cluster = m_table.spec();
    const NodeSpec& spec = node.spec;
    if (auto made = ensureCertificates(cluster); !made) return made.error();
    if (auto free = awaitPorts(spec, m_timeouts.portsWithin); !free) return free.error();
    Command command;
    command.outputFile = logFile(cluster.directory, spec.name);
    if (auto made = makeDirectory(cluster.directory + "/logs"); !made) return made.error();
    const auto begin = beginLog(command.outputFile);
    if (!begin) return begin.error();
    ::unlink(spec.adminSocket.c_str());
    auto program = spec.engine != EngineKind::raftarium ? findProgram(engineOf(spec.engine).program)
                   : cluster.lacksRule()                ? findMutantProgram(m_program)
                                                        : base::Result<std::string>(m_program);
    if (!program) return program.error();
    command.program = std::move(*program);
    command.arguments = engineOf(spec.engine).arguments(cluster, spec);
    if (m_timersHeld(spec.id)) command.arguments.emplace_back("--initial-election-tick-advance=false");
    command.environment = nodeEnvironment();
    command.onStarted = [&table = m_table, index](pid_t pid) { table.started(index, pid); };
    command.onExited = [&table = m_table, index, log = command.outputFile, from = *begin](int exitCode, int signal) {
        const ProcessExit exit = readExit(exitCode, signal, log, from);
        table.exited(index, exit.code, exit.signal, exitText(exit), exit.message);
    };
    return command;
}

base::Status Processes::launch(std::size_t index, const std::vector<std::string>& flags) {
    const auto node = m_table.begin(index);
    if (!node) return node.error();
    auto command = prepare(index, *node);
    if (command) command->arguments.insert(command->arguments.end(), flags.begin(), flags.end());
    const base::Status launched = command ? m_host.launch(std::move(*command)) : base::Status(command.error());
    if (!launched) m_table.notStarted(index, textOf(launched.error()));
    return launched;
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

base::Status Processes::pause(const std::string& name) {
    const auto node = runningOne(name);
    if (!node) return node.error();
    const auto& [index, entry] = node->front();
    if (entry.state == ProcessState::paused) return alreadyPaused(name);
    if (m_host.pause(entry.pid) && m_table.paused(index, entry.starts)) return {};
    return base::sayError(base::Errc::unavailable,
                          {RAFTARIUM_TEXT("Control", "{0} exited while it was being paused"), {name}});
}

base::Status Processes::resume(const std::string& name) {
    const auto index = m_table.find(name);
    if (!index) return index.error();
    const NodeEntry node = m_table.at(*index);
    if (node.pid == 0) return notRunning(name);
    if (node.state != ProcessState::paused) return notPaused(name);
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

base::Status Processes::stopAll() {
    Running running;
    const std::size_t count = m_table.nodes().size();
    for (std::size_t index = 0; index < count; ++index) {
        if (m_table.at(index).isGone()) continue;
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
