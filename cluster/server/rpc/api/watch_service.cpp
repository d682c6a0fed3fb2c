// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/watch_service.h"

#include "cluster/common/telemetry/app_watch.h"
#include "cluster/server/rpc/api/watch_items.h"

#include <atomic>
#include <deque>
#include <mutex>
#include <utility>
#include <variant>
#include <vector>

namespace raftarium::rpc {
namespace {

// Batches that wait for the network: so many, and two for each watcher of the stream, so that the queue has room for a
// change that all of them watch. The batches share their events.
constexpr std::size_t kQueuedBatchesMax = 128;  // as etcd's channel of a stream
constexpr std::size_t kAnswersOwedMax = 1024;   // then the next request is not read
// A response is split from --max-request-bytes and this on, as in etcd.
constexpr std::size_t kFragmentOverheadBytes = 512 << 10;

// etcd gives an error of gRPC in Go's text form here, and no code beside it.
std::string refusalReason(const base::Error& error) {
    mvcc::ApiError reason = mvcc::apiErrorOf(error);
    if (reason != mvcc::ApiError::invalidAuthToken && reason != mvcc::ApiError::authOldRevision &&
        reason != mvcc::ApiError::userEmpty)
        reason = mvcc::ApiError::permissionDenied;
    const CallStatus status = toStatus(reason);
    return std::string("rpc error: code = ") + statusCodeName(status.code) + " desc = " + status.text;
}

}  // namespace

class WatchStream final : public StreamCall, public mvcc::WatchSink, Task {
public:
    explicit WatchStream(WatchService& service) : m_service(service), m_context(service.m_context) {}

    // Raft loop.
    bool offer(mvcc::WatchBatch& batch) override {
        const std::lock_guard lock(m_mutex);
        if (m_closed) return true;  // the client has left; the watcher ends with the stream
        if (m_batches >= capacity()) {
            m_refused = true;
            return false;
        }
        ++m_batches;
        if (batch.canceled && m_watchers > 0) --m_watchers;
        m_queue.emplace_back(std::move(batch));
        wake();
        return true;
    }
    std::optional<mvcc::WatchQueueState> queueState() const override {
        const std::lock_guard lock(m_mutex);
        return mvcc::WatchQueueState{m_batches, capacity(), m_sentRevision.load(std::memory_order_relaxed),
                                     m_pendingWrite.load(std::memory_order_relaxed)};
    }

private:
    std::size_t capacity() const { return kQueuedBatchesMax + 2 * m_watchers; }  // m_mutex held
    void opened() override;
    void received(std::string_view message) override;
    void halfClosed() override {}
    void written() override {
        m_pendingWrite.store(0, std::memory_order_relaxed);
        pump();
    }
    void cancelled() override;
    void release() override;
    void run() override;

    void openStream();
    void create(const etcdserverpb::WatchCreateRequest& request);
    base::Status mayWatch(const etcdserverpb::WatchCreateRequest& request) const;
    void cancel(mvcc::WatchId watch);
    void enqueue(WatchAnswer answer);
    void wake();  // m_mutex held
    void oweAnswer();
    void answerNothing();
    void pump();
    void readAgain();
    bool encodeMore();  // false: nothing queued
    void encode(const WatchAnswer& answer, HeaderValues header);

    WatchService& m_service;
    const ApiContext& m_context;
    mvcc::StreamId m_stream = 0;
    bool m_opening = false;
    bool m_released = false;
    bool m_readPaused = false;
    std::deque<Payload> m_outgoing;
    std::vector<WatchItem> m_taken;  // taken from the queue; the first m_encoded are encoded
    std::size_t m_encoded = 0;
    WatchJoiner m_joiner;
    std::vector<Payload> m_responses;
    std::uint64_t m_writes = 0;
    std::atomic<std::uint64_t> m_pendingWrite{0};
    std::atomic<std::int64_t> m_sentRevision{0};

