// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What RaftLoop promises, as far as no part does it alone: watch streams; faults and pace.

#include "cluster/common/telemetry/hanging_disk.h"
#include "cluster/server/node/control_limits.h"
#include "cluster/server/node/loop/loop.h"
#include "cluster/server/raft/raft.h"

#include <algorithm>
#include <utility>

namespace raftarium::node {

void Loop::openWatchStream(mvcc::WatchSink& sink, std::function<void(mvcc::StreamId)> done) {
    mvcc::StreamId id = 0;
    {
        const ReaderGate::Exclusive gate(*m_parts.gate);
        id = m_store.openWatchStream(sink);
    }
    m_watchQueues.open(id, sink);
    done(id);
}

void Loop::closeWatchStream(mvcc::StreamId stream, std::function<void()> closed) {
    {
        const ReaderGate::Exclusive gate(*m_parts.gate);
        m_store.closeWatchStream(stream);
    }
    m_watchQueues.close(stream);
    storeChanged();
    closed();
}

void Loop::createWatch(mvcc::StreamId stream, mvcc::WatchRequest request,
                       std::function<void(base::Result<mvcc::WatchCreated>)> done) {
    base::Result<mvcc::WatchCreated> created = mvcc::WatchCreated{};
    {
        const ReaderGate::Exclusive gate(*m_parts.gate);
        created = m_store.createWatch(stream, request);
    }
    storeChanged();
    m_upkeep.soon();  // it may have history to catch up with
    done(std::move(created));
}

void Loop::cancelWatch(mvcc::StreamId stream, mvcc::WatchId watch, std::function<void(bool)> done) {
    bool found = false;
    {
        const ReaderGate::Exclusive gate(*m_parts.gate);
        found = m_store.cancelWatch(stream, watch);
    }
    storeChanged();
    done(found);
}

void Loop::retryWatchStream(mvcc::StreamId stream) {
    {
        const ReaderGate::Exclusive gate(*m_parts.gate);
        m_store.retryWatchStream(stream);
    }
    storeChanged();
    m_upkeep.soon();  // it continues with what it missed meanwhile
}

void Loop::requestWatchProgress(mvcc::StreamId stream) {
    {
        const ReaderGate::Exclusive gate(*m_parts.gate);
        m_store.requestWatchProgress(stream);
    }
    storeChanged();
}

// No majority can respond during a pause, which is just when people want to look at a lease's remaining time.
void Loop::confirmLeadership(ReadDone done) {
    if (m_parts.clock->isPaused() && isLeader() && m_leases.counting()) return done({});
    if (!m_leases.counting()) return m_leases.confirmLeadership(std::move(done));  // it only names the leader
    submit({ClientInput::Kind::confirmLeadership}, std::move(done));
}

void Loop::renewLease(std::int64_t id, RenewDone done) {
    if (!m_leases.counting()) return m_leases.renew(id, std::move(done));  // likewise
    submit({{ClientInput::Kind::renewLease, static_cast<std::uint64_t>(id)}, {}, std::move(done)});
}

// What control does to a member's link to itself is done to its timers: held, they stand, and no client's write is
// given up because it takes too long; a delay keeps the election timeouts that the members draw apart by more than
// that.
base::Status Loop::setLinkFaults(const std::vector<LinkFaults>& all) {
    const auto isOwn = [this](const LinkFaults& link) { return link.from == m_start.nodeId && link.to == link.from; };
    std::vector<LinkFaults> links = all;
    std::erase_if(links, isOwn);
    if (auto status = m_faults.validate(links); !status) return status;
    if (const auto own = std::find_if(all.begin(), all.end(), isOwn); own != all.end()) {
        m_ticker.staggerByName(m_members.membership(), m_start.known);
        m_ticker.setTimer(own->hold, own->delayNs);
        m_proposals.holdTimeouts(own->hold);
    }
    const std::vector<LinkFaults> before = m_faults.links();
    m_faults.set(links, m_now);
    if (m_faults.links() != before) emit(telemetry::FaultsChanged{m_faults.links()});
    return {};
}

void Loop::clearLinkFaults() {
    m_faults.clear(m_now);
    m_ticker.setTimer(false, 0);
    m_proposals.holdTimeouts(false);
    emit(telemetry::FaultsChanged{});
}

base::Status Loop::setDiskFaults(const DiskFaults& faults) {
    if (auto valid = checkDiskFaults(faults); !valid) return valid;
    if (faults == diskFaults()) return {};
    if (!m_parts.disk)
        return base::Error{base::Errc::unimplemented, "this member does not support disk fault injection"};
    m_parts.disk->set(faults);
    emit(telemetry::DiskChanged{faults});
    return {};
}

base::Status Loop::setHolds(const Holds& holds, std::uint32_t catchUpBatches) {
    if (auto valid = checkCatchUpBatches(catchUpBatches); !valid) return valid;
    if (holds != m_holds) {
        m_holds = holds;
        m_commits.setHeld(holds.backendCommit);
        m_upkeep.setHolds({.catchUp = holds.watchCatchUp, .compaction = holds.compaction});
        emit(holds);
    }
    m_upkeep.catchUp(catchUpBatches);
    return {};
}

base::Status Loop::setPace(const Pace& pace) {
    if (auto valid = checkPace(pace); !valid) return valid;
    if (pace == m_ticker.pace()) return {};
    m_ticker.setPace(pace, m_now);
    m_reads.setRetry(m_ticker.readRetryNs());
    emit(telemetry::PaceChanged{pace});
    return {};
}

base::Status Loop::resolveHeld(const MessageId& id, HeldAction action) {
    std::vector<GatedMessage> through;
    const auto status = m_faults.resolve(id, action, m_now, through, m_gateEvents);
    release(through);
    m_outgoing.flush();
    return status;
}

Rest Loop::rest() {
    publishEvents(true);
    std::vector<std::uint64_t> connected;
    for (const auto& [id, member] : m_members.membership().members)
        if (id != m_start.nodeId && m_transport.connectedSince(id) != 0) connected.push_back(id);
    const bool stored = m_logWrites.nothingNeeded() || telemetry::hangs(diskFaults());
    const bool holdInEffect = !m_holds.backendCommit || !m_commits.committing();
    constexpr std::size_t kMaxDelayedListed = 1000;
    return {stored && holdInEffect && !m_raft.hasReady() && m_raft.traceSize() == 0 && m_outgoing.idle(),
            m_proposals.pending() + m_reads.readers(),
            m_parts.hub->lastSequence(),
            std::move(connected),
            m_raft.core().lead(),
            m_raft.core().leaderLeaseTicks() * pace().tickNs,
            m_faults.delayed(kMaxDelayedListed),
            m_changeResult};
}

}  // namespace raftarium::node
