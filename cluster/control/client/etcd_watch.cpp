// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One watch, with a stream and a thread of its own. After a break it continues at the next revision, on any endpoint.
#include "cluster/common/base/api_error.h"
#include "cluster/common/telemetry/app_watch.h"
#include "cluster/control/client/backoff.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/etcd_connection.h"
#include "cluster/control/client/receipt.h"
#include "cluster/control/client/watch_progress.h"
#include "proto/etcd/rpc.grpc.pb.h"

#include <grpcpp/client_context.h>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <stop_token>
#include <thread>
#include <utility>

namespace raftarium::client {

namespace pb = etcdserverpb;

namespace {

using Steady = std::chrono::steady_clock;

WatchUpdate updateOf(const pb::WatchResponse& in) {
    WatchUpdate out{headerOf(in.header()), in.created(), in.canceled(), in.compact_revision(), in.cancel_reason(), {}};
    out.watchId = in.watch_id();
    out.events.reserve(static_cast<std::size_t>(in.events_size()));
    for (const auto& event : in.events())
        out.events.push_back({event.type() == mvccpb::Event::DELETE, keyValueOf(event.kv()), event.has_prev_kv(),
                              keyValueOf(event.prev_kv())});
    // Servers give no reason with a compaction; compactRevision says it.
    if (out.canceled && out.cancelReason.empty()) {
        out.cancelReason =
            out.compactRevision != 0 ? base::apiErrorText(base::ApiError::compacted) : "the server gave no reason";
    }
    return out;
}

// A server may accept a stream and end it at once, again and again.
std::chrono::milliseconds pauseAfter(std::size_t failures, bool inGroup) {
    constexpr std::chrono::milliseconds kFirst{100}, kMax{1000}, kMaxInGroup{5000};
    return failures < 2 ? std::chrono::milliseconds(0)
                        : backoffDelay(failures - 1, kFirst, inGroup ? kMaxInGroup : kMax);
}

// Shared by the handle and its thread, so that a handle may be destroyed inside its own callback.
class Watching {
public:
    Watching(std::shared_ptr<Endpoints> endpoints, std::int64_t dialTimeoutMs, std::string key, WatchOptions options,
             std::function<void(WatchUpdate)> onUpdate, std::function<void(base::Error)> onEnd,
             std::function<bool()> keepsDialing)
        : m_endpoints(std::move(endpoints)),
          m_dialTimeoutMs(dialTimeoutMs),
          m_key(std::move(key)),
          m_options(std::move(options)),
          m_onUpdate(std::move(onUpdate)),
          m_onEnd(std::move(onEnd)),
          m_keepsDialing(std::move(keepsDialing)) {}

    void run() {
        const auto giveUpAt = Steady::now() + std::chrono::milliseconds(m_dialTimeoutMs);
        base::Error reason;
        // How many streams in a row brought nothing.
        for (std::size_t failures = 0; !m_stop.stop_requested(); ++failures) {
            if (m_useful) failures = 1;
            m_useful = false;
            waitFor(pauseAfter(failures, m_endpoints->group() != nullptr));
            const auto endpoint = m_endpoints->choose(m_dialTimeoutMs, m_stop.get_token());
            if (!endpoint.ok()) {
                reason = endpoint.error();
                const bool retries = m_created || (m_keepsDialing && m_keepsDialing());
                if (!retries || reason.code != base::Errc::unavailable) break;
                continue;
            }
            const End end = followUnlessDenied(**endpoint);
            reason = end.error;
            if (end.final) break;
            const bool isRejected = base::isApiError(reason, base::ApiError::notSupportedForLearner);
            if (!m_stop.stop_requested() && !isRejected && m_options.onConnection) m_options.onConnection(false);
            m_endpoints->avoid(*endpoint);  // it may be stopping
            if (!m_created && failures >= 2 && Steady::now() >= giveUpAt) break;
        }
        m_receipt.confirm();
        if (!m_stop.stop_requested() && m_onEnd) m_onEnd(reason);
    }

    void setPaused(bool paused) {
        const std::lock_guard lock(m_mutex);
        m_paused = paused;
        m_stopped.notify_all();
    }

    void requestProgress() {
        const std::lock_guard lock(m_mutex);
        m_progressWanted = true;
        askForProgress();
    }

    void stop() {
        const std::lock_guard lock(m_mutex);
        m_stop.request_stop();
        m_stopped.notify_all();
        if (m_context) m_context->TryCancel();
    }

private:
    using Stream = grpc::ClientReaderWriterInterface<pb::WatchRequest, pb::WatchResponse>;
    struct End {
        bool final = false;
        base::Error error;
    };

