// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/node.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/node/config/process_log.h"
#include "cluster/server/node/loop/loop.h"
#include "cluster/server/node/loop/own_thread.h"
#include "cluster/server/node/start/data_directory.h"
#include "cluster/server/node/start/measured_files.h"
#include "cluster/server/node/start/member_paths.h"
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/server/storage/snapshot/snapshot_database.h"

#include <atomic>
#include <future>
#include <optional>
#include <utility>

namespace raftarium::node {
namespace {

// SIGTERM must end the process within a second.
constexpr base::Nanoseconds kHandOverNs = 400 * base::kMillisecond;
// A transfer cannot finish during a pause, but its first message can leave.
constexpr base::Nanoseconds kPausedHandOverNs = 100 * base::kMillisecond;
// In lockstep, a node finishes its last turns instead, however busy the machine is.
constexpr base::Nanoseconds kLockstepStopNs = 4 * base::kSecond;

// etcd's request ids: low 16 bits of the member id, 40 bits of the start time in ms, 8 bits that count on.
std::uint64_t firstRequestId(std::uint64_t nodeId, base::Nanoseconds wallNs) {
    const auto ms = static_cast<std::uint64_t>(wallNs / base::kMillisecond);
    return (nodeId << 48) | ((ms & ((std::uint64_t{1} << 40) - 1)) << 8);
}

// What the files of a member are opened with. It lives as long as they do.
struct Measures {
    explicit Measures(clock::ClockPtr shared) : clusterClock(std::move(shared)) {}

    const clock::ClockPtr clusterClock;
    clock::NodeSlot slot;
    base::SystemClock realClock;
    std::shared_ptr<Figures> figures = std::make_shared<Figures>();
    std::shared_ptr<DiskGate> disk = std::make_shared<DiskGate>(clusterClock);
    MeasuredFiles files{storage::posixFileSystem(), *disk, *figures, disk.get()};

    base::Result<std::unique_ptr<storage::LmdbBackend>> openBackend(const std::string& path,
                                                                    storage::LmdbOptions options) const {
        options.openViews = figures->openViews;
        options.committing = [clock = realClock] { return clock.monotonicNow(); };
        options.committed = [clock = realClock, kept = figures](base::Nanoseconds began) {
            kept->backendCommit.observeNs(clock.monotonicNow() - began);
        };
        return storage::openLmdbBackend(path, options);
    }
};

class NodeOnThreads final : public Node, private LoopSteps {
public:
    NodeOnThreads(const Config& config, Transport& transport, std::unique_ptr<Measures> measures, OpenedMember opened,
                  std::shared_ptr<spdlog::logger> logger)
        : m_config(config),
          m_measures(std::move(measures)),
          m_logger(std::move(logger)),
          m_nodeId(opened.start.nodeId),
          m_snapshotDirectory(opened.start.snapshotDirectory),
          m_requestId(firstRequestId(opened.start.nodeId, m_clock.wallNow())) {
        opened.start.walTail->setListener([this] { m_inbox.call([](RaftLoop&) {}); });
        if (m_measures->slot.isClaimed()) m_measures->disk->setOnWait([this] { m_inbox.call([](RaftLoop&) {}); });
        m_walWriter = std::make_unique<ThreadedWalWriter>(std::move(opened.files), *m_measures->disk,
                                                          [this](LogDone done) { m_inbox.logDone(std::move(done)); });
        m_backend = std::move(opened.backend);
        m_store = std::move(opened.store);
        m_users = std::move(opened.users);
        LoopParts parts;
        parts.transport = &transport;
        parts.nextRequestId = [this] { return nextRequestId(); };
        if (clock().isInLockstep()) joinLockstep(parts, opened.start);
        parts.config = m_config;
        parts.clock = &clock();
        parts.fileSystem = &storage::posixFileSystem();
        parts.figures = m_measures->figures;
        parts.disk = m_measures->disk;
        parts.walWriter = m_walWriter.get();
        parts.backend = m_backend.get();
        parts.store = m_store.get();
        parts.users = m_users.get();
        parts.gate = &m_gate;
        parts.hub = &m_hub;
        parts.inbox = &m_inbox;
        parts.views = &m_views;
        parts.logger = m_logger;
        parts.fatal = [this](base::Error error) {
            if (m_fatal) m_fatal(std::move(error));
        };
        m_loop = std::make_unique<Loop>(std::move(parts), std::move(opened.start));
    }
    ~NodeOnThreads() override { stop(); }

