// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/proxy/proxy_process.h"

#include "cluster/control/proxy/process_watch.h"
#include "cluster/control/proxy/proxy.h"

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <unistd.h>

namespace raftarium::proxy {
namespace {

constexpr int kExitPollMs = 20;  // used only without a pidfd

int openStopSignals() {
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGHUP, SIG_IGN);
    sigset_t signals;
    sigemptyset(&signals);
    for (const int number : {SIGINT, SIGTERM}) sigaddset(&signals, number);
    pthread_sigmask(SIG_BLOCK, &signals, nullptr);
    return signalfd(-1, &signals, SFD_CLOEXEC);
}

void waitForStop(int signals, const ProcessWatch& member) {
    std::array<pollfd, 2> polled{{{signals, POLLIN, 0}, {member.exitDescriptor(), POLLIN, 0}}};
    const int timeoutMs = member.exitDescriptor() < 0 ? kExitPollMs : -1;
    while (member.status() != ProcessStatus::exited && poll(polled.data(), polled.size(), timeoutMs) <= 0) {
    }
}

}  // namespace

base::Status runProxy(const ProxyOptions& options, bool exitWithParent) {
    if (exitWithParent) {
        const pid_t parent = getppid();
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        if (getppid() != parent) return base::Error{base::Errc::aborted, "the parent process has exited"};
    }
    umask(077);
    const int signals = openStopSignals();
    if (signals < 0)
        return base::Error{base::Errc::ioError, std::string("cannot wait for signals: ") + std::strerror(errno)};
    const ProcessWatch member(options.node.pid);
    const auto proxy = Proxy::start(options, evidence::NodeObserver::create, [](const std::string& line) {
        std::fprintf(stderr, "raftariumctl proxy: %s\n", line.c_str());
    });
    if (proxy) waitForStop(signals, member);
    close(signals);
    return proxy ? base::Status() : base::Status(proxy.error());
}

}  // namespace raftarium::proxy
