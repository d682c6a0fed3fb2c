// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/denial.h"
#include "cluster/control/client/receipt_call_internal.h"
#include "cluster/control/client/session_internal.h"
#include "proto/etcd/rpc.grpc.pb.h"

#include <chrono>
#include <utility>

namespace raftarium::client {

using base::ApiError;

namespace {

constexpr std::int64_t kAskWithinMs = 5000;  // where the call itself has no limit

}  // namespace

std::shared_ptr<const base::Text> refusalInWords(base::ApiError refusal) {
    const auto say = [](base::TextTemplate words) { return std::make_shared<const base::Text>(base::Text{words, {}}); };
    if (refusal == ApiError::userEmpty)
        return say(RAFTARIUM_TEXT("Client", "authentication is enabled on this cluster: sign in on the Security tab"));
    if (refusal == ApiError::authFailed) return say(RAFTARIUM_TEXT("Client", "incorrect user name or password"));
    if (refusal == ApiError::permissionDenied)
        return say(RAFTARIUM_TEXT("Client", "permission denied: none of this user's roles allows it"));
    return nullptr;
}

Session::Session(const Credentials& credentials, bool several, std::shared_ptr<ClientGroup> group)
    : m_user(credentials.user),
      m_password(credentials.password),
      m_several(several),
      m_isReadOnly(credentials.readOnly),
      m_group(std::move(group)) {
    if (m_group) m_token = m_group->shareToken(credentials, m_token);
}

grpc::Status Session::unlessDenied(const std::string& name, const std::function<grpc::Status()>& call) {
    if (!m_group || !m_isReadOnly) return call();
    std::unique_lock lock(m_token->mutex);
    if (const auto known = m_token->denials.find(name); known != m_token->denials.end()) return known->second;
    lock.unlock();
    grpc::Status status = call();
    lock.lock();
    if (isDenial(base::apiErrorNamed(status.error_message()))) m_token->denials.emplace(name, status);
    return status;
}

void Session::awaitTurn(const std::stop_token& stop) const {
    if (m_group) m_group->awaitTurn(stop);
}

void Session::limit(grpc::ClientContext& context, std::int64_t timeoutMs) {
    if (timeoutMs > 0) context.set_deadline(std::chrono::system_clock::now() + std::chrono::milliseconds(timeoutMs));
}

void Session::add(grpc::ClientContext& context, const std::string& token) {
    if (!token.empty()) context.AddMetadata("token", token);
}

void Session::requireLeader(grpc::ClientContext& context) { context.AddMetadata("hasleader", "true"); }

std::string Session::token() const {
    const std::lock_guard lock(m_token->mutex);
    return m_token->value;
}

void Session::discard(const std::string& rejected) {
    const std::lock_guard lock(m_token->mutex);
    if (m_token->value == rejected) m_token->requested = false;
}

std::string Session::validToken() const {
    const std::lock_guard lock(m_token->mutex);
    return m_token->requested ? m_token->value : std::string();
}

bool Session::mayRepeat(std::string_view text) const {
    // The users were changed while the call was under way; that can happen to a caller known by a certificate, too.
    const ApiError refusal = base::apiErrorNamed(text);
    if (refusal == ApiError::authOldRevision) return true;
    // The second: since the token was asked for, users have come to be checked.
    return given() && (refusal == ApiError::invalidAuthToken || refusal == ApiError::userEmpty);
}

grpc::Status Session::begin(const std::shared_ptr<grpc::Channel>& channel, std::int64_t timeoutMs,
                            const std::stop_token& stop) {
    const auto asked = [this] {
        const std::lock_guard lock(m_token->mutex);
        return m_token->requested;
    };
    if (!given() || asked()) return grpc::Status::OK;
    const std::lock_guard one(m_token->renewing);
    return asked() ? grpc::Status::OK : authenticate(channel, timeoutMs, stop);
}

// A login needs a quorum too. It changes nothing, so it is repeated for as long as a slow clock allows.
grpc::Status Session::beginWithin(const std::shared_ptr<grpc::Channel>& channel, std::int64_t timeoutMs,
                                  const clock::ClusterClock& clock, const std::stop_token& stop) {
    const base::Nanoseconds deadlineNs = clock.monotonicNow() + timeoutMs * base::kMillisecond;
    while (true) {
        grpc::Status status = begin(channel, timeoutMs, stop);
        const bool timedOut = status.error_code() == grpc::StatusCode::DEADLINE_EXCEEDED;
        if (!timedOut || !clock.isShared() || clock.hasReached(deadlineNs) || stop.stop_requested()) return status;
    }
}

grpc::Status Session::renew(const std::shared_ptr<grpc::Channel>& channel, std::int64_t timeoutMs,
                            const std::string& used, const std::stop_token& stop) {
    discard(used);
    return begin(channel, timeoutMs, stop);
}

grpc::Status Session::authenticate(const std::shared_ptr<grpc::Channel>& channel, std::int64_t timeoutMs,
                                   const std::stop_token& stop) {
    awaitTurn(stop);
    grpc::ClientContext context;
    limit(context, timeoutMs > 0 ? timeoutMs : kAskWithinMs);
    const std::stop_callback cancelCall(stop, [&context] { context.TryCancel(); });
    if (m_several) requireLeader(context);
    etcdserverpb::AuthenticateRequest request;
    request.set_name(m_user);
    request.set_password(m_password);
    etcdserverpb::AuthenticateResponse answer;
    // A login waits for a quorum, so its receipt has to count for the request that follows it (see RequestTurn).
    const Receipt receipt = Receipt::current();
    const grpc::Status status = receipt.isAwaited()
                                    ? callWithReceipt(channel, context, request, answer, receipt)
                                    : etcdserverpb::Auth::NewStub(channel)->Authenticate(&context, request, &answer);
    // A learner gives no token, but answers some calls without.
    const ApiError refusal = base::apiErrorNamed(status.error_message());
    if (refusal == ApiError::notSupportedForLearner) return grpc::Status::OK;
    if (!status.ok() && refusal != ApiError::authNotEnabled) return status;
    const std::lock_guard lock(m_token->mutex);
    m_token->value = answer.token();
    m_token->requested = true;
    return grpc::Status::OK;
}

}  // namespace raftarium::client
