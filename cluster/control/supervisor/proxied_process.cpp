// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/proxied_process.h"

#include "cluster/control/spec/paths.h"
#include "cluster/control/supervisor/node_command.h"

#include <csignal>
#include <utility>

namespace raftarium::control {

base::Status ProxiedProcess::launchEtcd(Command etcd) {
    const auto self = shared_from_this();
    m_onExited = std::move(etcd.onExited);
    etcd.suspended = true;
    etcd.onStarted = [self, onStarted = std::move(etcd.onStarted)](pid_t pid) {
        {
            const MutexLock lock(self->m_mutex);
            self->m_etcd = pid;
        }
        onStarted(pid);
    };
    etcd.onExited = [self](int code, int signal) {
        // After a graceful shutdown, etcd raises the SIGTERM again instead of exiting with code 0.
        self->onEtcdExited({code, signal == SIGTERM ? 0 : signal});
    };
    return m_host.launch(std::move(etcd));
}

base::Status ProxiedProcess::launchProxy(Command proxy, std::uint64_t logBegin) {
    const auto self = shared_from_this();
    pid_t etcd = 0;
    {
        const MutexLock lock(m_mutex);
        etcd = m_etcd;
    }
    if (etcd == 0) {  // it has already been killed
        onProxyExited({});
        return {};
    }
    proxy.arguments.push_back("--pid=" + std::to_string(etcd));
    proxy.onStarted = [self](pid_t pid) {
        const MutexLock lock(self->m_mutex);
        self->m_proxy = pid;
    };
    proxy.onExited = [self, log = proxy.outputFile, logBegin](int code, int signal) {
        self->onProxyExited({RAFTARIUM_TEXT("Control", "etcd was stopped because its proxy is down ({0}); see {1}"),
                             {exitText(readExit(code, signal, log, logBegin)), log}});
    };
    const base::Status launched = m_host.launch(std::move(proxy));
    if (!launched) onProxyExited(textOf(launched.error()));
    return launched;
}

bool ProxiedProcess::bothRun() const {
    const MutexLock lock(m_mutex);
    return m_etcd != 0 && !m_proxyExited;
}

void ProxiedProcess::release() {
    const MutexLock lock(m_mutex);
    m_released = true;
    if (!m_paused) m_host.signal(m_etcd, SIGCONT);
}

bool ProxiedProcess::pause() {
    const MutexLock lock(m_mutex);
    m_paused = m_host.pause(m_etcd);
    return m_paused;
}

void ProxiedProcess::resume() {
    const MutexLock lock(m_mutex);
    m_paused = false;
    if (m_released) m_host.signal(m_etcd, SIGCONT);
}

void ProxiedProcess::fail(base::Text why) {
    {
        const MutexLock lock(m_mutex);
        if (!m_failure) m_failure = std::move(why);
    }
    killProxy();
}

void ProxiedProcess::killProxy() {
    pid_t proxy = 0;
    {
        const MutexLock lock(m_mutex);
        proxy = m_proxy;
    }
    m_host.signal(proxy, SIGKILL);
}

void ProxiedProcess::onEtcdExited(Exit exit) {
    {
        const MutexLock lock(m_mutex);
        m_etcd = 0;
        m_etcdExit = exit;
    }
    reportIfBothExited();
}

void ProxiedProcess::onProxyExited(base::Text why) {
    pid_t etcd = 0;
    {
        const MutexLock lock(m_mutex);
        m_proxy = 0;
        m_proxyExited = true;
        etcd = m_etcd;
        if (etcd != 0 && !m_failure) m_failure = std::move(why);
    }
    if (etcd == 0) return reportIfBothExited();
    if (m_host.signal(etcd, SIGKILL)) return;
    // etcd exited first, and its callback is still to come.
    const MutexLock lock(m_mutex);
    m_failure.reset();
}

void ProxiedProcess::reportIfBothExited() {
    std::optional<Exit> exit;
    std::optional<base::Text> failure;
    {
        const MutexLock lock(m_mutex);
        if (!m_proxyExited) return;
        exit = std::exchange(m_etcdExit, std::nullopt);
        failure = m_failure;
    }
    if (!exit) return;
    if (failure && exit->signal == SIGKILL) return m_onFailed(std::move(*failure));
    m_onExited(exit->code, exit->signal);
}

}  // namespace raftarium::control
