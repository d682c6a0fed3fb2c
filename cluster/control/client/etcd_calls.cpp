// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/api_error.h"
#include "cluster/control/client/etcd_calls_internal.h"

#include <algorithm>
#include <thread>

namespace raftarium::client {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds kLookForLeaderAfter{50};

base::ApiError refusalOf(const grpc::Status& status) { return base::apiErrorNamed(status.error_message()); }
bool hasNoLeader(const grpc::Status& status) { return refusalOf(status) == base::ApiError::noLeader; }
// The last is gRPC's, of a connection that was lost before the call left.
bool nothingWasDone(const grpc::Status& status) {
    return hasNoLeader(status) || refusalOf(status) == base::ApiError::notSupportedForLearner ||
           status.error_message().find("failed to connect to all addresses") != std::string::npos;
}

}  // namespace

std::optional<base::Nanoseconds> dialDeadline(const ClientOptions& options) {
    if (!options.clock->isShared() || !options.onSend || !options.stop.stop_possible()) return std::nullopt;
    return options.clock->monotonicNow() + options.dialTimeoutMs * base::kMillisecond;
}

base::Result<const Endpoint*> awaitEndpoint(Endpoints& endpoints, const ClientOptions& options) {
    constexpr std::int64_t kDialSliceMs = 1000;
    const std::optional<base::Nanoseconds> deadlineNs = dialDeadline(options);
    if (!deadlineNs) return endpoints.choose(options.dialTimeoutMs, options.stop);
    for (;;) {
        auto endpoint = endpoints.choose(std::min(options.dialTimeoutMs, kDialSliceMs), options.stop);
        if (endpoint.ok() || endpoint.error().code == base::Errc::invalidArgument || options.stop.stop_requested() ||
            options.clock->hasReached(*deadlineNs))
            return endpoint;
    }
}

Tries::Tries(Endpoints& endpoints, std::int64_t timeoutMs, Retry retry, bool share, const base::Clock& clock)
    : m_endpoints(endpoints),
      m_timeoutMs(timeoutMs),
      m_retry(retry),
      m_hasOthers(retry != Retry::never && endpoints.size() > 1),
      m_share(share && m_hasOthers),
      m_clock(clock) {}

milliseconds Tries::left() const {
    if (m_timeoutMs <= 0) return milliseconds::max();
    return milliseconds(m_timeoutMs - (m_clock.monotonicNow() - m_beginNs) / base::kMillisecond);
}

std::int64_t Tries::timeoutMs() const {
    if (m_timeoutMs <= 0) return 0;
    const std::int64_t leftMs = std::max<std::int64_t>(left().count(), 1);
    return m_share ? std::min(leftMs, m_timeoutMs / static_cast<std::int64_t>(m_endpoints.size()) + 1) : leftMs;
}

bool Tries::goOn(const grpc::Status& status, const Endpoint& endpoint) {
    const bool unavailable = status.error_code() == grpc::StatusCode::UNAVAILABLE;
    const bool late = status.error_code() == grpc::StatusCode::DEADLINE_EXCEEDED;
    const bool refused = nothingWasDone(status);
    // The next call begins at another endpoint, too: this one may be frozen although it is connected.
    if (unavailable || late || refused) m_endpoints.avoid(&endpoint);
    if (!m_hasOthers || !(refused || (m_retry == Retry::reads && (unavailable || (late && m_share))))) return false;
    const bool all = ++m_asked % m_endpoints.size() == 0;
    if (!all) return left() > milliseconds(0);
    if (!hasNoLeader(status) || left() <= 2 * kLookForLeaderAfter) return false;
    std::this_thread::sleep_for(kLookForLeaderAfter);
    return true;
}

}  // namespace raftarium::client
