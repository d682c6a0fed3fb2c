// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/candidate.h"

#include "cluster/common/base/lease_id.h"

#include <algorithm>
#include <utility>

namespace raftarium::rpc {
namespace {

namespace pb = etcdserverpb;

// Returns the range end for `prefix`, which must end with '/'.
std::string endOfPrefix(std::string prefix) {
    ++prefix.back();
    return prefix;
}

}  // namespace

pb::RangeRequest rangeByCreation(const std::string& prefix, bool last) {
    pb::RangeRequest range;
    range.set_key(prefix);
    range.set_range_end(endOfPrefix(prefix));
    range.set_limit(1);
    range.set_sort_target(pb::RangeRequest::CREATE);
    range.set_sort_order(last ? pb::RangeRequest::DESCEND : pb::RangeRequest::ASCEND);
    return range;
}

pb::TxnRequest txnIfCreatedAt(const std::string& key, std::int64_t revision) {
    pb::TxnRequest txn;
    pb::Compare& compare = *txn.add_compare();
    compare.set_key(key);
    compare.set_target(pb::Compare::CREATE);
    compare.set_result(pb::Compare::EQUAL);
    compare.set_create_revision(revision);
    return txn;
}

std::unique_ptr<InnerStream> CallerProxy::watch(const std::string& key, bool prefix, std::int64_t revision,
                                                InnerStream::Client& client) const {
    auto stream =
        std::make_unique<InnerStream>(m_edge, m_table, *m_table.find("/etcdserverpb.Watch/Watch"), m_caller, client);
    pb::WatchRequest request;
    pb::WatchCreateRequest& create = *request.mutable_create_request();
    create.set_key(key);
    if (prefix) create.set_range_end(endOfPrefix(key));
    create.set_start_revision(revision);
    stream->send(request.SerializeAsString());
    return stream;
}

void Candidate::begin(UnaryCall& call, const CallerProxy& proxy, Goal goal, const std::string& name, std::int64_t lease,
                      std::string value, Done done) {
    auto* candidate = new Candidate(call, proxy, goal, name + '/', std::move(value), std::move(done));
    candidate->m_entry.lease = lease;
    if (lease == 0) return candidate->grantLease();
    candidate->enter();
}

bool Candidate::continueOrWithdraw(const CallStatus& status) {
    if (status.ok() && !m_call.abandoned()) return true;
    withdraw(m_call.abandoned() ? CallStatus{StatusCode::cancelled, "context canceled"} : status);
    return false;
}

void Candidate::grantLease() {
    pb::LeaseGrantRequest grant;
    grant.set_ttl(kLeaseSeconds);
    m_proxy.invoke<pb::LeaseGrantResponse>("/etcdserverpb.Lease/LeaseGrant", grant,
                                           [this](const CallStatus& status, const pb::LeaseGrantResponse& granted) {
                                               if (!continueOrWithdraw(status)) return;
                                               m_entry.lease = granted.id();
                                               enter();
                                           });
}

// A caller that retries with the same lease keeps its position in the queue.
void Candidate::enter() {
    const std::string key = m_prefix + base::leaseIdText(m_entry.lease);
    pb::TxnRequest txn = txnIfCreatedAt(key, 0);
    pb::PutRequest& put = *txn.add_success()->mutable_request_put();
    put.set_key(key);
    put.set_value(m_value);
    put.set_lease(m_entry.lease);
    txn.add_failure()->mutable_request_range()->set_key(key);
    *txn.add_success()->mutable_request_range() = rangeByCreation(m_prefix, false);
    *txn.add_failure()->mutable_request_range() = rangeByCreation(m_prefix, false);
    m_proxy.txn(txn, [this, key](const CallStatus& status, const pb::TxnResponse& response) {
        if (!status.ok()) return end(status);
        m_entry.key = key;
        entered(response);
    });
}

void Candidate::entered(const pb::TxnResponse& response) {
    m_entry.header = response.header();
    m_entry.createRevision = response.header().revision();
    const pb::RangeResponse& oldest = response.responses(1).response_range();
    const bool alreadyQueued = !response.succeeded();
    if (alreadyQueued) m_entry.createRevision = response.responses(0).response_range().kvs(0).create_revision();
    if (!continueOrWithdraw({})) return;
    const bool first = oldest.kvs(0).create_revision() == m_entry.createRevision;
    const bool valueChanged = alreadyQueued && response.responses(0).response_range().kvs(0).value() != m_value;
    if (m_goal == Goal::leadership && valueChanged) return proclaim(first);
    if (first) return end({});
    waitForOlder();
}

void Candidate::proclaim(bool first) {
    pb::TxnRequest txn = txnIfCreatedAt(m_entry.key, m_entry.createRevision);
    pb::PutRequest& put = *txn.add_success()->mutable_request_put();
    put.set_key(m_entry.key);
    put.set_value(m_value);
    put.set_lease(m_entry.lease);
    m_proxy.txn(txn, [this, first](const CallStatus& status, const pb::TxnResponse& response) {
        if (!continueOrWithdraw(status)) return;
        if (!response.succeeded()) return end({StatusCode::unknown, "election: not leader"});
        if (first) return end({});
        waitForOlder();
    });
}

void Candidate::waitForOlder() {
    pb::RangeRequest older = rangeByCreation(m_prefix, true);
    older.set_max_create_revision(m_entry.createRevision - 1);
    m_proxy.range(older, [this](const CallStatus& status, const pb::RangeResponse& found) {
        if (!continueOrWithdraw(status)) return;
        if (found.kvs().empty()) return confirm();
        m_watch = m_proxy.watch(found.kvs(0).key(), false, found.header().revision(), *this);
        m_call.whenAbandoned([this] {
            // Without a watch, a request is in flight, and its callback withdraws the candidate.
            if (m_watch) withdraw({StatusCode::cancelled, "context canceled"});
        });
    });
}

void Candidate::received(Payload message) {
    pb::WatchResponse response;
    (void)response.ParseFromString(std::move(message).joined());
    if (response.canceled()) return withdraw({StatusCode::unknown, response.cancel_reason()});
    const bool gone = std::any_of(response.events().begin(), response.events().end(),
                                  [](const mvccpb::Event& event) { return event.type() == mvccpb::Event::DELETE; });
    if (!gone) return m_watch->next();
    m_watch.reset();
    waitForOlder();
}

// The watch ends when this member shuts down.
void Candidate::ended(const CallStatus& status) { withdraw(status); }

// The lease may have expired during the wait, which deletes the key. etcd checks this only for locks, so two of its
// candidates can both win an election. A key that was created again is a new place at the end of the queue.
void Candidate::confirm() {
    pb::RangeRequest own;
    own.set_key(m_entry.key);
    m_proxy.range(own, [this](const CallStatus& status, const pb::RangeResponse& found) {
        if (!continueOrWithdraw(status)) return;
        const bool lock = m_goal == Goal::lock;
        if (found.kvs().empty() || found.kvs(0).create_revision() != m_entry.createRevision)
            return end({StatusCode::unknown, lock ? "mutex: session is expired" : "election: session is expired"});
        if (lock) m_entry.header = found.header();
        end({});
    });
}

// Waits for the deletion, so that the next candidate can proceed by the time this call returns.
void Candidate::withdraw(const CallStatus& why) {
    m_watch.reset();
    if (m_entry.key.empty()) return end(why);
    pb::TxnRequest txn = txnIfCreatedAt(m_entry.key, m_entry.createRevision);
    txn.add_success()->mutable_request_delete_range()->set_key(m_entry.key);
    m_proxy.detached().txn(txn, [this, why](const CallStatus&, const pb::TxnResponse&) { end(why); });
}

void Candidate::end(const CallStatus& status) {
    m_done(status, m_entry);
    delete this;
}

}  // namespace raftarium::rpc
