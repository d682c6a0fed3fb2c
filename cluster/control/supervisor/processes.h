// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Starts, stops, freezes and kills the processes of nodes. Calls block until it is done; from any thread.
#pragma once

#include "cluster/base/result.h"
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
    struct Patience {
        std::chrono::milliseconds grace{5000};         // from SIGTERM to SIGKILL
        std::chrono::milliseconds killedWithin{5000};  // a killed process can stay a while in the kernel
        std::chrono::milliseconds portsWithin{2000};   // a predecessor that was killed a moment ago may still hold them
    };

    // `nodeProgram`: the path of raftarium-node. Table and host must outlive this.
    Processes(NodeTable& table, ProcessHost& host, std::string nodeProgram)
        : Processes(table, host, std::move(nodeProgram), Patience()) {}
    Processes(NodeTable& table, ProcessHost& host, std::string nodeProgram, Patience patience)
        : m_table(table), m_host(host), m_program(std::move(nodeProgram)), m_patience(patience) {}

    // Asked at each start: do the timers of this node stand? It is told so only once it serves, and shall not begin an
    // election before that. Set it before the first start.
    void setTimersHeld(std::function<bool(std::uint64_t)> held) { m_timersHeld = std::move(held); }

    base::Status start(const std::string& node);
    base::Status startAll();  // those that do not run
    base::Status stop(const std::string& node);
    base::Status stopAll();
    base::Status kill(const std::string& node);
    base::Status pause(const std::string& node);
    base::Status resume(const std::string& node);
    base::Status restart(const std::string& node, const std::vector<std::string>& flags = {});  // for this start alone

    const std::string& program() const { return m_program; }

    // Gives a member that hears of its removal the time to end by itself; then it is stopped.
    base::Status awaitLeave(const std::string& node, std::chrono::milliseconds within);

private:
    using Running = std::vector<std::pair<std::size_t, NodeEntry>>;

    base::Status launch(std::size_t index, const std::vector<std::string>& flags = {});
    base::Result<Command> prepare(std::size_t index, const NodeEntry& node) const;
    base::Result<Running> runningOne(const std::string& node);
    void terminate(const NodeEntry& node);
    base::Status awaitEnd(const Running& nodes, bool killAfterGrace);

    NodeTable& m_table;
    ProcessHost& m_host;
    const std::string m_program;
    const Patience m_patience;
    std::function<bool(std::uint64_t)> m_timersHeld = [](std::uint64_t) { return false; };
};

}  // namespace raftarium::control
