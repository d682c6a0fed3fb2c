// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The raft loop: the heart of a member, without threads. step() takes what the inbox has, steps the core, gives each
// part its turn, and says when it wants to run next. It only conducts: its parts know what is to be done, and when
// (requests, messages, members, leadership, upkeep). Clock, transport, WAL writer and backend are handed in, so that
// the node runs it on a thread, and a simulator on its own clock. All functions are for the thread that calls step();
// other threads go through the inbox.
//
// Bodies by concern: loop.cpp (the step), loop_ready.cpp (the core's output), loop_apply.cpp (entries), loop_calls.cpp
// (what RaftLoop promises), loop_members.cpp (membership changes), loop_snapshots.cpp (received snapshots),
// loop_telemetry.cpp (events, full state), loop_lockstep.cpp (turns of a rewindable cluster).
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/clock/node_slot.h"
#include "cluster/server/auth/user_store.h"
#include "cluster/server/mvcc/store.h"
#include "cluster/server/node/config/config.h"
#include "cluster/server/node/leadership/cluster_version.h"
#include "cluster/server/node/leadership/leadership_transfer.h"
#include "cluster/server/node/leadership/lease_keeper.h"
#include "cluster/server/node/leadership/publication.h"
#include "cluster/server/node/lockstep/lockstep.h"
#include "cluster/server/node/loop/inbox.h"
#include "cluster/server/node/loop/loop_host.h"
#include "cluster/server/node/loop/loop_views.h"
#include "cluster/server/node/loop/reader_gate.h"
#include "cluster/server/node/loop/start_state.h"
#include "cluster/server/node/loop/step_events.h"
#include "cluster/server/node/loop/ticker.h"
#include "cluster/server/node/loop/turn_audit.h"
#include "cluster/server/node/loop/wal_writer.h"
#include "cluster/server/node/members/applied_members.h"
#include "cluster/server/node/members/reconfiguration.h"
#include "cluster/server/node/messages/fault_gate.h"
#include "cluster/server/node/messages/outgoing.h"
#include "cluster/server/node/messages/transport.h"
#include "cluster/server/node/raft_loop.h"
#include "cluster/server/node/requests/answers.h"
#include "cluster/server/node/requests/proposals.h"
#include "cluster/server/node/requests/read_index_batches.h"
#include "cluster/server/node/start/disk_gate.h"
#include "cluster/server/node/telemetry/telemetry_publisher.h"
#include "cluster/server/node/telemetry/trace_origins.h"
#include "cluster/server/node/telemetry/wal_reports.h"
#include "cluster/server/node/telemetry/watch_queue_reports.h"
#include "cluster/server/node/upkeep/backend_commits.h"
#include "cluster/server/node/upkeep/log_snapshots.h"
#include "cluster/server/node/upkeep/log_writes.h"
#include "cluster/server/node/upkeep/store_upkeep.h"
#include "cluster/server/raft/raw_node.h"
#include "cluster/server/storage/backend/lmdb_backend.h"
#include "cluster/server/wire/requests.h"

#include <spdlog/logger.h>

#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace raftarium::node {

inline constexpr std::uint64_t kMaxApplyBacklog = 5000;

struct LoopParts {
    Config config;
    const base::Clock* clock = nullptr;
    base::FileSystem* fileSystem = nullptr;
    Transport* transport = nullptr;
    WalWriter* walWriter = nullptr;
    storage::LmdbBackend* backend = nullptr;
    mvcc::Store* store = nullptr;
    auth::UserStore* users = nullptr;
    ReaderGate* gate = nullptr;
    TelemetryHub* hub = nullptr;
    Inbox* inbox = nullptr;
    LoopViews* views = nullptr;
    std::shared_ptr<spdlog::logger> logger;
    std::function<std::uint64_t()> nextRequestId;
    std::function<void(base::Error)> fatal;
    std::shared_ptr<Figures> figures;  // null: the loop has its own
    std::shared_ptr<DiskGate> disk;    // null: the disk cannot be made slow
    Lockstep* lockstep = nullptr;      // only in a rewindable cluster; `transport` is then its transport
};

class Loop final : public RaftLoop, private LoopHost {
public:
    Loop(LoopParts parts, StartState start);
    ~Loop() override;

