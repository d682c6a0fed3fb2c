// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file decides when a node in lockstep takes a turn. A turn must get the same inputs in every run, so it begins
// only when the real disk work of the previous one has finished, and it takes nothing that merely happened to arrive.
#include "cluster/node/lockstep/lockstep.h"
#include "cluster/node/loop/loop.h"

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
    m_faults.setRepeatable(lockstep != nullptr);
    m_upkeep.setRepeatable(lockstep != nullptr);
    m_parts.walWriter->setManualBatches(lockstep != nullptr);
}

void Loop::endLockstep() {
    Lockstep& ended = *m_lockstep;
    takeTurnInputs(ended.requests.takeAll());
    setLockstep(nullptr);
    ended.transport.endLockstep();
    m_upkeep.soon();
    if (ended.whenSettled) std::exchange(ended.whenSettled, nullptr)();
}

void Loop::leaveLockstepFor(clock::Unrepeatable reason) {
    if (m_lockstep != nullptr) m_lockstep->leaveFor(reason);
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
            return m_answers.raiseNoSpace();
        case ClientInput::Kind::abandon:
            return m_proposals.abandon(id);
    }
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
    for (std::function<void()>& result : std::exchange(lockstep.commitResults, {}))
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
    if (m_failed || lockstep.transport.upSince(m_start.nodeId) != lockstep.startedNs) return 0;
    if (m_commits.commitsInProgress() > lockstep.commitResults.size()) return 0;
    base::Nanoseconds dueNs = nextTimerNs();
    if (lockstep.walIsBusy && lockstep.logDone.empty()) {
        const base::Nanoseconds delayedUntilNs = m_parts.disk->waitsUntilNs();
        if (delayedUntilNs <= m_now) return 0;
        dueNs = std::min(dueNs, delayedUntilNs);
    }
    const bool hasInput = !lockstep.logDone.empty() || !lockstep.commitResults.empty() ||
                          !lockstep.unreachable.empty() || lockstep.requests.hasAdmitted() ||
                          lockstep.transport.needsTurn() || m_raft.hasReady();
    return hasInput ? m_now : std::max(m_now, clock::instantAtOrAfter(dueNs));
}

void Loop::takeLockstepTurn() {
    Lockstep& lockstep = *m_lockstep;
    takeTurnInputs(lockstep.requests.takeAdmitted());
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
    collectInputs();
    // The supervisor waits for a stopping node to exit, so such a node needs no permission.
    const bool mayTakeTurns = lockstep.file.turnsAllowed || lockstep.whenSettled;
    m_nextDueNs = nextTurnNs();
    for (; mayTakeTurns && m_nextDueNs == m_now; m_nextDueNs = nextTurnNs()) takeLockstepTurn();
    const bool isFlushed = lockstep.transport.flush();
    if (!isFlushed) m_nextDueNs = 0;
    if (lockstep.whenSettled && (m_nextDueNs > m_now || m_failed)) std::exchange(lockstep.whenSettled, nullptr)();
    const bool hasMore = m_upkeep.serveWatchers();
    return isFlushed && !hasMore ? kNever : m_realNow + base::kMillisecond;
}

}  // namespace raftarium::node
