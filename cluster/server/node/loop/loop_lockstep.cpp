// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file decides when a node in lockstep takes a turn. A turn must get the same inputs in every run, so it begins
// only when the real disk work of the previous one has finished, and it takes nothing that merely happened to arrive.
#include "cluster/common/base/check.h"
#include "cluster/server/node/lockstep/lockstep.h"
#include "cluster/server/node/loop/loop.h"

#include <algorithm>

namespace raftarium::node {

namespace {

ProposalDone asProposalDone(ReadDone done) {
    return [done = std::move(done)](const base::Result<Applied>& result) {
        done(result ? base::Status() : base::Status(result.error()));
    };
}

ReadDone asReadDone(ProposalDone done) {
    return [done = std::move(done)](const base::Status& status) {
        done(status ? base::Result<Applied>(Applied()) : base::Result<Applied>(status.error()));
    };
}

}  // namespace

void Loop::setLockstep(Lockstep* lockstep) {
    m_lockstep = lockstep;
    if (lockstep != nullptr) lockstep->transport.setTransferEnd([this](std::uint64_t to) { return transferEndNs(to); });
    m_faults.setRepeatable(lockstep != nullptr);
    m_upkeep.setRepeatable(lockstep != nullptr);
    m_parts.walWriter->setManualBatches(lockstep != nullptr);
}

void Loop::endLockstep() {
    Lockstep& ended = *m_lockstep;
    if (!m_failed) takeQuietTurns(ended.file.instantNs);
    takeTurnInputs(ended.requests.takeAll());
    setLockstep(nullptr);
    ended.transport.endLockstep();
    m_upkeep.soon();
    if (ended.whenSettled) std::exchange(ended.whenSettled, nullptr)();
}

// --- Clients' requests ---------------------------------------------------------------------------------------------

void Loop::submit(RequestQueue::Request request) {
    if (m_lockstep == nullptr) return perform(std::move(request));
    // During a rewind, a request comes from a client that lives in another time.
    if (m_lockstep->file.rewinds % 2 == 1) return request.fail(mvcc::makeError(mvcc::ApiError::stopped));
    m_lockstep->requests.add(std::move(request));
}

void Loop::submit(ClientInput input, ReadDone done) {
    RequestQueue::Request request{std::move(input), {}};
    request.done = asProposalDone(std::move(done));
    submit(std::move(request));
}

void Loop::perform(RequestQueue::Request request) {
    const std::uint64_t id = request.input.id;
    switch (request.input.kind) {
        case ClientInput::Kind::propose: {
            std::vector<Proposal> one{{id, std::move(request.input.payload), std::move(request.done)}};
            return m_proposals.propose(one);
        }
        case ClientInput::Kind::read:
            return m_reads.add(asReadDone(std::move(request.done)), m_now);
        case ClientInput::Kind::renewLease:
            return m_leases.renew(static_cast<std::int64_t>(id), std::move(request.renewed));
        case ClientInput::Kind::confirmLeadership:
            return m_leases.confirmLeadership(asReadDone(std::move(request.done)));
        case ClientInput::Kind::moveLeader:
            return m_transfer.move(id, asReadDone(std::move(request.done)));
        case ClientInput::Kind::raiseNoSpace:
            return m_answers.raiseNoSpace(asReadDone(std::move(request.done)));
        case ClientInput::Kind::abandon:
            return m_proposals.abandon(id);
        case ClientInput::Kind::addMember:
        case ClientInput::Kind::addLearner:
        case ClientInput::Kind::promoteMember:
        case ClientInput::Kind::removeMember:
        case ClientInput::Kind::updateMember:
            return changeMembers(request.input, asReadDone(std::move(request.done)));
        case ClientInput::Kind::defragment:
            return defragment(asReadDone(std::move(request.done)));
    }
}

// Real work takes no cluster time in lockstep, so the loop can do this itself. See also Node::defragment().
void Loop::defragment(ReadDone done) {
    const auto commitAndDefragment = [this, done = std::move(done)] {
        m_commits.commit([this, done](const base::Status& committed) {
            const base::Status status = committed ? m_parts.backend->defragment() : committed;
            m_commits.report();
            done(status);
        });
    };
    if (m_store.compactionPending()) return m_upkeep.whenCompacted(commitAndDefragment);
    commitAndDefragment();
}

// A client leaves in real time, so this is an input like its request. The client may have attached to a replayed
// proposal, which keeps its original ID even after lockstep has ended.
void Loop::abandonProposal(std::uint64_t requestId) {
    if (m_parts.lockstep != nullptr) requestId = m_parts.lockstep->requests.originalIdOf(requestId);
    submit({ClientInput::Kind::abandon, requestId}, [](const base::Status&) {});
}

std::vector<ClientInput> Loop::admitRequests(const std::vector<ClientInput>& replayed) {
    return m_lockstep != nullptr ? m_lockstep->requests.admit(replayed) : std::vector<ClientInput>();
}

// --- Turns ---------------------------------------------------------------------------------------------------------

// A message always waits in the fault gate until a later instant, so the nodes of one instant cannot affect each other.
// Calls either only observe, or come from the supervisor while no node may take a turn.
void Loop::collectInputs() {
    for (Received& received : m_batch.messages) receive(received);
    std::ranges::move(m_batch.logDone, std::back_inserter(m_lockstep->logDone));
    for (Proposal& proposal : m_batch.proposals)
        submit({{ClientInput::Kind::propose, proposal.id, std::move(proposal.payload), proposal.appKey},
                std::move(proposal.done)});
    for (ReadDone& read : m_batch.reads) submit({ClientInput::Kind::read}, std::move(read));
    for (const auto& call : m_batch.calls) call(*this);
    m_batch.clear();
}

void Loop::takeTurnInputs(std::vector<RequestQueue::Request> requests) {
    Lockstep& lockstep = *m_lockstep;
    if (!lockstep.logDone.empty()) lockstep.walIsBusy = false;
    m_batch.logDone.insert(m_batch.logDone.begin(), lockstep.logDone.begin(), lockstep.logDone.end());
    lockstep.logDone.clear();
    for (const std::uint64_t peer : std::exchange(lockstep.unreachable, {})) m_raft.reportUnreachable(peer);
    lockstep.finishedTransfers = 0;
    for (std::function<void()>& result : std::exchange(lockstep.results, {}))
        m_batch.calls.emplace_back([result = std::move(result)](RaftLoop&) { result(); });
    for (RequestQueue::Request& request : requests) {
        if (request.input.kind == ClientInput::Kind::propose)
            m_batch.proposals.push_back({request.input.id, std::move(request.input.payload), std::move(request.done)});
        else
            m_batch.calls.emplace_back([this, request = std::move(request)](RaftLoop&) { perform(request); });
    }
}

// Returns 0 while real work is in progress, and otherwise the instant of the next turn.
base::Nanoseconds Loop::nextTurnNs() {
    const Lockstep& lockstep = *m_lockstep;
    const clock::ClockFile::Member* const self = lockstep.file.member(m_start.nodeId);
    if (m_failed || self == nullptr || self->upSinceNs != lockstep.startedNs) return 0;
    if (m_commits.commitsInProgress() + lockstep.finishedTransfers > lockstep.results.size()) return 0;
    base::Nanoseconds dueNs = std::min({nextTimerNs(), lockstep.transport.nextTransferEndNs(), rejectionDueNs()});
    if (lockstep.walIsBusy && lockstep.logDone.empty()) {
        const base::Nanoseconds delayedUntilNs = m_parts.disk->waitsUntilNs();
        if (delayedUntilNs <= m_now) return 0;
        dueNs = std::min(dueNs, delayedUntilNs);
    }
    const bool hasInput = !lockstep.logDone.empty() || !lockstep.results.empty() || !lockstep.unreachable.empty() ||
                          lockstep.requests.hasAdmitted() || lockstep.transport.needsTurn() || m_raft.hasReady() ||
                          m_snapshots.canBeginTrim() || lockstep.lastTurnNs < self->resumedNs;
    return hasInput ? m_now : std::max(m_now, clock::instantAtOrAfter(dueNs));
}

// Most turns of an idle node only count a tick, or find that there is nothing to do. Waking the node for each would
// make up nearly all the cost of a rewind, so it sleeps through them, and takes them late. This returns the first
// instant at which a turn may do more than that. It may be too early, but never too late.
base::Nanoseconds Loop::quietUntilNs() {
    const Lockstep& lockstep = *m_lockstep;
    if (m_nextDueNs <= m_now) return m_nextDueNs;
    const bool hasOtherTimers = std::min({m_transfer.nextDueNs(), m_reconfiguration.nextDueNs(),
                                          m_publication.nextDueNs(), m_commits.nextDueNs(), m_outgoing.nextDueNs(),
                                          lockstep.transport.nextTransferEndNs(), rejectionDueNs()}) != kNever;
    const bool hasUnreportedWork =
        m_raft.traceSize() != 0 || lockstep.electionTimeoutTicks != m_raft.status().randomizedElectionTimeoutTicks;
    // These parts look for work in each turn, or at fixed intervals.
    const bool areIdle = m_firstElection.isOver() && m_proposals.isIdle() && m_reads.idle() && m_leases.isIdle() &&
                         m_version.isIdle() && m_upkeep.isIdle() && !m_snapshots.isDue() && !m_compactor.isEnabled() &&
                         !m_members.removed();
    if (lockstep.walIsBusy || hasOtherTimers || hasUnreportedWork || !areIdle) return m_nextDueNs;
    return clock::instantAtOrAfter(std::min(m_ticker.quietUntilNs(), m_faults.nextDueNs()));
}

// Each turn gets its own time, so the result is the same as if the node had been woken for it.
void Loop::takeQuietTurns(base::Nanoseconds now) {
    Lockstep& lockstep = *m_lockstep;
    base::Nanoseconds lastNs = std::min(now, lockstep.quietUntilNs - clock::kInstantNs);
    // No time passes for a frozen process.
    const clock::ClockFile::Member* const self = lockstep.file.member(m_start.nodeId);
    if (self != nullptr && self->frozenNs >= lockstep.lastTurnNs) lastNs = std::min(lastNs, self->frozenNs.load());
    InboxBatch arrived;
    std::swap(arrived, m_batch);
    const std::uint64_t digest = lockstep.digest.value();
    for (base::Nanoseconds dueNs = 0; lastNs > m_now && (dueNs = clock::instantAtOrAfter(nextTimerNs())) <= lastNs;) {
        lockstep.lastTurnNs = m_now = std::max(m_now, dueNs);
        takeTurn();
    }
    RAFTARIUM_CHECK_MSG(lockstep.digest.value() == digest, "a turn that was taken late was not quiet");
    std::swap(arrived, m_batch);
}

void Loop::takeLockstepTurn() {
    Lockstep& lockstep = *m_lockstep;
    lockstep.lastTurnNs = m_now;
    takeTurnInputs(lockstep.requests.takeAdmitted());
    lockstep.finishedTransfers = lockstep.transport.finishTransfers(m_now);
    if (rejectionDueNs() <= m_now) fail(removedAccordingToPeer(m_start.nodeId));
    takeTurn();
    lockstep.unreachable = lockstep.transport.endTurn();
    if (!lockstep.walIsBusy) lockstep.walIsBusy = m_parts.walWriter->beginBatch();
    const int timeoutTicks = m_raft.status().randomizedElectionTimeoutTicks;
    if (std::exchange(lockstep.electionTimeoutTicks, timeoutTicks) != timeoutTicks)
        lockstep.digest.add(m_now, {m_start.incarnation, static_cast<std::uint64_t>(timeoutTicks)});
}

// Returns the real time at which to look again, even if nothing arrives.
base::Nanoseconds Loop::stepInLockstep() {
    Lockstep& lockstep = *m_lockstep;
    const base::Nanoseconds now = lockstep.file.instantNs;
    takeQuietTurns(now);
    m_now = now;
    lockstep.transport.followSupervisor();
    collectInputs();
    // The supervisor waits for a stopping node to exit, so such a node needs no permission.
    const bool mayTakeTurns = lockstep.file.turnsAllowed || lockstep.whenSettled;
    m_nextDueNs = nextTurnNs();
    for (; mayTakeTurns && m_nextDueNs == m_now; m_nextDueNs = nextTurnNs()) takeLockstepTurn();
    const bool isFlushed = lockstep.transport.flush();
    if (!isFlushed) m_nextDueNs = 0;
    lockstep.quietUntilNs = m_nextDueNs = quietUntilNs();
    if (lockstep.whenSettled && (m_nextDueNs > m_now || m_failed)) std::exchange(lockstep.whenSettled, nullptr)();
    const bool hasMore = m_upkeep.serveWatchers();
    return isFlushed && !hasMore ? kNever : m_realNow + base::kMillisecond;
}

}  // namespace raftarium::node
