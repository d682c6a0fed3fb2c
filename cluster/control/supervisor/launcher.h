// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Starts programs and reaps them. Each is killed by the kernel when this process ends, however it ends, also while it
// is stopped by SIGSTOP. The kernel ties that to the *thread* that forked, hence one thread that lives as long as we
// do.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/fd.h"
#include "cluster/control/supervisor/process_host.h"

#include <deque>
#include <functional>
#include <future>
#include <map>
#include <mutex>
#include <sys/types.h>
#include <thread>

namespace raftarium::control {

class Launcher final : public ProcessHost {
public:
    Launcher();
    ~Launcher() override;  // kills what still runs
    Launcher(const Launcher&) = delete;
    Launcher& operator=(const Launcher&) = delete;

    base::Status launch(Command command) override;
    bool signal(pid_t pid, int number) override;
    bool pause(pid_t pid) override;

private:
    struct Request {
        Command command;
        std::promise<base::Status> done;
    };
    struct Child {
        Fd handle;  // pidfd: readable when the process ended
        std::function<void(int, int)> onExited;
    };

    void run();
    base::Status fork(Command& command);
    void reap();

    Fd m_wake;
    std::mutex m_mutex;  // guards what follows; held while a child is reaped, so that signal() knows who lives
    std::deque<Request> m_requests;
    std::map<pid_t, Child> m_children;
    bool m_stop = false;
    std::thread m_thread;
};

}  // namespace raftarium::control
