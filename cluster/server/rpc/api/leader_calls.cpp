// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/leader_calls.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/rpc/peers/member_messages.h"
#include "cluster/server/wire/go_messages.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

namespace raftarium::rpc {
namespace {

namespace pb = etcdserverpb;

constexpr base::Nanoseconds kRetryAfter = 50 * base::kMillisecond;
// A call that waits for a leader looks so often whether its caller is still there.
constexpr base::Nanoseconds kLookAfterCaller = 250 * base::kMillisecond;

// The node answers "another member leads" with the id of the leader as text.
bool saysElsewhere(const base::Error& error) {
    return error.code == base::Errc::unavailable && error.api == 0 && base::parseHexId(error.text).has_value();
}

CallStatus statusOf(const base::Error& error) {
    return saysElsewhere(error) ? CallStatus{StatusCode::unavailable, error.text} : toStatus(error);
}

}  // namespace

// As a task it carries the outcome of an attempt to the edge thread.
struct LeaderCalls::Pending final : Task {
    Pending(LeaderCalls& calls, const char* calledMethod) : owner(calls), method(calledMethod), timer(calls.m_edge) {}
    void run() override { owner.attempted(*this); }

    LeaderCalls& owner;
    const char* method;
    std::string request;
    Caller caller;
    ForwardDone done;
    base::Nanoseconds timeoutNs = 0;  // the cluster time at which the request times out
    bool givenUp = false;             // a leader was asked and did not answer; it may have done the request
    bool forLeader = false;           // waits until a leader is known
    EdgeTimer timer;
    // The outcome of the last attempt.
    bool here = false;
    CallStatus status;
    std::string response;
};

LeaderCalls::LeaderCalls(const ApiContext& context, Forwarder& forwarder, EdgeThread& edge)
    : m_context(context), m_forwarder(forwarder), m_edge(edge) {}

LeaderCalls::~LeaderCalls() = default;

void LeaderCalls::call(const char* method, std::string request, Caller caller, ForwardDone done) {
    auto pending = std::make_unique<Pending>(*this, method);
    pending->request = std::move(request);
    pending->caller = std::move(caller);
    pending->done = std::move(done);
    pending->timeoutNs = m_context.node().clock().monotonicNow() + 5 * base::kSecond +
                         2 * m_context.config().electionMs * base::kMillisecond;
    m_live.fetch_add(1, std::memory_order_relaxed);
    attempt(*pending.release());
}

// The result is in real time, like the caller's own deadline, so it changes with the speed of the clock.
base::Nanoseconds LeaderCalls::deadlineOf(const Pending& pending) const {
    const base::Nanoseconds timeout = m_context.node().clock().realTimeAt(pending.timeoutNs);
    return pending.caller.deadline == 0 ? timeout : std::min(timeout, pending.caller.deadline);
}

void LeaderCalls::stop() {
    m_stopping = true;
    for (Pending* pending : std::exchange(m_waiting, {})) finish(*pending, toStatus(mvcc::ApiError::stopped));
}

void LeaderCalls::attempt(Pending& pending) {
    runHere(pending.method, pending.request, [this, &pending](CallStatus status, std::string response) {
        pending.here = true;
        pending.status = std::move(status);
        pending.response = std::move(response);
        // A forwarded call does not pass the fault gate, so it waits here while the link to the leader is cut.
        const std::uint64_t leader = base::parseHexId(pending.status.text).value_or(0);
        const auto checkLink = [this, &pending, leader](node::RaftLoop& raft) {
            for (const auto& link : raft.linkFaults())
                if (link.cut && (link.to == leader || link.from == leader)) pending.status.text = base::hexId(0);
            m_edge.post(pending);
        };
        if (leader == 0 || !m_context.node().post(checkLink)) m_edge.post(pending);
    });
}

// This member may have become the leader, and must not act for a caller that has left during the wait.
void LeaderCalls::retry(Pending& pending) {
    if (pending.caller.hasLeft()) return finish(pending, {StatusCode::cancelled, "context canceled"});
    attempt(pending);
}

void LeaderCalls::attempted(Pending& pending) {
    CallStatus& status = pending.status;
    const bool notLearner = status.text == mvcc::apiErrorText(mvcc::ApiError::memberNotLearner);
    if (pending.givenUp && notLearner && pending.method == std::string_view(kMemberPromote)) {
        // The promotion that the previous leader was asked for is in the log.
        status = {};
        pb::MemberPromoteResponse promoted;
        for (const auto& [id, member] : m_context.node().membership().members) toProto(member, *promoted.add_members());
        pending.response = promoted.SerializeAsString();
    }
    if (status.code != StatusCode::unavailable) return finish(pending, std::move(status), std::move(pending.response));
    const auto leader = base::parseHexId(status.text);
    if (!pending.here && !leader) pending.givenUp = true;  // with the id of a leader it was an answer
    if (m_stopping) return finish(pending, toStatus(mvcc::ApiError::stopped));
    if (pending.caller.hasLeft()) return finish(pending, {StatusCode::cancelled, "context canceled"});
    const base::Nanoseconds deadline = deadlineOf(pending);
    if (monotonicNow() >= deadline) {
        const bool callersOwn = deadline == pending.caller.deadline;
        return finish(pending, callersOwn ? CallStatus{StatusCode::deadlineExceeded, "context deadline exceeded"}
                                          : toStatus(mvcc::ApiError::timeout));
    }
    if (!pending.here || !leader || *leader == 0 || *leader == m_context.memberId()) return wait(pending);
    const Caller caller{deadline, pending.caller.hasLeft, pending.caller.token};
    m_forwarder.forward(*leader, pending.method, pending.request, caller,
                        [this, &pending](CallStatus forwarded, std::string answer) {
                            pending.here = false;
                            pending.status = std::move(forwarded);
                            pending.response = std::move(answer);
                            m_edge.post(pending);
                        });
}

// Until a leader is known, if none is. Otherwise the raft loop has no better answer soon, or the leader cannot be
// reached, and both are tried again.
void LeaderCalls::wait(Pending& pending) {
    m_waiting.insert(&pending);
    pending.forLeader = m_context.node().status().leader == 0;
    // The flag is set on the raft loop, so that no change of the leader passes unseen between the look and the wait.
    if (pending.forLeader) m_context.node().post([this](node::RaftLoop&) { m_informOfLeader = true; });
    const base::Nanoseconds left = std::max<base::Nanoseconds>(deadlineOf(pending) - monotonicNow(), 0);
    pending.timer.start(std::min(left, pending.forLeader ? kLookAfterCaller : kRetryAfter), [this, &pending] {
        m_waiting.erase(&pending);
        retry(pending);
    });
}

void LeaderCalls::informOfLeader() {
    if (m_context.node().status().leader == 0) return;
    m_informOfLeader = false;
    m_edge.post([this] { leaderKnown(); });
}

void LeaderCalls::leaderKnown() {
    std::vector<Pending*> ready;
    std::copy_if(m_waiting.begin(), m_waiting.end(), std::back_inserter(ready),
                 [](const Pending* pending) { return pending->forLeader; });
    for (Pending* pending : ready) {
        m_waiting.erase(pending);
        pending->timer.stop();
        retry(*pending);
    }
}

void LeaderCalls::finish(Pending& pending, CallStatus status, std::string response) {
    const std::unique_ptr<Pending> owner(&pending);
    pending.done(std::move(status), std::move(response));
    m_live.fetch_sub(1, std::memory_order_release);
}

etcdserverpb::LeaseTimeToLiveResponse LeaderCalls::timeToLive(const pb::LeaseTimeToLiveRequest& ask) const {
    pb::LeaseTimeToLiveResponse response;
    response.set_id(ask.id());
    response.set_ttl(-1);
    m_context.node().read([&](const mvcc::Store& store) {
        const auto lease = store.lease(ask.id(), m_context.node().clock().monotonicNow(), ask.keys());
        if (!lease) return;
        response.set_ttl(lease->remainingTtlSeconds);
        response.set_grantedttl(lease->grantedTtlSeconds);
        for (const std::string& key : lease->keys) response.add_keys(key);
    });
    return response;
}

void LeaderCalls::runHere(const std::string& method, const std::string& request, ForwardDone done) const {
    const auto malformed = [&] { done(malformedMessage(), {}); };
    if (method == kLeaseKeepAlive) {
        pb::LeaseKeepAliveRequest renew;
        if (!wire::parse(request, renew)) return malformed();
        const std::int64_t id = renew.id();
        m_context.node().ask(&node::RaftLoop::renewLease, id,
                             [id, done = std::move(done)](const base::Result<std::int64_t>& ttl) {
                                 if (!ttl && mvcc::apiErrorOf(ttl.error()) != mvcc::ApiError::leaseNotFound)
                                     return done(statusOf(ttl.error()), {});
                                 pb::LeaseKeepAliveResponse response;
                                 response.set_id(id);
                                 response.set_ttl(ttl ? *ttl : 0);  // an unknown lease is no error here
                                 done({}, response.SerializeAsString());
                             });
    } else if (method == kLeaseTimeToLive) {
        pb::LeaseTimeToLiveRequest ask;
        if (!wire::parse(request, ask)) return malformed();
        // Another member may lead by now, and may have renewed the lease.
        m_context.node().ask(&node::RaftLoop::confirmLeadership,
                             [this, ask, done = std::move(done)](const base::Status& leads) {
                                 if (!leads) return done(statusOf(leads.error()), {});
                                 done({}, timeToLive(ask).SerializeAsString());
                             });
    } else if (method == kMemberPromote) {
        pb::MemberPromoteRequest promote;
        if (!wire::parse(request, promote)) return malformed();
        m_context.node().ask(&node::RaftLoop::promoteMember, promote.id(),
                             [done = std::move(done)](const base::Result<std::vector<node::Member>>& members) {
                                 if (!members) return done(statusOf(members.error()), {});
                                 pb::MemberPromoteResponse response;
                                 for (const node::Member& member : *members) toProto(member, *response.add_members());
                                 done({}, response.SerializeAsString());
                             });
    } else {
        done({StatusCode::unimplemented, "this method cannot be forwarded between members: " + method}, {});
    }
}

base::Status LeaderCalls::mayPromote(std::string token) const {
    CallInfo info;
    info.token = std::move(token);
    return m_context.callers().admit(Permission::admin, info);
}

}  // namespace raftarium::rpc
