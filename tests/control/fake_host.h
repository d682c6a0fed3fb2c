// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// FakeHost replaces real processes in the supervisor's tests. A launched fake process runs immediately, listens on its
// admin socket and responds to signals.
#pragma once

#include "cluster/control/socket/line_socket.h"
#include "cluster/control/supervisor/process_host.h"

#include <csignal>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::control::testing {

class FakeHost final : public ProcessHost {
public:
    std::optional<base::Error> refuses;  // if set, launches fail with this error
    bool exitsOnSigterm = true;
    std::function<void()> onRunning;  // if set, this is the first thing that a launched process does

    base::Status launch(Command command) override {
        if (refuses) return *refuses;
        Process process;
        for (const std::string& argument : command.arguments) {
            constexpr std::string_view kSocket = "--admin-socket=";
            if (!argument.starts_with(kSocket)) continue;
            auto socket = listenUnix(argument.substr(kSocket.size()));
            if (!socket) return socket.error();
            process.socket = std::move(*socket);
        }
        const auto started = command.onStarted;
        process.frozen = command.suspended;
        process.command = std::move(command);
        pid_t pid = 0;
        {
            const std::lock_guard lock(m_mutex);
            pid = ++m_lastPid;
            m_running[pid] = std::move(process);
        }
        if (onRunning) onRunning();
        started(pid);
        return {};
    }

    bool signal(pid_t pid, int number) override {
        {
            const std::lock_guard lock(m_mutex);
            const auto it = m_running.find(pid);
            if (it == m_running.end()) return false;
            m_signals += (m_signals.empty() ? "" : " ") + std::to_string(number);
            Process& process = it->second;
            if (number == SIGTERM && exitsOnSigterm) process.ending = true;
            if (number == SIGCONT) process.frozen = false;
            if (number != SIGKILL && (!process.ending || process.frozen)) return true;
        }
        end(pid, 0, number == SIGKILL ? SIGKILL : 0);
        return true;
    }

    bool pause(pid_t pid) override {
        const std::lock_guard lock(m_mutex);
        const auto it = m_running.find(pid);
        if (it == m_running.end()) return false;
        it->second.frozen = true;
        return true;
    }

    // Simulates the process exiting by itself.
    void end(pid_t pid, int exitCode, int signal = 0) {
        std::function<void(int, int)> exited;
        {
            const std::lock_guard lock(m_mutex);
            const auto it = m_running.find(pid);
            if (it == m_running.end()) return;
            exited = it->second.command.onExited;
            m_running.erase(it);
        }
        exited(exitCode, signal);
    }

    // Returns the signals sent since the last call, such as "15 18".
    std::string takeSignals() {
        const std::lock_guard lock(m_mutex);
        return std::exchange(m_signals, {});
    }
    bool isFrozen(pid_t pid) {
        const std::lock_guard lock(m_mutex);
        return m_running.at(pid).frozen;
    }
    std::vector<std::string> argumentsOf(pid_t pid) {
        const std::lock_guard lock(m_mutex);
        return m_running.at(pid).command.arguments;
    }

private:
    struct Process {
        Command command;
        Fd socket;
        bool ending = false, frozen = false;
    };
    std::mutex m_mutex;
    std::map<pid_t, Process> m_running;
    std::string m_signals;
    pid_t m_lastPid = 1000;
};

}  // namespace raftarium::control::testing