    // Under m_mutex. A stream may be written to while it is read.
    void askForProgress() {
        if (!m_progressWanted || m_stream == nullptr) return;
        pb::WatchRequest request;
        request.mutable_progress_request();
        m_progressWanted = !m_stream->Write(request);
    }
    // Null: it is to be written to no more.
    void setStream(Stream* stream) {
        const std::lock_guard lock(m_mutex);
        m_stream = stream;
        askForProgress();
    }

    End followUnlessDenied(const Endpoint& endpoint) {
        if (!telemetry::isInternalWatch(m_options.watchId)) return follow(endpoint);
        pb::WatchCreateRequest request;
        request.set_key(m_key);
        request.set_range_end(m_options.rangeEnd);
        std::optional<End> end;
        const grpc::Status status = m_endpoints->session().unlessDenied(callName(request), [&] {
            end = follow(endpoint);
            return end->final ? grpc::Status(grpc::StatusCode::ABORTED, end->error.text) : grpc::Status::OK;
        });
        return end.value_or(End{true, {base::Errc::aborted, status.error_message()}});
    }

    // Reads until the stream breaks (not final) or the watch has ended.
    End follow(const Endpoint& endpoint) {
        if (const auto known = m_endpoints->session().begin(endpoint.channel, m_dialTimeoutMs, m_stop.get_token());
            !known.ok())
            return {!mayComeBack(known), errorOf(known, endpoint.target)};
        m_endpoints->session().awaitTurn(m_stop.get_token());
        m_token = m_endpoints->session().token();
        grpc::ClientContext context;
        Session::add(context, m_token);
        if (m_options.requireLeader) Session::requireLeader(context);
        {
            const std::lock_guard lock(m_mutex);
            if (m_stop.stop_requested()) return {true, {}};
            m_context = &context;
        }
        const auto stub = pb::Watch::NewStub(endpoint.channel);
        const auto stream = stub->Watch(&context);
        const End end = read(endpoint, context, *stream);
        const std::lock_guard lock(m_mutex);
        m_context = nullptr;
        return end;
    }

    End read(const Endpoint& endpoint, grpc::ClientContext& context, Stream& stream) {
        pb::WatchRequest request;
        auto& create = *request.mutable_create_request();
        create.set_key(m_key);
        create.set_range_end(m_options.rangeEnd);
        create.set_start_revision(m_options.startRevision);
        create.set_prev_kv(m_options.prevKv);
        create.set_watch_id(m_options.watchId);
        create.set_progress_notify(m_options.progressNotify);
        const auto finish = [&] {
            setStream(nullptr);
            return stream.Finish();
        };
        pb::WatchResponse response;
        bool going = stream.Write(request);
        if (going) setStream(&stream);
        for (; going && mayRead() && stream.Read(&response);) {
            WatchUpdate update = updateOf(response);
            const bool over = update.canceled;
            const bool compacted = update.compactRevision != 0;
            const End end{true, {compacted ? base::Errc::outOfRange : base::Errc::aborted, update.cancelReason}};
            if (over && update.created && mayRepeat(update.cancelReason)) {
                context.TryCancel();
                (void)finish();
                return renewToken(endpoint);
            }
            m_tokenRenewed = false;
            remember(update);
            const bool repeated = update.created && m_created;
            m_created = m_created || update.created;
            if (!m_stop.stop_requested() && update.created && !over && m_options.onConnection)
                m_options.onConnection(true);
            if (update.created) m_receipt.confirm();
            if (!m_stop.stop_requested() && !repeated && m_onUpdate) m_onUpdate(std::move(update));
            if (over || m_stop.stop_requested()) {
                context.TryCancel();
                (void)finish();
                return end;
            }
        }
        const grpc::Status status = finish();
        if (status.ok())
            return {false,
                    base::sayError(base::Errc::unavailable,
                                   {RAFTARIUM_TEXT("Client", "{0} closed the watch stream"), {endpoint.target}})};
        return {!mayComeBack(status), errorOf(status, endpoint.target)};
    }

    static bool mayComeBack(const grpc::Status& status) {
        return status.error_code() == grpc::StatusCode::UNAVAILABLE ||
               status.error_code() == grpc::StatusCode::CANCELLED ||
               status.error_code() == grpc::StatusCode::INTERNAL || status.error_code() == grpc::StatusCode::UNKNOWN;
    }

    // The watcher was refused, and may not be with another token. etcd 3.4 says of any token that it does not know that
    // the permission is denied.
    bool mayRepeat(const std::string& reason) const {
        if (m_tokenRenewed) return false;
        return m_endpoints->session().mayRepeat(reason) ||
               (!m_token.empty() && base::apiErrorNamed(reason) == base::ApiError::permissionDenied);
    }

