// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/lease_service.h"

#include "cluster/common/telemetry/command_names.h"
#include "cluster/server/rpc/api/paused_calls.h"
#include "cluster/server/wire/go_messages.h"

#include <atomic>
#include <limits>
#include <utility>

namespace raftarium::rpc {

namespace pb = etcdserverpb;

namespace {

constexpr std::int64_t kLeaseBytes = 64;  // as etcd counts a lease against the quota

}  // namespace

// Renewals are answered one at a time, in the order of the requests, as in etcd.
class KeepAliveStream final : public StreamCall {
public:
    explicit KeepAliveStream(LeaseService& service) : m_service(service) {}

private:
    void opened() override {
        m_service.m_streams.insert(this);
        if (m_service.m_stopping) return finish(toStatus(mvcc::ApiError::noLeader));
        if (!m_service.m_context.callers().isAhead(info())) return read();
        m_waiting = true;
        m_service.m_context.node().linearizableRead([this](const base::Status&) {
            edge().post([this] {
                m_waiting = false;
                if (m_released) return release();
                read();
            });
        });
    }
    void received(std::string_view message) override {
        pb::LeaseKeepAliveRequest request;
        if (!wire::parse(message, request)) return finish(malformedMessage());
        if (const base::Status allowed = m_service.mayUse(info(), auth::Access::write, request.id()); !allowed)
            return finish(toStatus(allowed.error()));
        m_waiting = true;
        m_ended = reportStreamIfPaused(m_service.m_context.node(), info(), telemetry::kKeepAliveCommand, request.id());
        // The revision of the header is read before the renewal.
        m_response.Clear();
        m_service.m_context.fillHeaderNow(*m_response.mutable_header());
        const Caller caller{info().deadline, [this] { return m_released.load(); }};
        m_service.m_leaderCalls.call(kLeaseKeepAlive, std::string(message), caller,
                                     [this](const CallStatus& status, const std::string& response) {
                                         m_waiting = false;
                                         if (m_released) return release();
                                         answer(status, response);
                                     });
    }
    void reportEnd(const CallStatus& status) {
        if (const auto ended = std::exchange(m_ended, nullptr)) ended(status);
    }

    void answer(const CallStatus& status, const std::string& response) {
        reportEnd(status);
        pb::LeaseKeepAliveResponse renewed;
        if (!status.ok() || !renewed.ParseFromString(response)) return finish(status);
        if (finished()) return;
        m_response.set_id(renewed.id());
        m_response.set_ttl(renewed.ttl());
        write(encode(m_response));
    }
    void halfClosed() override {
        m_halfClosed = true;
        if (!m_waiting) finish({});
    }
    void written() override {
        if (m_halfClosed) return finish({});
        read();
    }
    void cancelled() override {
        reportEnd(clientLeft());
        m_service.m_streams.erase(this);
    }
    void release() override {
        m_released = true;
        if (!m_waiting) delete this;
    }

    LeaseService& m_service;
    pb::LeaseKeepAliveResponse m_response;
    CallEnded m_ended;
    bool m_waiting = false;
    bool m_halfClosed = false;
    std::atomic<bool> m_released{false};
};

void LeaseService::registerMethods(MethodTable& table) {
    // What is asked of a lease is asked of its keys, too.
    table.add({.path = "/etcdserverpb.Lease/LeaseGrant",
               .permission = Permission::user,
               .quota = Quota::adds,
               .handle = [this](UnaryCall& call) { grant(call); }});
    table.add({.path = "/etcdserverpb.Lease/LeaseRevoke",
               .permission = Permission::user,
               .handle = [this](UnaryCall& call) { m_context.propose(call, wire::RequestField::leaseRevoke); }});
    table.add({.path = kLeaseTimeToLive, .permission = Permission::user, .handle = [this](UnaryCall& call) {
                   timeToLive(call);
               }});
    table.add({.path = "/etcdserverpb.Lease/LeaseLeases",
               .permission = Permission::user,
               .handle = [this](UnaryCall& call) { list(call); }});
    table.add(
        {.path = kLeaseKeepAlive, .kind = MethodKind::bidirectional, .permission = Permission::keys, .open = [this] {
             return std::make_unique<KeepAliveStream>(*this);
         }});
}

void LeaseService::finishAll() {
    m_stopping = true;
    for (KeepAliveStream* stream : m_streams) stream->finish(toStatus(mvcc::ApiError::noLeader));
}

void LeaseService::grant(UnaryCall& call) {
    pb::LeaseGrantRequest request;
    if (!call.parse(request)) return;
    const mvcc::LeaseGrantOp op{request.id(), request.ttl()};
    if (!m_context.admitAdding(call, wire::RequestField::leaseGrant, op, kLeaseBytes)) return;
    // This member chooses the id before it proposes, so that all members apply the same id.
    while (request.id() == 0) {
        request.set_id(static_cast<std::int64_t>(m_context.node().nextRequestId() &
                                                 static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max())));
    }
    m_context.propose(call, wire::RequestField::leaseGrant, request);
}

base::Status LeaseService::mayUse(const CallInfo& info, auth::Access access, std::int64_t lease) const {
    base::Status allowed;
    if (!m_context.callers().checked()) return allowed;
    m_context.node().read(
        [&](const mvcc::Store& store) { allowed = m_context.callers().checkLease(info, access, lease, store); });
    return allowed;
}

void LeaseService::timeToLive(UnaryCall& call) {
    pb::LeaseTimeToLiveRequest request;
    if (!call.parse(request)) return;
    if (request.keys()) {
        if (const base::Status allowed = mayUse(call.info(), auth::Access::read, request.id()); !allowed)
            return call.fail(allowed.error());
    }
    m_leaderCalls.call(kLeaseTimeToLive, std::string(call.request()), callerOf(call),
                       [this, &call](const CallStatus& status, const std::string& response) {
                           pb::LeaseTimeToLiveResponse message;
                           if (!status.ok()) return call.fail(status);
                           (void)message.ParseFromString(response);
                           m_context.fillHeaderNow(*message.mutable_header());
                           call.reply(message);
                       });
}

void LeaseService::list(UnaryCall& call) {
    pb::LeaseLeasesRequest request;
    if (!call.parse(request)) return;
    pb::LeaseLeasesResponse response;
    base::Status allowed;
    m_context.node().read([&](const mvcc::Store& store) {
        for (const mvcc::LeaseView& lease : store.leases(m_context.node().clock().monotonicNow())) {
            response.add_leases()->set_id(lease.id);
            if (allowed) allowed = m_context.callers().checkLease(call.info(), auth::Access::read, lease.id, store);
        }
    });
    if (!allowed) return call.fail(allowed.error());
    m_context.fillHeaderNow(*response.mutable_header());
    call.reply(response);
}

}  // namespace raftarium::rpc