    void start();
    // One iteration; the result is when to run next at the latest (real time). Sooner if the inbox has something.
    base::Nanoseconds step();
    clock::NodeProgress progress() const;  // as of the last step
    // Hands leadership over if it has it, then calls `done`; bounded by `withinNs`.
    void prepareStop(base::Nanoseconds withinNs, std::function<void()> done);
    void whenCompacted(std::function<void()> work) { m_upkeep.whenCompacted(std::move(work)); }  // see StoreUpkeep
    BackendCommits& backendCommits() { return m_commits; }
    void submit(ClientInput input, ReadDone done);  // any kind but a proposal or a renewal
    // Fails everything that waits. The last call.
    void shutDown();

    // RaftLoop.
    void openWatchStream(mvcc::WatchSink& sink, std::function<void(mvcc::StreamId)> done) override;
    void closeWatchStream(mvcc::StreamId stream, std::function<void()> closed) override;
    void createWatch(mvcc::StreamId stream, mvcc::WatchRequest request,
                     std::function<void(base::Result<mvcc::WatchCreated>)> done) override;
    void cancelWatch(mvcc::StreamId stream, mvcc::WatchId watch, std::function<void(bool existed)> done) override;
    void retryWatchStream(mvcc::StreamId stream) override;
    void requestWatchProgress(mvcc::StreamId stream) override;
    void confirmLeadership(ReadDone done) override;
    void renewLease(std::int64_t id, RenewDone done) override;
    void raiseNoSpace(ReadDone done) override { submit({ClientInput::Kind::raiseNoSpace}, std::move(done)); }
    void abandonProposal(std::uint64_t requestId) override;
    void addMember(Member member, MemberAddedDone done) override;
    void removeMember(std::uint64_t id, MembersDone done) override;
    void updateMember(std::uint64_t id, std::vector<std::string> peerUrls, MembersDone done) override;
    void promoteMember(std::uint64_t id, MembersDone done) override;
    void moveLeader(std::uint64_t target, ReadDone done) override {
        submit({ClientInput::Kind::moveLeader, target}, std::move(done));
    }
    void receiveSnapshot(raft::Message message, const MessageId& id, const std::string& path) override;
    void peerUnreachable(std::uint64_t peer) override {
        if (m_lockstep == nullptr) m_raft.reportUnreachable(peer);
    }
    void snapshotSent(std::uint64_t peer, std::uint64_t bytesDone, std::uint64_t bytesTotal) override {
        // In lockstep, the real upload says nothing about the progress in cluster time.
        m_snapshots.sent(peer, m_lockstep == nullptr ? bytesDone : 0, bytesTotal);
    }
    void knownToPeer(const std::string& text) override;
    telemetry::Event fullState() override;
    base::Status setLinkFaults(const std::vector<LinkFaults>& links) override;
    void clearLinkFaults() override;
    std::vector<LinkFaults> linkFaults() const override { return m_faults.links(); }
    base::Status setDiskFaults(const DiskFaults& faults) override;
    DiskFaults diskFaults() const override { return m_parts.disk ? m_parts.disk->faults() : DiskFaults(); }
    base::Status setPace(const Pace& pace) override;
    Pace pace() const override { return m_ticker.pace(); }
    std::vector<MessageInfo> heldMessages() const override { return m_faults.held(); }
    base::Status resolveHeld(const MessageId& id, HeldAction action) override;
    void campaign() override { static_cast<void>(m_raft.campaign()); }
    void runOutTimer() override { m_ticker.runOut(); }
    void forgetLeader() override {
        m_faults.postpone(leader(), m_ticker.electionTimeoutNs());
        if (m_ticker.pace().checkQuorum) static_cast<void>(m_raft.forgetLeader());
    }
    base::Status trimLog() override { return m_snapshots.requestTrim(); }
    void waitOutLeader(bool on) override { m_ticker.waitOutLeader(on); }
    base::Status setVoters(const std::vector<std::uint64_t>& voters) override;
    Rest rest() override;
    base::Status setHolds(const Holds& holds, std::uint32_t catchUpBatches) override;
    Holds holds() const override { return m_holds; }
    std::vector<ClientInput> admitRequests(const std::vector<ClientInput>& replayed) override;
    void beginChange(const ClientInput& change) override;

private:
    // LoopHost.
    raft::Term term() const override { return m_raft.status().hardState.term; }
    base::Nanoseconds electionTimeoutNs() const override { return m_ticker.electionTimeoutNs(); }
    std::uint64_t nextRequestId() override { return m_parts.nextRequestId(); }
    void propose(std::uint64_t id, std::string payload, ProposalDone done) override {
        m_proposals.proposeOwn(id, std::move(payload), std::move(done));
    }
    void linearizableRead(ReadDone done) override { m_reads.add(std::move(done), m_now); }
    void transferLeader(std::uint64_t target) override { m_raft.transferLeader(target); }
    void emit(telemetry::EventKind kind) override { emit(std::move(kind), {}); }
    void storeChanged() override;
    void fail(base::Error error) override;
    bool post(std::function<void()> work) override;

