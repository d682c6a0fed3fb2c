// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ProxiedProcess runs one etcd process together with the proxy on its peer port. etcd starts suspended, so that it
// sends no message before the proxy has the link faults. If the proxy fails, etcd is killed, because it would otherwise
// be isolated without anyone noticing. All calls are thread-safe.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/supervisor/mutex.h"
#include "cluster/control/supervisor/process_host.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>

namespace raftarium::control {

class ProxiedProcess : public std::enable_shared_from_this<ProxiedProcess> {
public:
    // `host` must outlive both processes. `onFailed` replaces etcd's onExited if etcd was killed because of its proxy.
    // Either one is called only after both processes have exited, so that it follows the proxy's last event.
    ProxiedProcess(ProcessHost& host, std::function<void(base::Text why)> onFailed)
        : m_host(host), m_onFailed(std::move(onFailed)) {}

    // If this fails, nothing was started and no callback is called. Otherwise, launchProxy() must follow.
    base::Status launchEtcd(Command etcd);
    // Adds --pid to the arguments. The output of this run starts at offset `logBegin` of the output file.
    base::Status launchProxy(Command proxy, std::uint64_t logBegin);

    bool bothRun() const;
    void release();             // lets etcd run, unless it is paused
    void fail(base::Text why);  // kills both processes
    bool pause();               // pauses only etcd; returns false if it has exited
    void resume();
    void killProxy();  // for a proxy that does not exit after etcd

private:
    struct Exit {
        int code = 0, signal = 0;
    };

    void onEtcdExited(Exit exit);
    void onProxyExited(base::Text why);
    void reportIfBothExited();

    ProcessHost& m_host;
    const std::function<void(base::Text)> m_onFailed;
    std::function<void(int, int)> m_onExited;  // set before etcd starts
    mutable Mutex m_mutex;
    pid_t m_etcd RAFTARIUM_GUARDED_BY(m_mutex) = 0;   // 0 unless it is running
    pid_t m_proxy RAFTARIUM_GUARDED_BY(m_mutex) = 0;  // likewise
    std::optional<Exit> m_etcdExit RAFTARIUM_GUARDED_BY(m_mutex);
    std::optional<base::Text> m_failure RAFTARIUM_GUARDED_BY(m_mutex);
    bool m_proxyExited RAFTARIUM_GUARDED_BY(m_mutex) = false;
    bool m_released RAFTARIUM_GUARDED_BY(m_mutex) = false;
    bool m_paused RAFTARIUM_GUARDED_BY(m_mutex) = false;
};

}  // namespace raftarium::control
