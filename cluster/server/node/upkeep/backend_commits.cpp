// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/upkeep/backend_commits.h"

#include <algorithm>
#include <utility>

namespace raftarium::node {
namespace {

// These limits bound the memory that a hold can use.
constexpr std::int64_t kMaxHeldBytes = 16 << 20;
constexpr std::size_t kMaxHeldOperations = 100'000;

}  // namespace

void BackendCommits::start(base::Nanoseconds now) {
    m_lastNs = now;
    m_saved = position();
}

void BackendCommits::commit(std::function<void(base::Status)> done,
                            std::function<base::Status(base::Status)> onBackendThread) {
    m_committing = true;
    ++m_inProgress;
    m_lastNs = m_host.now();
    m_backend.commitAsync(
        [this, done = std::move(done), after = std::move(onBackendThread), at = position()](base::Status status) {
            if (after) status = after(std::move(status));
            m_host.post([this, done, at, status = std::move(status)] {
                m_committing = false;
                --m_inProgress;
                if (status) committed(at);
                done(status);
            });
        });
}

void BackendCommits::commitUnscheduled(std::function<void(base::Status)> done) {
    m_backend.commitAsync([this, done = std::move(done), at = position()](base::Status status) {
        if (status) m_host.post([this, at] { committed(at); });
        done(std::move(status));
    });
}

void BackendCommits::committed(Position saved) {
    // A snapshot may have been installed since the commit finished.
    if (saved.consistentIndex >= m_saved.consistentIndex) m_saved = saved;
    report();
}

void BackendCommits::backendReplaced() { committed(position()); }

telemetry::BackendSaved BackendCommits::saved() const {
    const mvcc::BackendSize size = m_backend.size();
    const auto counted = static_cast<std::uint64_t>(size.total - size.overhead);
    return {m_saved.consistentIndex, m_saved.revision, counted,
            std::min(static_cast<std::uint64_t>(size.inUse), counted),
            static_cast<std::uint64_t>(m_store.quotaBytes())};
}

void BackendCommits::report() {
    if (m_telemetry.listening()) m_host.emit(saved());
}

void BackendCommits::setHeld(bool held) {
    if (held && !m_held && m_backend.pendingOperations() > 0) commitPending();
    m_held = held;
}

void BackendCommits::step(base::Nanoseconds now) {
    const std::size_t pending = m_backend.pendingOperations();
    if (m_committing || pending == 0) return;
    if (now < m_lastNs + m_intervalNs && pending < m_limit) return;
    if (m_held && pending < kMaxHeldOperations && m_backend.size().ahead < kMaxHeldBytes) return;
    commitPending();
}

void BackendCommits::commitPending() {
    commit([this](const base::Status& status) {
        // Aborted: a received snapshot has replaced what was to be written.
        if (!status && status.error().code != base::Errc::aborted) m_host.fail(status.error());
    });
}

base::Nanoseconds BackendCommits::nextDueNs() const {
    return !m_committing && !m_held && m_backend.pendingOperations() > 0 ? m_lastNs + m_intervalNs : kNever;
}

}  // namespace raftarium::node
