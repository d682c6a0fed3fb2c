// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Who a client is to a cluster that checks users: the token that Authenticate gives for a name and a password. Internal
// to this layer.
#pragma once

#include "cluster/common/base/api_error.h"
#include "cluster/common/base/text.h"
#include "cluster/common/clock/timeout.h"
#include "cluster/control/client/client_group.h"
#include "cluster/control/client/credentials.h"

#include <grpcpp/channel.h>
#include <grpcpp/client_context.h>
#include <grpcpp/support/status.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <stop_token>
#include <string>
#include <string_view>

namespace raftarium::client {

// What the app says of the refusals of a cluster that checks its users: etcd's words are no help to a newcomer. Null:
// it is none of them.
std::shared_ptr<const base::Text> refusalInWords(base::ApiError refusal);

// Returns the same name for requests that need the same permission.
template <typename Request>
std::string callName(const Request& request) {
    std::string name(request.GetTypeName());
    if constexpr (requires { request.range_end(); })
        return name + std::to_string(request.key().size()) + ' ' + request.key() + request.range_end();
    else if constexpr (requires { request.revision(); })
        return name;
    else
        return name + request.SerializeAsString();
}

// The sessions of one ClientGroup share this if they have the same user.
struct AuthToken {
    std::mutex renewing;  // held during a login, because one login is enough for all who wait
    std::mutex mutex;     // guards the following fields
    std::string value;
    bool requested = false;
    std::map<std::string, grpc::Status> denials;  // by call; see Session::unlessDenied()
};

// Any thread. Without a name or without a password nobody is asked, and calls go without a token.
class Session {
public:
    // `several`: there are other endpoints to ask. Then a member without a leader, which can give no token, refuses at
    // once. With a `group`, the session uses the group's token and keeps to its rate limit.
    explicit Session(const Credentials& credentials, bool several = false, std::shared_ptr<ClientGroup> group = {});

    // This session sends neither a password nor a token.
    static Session anonymous(std::shared_ptr<ClientGroup> group) {
        Credentials credentials;
        credentials.readOnly = true;
        return Session(credentials, false, std::move(group));
    }

    // Waits until the rate limit allows another request, or until `stop` is requested. run() does this itself.
    void awaitTurn(const std::stop_token& stop = {}) const;

    // Asks this server for a token, unless one was asked for before. The error is that of Authenticate.
    grpc::Status begin(const std::shared_ptr<grpc::Channel>& channel, std::int64_t timeoutMs,
                       const std::stop_token& stop = {});
    std::string token() const;  // empty where users are not checked
    // A rejected token is not sent again, because etcd logs a warning each time. The next begin() logs in.
    void discard(const std::string& rejected);
    std::string validToken() const;  // like token(), but empty after discard()
    static void add(grpc::ClientContext& context, const std::string& token);
    // The server refuses the call with "etcdserver: no leader" if it knows none, instead of waiting for one.
    static void requireLeader(grpc::ClientContext& context);

    // Whether a refused call may succeed with another token. `text` is that of the status, or the reason for which a
    // watch was canceled. Such a call has done nothing.
    bool mayRepeat(std::string_view text) const;
    // Asks for another token than `used`, unless somebody has done so since.
    grpc::Status renew(const std::shared_ptr<grpc::Channel>& channel, std::int64_t timeoutMs, const std::string& used,
                       const std::stop_token& stop);

    // Runs `call` with a context that has the token and the time limit (0: none); once more if another token may help.
    // What anybody may ask needs none: it is answered also while nobody leads, when no token can be had. The time
    // limit follows `clock`. `stop` ends the login and the call, which would otherwise wait through a pause.
    template <typename Call>
    grpc::Status run(const std::shared_ptr<grpc::Channel>& channel, std::int64_t timeoutMs, const Call& call,
                     bool anybodyMayAsk = false, const std::stop_token& stop = {},
                     const clock::ClusterClock& clock = *clock::ClusterClock::realTime()) {
        if (!anybodyMayAsk)
            if (grpc::Status known = beginWithin(channel, timeoutMs, clock, stop); !known.ok()) return known;
        for (bool again = true;; again = false) {
            awaitTurn(stop);
            const std::string used = anybodyMayAsk ? validToken() : token();
            grpc::ClientContext context;
            add(context, used);
            const std::stop_callback cancelCall(stop, [&context] { context.TryCancel(); });
            grpc::Status status = callWithin(context, timeoutMs, clock, call);
            if (status.ok() || !again || !mayRepeat(status.error_message())) return status;
            if (grpc::Status known = renew(channel, timeoutMs, used, stop); !known.ok()) return known;
        }
    }

    // etcd counts and logs each denial, and many of them raise an alert. So a read-only group sends a denied call only
    // once for each login, and then repeats the response by itself. `name` comes from callName().
    grpc::Status unlessDenied(const std::string& name, const std::function<grpc::Status()>& call);

    // Runs `call` with a time limit that follows `clock`.
    template <typename Call>
    static grpc::Status callWithin(grpc::ClientContext& context, std::int64_t timeoutMs,
                                   const clock::ClusterClock& clock, const Call& call) {
        if (!clock.isShared() || timeoutMs <= 0) {
            limit(context, timeoutMs);
            return call(context);
        }
        const clock::Timeout timeout(clock, timeoutMs * base::kMillisecond, [&context] { context.TryCancel(); });
        grpc::Status status = call(context);
        if (status.error_code() != grpc::StatusCode::CANCELLED || !timeout.expired()) return status;
        return {grpc::StatusCode::DEADLINE_EXCEEDED, "Deadline Exceeded"};
    }

private:
    bool given() const { return !m_user.empty() && !m_password.empty(); }
    grpc::Status beginWithin(const std::shared_ptr<grpc::Channel>& channel, std::int64_t timeoutMs,
                             const clock::ClusterClock& clock, const std::stop_token& stop);
    static void limit(grpc::ClientContext& context, std::int64_t timeoutMs);
    grpc::Status authenticate(const std::shared_ptr<grpc::Channel>& channel, std::int64_t timeoutMs,
                              const std::stop_token& stop);

    const std::string m_user, m_password;
    const bool m_several, m_isReadOnly;
    const std::shared_ptr<ClientGroup> m_group;
    std::shared_ptr<AuthToken> m_token = std::make_shared<AuthToken>();
};

}  // namespace raftarium::client
