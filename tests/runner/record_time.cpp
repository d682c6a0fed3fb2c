// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This program runs a test, and appends the test's name, CPU seconds and elapsed seconds to a file. It ends as the test
// did. Usage: record_time FILE NAME COMMAND...
#include <chrono>
#include <csignal>
#include <cstdio>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

namespace {

double secondsOf(const timeval& time) {
    return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
}

bool record(const char* path, const char* name, std::chrono::duration<double> elapsed) {
    rusage usage{};
    ::getrusage(RUSAGE_CHILDREN, &usage);
    std::FILE* file = std::fopen(path, "a");
    if (file == nullptr) return false;
    std::fprintf(file, "%s\t%.1f\t%.1f\n", name, secondsOf(usage.ru_utime) + secondsOf(usage.ru_stime),
                 elapsed.count());
    return std::fclose(file) == 0;
}

}  // namespace

int main(int argc, char** argv) {
    if (argc < 4) {
        std::fputs("Usage: record_time FILE NAME COMMAND...\n", stderr);
        return 2;
    }
    // Processes that outlive their parents, such as a cluster's supervisor, become our children and are counted too.
    ::prctl(PR_SET_CHILD_SUBREAPER, 1);
    // A thread that wakes up then waits for its turn. With several tests on each core, fewer switches save CPU time.
    const sched_param priority{};
    if (::sched_getscheduler(0) == SCHED_OTHER) ::sched_setscheduler(0, SCHED_BATCH, &priority);
    const auto started = std::chrono::steady_clock::now();
    const pid_t test = ::fork();
    if (test == 0) ::execvp(argv[3], argv + 3);
    if (test <= 0) {
        std::perror(argv[3]);
        return 127;
    }
    int status = 0;
    for (pid_t ended = 0; ended != test;) {
        ended = ::wait(&status);
        if (ended < 0) return 127;
    }
    while (::waitpid(-1, nullptr, WNOHANG) > 0) {
    }
    if (!record(argv[1], argv[2], std::chrono::steady_clock::now() - started)) std::perror(argv[1]);
    if (!WIFSIGNALED(status)) return WEXITSTATUS(status);
    const rlimit noCoreFile{0, 0};  // it would replace the test's
    ::setrlimit(RLIMIT_CORE, &noCoreFile);
    std::signal(WTERMSIG(status), SIG_DFL);
    std::raise(WTERMSIG(status));
    return 128 + WTERMSIG(status);
}
