// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/upkeep/store_upkeep.h"

#include "cluster/server/wire/requests.h"

#include <utility>

namespace raftarium::node {
namespace {

constexpr base::Nanoseconds kPauseNs = base::kMillisecond;
constexpr base::Nanoseconds kIdleNs = 100 * base::kMillisecond;

}  // namespace

void StoreUpkeep::step(base::Nanoseconds now) {
    if (now < m_nextNs) return;
    mvcc::BackgroundHolds holds = m_holds;
    if (!m_waiting.empty() || m_answers.waitingForCompaction()) holds.compaction = false;
    const bool compacting = m_store.compactionPending() && !holds.compaction;
    if (compacting && m_compactingSinceNs == 0) m_compactingSinceNs = now;
    bool more = false;
    {
        const ReaderGate::Exclusive gate(m_gate);
        more = m_store.backgroundStep(now, holds);
    }
    if (m_repeatable) {
        m_watchersWait |= more;
        more = compacting && m_store.compactionPending();
    }
    if (compacting) compacted();
    m_host.storeChanged();
    m_answers.sendCompacted();
    if (!m_store.compactionPending()) runWaiting();
    m_nextNs = now + (!more ? kIdleNs : m_store.compactionPending() ? m_compactionPauseNs : kPauseNs);
}

void StoreUpkeep::soon() {
    if (m_repeatable)
        m_watchersWait = true;
    else
        m_nextNs = m_host.now();
}

bool StoreUpkeep::serveWatchers() {
    if (!m_watchersWait) return false;
    {
        const ReaderGate::Exclusive gate(m_gate);
        m_watchersWait = m_store.stepWatchers(m_host.now(), m_holds.catchUp);
    }
    m_host.storeChanged();
    return m_watchersWait;
}

void StoreUpkeep::catchUp(std::uint32_t batches) {
    for (bool more = true; more && batches > 0; --batches) {
        const ReaderGate::Exclusive gate(m_gate);
        more = m_store.catchUpWatchers();
    }
    m_host.storeChanged();
}

void StoreUpkeep::whenCompacted(std::function<void()> work) {
    m_waiting.push_back(std::move(work));
    soon();
}

void StoreUpkeep::runWaiting() {
    for (const auto& work : std::exchange(m_waiting, {})) work();
}

void StoreUpkeep::compacted() {
    Figures& figures = m_host.figures();
    const base::Nanoseconds ended = m_clock.monotonicNow();
    figures.compactionPause.observeNs(ended - m_host.now());
    if (m_store.compactionPending()) return;
    figures.compactionTotal.observeNs(ended - m_compactingSinceNs);
    figures.lastCompactionUnixSeconds.set(m_clock.wallNow() / base::kSecond);
    m_compactingSinceNs = 0;
}

void Compactor::step(base::Nanoseconds now) {
    const auto revision = m_when.poll(now, m_store.revision(), m_host.isLeader());
    if (!revision || *revision <= m_store.compactRevision()) return;
    m_log.info("starting automatic compaction at revision {}", *revision);
    etcdserverpb::CompactionRequest request;
    request.set_revision(*revision);
    const std::uint64_t id = m_host.nextRequestId();
    m_host.propose(id, wire::wrapRequest(wire::RequestField::compaction, request, id),
                   [this, revision = *revision](const base::Result<Applied>& applied) {
                       if (!applied)
                           m_log.warn("automatic compaction at revision {} failed: {}", revision, applied.error().text);
                   });
}

}  // namespace raftarium::node
