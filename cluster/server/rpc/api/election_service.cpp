// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/election_service.h"

#include "cluster/server/rpc/api/candidate.h"
#include "proto/etcd/election.pb.h"

#include <deque>
#include <memory>
#include <optional>
#include <utility>

namespace raftarium::rpc {
namespace {

namespace pb = etcdserverpb;
using v3electionpb::LeaderKey;

const CallStatus kNoLeaderKey{StatusCode::unknown, "\"leader\" field must be provided"};

void campaign(UnaryCall& call, const CallerProxy& proxy) {
    v3electionpb::CampaignRequest request;
    if (!call.parse(request)) return;
    Candidate::begin(call, proxy, Candidate::Goal::leadership, request.name(), request.lease(), request.value(),
                     [&call, name = request.name()](const CallStatus& status, const Candidate::QueueEntry& entry) {
                         if (!status.ok()) return call.fail(status);
                         v3electionpb::CampaignResponse response;
                         *response.mutable_header() = entry.header;
                         LeaderKey& leader = *response.mutable_leader();
                         leader.set_name(name);
                         leader.set_key(entry.key);
                         leader.set_rev(entry.createRevision);
                         leader.set_lease(entry.lease);
                         call.reply(response);
                     });
}

void putValue(UnaryCall& call, const CallerProxy& proxy, const LeaderKey& leader, const std::string& value) {
    pb::TxnRequest txn = txnIfCreatedAt(leader.key(), leader.rev());
    pb::PutRequest& put = *txn.add_success()->mutable_request_put();
    put.set_key(leader.key());
    put.set_value(value);
    put.set_lease(leader.lease());
    proxy.txn(txn, [&call](const CallStatus& status, const pb::TxnResponse& answer) {
        if (!status.ok()) return call.fail(status);
        if (!answer.succeeded()) return call.fail({StatusCode::unknown, "election: not leader"});
        v3electionpb::ProclaimResponse response;
        *response.mutable_header() = answer.header();
        call.reply(response);
    });
}

// As in etcd, if the leader key has no lease, the value gets a new lease and expires with it.
void proclaim(UnaryCall& call, const CallerProxy& proxy) {
    v3electionpb::ProclaimRequest request;
    if (!call.parse(request)) return;
    if (!request.has_leader()) return call.fail(kNoLeaderKey);
    if (request.leader().lease() != 0) return putValue(call, proxy, request.leader(), request.value());
    pb::LeaseGrantRequest grant;
    grant.set_ttl(Candidate::kLeaseSeconds);
    proxy.invoke<pb::LeaseGrantResponse>(
        "/etcdserverpb.Lease/LeaseGrant", grant,
        [&call, proxy, request](const CallStatus& status, const pb::LeaseGrantResponse& granted) {
            if (!status.ok()) return call.fail(status);
            LeaderKey leader = request.leader();
            leader.set_lease(granted.id());
            putValue(call, proxy, leader, request.value());
        });
}

void resign(UnaryCall& call, const CallerProxy& proxy) {
    v3electionpb::ResignRequest request;
    if (!call.parse(request)) return;
    if (!request.has_leader()) return call.fail(kNoLeaderKey);
    pb::TxnRequest txn = txnIfCreatedAt(request.leader().key(), request.leader().rev());
    txn.add_success()->mutable_request_delete_range()->set_key(request.leader().key());
    proxy.txn(txn, [&call](const CallStatus& status, const pb::TxnResponse& answer) {
        if (!status.ok()) return call.fail(status);
        v3electionpb::ResignResponse response;
        *response.mutable_header() = answer.header();
        call.reply(response);
    });
}

void leader(UnaryCall& call, const CallerProxy& proxy) {
    v3electionpb::LeaderRequest request;
    if (!call.parse(request)) return;
    proxy.range(rangeByCreation(request.name() + '/', false),
                [&call](const CallStatus& status, const pb::RangeResponse& found) {
                    if (!status.ok()) return call.fail(status);
                    if (found.kvs().empty()) return call.fail({StatusCode::unknown, "election: no leader"});
                    v3electionpb::LeaderResponse response;
                    *response.mutable_header() = found.header();
                    *response.mutable_kv() = found.kvs(0);
                    call.reply(response);
                });
}

// Streams the current leader's value, every change to it, and then the values of later leaders.
class ObserveStream final : public StreamCall, private InnerStream::Client {
public:
    ObserveStream(const MethodTable& table, EdgeThread& edge) : m_table(table), m_edge(edge) {}

private:
    void opened() override { StreamCall::read(); }
    void received(std::string_view message) override {
        v3electionpb::LeaderRequest request;
        if (!request.ParseFromArray(message.data(), static_cast<int>(message.size())))
            return finish(malformedMessage());
        m_prefix = request.name() + '/';
        m_proxy.emplace(m_edge, m_table, info());
        findLeader();
    }
    void halfClosed() override {
        if (!m_proxy) finish({StatusCode::internal, "EOF: the call has no request message"});
    }
    void cancelled() override { m_watch.reset(); }
    void release() override {
        m_released = true;
        if (!m_findingLeader) delete this;
    }

