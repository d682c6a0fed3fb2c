// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A ProcessWatch reads the state of another process from /proc.
#pragma once

#include <cstdint>

namespace raftarium::proxy {

enum class ProcessStatus : std::uint8_t { running, paused, exited };

class ProcessWatch {
public:
    // With pid 0, the process always counts as running.
    explicit ProcessWatch(int pid);
    ~ProcessWatch();
    ProcessWatch(const ProcessWatch&) = delete;
    ProcessWatch& operator=(const ProcessWatch&) = delete;

    ProcessStatus status() const;
    // Becomes readable when the process exits. It is -1 if the kernel has no pidfd_open.
    int exitDescriptor() const { return m_exitDescriptor; }

private:
    const int m_pid;
    int m_statFile = -1;  // stays with this process even if its pid is reused
    int m_exitDescriptor = -1;
};

}  // namespace raftarium::proxy
