// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/loop/loop.h"

#include "cluster/common/base/audit.h"
#include "cluster/common/base/coding.h"
#include "cluster/server/node/members/membership_rules.h"
#include "cluster/server/raft/raft.h"

#include <algorithm>
#include <utility>

namespace raftarium::node {
namespace {

constexpr std::uint64_t kMaxBytesPerMessage = 1 << 20;
constexpr int kMaxInflightMessages = 512;
constexpr std::uint64_t kRuleSteps = 16;  // under load, of so many one tells its rules

int electionTicksOf(const Config& config) { return static_cast<int>(config.electionMs / config.heartbeatMs); }

raft::Config coreConfig(const Config& config, const StartState& start) {
    raft::Config core;
    core.id = start.nodeId;
    core.electionTicks = electionTicksOf(config);
    core.heartbeatTicks = 1;
    core.storage = start.log.get();
    core.applied = start.snapshotIndex;
    core.asyncStorageWrites = true;
    core.maxBytesPerMessage = kMaxBytesPerMessage;
    core.maxInflightMessages = kMaxInflightMessages;
    core.checkQuorum = config.checkQuorum;
    core.preVote = config.preVote;
    core.seed = start.nodeId ^ start.incarnation;
    return core;
}

Pace paceOf(const Config& config) {
    Pace pace;
    pace.tickNs = config.heartbeatMs * base::kMillisecond;
    pace.heartbeatTicks = 1;
    pace.electionTicks = static_cast<std::uint32_t>(electionTicksOf(config));
    pace.preVote = config.preVote;
    pace.checkQuorum = config.checkQuorum;
    return pace;
}

base::Nanoseconds requestTimeoutOf(const Config& config) {
    return 5 * base::kSecond + 2 * config.electionMs * base::kMillisecond;
}

// The flags were checked when they were parsed.
AutoCompaction autoCompactionOf(const Config& config) {
    auto compaction = AutoCompaction::parse(config.autoCompactionMode, config.autoCompactionRetention);
    return compaction ? std::move(*compaction) : AutoCompaction();
}

raft::Term termAt(const raft::MemoryStorage& log, raft::Index index) {
    const auto term = log.term(index);
    return std::holds_alternative<raft::Term>(term) ? std::get<raft::Term>(term) : 0;
}

std::optional<telemetry::WalReplay> replayOf(const StartState& start, const mvcc::Store& store) {
    const raft::HardState state = start.log->initialHardState();
    if (start.log->lastIndex() == 0 && state.empty()) return std::nullopt;
    return telemetry::WalReplay{start.snapshotIndex, store.consistentIndex(), state.commit, start.log->lastIndex()};
}

}  // namespace

Loop::Loop(LoopParts parts, StartState start)
    : m_parts(std::move(parts)),
      m_start(std::move(start)),
      m_store(*m_parts.store),
      m_users(*m_parts.users),
      m_transport(*m_parts.transport),
      m_log(*m_parts.logger),
      m_raft(coreConfig(m_parts.config, m_start)),
      m_walReports(m_start.walTail, replayOf(m_start, m_store)),
      m_telemetry(*m_parts.hub, &m_walReports, m_parts.clock),
      m_faults(m_start.nodeId, m_start.incarnation, m_parts.config.delayAtReceiver),
      m_reads(requestTimeoutOf(m_parts.config)),
      m_logWrites(m_start.log->lastIndex()),
      m_ticker(m_raft, paceOf(m_parts.config)),
      m_firstElection(*this, m_start.nodeId, m_raft, m_ticker, m_transport, m_start.known),
      m_members(*this,
                {m_start.nodeId, m_start.clusterId, m_start.snapshotDirectory, m_raft, m_store, *m_parts.backend,
                 m_transport, *m_parts.views, m_log, learnersMaxAtStart(m_start.known, m_parts.config.maxLearners),
                 m_parts.config.memberClientUrls},
                m_start.membership),
      m_transfer(*this, m_start.nodeId, m_members.conf(), m_transport, m_log),
      m_reconfiguration(*this, m_raft,
                        {m_start.nodeId, m_parts.config, m_members.membership(), m_members.conf(), m_transport,
                         m_transfer, m_log, learnersMaxAtStart(m_start.known, m_parts.config.maxLearners)}),
      m_proposals(*this, m_start.nodeId, m_raft, m_members.conf(), m_transport, m_telemetry),
      m_outgoing(*this, m_start.nodeId, m_start.incarnation, m_faults, m_transport, m_telemetry),
      m_commits(*this, *m_parts.backend, m_store, m_telemetry,
                m_parts.config.backendBatchIntervalMs * base::kMillisecond,
                static_cast<std::size_t>(m_parts.config.backendBatchLimit)),
      m_answers(*this, m_start.nodeId, m_store, m_commits, m_telemetry, m_log),
      m_leases(
          *this, m_store, m_users, *m_parts.gate, m_parts.config.leaseCheckpoint,
          m_parts.config.leaseCheckpointEverywhere
              ? std::function<OtherMembers()>()
              : [this] { return otherMembers(m_start.nodeId, m_members.conf(), m_transport); }),
      m_publication(*this, m_parts.config, m_start.nodeId, m_members.membership(),
                    m_start.log->lastIndex() == 0 && m_start.log->initialHardState().empty(), m_log),
      m_version(*this, m_start.nodeId, m_parts.config.apiLevel, m_members.membership(), m_transport, m_log),
      m_upkeep(*this, *m_parts.clock, m_store, *m_parts.gate, m_answers, m_parts.config.compactionPauseNs),
      m_snapshots(*this, {m_parts.config, m_start, *m_parts.fileSystem, m_raft, m_store, m_users, *m_parts.backend,
                          *m_parts.gate, m_commits, *m_parts.walWriter, m_transport, m_members, m_telemetry, m_log}),
      m_compactor(*this, autoCompactionOf(m_parts.config), m_store, m_log) {
    m_requestTimeoutNs = requestTimeoutOf(m_parts.config);
    if (m_parts.figures) m_figures = m_parts.figures;
    m_figures->slowApplyNs = m_parts.config.slowApplyNs;
    m_applied = {m_start.snapshotIndex, termAt(*m_start.log, m_start.snapshotIndex)};
    if (m_logWrites.durable() > 0) m_publication.logIsDurable();
    // Ids and members are known before the thread runs.
    updateViews();
    m_start.known.clusterId = m_start.clusterId;
    m_parts.views->setMembership(std::make_shared<const Membership>(m_start.known));
}

Loop::~Loop() = default;

void Loop::start() {
    if (m_parts.lockstep != nullptr) setLockstep(m_parts.lockstep);
    m_now = m_lockstep != nullptr ? m_lockstep->startedNs : m_parts.clock->monotonicNow();
    m_realNow = m_parts.clock->realNow();
    m_ticker.start(m_now);
    m_commits.start(m_now);
    m_telemetry.begin(m_realNow);
    m_store.setTracing(listening());  // somebody may have subscribed already
    if (!m_start.bootstrap.empty()) m_raft.bootstrap(m_start.bootstrap);
    m_members.setConf(m_raft.confState());
    for (const auto& [id, member] : m_start.known.members)
        if (id != m_start.nodeId) m_transport.setPeer(id, member.peerUrls);
    emit(telemetry::Lifecycle{m_start.bootstrap.empty() ? telemetry::LifecyclePhase::restarted
                                                        : telemetry::LifecyclePhase::started});
    if (const std::string& version = m_members.membership().clusterVersion; !version.empty())
        m_log.info("enabled capabilities for version {}", version.substr(0, version.rfind('.')));
    if (m_parts.config.initialElectionTickAdvance) m_firstElection.start(m_now);
    updateViews();
    publishEvents(true);
}

base::Nanoseconds Loop::step() {
    // The inbox comes before the clock, so that nothing in it is from a later instant.
    m_parts.inbox->take(m_batch);
    if (m_lockstep != nullptr && (m_failed || !m_lockstep->file.lockstep)) endLockstep();
    const bool inLockstep = m_lockstep != nullptr;
    if (!inLockstep) m_now = m_parts.clock->monotonicNow();
    m_realNow = m_parts.clock->realNow();
    m_faults.setPaused(inLockstep || m_parts.clock->isPaused());
    const bool listened = listening();
    m_telemetry.begin(m_realNow);
    if (listening() != listened) m_store.setTracing(listening());
    // Under load, only a sample of steps reports the Raft rules that fired, which leaves the telemetry budget to
    // messages and requests. In lockstep, the core must do the same work whether or not there is a subscriber.
    m_raft.setRuleTracing(inLockstep || (listening() && (!m_telemetry.loaded() || ++m_loadedSteps % kRuleSteps == 0)));
    base::Nanoseconds nextRunNs = kNever;
    if (inLockstep) {
        nextRunNs = stepInLockstep();
    } else {
        takeTurn();
        m_nextDueNs = m_failed ? 0 : nextTimerNs();
        nextRunNs = m_parts.clock->realTimeAt(m_nextDueNs);
    }
    if (listening()) m_watchQueues.poll(m_telemetry.loaded());
    emitDeadline();
    publishEvents(m_failed);
    tellFailure();
    return m_failed ? kNever : std::min(nextRunNs, m_telemetry.nextDueNs());
}

void Loop::takeTurn() {
    if (!m_batch.empty()) {
        if (!m_failed) drain(m_batch);
        if (m_failed) refuse(m_batch);
        m_batch.clear();
    }
    if (!m_failed) eachTurn([this](auto&& part) { part.step(m_now); });
    updateViews();
    if (!m_failed) RAFTARIUM_AUDIT(m_audit.check(m_parts.views->status.load(), m_store));
}

base::Nanoseconds Loop::nextTimerNs() {
    base::Nanoseconds dueNs = kNever;
    eachTurn([&dueNs](auto&& part) { dueNs = std::min(dueNs, part.nextDueNs()); });
    return dueNs;
}

// Real disk work finishes even during a pause, so the clock must wait for it. An injected delay is a timer instead.
clock::NodeProgress Loop::progress() const {
    if (m_lockstep != nullptr)
        return {m_nextDueNs, m_stepEvents.visible(), m_stepEvents.messages(), m_lockstep->digest.value(),
                m_lockstep->requests.hasWaiting()};
    base::Nanoseconds dueNs = m_nextDueNs;
    if (!m_logWrites.nothingNeeded()) dueNs = std::min(dueNs, m_parts.disk ? m_parts.disk->waitsUntilNs() : 0);
    if (m_commits.committing() || !m_parts.inbox->empty()) dueNs = 0;
    return {dueNs, m_stepEvents.visible(), m_stepEvents.messages()};
}

void Loop::drain(InboxBatch& batch) {
    for (LogDone& done : batch.logDone) {
        handleLogDone(done);
        if (m_failed) return;
    }
    for (Received& received : batch.messages) receive(received);
    if (!batch.proposals.empty()) m_proposals.propose(batch.proposals);
    batch.proposals.clear();
    for (ReadDone& read : batch.reads) m_reads.add(std::move(read), m_now);
    batch.reads.clear();
    for (auto& call : batch.calls) call(*this);
    batch.calls.clear();
}

void Loop::receive(Received& received) {
    // A snapshot comes with its content by receiveSnapshot().
    if (received.message.type == raft::MessageType::snap) return;
    GatedMessage message{std::move(received.message), received.id};
    if (!m_faults.active()) return stepReceived(message);
    std::vector<GatedMessage> through;
    m_faults.filter(std::move(message), m_now, through, m_gateEvents);
    m_outgoing.emitGateEvents(m_gateEvents);
    for (GatedMessage& one : through) stepReceived(one);
}

// After a failure nothing is done any more, but nobody is left waiting.
void Loop::refuse(InboxBatch& batch) {
    const base::Error stopped = mvcc::makeError(mvcc::ApiError::stopped);
    for (Proposal& proposal : batch.proposals) proposal.done(stopped);
    for (ReadDone& read : batch.reads) read(stopped);
    for (auto& call : batch.calls) call(*this);
    if (!m_failure) shutDown();
}

void Loop::updateViews() {
    m_status = m_raft.status();
    m_role = m_status.softState.role;
    m_leader = m_status.softState.lead;
    NodeStatus view;
    view.nodeId = m_start.nodeId;
    view.clusterId = m_start.clusterId;
    view.incarnation = m_start.incarnation;
    view.role = m_status.softState.role;
    // A member that joins knows from the others what it is, until it has applied the entry that says so.
    const auto& applied = m_members.membership().members;
    const auto& members = applied.contains(m_start.nodeId) ? applied : m_start.known.members;
    const auto self = members.find(m_start.nodeId);
    view.learner = self != members.end() && self->second.learner;
    view.term = m_status.hardState.term;
    view.leader = m_status.softState.lead;
    view.votedFor = m_status.hardState.vote;
    view.firstIndex = m_raft.firstIndex();
    view.lastIndex = m_status.lastIndex;
    view.durableIndex = std::min(m_logWrites.durable(), m_status.lastIndex);
    view.commit = m_status.hardState.commit;
    view.applied = m_applied.index;
    view.revision = m_store.revision();
    view.ready = m_publication.published();
    view.firstStart = m_publication.firstStart();
    view.peerLevel = m_version.peerLevel();
    view.stopped = m_failed;
    view.deadline = m_deadline;
    view.pace = m_ticker.pace();
    m_parts.views->status.store(view);
    m_stepEvents.addState(view, m_raft.core().tracker(),
                          m_proposals.pending() + m_reads.readers() + m_reconfiguration.pending(),
                          m_raft.takesProposals());
    m_figures->proposalsPending.set(static_cast<std::int64_t>(m_proposals.pending()));
}

void Loop::fail(base::Error error) {
    if (m_failed) return;
    m_failed = true;
    m_failure = std::move(error);
}

void Loop::tellFailure() {
    if (!m_failure) return;
    base::Error error = std::move(*m_failure);
    m_failure.reset();
    if (error.code == base::Errc::aborted)
        m_log.warn("{}", error.text);
    else
        m_log.critical("{}", error.text);
    shutDown();
    if (m_parts.fatal) m_parts.fatal(std::move(error));
}

void Loop::shutDown() {
    const base::Error stopped = mvcc::makeError(mvcc::ApiError::stopped);
    if (m_lockstep != nullptr)
        for (const RequestQueue::Request& request : m_lockstep->requests.takeAll()) request.fail(stopped);
    m_proposals.failAll(stopped);
    m_answers.failAll(stopped);
    m_reads.failAll(stopped);
    m_reconfiguration.failAll(stopped);
    m_transfer.failAll(stopped);
    m_leases.failAll(stopped);
    m_upkeep.runWaiting();
}

void Loop::prepareStop(base::Nanoseconds withinNs, std::function<void()> done) {
    emit(telemetry::Lifecycle{telemetry::LifecyclePhase::stopping});
    if (m_failed) return done();
    if (m_lockstep == nullptr) return m_transfer.handOver(withinNs, std::move(done));
    // No time passes while a node stops in lockstep, so only the first message of a transfer can leave.
    m_transfer.handOver(withinNs, [] {});
    m_lockstep->whenSettled = std::move(done);
}

bool Loop::post(std::function<void()> work) {
    return m_parts.inbox->call([this, work = std::move(work)](RaftLoop&) {
        if (m_lockstep == nullptr) return work();
        m_lockstep->results.push_back(work);
    });
}

}  // namespace raftarium::node