    void start(LoopThread* thread) override {
        m_loop->start();
        m_thread = thread != nullptr ? thread : &m_ownThread.emplace();
        m_running = true;
        m_thread->begin(*this);
        m_measures->slot.start([this] {
            m_measures->disk->clockChanged();
            m_inbox.call([](RaftLoop&) {});
        });
    }
    void stop() override {
        if (!std::exchange(m_running, false)) return;
        const auto ready = std::make_shared<std::promise<void>>();
        auto future = ready->get_future();
        const bool posted = m_inbox.call([this, ready](RaftLoop&) {
            m_measures->disk->open();
            m_loop->prepareStop(kHandOverNs, [ready] { ready->set_value(); });
        });
        const base::Nanoseconds handOverNs = clock().isPaused() ? kPausedHandOverNs : 2 * kHandOverNs;
        if (posted) future.wait_for(std::chrono::nanoseconds(clock().isInLockstep() ? kLockstepStopNs : handOverNs));
        m_measures->disk->open();
        m_measures->slot.stop();
        m_thread->end();
        if (auto status = m_walWriter->stop(); !status)
            m_logger->error("cannot close the WAL: {}", status.error().text);
        if (auto status = m_backend->commit(); !status)
            m_logger->error("the final backend commit failed: {}", status.error().text);
        m_logger->info("stopped");
    }
    void abandon() override {
        if (!std::exchange(m_running, false)) return;
        m_measures->disk->open();
        m_walWriter->abandon();
        m_measures->slot.stop();
        m_thread->end();
    }
    void onFatal(std::function<void(base::Error)> callback) override { m_fatal = std::move(callback); }

    void afterSteps(std::function<void()> work) override {
        m_inbox.call([this, work = std::move(work)](RaftLoop&) { m_afterStep = work; });
    }

    std::uint64_t nextRequestId() override { return m_requestId.fetch_add(1, std::memory_order_relaxed) + 1; }
    void propose(std::uint64_t requestId, std::string payload, ProposalDone done, std::uint64_t appKey) override {
        const NodeStatus now = m_views.status.load();
        if (payload.size() > m_config.maxRequestBytes) {
            done(mvcc::makeError(mvcc::ApiError::requestTooLarge));
        } else if (now.commit > now.applied + kMaxApplyBacklog) {
            done(mvcc::makeError(mvcc::ApiError::tooManyRequests));
        } else {
            Proposal proposal{requestId, base::Bytes(std::move(payload)), std::move(done), appKey};
            if (!m_inbox.propose(std::move(proposal)))
                proposal.done(mvcc::makeError(mvcc::ApiError::stopped));  // NOLINT(bugprone-use-after-move): see Inbox
        }
    }
    void linearizableRead(ReadDone done, std::uint64_t appKey) override {
        const bool needsKey = appKey != 0 && clock().isInLockstep();
        if (needsKey && m_inbox.call([this, done, appKey](RaftLoop&) {
                m_loop->submit({.kind = ClientInput::Kind::read, .appKey = appKey}, done);
            }))
            return;
        if (!m_inbox.read(std::move(done)))
            done(mvcc::makeError(mvcc::ApiError::stopped));  // NOLINT(bugprone-use-after-move): see Inbox
    }
    const auth::UserStore& users() const override { return *m_users; }
    void read(const std::function<void(const mvcc::Store&)>& read) const override {
        const ReaderGate::Shared gate(m_gate);
        read(*m_store);
    }
    void receive(raft::Message message, const MessageId& id) override {
        if (message.to == m_nodeId && m_inbox.receive({std::move(message), id})) m_measures->slot.messageQueued();
    }
    bool post(std::function<void(RaftLoop&)> work) override { return m_inbox.call(std::move(work)); }

