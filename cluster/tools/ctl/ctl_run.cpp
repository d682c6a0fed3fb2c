// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/ctl/ctl_run.h"

#include <cerrno>
#include <condition_variable>
#include <csignal>
#include <cstring>
#include <mutex>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

namespace raftarium::tools {
namespace {

sigset_t endingSignals() {
    sigset_t signals;
    ::sigemptyset(&signals);
    ::sigaddset(&signals, SIGINT);
    ::sigaddset(&signals, SIGTERM);
    return signals;
}

std::vector<char*> pointersTo(const std::vector<std::string>& texts) {
    std::vector<char*> out;
    out.reserve(texts.size() + 1);
    for (const std::string& text : texts) out.push_back(const_cast<char*>(text.c_str()));
    out.push_back(nullptr);
    return out;
}

}  // namespace

base::Result<ProgramEnd> runProgram(const std::vector<std::string>& program,
                                    const std::vector<std::string>& variables) {
    std::vector<std::string> environment;
    for (char** each = environ; *each != nullptr; ++each) environment.emplace_back(*each);
    environment.insert(environment.end(), variables.begin(), variables.end());
    posix_spawnattr_t attributes;
    sigset_t none;
    ::sigemptyset(&none);  // the child must not inherit our blocked signals
    ::posix_spawnattr_init(&attributes);
    ::posix_spawnattr_setsigmask(&attributes, &none);
    ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK);
    pid_t pid = 0;
    int status = 0;
    const int failed = ::posix_spawnp(&pid, program.front().c_str(), nullptr, &attributes, pointersTo(program).data(),
                                      pointersTo(environment).data());
    ::posix_spawnattr_destroy(&attributes);
    if (failed != 0) return base::Error{base::Errc::ioError, program.front() + ": " + std::strerror(failed)};
    while (::waitpid(pid, &status, 0) < 0 && errno == EINTR) {
    }
    if (WIFEXITED(status)) return ProgramEnd{WEXITSTATUS(status), 0};
    return ProgramEnd{128 + WTERMSIG(status), WTERMSIG(status)};
}

Interrupt::Interrupt() {
    const sigset_t signals = endingSignals();
    ::pthread_sigmask(SIG_BLOCK, &signals, nullptr);
    m_waiting = std::thread([this, signals] {
        int number = 0;
        ::sigwait(&signals, &number);
        m_asked.request_stop();
    });
}

Interrupt::~Interrupt() {
    if (!m_asked.stop_requested()) ::pthread_kill(m_waiting.native_handle(), SIGTERM);
    m_waiting.join();
}

void awaitEither(const std::stop_token& one, const std::stop_token& other) {
    std::mutex mutex;
    std::condition_variable_any woken;
    const std::stop_callback wake(other, [&] {
        const std::lock_guard lock(mutex);
        woken.notify_all();
    });
    std::unique_lock lock(mutex);
    woken.wait(lock, one, [&] { return other.stop_requested(); });
}

}  // namespace raftarium::tools
