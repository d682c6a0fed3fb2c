// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/proxy/process_watch.h"

#include "cluster/common/os/process_stat.h"

#include <array>
#include <fcntl.h>
#include <string>
#include <string_view>
#include <sys/syscall.h>
#include <unistd.h>

namespace raftarium::proxy {

ProcessWatch::ProcessWatch(int pid) : m_pid(pid) {
    if (pid == 0) return;
    m_statFile = open(("/proc/" + std::to_string(pid) + "/stat").c_str(), O_RDONLY | O_CLOEXEC);
    m_exitDescriptor = static_cast<int>(syscall(SYS_pidfd_open, pid, 0));
}

ProcessWatch::~ProcessWatch() {
    for (const int descriptor : {m_statFile, m_exitDescriptor})
        if (descriptor >= 0) close(descriptor);
}

ProcessStatus ProcessWatch::status() const {
    if (m_pid == 0) return ProcessStatus::running;
    std::array<char, 1024> buffer;
    const ssize_t count = m_statFile < 0 ? 0 : pread(m_statFile, buffer.data(), buffer.size(), 0);
    if (count <= 0) return ProcessStatus::exited;
    const auto process = os::parseProcessStat(std::string_view(buffer.data(), static_cast<std::size_t>(count)));
    if (!process) return ProcessStatus::running;
    if (process->state == 'Z' || process->state == 'X') return ProcessStatus::exited;
    return process->state == 'T' ? ProcessStatus::paused : ProcessStatus::running;
}

}  // namespace raftarium::proxy