    // loop.cpp
    void takeTurn();
    void drain(InboxBatch& batch);
    void receive(Received& received);
    void refuse(InboxBatch& batch);
    base::Nanoseconds nextTimerNs();
    void updateViews();
    void tellFailure();

    // The conductor's own turns.
    struct Turn {
        Loop& loop;
        base::Nanoseconds nextDueNs() const { return kNever; }
    };
    struct GateTurn : Turn {  // messages whose delay is over
        void step(base::Nanoseconds now) { loop.takeReleased(now); }
        base::Nanoseconds nextDueNs() const { return loop.m_faults.nextDueNs(); }
    };
    struct CoreTurn : Turn {  // reads are asked for, and the core's output is taken
        void step(base::Nanoseconds) {
            loop.askForReads();
            loop.processReady();
        }
    };
    struct LateCoreTurn : Turn {  // what the parts proposed or want to read leaves now, not with the next tick
        void step(base::Nanoseconds) {
            loop.askForReads();
            if (!loop.m_failed && loop.m_raft.hasReady()) loop.processReady();
        }
    };
    struct ReadsTurn : Turn {
        void step(base::Nanoseconds now) { loop.m_figures->readIndexesFailed.add(loop.m_reads.expire(now)); }
        base::Nanoseconds nextDueNs() const { return loop.m_reads.nextDeadlineNs(loop.leader() != 0); }
    };
    struct RetryTurn : Turn {  // a leader may be known now
        void step(base::Nanoseconds) { loop.m_proposals.retry(); }
    };
    // All turns of a step, in their order: the one list of what runs, and of when the next run is due. A part has
    // step(now), and nextDueNs(), which is kNever while nothing waits for a time.
    template <typename Each>
    void eachTurn(Each each) {
        each(GateTurn{{*this}});
        each(m_ticker);
        each(CoreTurn{{*this}});
        each(m_firstElection);
        each(m_proposals);
        each(ReadsTurn{{*this}});
        each(m_transfer);
        each(m_reconfiguration);
        each(RetryTurn{{*this}});
        each(m_leases);
        each(m_publication);
        each(m_version);
        each(m_upkeep);
        each(m_commits);
        each(m_snapshots);
        each(m_compactor);
        each(m_members);
        each(LateCoreTurn{{*this}});
        each(m_outgoing);
    }

    // loop_lockstep.cpp
    void setLockstep(Lockstep* lockstep);
    void endLockstep();
    void submit(RequestQueue::Request request);
    void perform(RequestQueue::Request request);
    void defragment(ReadDone done);
    void collectInputs();
    void takeTurnInputs(std::vector<RequestQueue::Request> requests);
    base::Nanoseconds nextTurnNs();
    base::Nanoseconds quietUntilNs();
    void takeQuietTurns(base::Nanoseconds now);
    void takeLockstepTurn();
    base::Nanoseconds stepInLockstep();
    void addToDigest(const raft::Message& message) {
        if (m_lockstep != nullptr) m_lockstep->digest.add(m_now, message);
    }

    // loop_members.cpp
    void changeMembers(const ClientInput& change, ReadDone done);
    ReadDone answerWithMembers(MembersDone done);
    bool rejectsSender(const GatedMessage& message);
    base::Nanoseconds rejectionDueNs() const;

    // loop_snapshots.cpp
    void stepSnapshot(GatedMessage& message, const std::string& path);
    void stepDelayedSnapshot(GatedMessage& message);
    void discardDroppedSnapshots();
    base::Nanoseconds transferEndNs(std::uint64_t peer) const;
    void installSnapshot(const SnapshotPtr& snapshot);

    // loop_ready.cpp
    void askForReads();
    void processReady();
    void handleAppend(raft::Message& message, bool mustSync);
    void handleLogDone(LogDone& done);
    void deliver(std::vector<raft::Message>& responses);
    void onSoftState(const raft::SoftState& state);
    void takeReleased(base::Nanoseconds now);
    void release(std::vector<GatedMessage>& messages);
    void stepReceived(GatedMessage& message);
    void failLogLost(std::uint64_t leader, raft::Index counted);
    void send(std::vector<raft::Message>& messages);
    void watchHeartbeat(std::uint64_t peer);
    void heartbeatAnswered(std::uint64_t peer);
    void stepLocal(raft::Message message);