    void findLeader() {
        m_watch.reset();
        m_findingLeader = true;
        m_proxy->range(rangeByCreation(m_prefix, false),
                       [this](const CallStatus& status, const pb::RangeResponse& found) {
                           m_findingLeader = false;
                           if (m_released) return release();
                           if (!status.ok()) return finish(status);
                           if (found.kvs().empty()) {
                               m_leader.clear();
                               m_watch = m_proxy->watch(m_prefix, true, found.header().revision(), *this);
                           } else {
                               follow(found.header(), found.kvs(0));
                           }
                       });
    }
    void follow(const pb::ResponseHeader& header, const mvccpb::KeyValue& kv) {
        m_leader = kv.key();
        tell(header, kv);
        m_watch = m_proxy->watch(m_leader, false, header.revision() + 1, *this);
    }
    void tell(const pb::ResponseHeader& header, const mvccpb::KeyValue& kv) {
        v3electionpb::LeaderResponse response;
        *response.mutable_header() = header;
        *response.mutable_kv() = kv;
        m_toTell.push_back(encode(response));
        written();
    }
    void written() override {
        if (writing() || finished()) return;
        if (!m_toTell.empty()) {
            Payload next = std::move(m_toTell.front());
            m_toTell.pop_front();
            return write(std::move(next));
        }
        // Requests further changes only after the client has read these.
        if (std::exchange(m_paused, false)) m_watch->next();
    }

    // Handles a watch response.
    void received(Payload message) override {
        pb::WatchResponse response;
        (void)response.ParseFromString(std::move(message).joined());
        if (response.canceled()) return finish({StatusCode::unknown, response.cancel_reason()});
        for (const mvccpb::Event& event : response.events()) {
            const bool deleted = event.type() == mvccpb::Event::DELETE;
            if (!m_leader.empty()) {
                if (deleted) return findLeader();
                tell(response.header(), event.kv());
            } else if (!deleted) {
                pb::ResponseHeader header = response.header();
                header.set_revision(event.kv().mod_revision());
                return follow(header, event.kv());
            }
        }
        m_paused = true;
        written();
    }
    void ended(const CallStatus& status) override { finish(status); }

    const MethodTable& m_table;
    EdgeThread& m_edge;
    std::optional<CallerProxy> m_proxy;  // set once the request has been read
    std::string m_prefix;
    std::string m_leader;                  // the leader's key; empty while waiting for a leader
    std::unique_ptr<InnerStream> m_watch;  // watches that key, or the prefix
    std::deque<Payload> m_toTell;
    bool m_paused = false;         // the watch resumes once the client has read the last response
    bool m_findingLeader = false;  // a request for the leader is in flight
    bool m_released = false;
};

}  // namespace

void registerElectionMethods(MethodTable& table, EdgeThread& edge) {
    const auto add = [&table, &edge](const char* path, Quota quota, void (*handle)(UnaryCall&, const CallerProxy&)) {
        table.add(
            {.path = path,
             .permission = Permission::keys,
             .quota = quota,
             .handle = [&table, &edge, handle](UnaryCall& call) { handle(call, CallerProxy(edge, table, call)); }});
    };
    add("/v3electionpb.Election/Campaign", Quota::adds, campaign);
    add("/v3electionpb.Election/Proclaim", Quota::adds, proclaim);
    add("/v3electionpb.Election/Leader", Quota::none, leader);
    add("/v3electionpb.Election/Resign", Quota::none, resign);
    table.add({.path = "/v3electionpb.Election/Observe",
               .kind = MethodKind::serverStream,
               .permission = Permission::keys,
               .open = [&table, &edge] { return std::make_unique<ObserveStream>(table, edge); }});
}

}  // namespace raftarium::rpc