    NodeStatus status() const override { return m_views.status.load(); }
    Membership membership() const override { return *m_views.membership(); }
    bool isMember(std::uint64_t id) const override { return m_views.membership()->members.contains(id); }
    bool wasRemoved(std::uint64_t id) const override { return m_views.membership()->removed.contains(id); }
    const clock::ClusterClock& clock() const override { return *m_measures->clusterClock; }
    clock::NodeSlot& clockSlot() override { return m_measures->slot; }
    TelemetryHub& telemetry() override { return m_hub; }
    Figures& figures() override { return *m_measures->figures; }
    void warn(const std::string& line) override { m_logger->warn("{}", line); }

    std::string snapshotDirectory() const override { return m_snapshotDirectory; }
    base::Status defragment() override {
        Figures& figures = *m_measures->figures;
        const base::Nanoseconds start = m_clock.monotonicNow();
        figures.defragmenting.add(1);
        base::Status status = clock().isInLockstep() ? defragmentInTurn() : defragmentHere();
        figures.defragmenting.add(-1);
        figures.defragment.observeNs(m_clock.monotonicNow() - start);
        return status;
    }
    base::Status commitBackend() override {
        const auto result = std::make_shared<std::promise<base::Status>>();
        auto future = result->get_future();
        const bool asked = m_inbox.call([this, result](RaftLoop&) {
            m_loop->backendCommits().commitUnscheduled([result](base::Status status) { result->set_value(status); });
        });
        return asked ? future.get() : base::Status(mvcc::makeError(mvcc::ApiError::stopped));
    }

    base::Result<std::uint64_t> writeSnapshot(const std::string& path) override {
        const base::Nanoseconds start = m_clock.monotonicNow();
        std::unique_ptr<mvcc::ReadView> view;
        {
            const ReaderGate::Shared gate(m_gate);
            view = m_backend->readView();
        }
        const auto size = storage::writeSnapshotDatabase(*view, storage::posixFileSystem(), path);
        if (!size) return size.error();
        m_measures->figures->backendSnapshot.observeNs(m_clock.monotonicNow() - start);
        return size->databaseBytes;
    }

private:
    // Clients' requests are recorded with their IDs, but the loop must choose the same IDs for its own in every run.
    void joinLockstep(LoopParts& parts, StartState& start) {
        m_lockstep =
            std::make_unique<Lockstep>(*parts.transport, *clock().file(), m_nodeId, m_config.listenPeerUrls.front());
        parts.lockstep = m_lockstep.get();
        parts.transport = &m_lockstep->transport;
        start.incarnation = incarnationOf(m_lockstep->file, m_nodeId, m_lockstep->startedNs);
        const auto drawnNs = static_cast<base::Nanoseconds>(base::Rng(start.incarnation).next() >> 1);
        m_lockstep->lastRequestId = firstRequestId(m_nodeId, drawnNs);
        parts.nextRequestId = [this] { return ++m_lockstep->lastRequestId; };
    }

    base::Status defragmentHere() {
        // The rows that a compaction is about to delete would be copied with all others, and what is still buffered,
        // above all their deletion, would come too late.
        waitForCompactions();
        base::Status status = commitBackend();
        if (status) status = m_backend->defragment();
        if (status) m_inbox.call([this](RaftLoop&) { m_loop->backendCommits().report(); });
        return status;
    }

    // The callback may never run if the node stops, so the wait ends when its last copy is destroyed.
    base::Status defragmentInTurn() {
        base::Status status = mvcc::makeError(mvcc::ApiError::stopped);
        std::promise<void> over;
        std::shared_ptr<base::Status> result(&status, [&over](base::Status*) { over.set_value(); });
        m_inbox.call([this, result = std::move(result)](RaftLoop&) {
            m_loop->submit({ClientInput::Kind::defragment}, [result](const base::Status& done) { *result = done; });
        });
        over.get_future().wait();
        return status;
    }

    void waitForCompactions() {
        const auto done = std::make_shared<std::promise<void>>();
        auto future = done->get_future();
        if (m_inbox.call([this, done](RaftLoop&) { m_loop->whenCompacted([done] { done->set_value(); }); }))
            future.wait();
    }

