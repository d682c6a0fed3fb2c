// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Processes starts, stops, pauses and kills node processes. Calls block until they are complete, and are thread-safe.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/supervisor/node_table.h"
#include "cluster/control/supervisor/process_host.h"

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace raftarium::control {

class Processes {
public:
    struct Timeouts {
        std::chrono::milliseconds grace{5000};         // from SIGTERM to SIGKILL
        std::chrono::milliseconds killedWithin{5000};  // a killed process can linger in the kernel
        std::chrono::milliseconds portsWithin{2000};   // a process that was just killed may still hold the ports
        std::chrono::milliseconds proxyWithin{3000};   // a proxy reads the rest of the WAL after etcd has exited
    };

    // `nodeProgram` is the path of raftarium-node. `table` and `host` must outlive this object.
    Processes(NodeTable& table, ProcessHost& host, std::string nodeProgram)
        : Processes(table, host, std::move(nodeProgram), Timeouts()) {}
    Processes(NodeTable& table, ProcessHost& host, std::string nodeProgram, Timeouts timeouts)
        : m_table(table), m_host(host), m_program(std::move(nodeProgram)), m_timeouts(timeouts) {}

    // `held` is called at each start to check whether the node's timers are held. A node only gets its settings once it
    // is serving, and must not start an election before then. Call this before the first start.
    void setTimersHeld(std::function<bool(std::uint64_t)> held) { m_timersHeld = std::move(held); }

    base::Status start(const std::string& node);
    base::Status startAll();  // starts the nodes that are down
    base::Status stop(const std::string& node);
    base::Status stopAll(const std::string& except = {});
    base::Status kill(const std::string& node);
    // Freezes all nodes, calls `beforeKill` for each, and then kills them all.
    base::Status killAll(const std::function<void(std::size_t index, bool frozen)>& beforeKill);
    base::Status pause(const std::string& node);
    base::Status resume(const std::string& node);
    base::Status restart(const std::string& node, const std::vector<std::string>& flags = {});  // for this start only

    const std::string& program() const { return m_program; }

    // Gives a removed member time to exit by itself, and then stops it.
    base::Status awaitLeave(const std::string& node, std::chrono::milliseconds within);

private:
    using Running = std::vector<std::pair<std::size_t, NodeEntry>>;
    struct ProxyLaunch {
        Command command;
        std::uint64_t logBegin = 0;
        std::string etcdVersion;
    };

    base::Status launch(std::size_t index, const std::vector<std::string>& flags = {});
    base::Result<Command> prepare(std::size_t index, const NodeEntry& node) const;
    base::Result<ProxyLaunch> prepareProxy(const NodeSpec& node) const;
    base::Status launchProxied(std::size_t index, const NodeSpec& node, Command etcd);
    base::Status notStarted(std::size_t index, const base::Error& error);  // records the error and returns it
    base::Result<Running> runningOne(const std::string& node);
    void terminate(const NodeEntry& node);
    base::Status awaitEnd(const Running& nodes, bool killAfterGrace);

    NodeTable& m_table;
    ProcessHost& m_host;
    const std::string m_program;
    const Timeouts m_timeouts;
    std::function<bool(std::uint64_t)> m_timersHeld = [](std::uint64_t) { return false; };
};

}  // namespace raftarium::control
