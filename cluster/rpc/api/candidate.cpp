// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/rpc/api/candidate.h"

#include "cluster/base/lease_id.h"

#include <algorithm>
#include <utility>

namespace raftarium::rpc {
namespace {

namespace pb = etcdserverpb;

// The end of the range of all keys that begin with `prefix`, which is not empty and ends with a '/'.
std::string endOfPrefix(std::string prefix) {
    ++prefix.back();
    return prefix;
}

}  // namespace

pb::RangeRequest byCreation(const std::string& prefix, bool last) {
    pb::RangeRequest range;
    range.set_key(prefix);
    range.set_range_end(endOfPrefix(prefix));
    range.set_limit(1);
    range.set_sort_target(pb::RangeRequest::CREATE);
    range.set_sort_order(last ? pb::RangeRequest::DESCEND : pb::RangeRequest::ASCEND);
    return range;
}

pb::TxnRequest ifCreatedAt(const std::string& key, std::int64_t revision) {
    pb::TxnRequest txn;
    pb::Compare& compare = *txn.add_compare();
    compare.set_key(key);
    compare.set_target(pb::Compare::CREATE);
    compare.set_result(pb::Compare::EQUAL);
    compare.set_create_revision(revision);
    return txn;
}

std::unique_ptr<InnerStream> AsCaller::watch(const std::string& key, bool prefix, std::int64_t revision,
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

void Candidate::begin(UnaryCall& call, const AsCaller& as, Wants wants, const std::string& name, std::int64_t lease,
                      std::string value, Done done) {
    auto* candidate = new Candidate(as, wants, name + '/', std::move(value), std::move(done));
    call.whenAbandoned([candidate] {
        candidate->m_abandoned = true;
        // Otherwise an answer is under way, and it leaves then.
        if (candidate->m_watch) candidate->leave({StatusCode::cancelled, "context canceled"});
    });
    candidate->m_place.lease = lease;
    if (lease == 0) return candidate->grantLease();
    candidate->enter();
}

bool Candidate::goesOn(const CallStatus& status) {
    if (status.ok() && !m_abandoned) return true;
    leave(status.ok() ? CallStatus{StatusCode::cancelled, "context canceled"} : status);
    return false;
}

void Candidate::grantLease() {
    pb::LeaseGrantRequest grant;
    grant.set_ttl(kLeaseSeconds);
    m_as.ask<pb::LeaseGrantResponse>("/etcdserverpb.Lease/LeaseGrant", grant,
                                     [this](const CallStatus& status, const pb::LeaseGrantResponse& granted) {
                                         if (!goesOn(status)) return;
                                         m_place.lease = granted.id();
                                         enter();
                                     });
}

// A caller who comes again with the same lease has his place already.
void Candidate::enter() {
    const std::string key = m_prefix + base::leaseIdText(m_place.lease);
    pb::TxnRequest txn = ifCreatedAt(key, 0);
    pb::PutRequest& put = *txn.add_success()->mutable_request_put();
    put.set_key(key);
    put.set_value(m_value);
    put.set_lease(m_place.lease);
    txn.add_failure()->mutable_request_range()->set_key(key);
    *txn.add_success()->mutable_request_range() = byCreation(m_prefix, false);
    *txn.add_failure()->mutable_request_range() = byCreation(m_prefix, false);
    m_as.txn(txn, [this, key](const CallStatus& status, const pb::TxnResponse& response) {
        if (!status.ok()) return end(status);
        m_place.key = key;
        entered(response);
    });
}

void Candidate::entered(const pb::TxnResponse& response) {
    m_place.header = response.header();
    m_place.createRevision = response.header().revision();
    const pb::RangeResponse& oldest = response.responses(1).response_range();
    const bool here = !response.succeeded();
    if (here) m_place.createRevision = response.responses(0).response_range().kvs(0).create_revision();
    if (!goesOn({})) return;
    const bool first = oldest.kvs(0).create_revision() == m_place.createRevision;
    const bool says = here && response.responses(0).response_range().kvs(0).value() != m_value;
    if (m_wants == Wants::leadership && says) return proclaim(first);
    if (first) return end({});
    waitForOlder();
}

void Candidate::proclaim(bool first) {
    pb::TxnRequest txn = ifCreatedAt(m_place.key, m_place.createRevision);
    pb::PutRequest& put = *txn.add_success()->mutable_request_put();
    put.set_key(m_place.key);
    put.set_value(m_value);
    put.set_lease(m_place.lease);
    m_as.txn(txn, [this, first](const CallStatus& status, const pb::TxnResponse& response) {
        if (!goesOn(status)) return;
        if (!response.succeeded()) return end({StatusCode::unknown, "election: not leader"});
        if (first) return end({});
        waitForOlder();
    });
}

void Candidate::waitForOlder() {
    pb::RangeRequest older = byCreation(m_prefix, true);
    older.set_max_create_revision(m_place.createRevision - 1);
    m_as.range(older, [this](const CallStatus& status, const pb::RangeResponse& found) {
        if (!goesOn(status)) return;
        if (found.kvs().empty()) return confirm();
        m_watch = m_as.watch(found.kvs(0).key(), false, found.header().revision(), *this);
    });
}

void Candidate::received(Payload message) {
    pb::WatchResponse response;
    response.ParseFromString(std::move(message).joined());
    if (response.canceled()) return leave({StatusCode::unknown, response.cancel_reason()});
    const bool gone = std::any_of(response.events().begin(), response.events().end(),
                                  [](const mvccpb::Event& event) { return event.type() == mvccpb::Event::DELETE; });
    if (!gone) return m_watch->next();
    m_watch.reset();
    waitForOlder();
}

// This member stops.
void Candidate::ended(const CallStatus& status) { leave(status); }

// The lease may have expired during the wait, which deletes the key. etcd checks this only for locks, so two of its
// candidates can both win an election. A key that was created again is a new place at the end of the queue.
void Candidate::confirm() {
    pb::RangeRequest own;
    own.set_key(m_place.key);
    m_as.range(own, [this](const CallStatus& status, const pb::RangeResponse& found) {
        if (!goesOn(status)) return;
        const bool lock = m_wants == Wants::lock;
        if (found.kvs().empty() || found.kvs(0).create_revision() != m_place.createRevision)
            return end({StatusCode::unknown, lock ? "mutex: session is expired" : "election: session is expired"});
        if (lock) m_place.header = found.header();
        end({});
    });
}

// Without waiting for the outcome nobody could say when the next one's turn is.
void Candidate::leave(const CallStatus& why) {
    m_watch.reset();
    if (m_place.key.empty()) return end(why);
    pb::TxnRequest txn = ifCreatedAt(m_place.key, m_place.createRevision);
    txn.add_success()->mutable_request_delete_range()->set_key(m_place.key);
    m_as.txn(txn, [this, why](const CallStatus&, const pb::TxnResponse&) { end(why); });
}

void Candidate::end(const CallStatus& status) {
    m_done(status, m_place);
    delete this;
}

}  // namespace raftarium::rpc