    mutable std::mutex m_mutex;
    std::vector<WatchItem> m_queue;
    std::size_t m_batches = 0;      // in m_queue
    std::size_t m_answersOwed = 0;  // answers in m_queue, and those that the raft loop will put there
    std::size_t m_watchers = 0;
    bool m_refused = false;  // a batch was refused since the queue was last taken
    bool m_wakePosted = false;
    bool m_closed = false;
};

void WatchService::registerMethods(MethodTable& table) {
    table.add({.path = "/etcdserverpb.Watch/Watch",
               .kind = MethodKind::bidirectional,
               .permission = Permission::keys,
               .open = [this] { return std::make_unique<WatchStream>(*this); }});
}

void WatchService::finishAll() {
    m_stopping = true;
    for (WatchStream* stream : m_streams) stream->finish(toStatus(mvcc::ApiError::noLeader));
}

void WatchStream::opened() {
    m_service.m_streams.insert(this);
    if (m_service.m_stopping) return finish(toStatus(mvcc::ApiError::noLeader));
    m_opening = true;
    if (m_context.callers().isAhead(info()))
        m_context.node().linearizableRead([this](const base::Status&) { openStream(); });
    else
        openStream();
}

void WatchStream::openStream() {
    m_context.node().ask(&node::RaftLoop::openWatchStream, *this, [this](mvcc::StreamId id) {
        edge().post([this, id] {
            m_opening = false;
            m_stream = id;
            if (m_released) {
                release();
            } else {
                read();
            }
        });
    });
}

void WatchStream::received(std::string_view message) {
    etcdserverpb::WatchRequest request;
    if (!request.ParseFromArray(message.data(), static_cast<int>(message.size()))) return finish(malformedMessage());
    switch (request.request_union_case()) {
        case etcdserverpb::WatchRequest::kCreateRequest:
            create(request.create_request());
            break;
        case etcdserverpb::WatchRequest::kCancelRequest:
            cancel(request.cancel_request().watch_id());
            break;
        case etcdserverpb::WatchRequest::kProgressRequest:
            // The answer is a batch of the whole stream.
            m_context.node().post([id = m_stream](node::RaftLoop& raft) { raft.requestWatchProgress(id); });
            break;
        case etcdserverpb::WatchRequest::REQUEST_UNION_NOT_SET:
            break;  // a request of a later version; ignored, as in etcd
    }
    m_readPaused = true;
    readAgain();
}

void WatchStream::readAgain() {
    if (!m_readPaused || finished()) return;
    {
        const std::lock_guard lock(m_mutex);
        if (m_answersOwed >= kAnswersOwedMax) return;
    }
    m_readPaused = false;
    read();
}

void WatchStream::oweAnswer() {
    const std::lock_guard lock(m_mutex);
    ++m_answersOwed;
}

// Raft loop.
void WatchStream::answerNothing() {
    const std::lock_guard lock(m_mutex);
    if (m_closed) return;
    --m_answersOwed;
    wake();
}

void WatchStream::create(const etcdserverpb::WatchCreateRequest& request) {
    oweAnswer();
    if (const base::Status allowed = mayWatch(request); !allowed) {
        WatchAnswer refused;
        refused.response.created = true;
        refused.response.canceled = true;
        refused.response.cancelReason = refusalReason(allowed.error());
        return enqueue(std::move(refused));
    }
    mvcc::WatchRequest watch;
    watch.key = request.key();
    watch.rangeEnd = request.range_end();
    watch.startRevision = request.start_revision();
    watch.id = request.watch_id();
    watch.ignoresHold = telemetry::isInternalWatch(watch.id);  // the app's panels must work during a lesson
    watch.prevKv = request.prev_kv();
    watch.fragment = request.fragment();
    watch.progressNotify = request.progress_notify();
    for (const int filter : request.filters()) {
        if (filter == etcdserverpb::WatchCreateRequest::NOPUT) watch.noPut = true;
        if (filter == etcdserverpb::WatchCreateRequest::NODELETE) watch.noDelete = true;
    }
    m_context.node().ask(&node::RaftLoop::createWatch, m_stream, std::move(watch),
                         [this](const base::Result<mvcc::WatchCreated>& made) {
                             WatchAnswer answer;
                             answer.response.created = true;
                             if (made) {
                                 answer.response.watch = made->id;
                                 answer.revision = made->revision;
                             } else {
                                 answer.response.canceled = true;
                                 answer.response.cancelReason = made.error().text;
                             }
                             enqueue(std::move(answer));
                         });
}

base::Status WatchStream::mayWatch(const etcdserverpb::WatchCreateRequest& request) const {
    base::Status allowed;
    if (!m_context.callers().checked()) return allowed;
    const std::string_view first = request.key().empty() ? std::string_view("\0", 1) : std::string_view(request.key());
    m_context.node().read([&](const mvcc::Store&) {
        allowed = m_context.callers().checkKeys(info(), auth::Access::read, {first, request.range_end()});
    });
    return allowed;
}

void WatchStream::cancel(mvcc::WatchId watch) {
    oweAnswer();
    m_context.node().ask(&node::RaftLoop::cancelWatch, m_stream, watch, [this, watch](bool existed) {
        if (!existed) return answerNothing();  // as etcd
        WatchAnswer answer;
        answer.response.watch = watch;
        answer.response.canceled = true;
        enqueue(std::move(answer));
    });
}

// Runs on the raft loop, so that the answer is in the right order with the batches.
void WatchStream::enqueue(WatchAnswer answer) {
    const std::lock_guard lock(m_mutex);
    if (m_closed) return;
    if (answer.response.created && !answer.response.canceled) ++m_watchers;
    if (answer.response.canceled && !answer.response.created && m_watchers > 0) --m_watchers;
    m_queue.emplace_back(std::move(answer));
    wake();
}

void WatchStream::wake() {
    if (m_wakePosted) return;
    m_wakePosted = true;
    edge().post(*this);
}

void WatchStream::run() {
    {
        const std::lock_guard lock(m_mutex);
        m_wakePosted = false;
    }
    guarded([this] { pump(); });
}

void WatchStream::encode(const WatchAnswer& answer, HeaderValues header) {
    header.revision = answer.revision != 0 ? answer.revision : m_context.revision();
    m_outgoing.push_back(encodeWatchControl(header, answer.response));
}

// Takes a bounded number of items, so that a slow client's responses are not encoded in advance.
bool WatchStream::encodeMore() {
    constexpr std::size_t kResponsesAtOnce = 64;
    if (m_encoded == m_taken.size()) {
        m_taken.clear();
        m_encoded = 0;
        bool room = false, crowded = false;
        {
            const std::lock_guard lock(m_mutex);
            m_taken.swap(m_queue);
            m_answersOwed -= m_taken.size() - m_batches;
            // Joining is tried only if some watcher certainly has more than one batch.
            crowded = std::exchange(m_batches, 0) > m_watchers;
            room = std::exchange(m_refused, false);
        }
        if (crowded) m_joiner.join(m_taken);
        if (room) m_context.node().post([id = m_stream](node::RaftLoop& raft) { raft.retryWatchStream(id); });
        if (m_taken.empty()) return false;
    }
    HeaderValues header{m_context.clusterId(), m_context.memberId(), 0, m_context.node().status().term};
    for (; m_encoded < m_taken.size() && m_outgoing.size() < kResponsesAtOnce; ++m_encoded) {
        WatchItem& item = m_taken[m_encoded];
        if (const auto* answer = std::get_if<WatchAnswer>(&item)) {
            encode(*answer, header);
            continue;
        }
        auto& batch = std::get<mvcc::WatchBatch>(item);
        header.revision = batch.revision;
        m_responses.clear();
        const std::size_t fragmentBytes =
            batch.fragment ? m_context.config().maxRequestBytes + kFragmentOverheadBytes : 0;
        m_service.m_encoder.encodeBatch(header, batch, fragmentBytes, m_responses);
        for (Payload& response : m_responses) m_outgoing.push_back(std::move(response));
        if (!batch.events.empty()) m_sentRevision.store(batch.events.back()->revision.main, std::memory_order_relaxed);
        batch.events = {};
    }
    return true;
}

void WatchStream::pump() {
    if (!writing() && !finished() && (!m_outgoing.empty() || encodeMore())) {
        Payload response = std::move(m_outgoing.front());
        m_outgoing.pop_front();
        m_pendingWrite.store(++m_writes, std::memory_order_relaxed);
        write(std::move(response));
    }
    readAgain();
}

void WatchStream::cancelled() {
    m_service.m_streams.erase(this);
    const std::lock_guard lock(m_mutex);
    m_closed = true;
    m_queue.clear();
    m_batches = 0;
    m_refused = false;
}

void WatchStream::release() {
    m_released = true;
    if (m_opening) return;
    if (m_stream == 0) {
        delete this;
        return;
    }
    // After this answer no callback of the node uses the stream.
    m_context.node().ask(&node::RaftLoop::closeWatchStream, m_stream, [this] { edge().post([this] { delete this; }); });
}

}  // namespace raftarium::rpc