    // loop_apply.cpp
    void applyCommitted(raft::Message& message);
    void applyEntry(const raft::Entry& entry);
    void applyNormal(const raft::Entry& entry);
    void applyStoreRequest(const raft::Entry& entry, const wire::DecodedRequest& request);
    void applyUserRequest(const raft::Entry& entry, const wire::DecodedRequest& request);
    void applyConfChange(const raft::Entry& entry);
    void onLeadershipEstablished();
    void answer(std::uint64_t requestId, const raft::Entry& entry, base::Result<mvcc::Response> response,
                Answers::When when = Answers::When::now, std::size_t kind = 0);

    // loop_telemetry.cpp
    bool listening() const { return m_telemetry.listening(); }
    void emit(telemetry::EventKind kind, const telemetry::Cause& cause);
    void emitTrace(const std::vector<raft::TraceEvent>& trace, std::span<const raft::Entry> appended);
    void emitAppended(const raft::trace::LogAppended& event, std::span<const raft::Entry> entries,
                      const telemetry::Cause& cause);
    void takeStoreTrace(raft::Index index);
    void addTail(telemetry::FullState& state) const;
    void addStorageState(telemetry::FullState& state);
    void countVote(const raft::trace::VoteTally& tally);
    void emitDeadline();
    void publishEvents(bool all);

    LoopParts m_parts;
    StartState m_start;
    mvcc::Store& m_store;
    auth::UserStore& m_users;
    Transport& m_transport;
    spdlog::logger& m_log;
    raft::RawNode m_raft;
    raft::StatusView m_status;
    WalReports m_walReports;
    TelemetryPublisher m_telemetry;
    FaultGate m_faults;
    ReadIndexBatches m_reads;
    LogWrites m_logWrites;
    wire::RequestDecoder m_decoder;
    TurnAudit m_audit;
    Holds m_holds;
    InboxBatch m_batch;                    // kept for its capacity
    std::optional<base::Error> m_failure;  // not reported yet
    base::Nanoseconds m_realNow = 0;       // of this step
    base::Nanoseconds m_nextDueNs = 0;
    StepEvents m_stepEvents;
    Lockstep* m_lockstep = nullptr;  // null once lockstep has ended
    std::uint64_t m_changesBegun = 0;
    std::optional<base::Status> m_changeResult;  // of the last one
    // In lockstep, a received snapshot waits in the fault gate like any other message.
    struct DelayedSnapshot {
        MessageId id;
        std::string path;
    };
    std::vector<DelayedSnapshot> m_delayedSnapshots;
    base::Nanoseconds m_nextRefusalLogNs = 0;
    base::Nanoseconds m_appliedAtNs = 0;  // the real time at which the last entry had been applied
    struct Heartbeat {
        base::Nanoseconds sentNs = 0;
        bool answered = true;
    };
    std::map<std::uint64_t, Heartbeat> m_heartbeats;  // the last one to each peer, while this member leads

    // Parts.
    Ticker m_ticker;
    FirstElection m_firstElection;
    AppliedMembers m_members;
    LeadershipTransfer m_transfer;
    Reconfiguration m_reconfiguration;
    Proposals m_proposals;
    OutgoingMessages m_outgoing;
    BackendCommits m_commits;
    Answers m_answers;
    LeaseKeeper m_leases;
    Publication m_publication;
    ClusterVersion m_version;
    StoreUpkeep m_upkeep;
    LogSnapshots m_snapshots;
    Compactor m_compactor;

    // Telemetry.
    std::vector<GateEvent> m_gateEvents;  // kept for their capacity
    std::vector<mvcc::StoreTrace> m_storeTrace;
    WatchQueueReports m_watchQueues{*this};
    TraceCauses m_traceCauses;
    RevisionRequests m_revisionRequests;
    std::uint64_t m_appliedRequest = 0;  // of the entry that is being applied
    std::uint64_t m_rulesFired = 0;
    std::uint64_t m_loadedSteps = 0;  // since the start, of those under load
    ElectionDeadline m_deadline;
    bool m_redrawn = false;
    struct Tally {
        bool preVote = false;
        std::vector<std::uint64_t> granted, refused;
    };
    Tally m_tally;
};

}  // namespace raftarium::node
