// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/start/disk_gate.h"

#include "cluster/common/telemetry/hanging_disk.h"

#include <cerrno>
#include <chrono>
#include <system_error>

namespace raftarium::node {

void DiskGate::set(const DiskFaults& faults) {
    {
        const std::lock_guard lock(m_mutex);
        m_faults = faults;
        m_waitsUntilNs = 0;  // until the sync has seen the new faults
    }
    m_changed.notify_all();
}

DiskFaults DiskGate::faults() const {
    const std::lock_guard lock(m_mutex);
    return m_faults;
}

void DiskGate::open() {
    {
        const std::lock_guard lock(m_mutex);
        m_open = true;
        m_waitsUntilNs = 0;
    }
    m_changed.notify_all();
}

void DiskGate::clockChanged() {
    const std::lock_guard lock(m_mutex);
    m_changed.notify_all();
}

base::Status DiskGate::beforeSync(const std::string& path) {
    std::unique_lock lock(m_mutex);
    if (m_faults.none()) return {};
    const base::Nanoseconds beganNs = m_clock->timerNow(), realBeganNs = m_clock->realNow();
    base::Status status = wait(lock, beganNs, path);
    m_waitsUntilNs = 0;
    m_excessNs += (m_clock->realNow() - realBeganNs) - (m_clock->timerNow() - beganNs);
    return status;
}

base::Status DiskGate::wait(std::unique_lock<std::mutex>& lock, base::Nanoseconds beganNs, const std::string& path) {
    while (!m_open) {
        if (m_faults.failNext)
            return base::Error{base::Errc::ioError,
                               "cannot sync " + path + ": " + std::generic_category().message(EIO)};
        const base::Nanoseconds untilNs = telemetry::hangs(m_faults) ? clock::kNever : beganNs + m_faults.syncDelayNs;
        if (m_clock->timerNow() >= untilNs) return {};
        if (m_waitsUntilNs.exchange(untilNs) != untilNs && m_onWait) m_onWait();
        const base::Nanoseconds realNs = m_clock->isInLockstep() ? clock::kNever : m_clock->realTimeAt(untilNs);
        if (realNs == clock::kNever)
            m_changed.wait(lock);
        else
            m_changed.wait_for(lock, std::chrono::nanoseconds(realNs - m_clock->realNow()));
    }
    return {};
}

}  // namespace raftarium::node
