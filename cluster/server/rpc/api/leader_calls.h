// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Calls that only the leader answers: renewal and time to live of leases, promotion of a learner. If this member leads,
// it answers; otherwise the call is forwarded over the peer service. While there is no leader the call waits for one,
// up to etcd's request timeout or the deadline of its caller. A call to a member that no longer leads (it may be
// frozen) is given up and made to the next leader.
#pragma once

#include "cluster/server/rpc/api/api_context.h"

#include <atomic>
#include <functional>
#include <memory>
#include <set>
#include <string>

namespace raftarium::rpc {

inline constexpr const char* kLeaseKeepAlive = "/etcdserverpb.Lease/LeaseKeepAlive";
inline constexpr const char* kLeaseTimeToLive = "/etcdserverpb.Lease/LeaseTimeToLive";
inline constexpr const char* kMemberPromote = "/etcdserverpb.Cluster/MemberPromote";

using ForwardDone = std::function<void(CallStatus status, std::string response)>;

// Who waits for an answer, and for how long.
struct Caller {
    base::Nanoseconds deadline = 0;  // on the monotonic clock; 0 = none
    std::function<bool()> hasLeft;   // any thread, until the answer is given
    std::string token = {};          // by which another member knows who asks, where users are checked
};
inline Caller callerOf(const UnaryCall& call) {
    return {call.info().deadline, [&call] { return call.abandoned(); }, call.info().token};
}

// Forwards calls to another member. The peer transport implements it.
class Forwarder {
public:
    virtual ~Forwarder() = default;
    // `done` runs once, on any thread; with UNAVAILABLE also when that member is no longer known as the leader, and
    // when the caller has left or its deadline has passed.
    virtual void forward(std::uint64_t member, const std::string& method, const std::string& request, Caller caller,
                         ForwardDone done) = 0;
};

class LeaderCalls {
public:
    LeaderCalls(const ApiContext& context, Forwarder& forwarder, EdgeThread& edge);
    ~LeaderCalls();

    // `done` runs once, on the edge thread, with the bytes of the response, without its header. Edge thread.
    void call(const char* method, std::string request, Caller caller, ForwardDone done);

    // Ends the calls that wait; from now on calls are not tried again. Edge thread.
    void stop();
    // Calls without an answer. The edge thread may end when there is none. Any thread.
    int live() const { return m_live.load(std::memory_order_acquire); }

    // A call that a peer forwarded. If this member does not lead: UNAVAILABLE with the leader's id (hex) as text.
    // Any thread.
    void runHere(const std::string& method, const std::string& request, ForwardDone done) const;
    // Whether who has this token may promote a member: a peer port takes that request from anybody. Any thread.
    base::Status mayPromote(std::string token) const;

    // After each step of the raft loop, on its thread: informs the calls that wait for a leader.
    void stepEnded() {
        if (m_informOfLeader) informOfLeader();
    }

private:
    struct Pending;
    base::Nanoseconds deadlineOf(const Pending& pending) const;
    void attempt(Pending& pending);
    void retry(Pending& pending);
    void attempted(Pending& pending);
    void wait(Pending& pending);
    void leaderKnown();
    void finish(Pending& pending, CallStatus status, std::string response = {});
    void informOfLeader();
    etcdserverpb::LeaseTimeToLiveResponse timeToLive(const etcdserverpb::LeaseTimeToLiveRequest& ask) const;

    const ApiContext& m_context;
    Forwarder& m_forwarder;
    EdgeThread& m_edge;
    std::set<Pending*> m_waiting;  // for the next attempt
    std::atomic<int> m_live{0};
    bool m_stopping = false;
    bool m_informOfLeader = false;  // the raft loop's
};

}  // namespace raftarium::rpc
