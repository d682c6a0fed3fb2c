// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Calls of etcd's API at the first endpoint that can serve them. Internal to this layer.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/common/telemetry/app_watch.h"
#include "cluster/control/client/channels_internal.h"
#include "cluster/control/client/etcd_types.h"
#include "cluster/control/client/receipt_call_internal.h"
#include "cluster/control/client/request_turn.h"

#include <grpcpp/client_context.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <type_traits>
#include <utility>

namespace etcdserverpb {
class HashKVRequest;
class LeaseLeasesRequest;
class MemberListRequest;
class StatusRequest;
}  // namespace etcdserverpb

namespace raftarium::client {

// Which calls may be made again at another endpoint. A read, whenever one cannot serve it. A write only if it was
// refused before anything was done, for without an answer it is unknown whether it was done: where the server knows no
// leader (it is asked to say so), or is a learner, or never got the request. etcd's client has the same rule.
enum class Retry : std::uint8_t { never, reads, writes };

// True if another endpoint may be able to answer.
inline bool mayBeElsewhere(const base::Error& error) {
    return error.code == base::Errc::unavailable || error.code == base::Errc::timeout;
}

// Also where users are checked. The answers are small, so that one which does not come soon is asked for elsewhere.
template <typename Request>
constexpr bool kAnybodyMayAsk =
    std::is_same_v<Request, etcdserverpb::StatusRequest> || std::is_same_v<Request, etcdserverpb::MemberListRequest>;

// False: a member answers by itself, also while nobody leads.
template <typename Request>
bool needsLeader(const Request& request) {
    if constexpr (requires { request.serializable(); })
        return !request.serializable();
    else
        return !kAnybodyMayAsk<Request> && !std::is_same_v<Request, etcdserverpb::HashKVRequest> &&
               !std::is_same_v<Request, etcdserverpb::LeaseLeasesRequest>;
}

// Returns the cluster time until which to wait for a connection, or nothing if the wait takes real time. A pause may
// last indefinitely, so only a caller that tracks its request with onSend and can cancel it waits through a pause.
std::optional<base::Nanoseconds> dialDeadline(const ClientOptions& options);
base::Result<const Endpoint*> awaitEndpoint(Endpoints& endpoints, const ClientOptions& options);

// One call, from its first endpoint to the last. All of them together have the time of one request.
class Tries {
public:
    // `share`: each endpoint gets its part of that time, instead of all that is left.
    Tries(Endpoints& endpoints, std::int64_t timeoutMs, Retry retry, bool share, const base::Clock& clock);
    bool hasOthers() const { return m_hasOthers; }
    std::int64_t timeoutMs() const;  // for the next try; 0: no limit
    // Whether to try again after this refusal, at another endpoint. While nobody leads it waits a little first, because
    // one may be elected.
    bool goOn(const grpc::Status& status, const Endpoint& endpoint);

private:
    std::chrono::milliseconds left() const;

    Endpoints& m_endpoints;
    const std::int64_t m_timeoutMs;
    const Retry m_retry;
    const bool m_hasOthers, m_share;
    const base::Clock& m_clock;
    const base::Nanoseconds m_beginNs = m_clock.monotonicNow();
    std::size_t m_asked = 0;
};

template <typename Service, typename Request, typename Response>
base::Result<Response> callEtcd(Endpoints& endpoints, const ClientOptions& options, Retry retry,
                                grpc::Status (Service::Stub::*method)(grpc::ClientContext*, const Request&, Response*),
                                const Request& request) {
    // Other requests are answered during a pause too, unless the node is frozen, and then they must time out.
    const clock::ClusterClock& clock = needsLeader(request) ? *options.clock : *clock::ClusterClock::realTime();
    Tries tries(endpoints, options.requestTimeoutMs, retry, kAnybodyMayAsk<Request>, clock);
    const bool requiresLeader = tries.hasOthers() && needsLeader(request);
    base::Error last;
    for (bool first = true;; first = false) {
        const auto endpoint = awaitEndpoint(endpoints, options);
        if (!endpoint.ok()) return first ? endpoint.error() : last;
        Response response;
        const auto stub = Service::NewStub((*endpoint)->channel);
        const Receipt receipt = Receipt::current();
        std::optional<RequestTurn> turn;
        if (receipt.isAwaited() && needsLeader(request)) turn.emplace((*endpoint)->target);
        const auto send = [&] {
            return endpoints.session().run(
                (*endpoint)->channel, tries.timeoutMs(),
                [&](grpc::ClientContext& context) {
                    if (requiresLeader) Session::requireLeader(context);
                    if (options.background) context.AddMetadata(telemetry::kBackgroundMetadata, "true");
                    if (options.requestKey != 0)
                        context.AddMetadata(telemetry::kRequestKeyMetadata, std::to_string(options.requestKey));
                    if (options.onSend) options.onSend();
                    if (!turn) return (*stub.*method)(&context, request, &response);
                    turn->await(clock, options.stop);
                    return callWithReceipt((*endpoint)->channel, context, request, response, Receipt::awaited([&] {
                                               turn->pass();
                                               receipt.confirm();
                                           }));
                },
                kAnybodyMayAsk<Request>, options.stop, clock);
        };
        const bool isRemoteRead = options.background && endpoints.group() && retry != Retry::writes;
        const grpc::Status status = isRemoteRead ? endpoints.session().unlessDenied(callName(request), send) : send();
        if constexpr (requires { response.header().cluster_id(); }) {
            // A proxy may forward each request on one connection to a different server.
            if (status.ok() && endpoints.group() && endpoints.group()->isOtherCluster(response.header().cluster_id()))
                return otherClusterError((*endpoint)->target);
        }
        if (status.ok()) return response;
        last = errorOf(status, (*endpoint)->target);
        if (!tries.goOn(status, **endpoint)) return last;
    }
}

}  // namespace raftarium::client
