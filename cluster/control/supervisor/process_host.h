// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ProcessHost is the interface for running node processes. It is implemented by launcher.h and by a fake in the tests.
#pragma once

#include "cluster/common/base/result.h"

#include <functional>
#include <string>
#include <sys/types.h>
#include <vector>

namespace raftarium::control {

struct Command {
    std::string program;  // path
    std::vector<std::string> arguments;
    std::vector<std::string> environment;  // NAME=VALUE
    std::string outputFile;                // standard output and error, appended
    std::string directory = {};            // working directory; empty to inherit ours
    bool suspended = false;                // the program does not begin to run until the process gets SIGCONT
    // These are called on a thread of the host, in this order. They must not call launch().
    std::function<void(pid_t)> onStarted;
    std::function<void(int exitCode, int signal)> onExited;
};

class ProcessHost {
public:
    virtual ~ProcessHost() = default;

    // Returns once the program has been executed, or with the reason why it could not be.
    virtual base::Status launch(Command command) = 0;
    // Returns false if the process has exited. Never signals another process that has reused the pid.
    virtual bool signal(pid_t pid, int number) = 0;
    // Sends SIGSTOP and waits until all threads of the process have stopped. Returns false if it has exited.
    virtual bool pause(pid_t pid) = 0;
};

}  // namespace raftarium::control