    // LoopSteps.
    base::Nanoseconds step() override {
        clock::NodeSlot& slot = m_measures->slot;
        slot.beginTurn();
        const base::Nanoseconds next = m_loop->step();
        if (m_afterStep) m_afterStep();
        if (slot.isClaimed()) slot.endTurn(m_loop->progress());
        return next;
    }
    bool hasWork() const override { return !m_inbox.empty(); }
    bool maySleep() override { return m_inbox.maySleep(); }
    // In a hop of the clock, nothing more arrives until this node is done, so a delay would only slow the whole
    // cluster.
    bool mayBeDelayed() const override { return !clock().isInLockstep() && !clock().isPaused(); }
    // What came too late for the last step must not wait for ever.
    void ended() override {
        m_inbox.close();
        InboxBatch rest;
        if (m_inbox.take(rest)) {
            for (Proposal& proposal : rest.proposals) proposal.done(mvcc::makeError(mvcc::ApiError::stopped));
            for (ReadDone& read : rest.reads) read(mvcc::makeError(mvcc::ApiError::stopped));
            for (auto& call : rest.calls) call(*m_loop);
        }
        m_loop->shutDown();
    }

    // In this order on purpose: the backend and the writer call into the loop and the inbox until they are gone.
    Config m_config;
    base::SystemClock m_clock;
    std::unique_ptr<Measures> m_measures;
    std::shared_ptr<spdlog::logger> m_logger;
    std::uint64_t m_nodeId;
    std::string m_snapshotDirectory;
    std::atomic<std::uint64_t> m_requestId;
    std::function<void(base::Error)> m_fatal;
    TelemetryHub m_hub;
    ReaderGate m_gate;
    Inbox m_inbox{[this] { m_thread->wake(); }};
    LoopViews m_views;
    std::unique_ptr<Lockstep> m_lockstep;  // only in a rewindable cluster
    std::unique_ptr<Loop> m_loop;
    std::unique_ptr<ThreadedWalWriter> m_walWriter;
    std::unique_ptr<storage::LmdbBackend> m_backend;
    std::unique_ptr<mvcc::Store> m_store;
    std::unique_ptr<auth::UserStore> m_users;
    std::function<void()> m_afterStep;  // the loop's own
    std::optional<OwnThread> m_ownThread;
    LoopThread* m_thread = nullptr;  // since start()
    bool m_running = false;          // between start() and stop()
};

}  // namespace

base::Result<std::unique_ptr<Node>> Node::create(const Config& config, Transport& transport,
                                                 const Membership* existing) {
    auto logger = makeLogger(config);
    if (!logger) return logger.error();
    using clock::ClusterClock;
    const auto clusterClock =
        config.clockFile.empty() ? ClusterClock::realTime() : ClusterClock::open(config.clockFile);
    if (!clusterClock) return clusterClock.error();
    auto measures = std::make_unique<Measures>(*clusterClock);
    auto opened = openMember(config, measures->files, measures->realClock, existing,
                             [&](const std::string& path, const storage::LmdbOptions& options) {
                                 return measures->openBackend(path, options);
                             });
    if (!opened) return opened.error();
    if (auto claimed = measures->slot.claim(**clusterClock, opened->start.nodeId); !claimed) return claimed.error();
    if (!opened->note.empty()) (*logger)->warn("{}", opened->note);
    (*logger)->info("starting member {} ({}) of cluster {} with data directory {}", base::hexId(opened->start.nodeId),
                    config.name, base::hexId(opened->start.clusterId), memberPaths(config).data);
    return std::unique_ptr<Node>(std::make_unique<NodeOnThreads>(config, transport, std::move(measures),
                                                                 std::move(*opened), std::move(*logger)));
}

bool Node::isFirstStart(const Config& config) {
    base::FileSystem& fs = storage::posixFileSystem();
    const std::string wal = memberPaths(config).wal;
    return !storage::Wal::exists(fs, wal) || storage::Wal::untouched(fs, wal);
}

}  // namespace raftarium::node