    // The next stream has it.
    End renewToken(const Endpoint& endpoint) {
        m_tokenRenewed = true;
        if (m_endpoints->group() != nullptr) return renewTokenIfInvalid(endpoint);
        const grpc::Status known =
            m_endpoints->session().renew(endpoint.channel, m_dialTimeoutMs, m_token, m_stop.get_token());
        if (known.ok()) return {};
        return {!mayComeBack(known), errorOf(known, endpoint.target)};
    }

    // A login adds a log entry, and a watch outside the user's permissions is no reason for one. A read tells the two
    // cases apart, and the session logs in again only if that read finds the token invalid.
    End renewTokenIfInvalid(const Endpoint& endpoint) {
        pb::RangeRequest request;
        request.set_key(m_key.empty() ? std::string(1, '\0') : m_key);
        request.set_serializable(true);
        request.set_count_only(true);
        pb::RangeResponse response;
        const grpc::Status status =
            m_endpoints->session().run(endpoint.channel, m_dialTimeoutMs, [&](grpc::ClientContext& context) {
                return pb::KV::NewStub(endpoint.channel)->Range(&context, request, &response);
            });
        // The next stream reports a denied permission in the usual way.
        if (status.ok() || status.error_code() == grpc::StatusCode::PERMISSION_DENIED) return {};
        return {!mayComeBack(status), errorOf(status, endpoint.target)};
    }

    // Waits while the watch is paused; false if it ends meanwhile.
    bool mayRead() {
        std::unique_lock lock(m_mutex);
        m_stopped.wait(lock, [this] { return m_stop.stop_requested() || !m_paused; });
        return !m_stop.stop_requested();
    }

    // Remembers where to continue after a break.
    void remember(const WatchUpdate& update) {
        if (update.created && m_options.startRevision == 0) m_options.startRevision = update.header.revision + 1;
        if (!update.events.empty()) m_options.startRevision = update.events.back().kv.modRevision + 1;
        // Otherwise a watch without events would later ask for revisions that are compacted by then.
        if (update.isProgress())
            m_options.startRevision = std::max(m_options.startRevision, update.header.revision + 1);
        m_useful = m_useful || !update.events.empty() || update.isProgress();
    }

    void waitFor(std::chrono::milliseconds pause) {
        std::unique_lock lock(m_mutex);
        m_stopped.wait_for(lock, pause, [this] { return m_stop.stop_requested(); });
    }

    std::shared_ptr<Endpoints> m_endpoints;
    std::int64_t m_dialTimeoutMs;
    std::string m_key;
    WatchOptions m_options;
    std::function<void(WatchUpdate)> m_onUpdate;
    std::function<void(base::Error)> m_onEnd;
    std::function<bool()> m_keepsDialing;  // whether to go on after the first connection has timed out; may be null
    const Receipt m_receipt = Receipt::current();  // of the thread that starts the watch
    std::string m_token;                   // of the last stream
    bool m_tokenRenewed = false;           // because the stream before was refused
    bool m_useful = false;                 // the last stream brought events or progress
    bool m_created = false;                // on any endpoint
    std::stop_source m_stop;
    bool m_paused = false;  // under m_mutex
    std::mutex m_mutex;
    std::condition_variable m_stopped;
    grpc::ClientContext* m_context = nullptr;  // under m_mutex, like the next two
    Stream* m_stream = nullptr;
    bool m_progressWanted = false;
};

class Handle final : public WatchHandle {
public:
    explicit Handle(std::shared_ptr<Watching> watching)
        : m_watching(std::move(watching)), m_thread([shared = m_watching] { shared->run(); }) {}
    ~Handle() override {
        m_watching->stop();
        if (m_thread.get_id() == std::this_thread::get_id())
            m_thread.detach();
        else
            m_thread.join();
    }
    void setPaused(bool paused) override { m_watching->setPaused(paused); }
    void requestProgress() { m_watching->requestProgress(); }

private:
    std::shared_ptr<Watching> m_watching;
    std::thread m_thread;
};

}  // namespace

void requestProgress(WatchHandle& watch) {
    if (auto* const own = dynamic_cast<Handle*>(&watch)) own->requestProgress();
}

std::unique_ptr<WatchHandle> startWatch(std::shared_ptr<Endpoints> endpoints, std::int64_t dialTimeoutMs,
                                        const std::string& key, const WatchOptions& options,
                                        std::function<void(WatchUpdate)> onUpdate,
                                        std::function<void(base::Error)> onEnd, std::function<bool()> keepsDialing) {
    return std::make_unique<Handle>(std::make_shared<Watching>(std::move(endpoints), dialTimeoutMs, key, options,
                                                               std::move(onUpdate), std::move(onEnd),
                                                               std::move(keepsDialing)));
}

}  // namespace raftarium::client
