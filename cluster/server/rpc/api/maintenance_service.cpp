// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/maintenance_service.h"

#include "cluster/common/base/version.h"
#include "cluster/server/mvcc/store_scanner.h"
#include "cluster/server/rpc/api/database_snapshot.h"

#include <utility>

namespace raftarium::rpc {
namespace {

namespace pb = etcdserverpb;

constexpr std::int64_t kDefaultQuotaBytes = std::int64_t{2} << 30;

// etcd prints the alarm message in protobuf's short text form.
std::string alarmText(const mvcc::Alarm& alarm) {
    std::string text;
    if (alarm.member != 0) text += "memberID:" + std::to_string(alarm.member) + " ";
    if (alarm.type != mvcc::AlarmType::none) {
        text += std::string("alarm:") + (alarm.type == mvcc::AlarmType::noSpace ? "NOSPACE" : "CORRUPT") + " ";
    }
    return text;
}

}  // namespace

void MaintenanceService::registerMethods(MethodTable& table) {
    const auto bind = [this](void (MaintenanceService::*handler)(UnaryCall&)) {
        return [this, handler](UnaryCall& call) { (this->*handler)(call); };
    };
    table.add({.path = "/etcdserverpb.Maintenance/Status",
               .onLearner = OnLearner::served,
               .permission = Permission::user,
               .handle = bind(&MaintenanceService::status)});
    // Any user may ask for the alarms; raising and disarming one takes an admin, which depends on the request.
    table.add({.path = "/etcdserverpb.Maintenance/Alarm",
               .permission = Permission::user,
               .handle = bind(&MaintenanceService::alarm)});
    const auto add = [&](const char* path, void (MaintenanceService::*handler)(UnaryCall&)) {
        table.add({.path = path, .permission = Permission::admin, .handle = bind(handler)});
    };
    add("/etcdserverpb.Maintenance/HashKV", &MaintenanceService::hashKv);
    add("/etcdserverpb.Maintenance/Hash", &MaintenanceService::hash);
    add("/etcdserverpb.Maintenance/Defragment", &MaintenanceService::defragment);
    add("/etcdserverpb.Maintenance/MoveLeader", &MaintenanceService::moveLeader);
    add("/etcdserverpb.Maintenance/Downgrade", &MaintenanceService::downgrade);
    registerDatabaseSnapshot(table, m_context, m_work);
}

void MaintenanceService::status(UnaryCall& call) {
    pb::StatusRequest request;
    if (!call.parse(request)) return;
    const node::NodeStatus now = m_context.node().status();
    pb::StatusResponse response;
    std::int64_t revision = 0;
    m_context.node().read([&](const mvcc::Store& store) {
        revision = store.revision();
        const mvcc::BackendSize size = store.size();
        response.set_dbsize(size.total);
        response.set_dbsizeinuse(size.inUse);
        if (now.leader == 0) response.add_errors("etcdserver: no leader");
        for (const mvcc::Alarm& alarm : store.alarms()) response.add_errors(alarmText(alarm));
    });
    m_context.fillHeader(*response.mutable_header(), revision);
    response.set_version(base::etcdRelease(m_context.config().apiLevel));
    response.set_leader(now.leader);
    response.set_raftindex(now.commit);
    response.set_raftterm(now.term);
    response.set_raftappliedindex(now.applied);
    response.set_islearner(now.learner);
    if (m_context.config().apiLevel >= base::kEtcdLevel) {
        response.set_storageversion(std::string(kStorageVersion));
        const std::int64_t quota = m_context.config().quotaBackendBytes;
        response.set_dbsizequota(quota == 0 ? kDefaultQuotaBytes : quota);
        response.mutable_downgradeinfo();  // there is none
    }
    call.reply(response);
}

void MaintenanceService::alarm(UnaryCall& call) {
    pb::AlarmRequest request;
    if (!call.parse(request)) return;
    if (request.action() != pb::AlarmRequest::GET) {
        const base::Status admitted = m_context.callers().admit(Permission::admin, call.info());
        if (!admitted) return call.fail(admitted.error());
    }
    // Members of etcd end where they raise an alarm that they do not know.
    if (!pb::AlarmType_IsValid(request.alarm())) {
        return call.fail(
            {StatusCode::invalidArgument, "alarm type " + std::to_string(request.alarm()) +
                                              " is unknown; use 0 for all, 1 for NOSPACE or 2 for CORRUPT"});
    }
    m_context.propose(call, wire::RequestField::alarm);
}

void MaintenanceService::hashKv(UnaryCall& call) {
    pb::HashKVRequest request;
    if (!call.parse(request)) return;
    runLong(m_work, call, [this, &call, revision = request.revision()] {
        const base::Nanoseconds start = monotonicNow();
        const auto result = mvcc::StoreScanner::of(m_context.node()).hashKv(revision);
        m_context.node().figures().hashByRevision.observeNs(monotonicNow() - start);
        if (!result) return call.fail(result.error());
        const mvcc::HashKvResult& hash = *result;
        pb::HashKVResponse response;
        m_context.fillHeader(*response.mutable_header(), hash.revision);
        response.set_hash(hash.hash);
        response.set_compact_revision(hash.compactRevision);
        response.set_hash_revision(hash.hashRevision);
        call.reply(response);
    });
}

void MaintenanceService::hash(UnaryCall& call) {
    pb::HashRequest request;
    if (!call.parse(request)) return;
    runLong(m_work, call, [this, &call] {
        pb::HashResponse response;
        const base::Nanoseconds start = monotonicNow();
        response.set_hash(mvcc::StoreScanner::of(m_context.node()).hashAll());
        m_context.node().figures().hash.observeNs(monotonicNow() - start);
        m_context.fillHeaderNow(*response.mutable_header());
        call.reply(response);
    });
}

void MaintenanceService::defragment(UnaryCall& call) {
    pb::DefragmentRequest request;
    if (!call.parse(request)) return;
    runLong(m_work, call, [this, &call] {
        const base::Status done = m_context.node().defragment();
        if (!done) return call.fail(done.error());
        call.reply(pb::DefragmentResponse());
    });
}

// The version is looked at as by etcd 3.5. The one that it would accept is refused, too, also where the caller only
// wants to know: members of ours cannot lower the version of their cluster.
void MaintenanceService::downgrade(UnaryCall& call) {
    pb::DowngradeRequest request;
    if (!call.parse(request)) return;
    if (request.action() == pb::DowngradeRequest::CANCEL)
        return call.fail({StatusCode::failedPrecondition, "etcdserver: no inflight downgrade job"});
    if (!pb::DowngradeRequest::DowngradeAction_IsValid(request.action()))
        return call.fail({StatusCode::unknown, "etcdserver: unknown method"});
    const auto target = base::parseMinorVersion(request.version());
    if (!target || request.version().find_first_not_of("0123456789.") != std::string::npos)
        return call.fail({StatusCode::invalidArgument, "etcdserver: wrong downgrade target version format"});
    m_context.node().linearizableRead([this, &call, target](const base::Status& status) {
        if (!status) return call.fail(status.error());
        const auto cluster = base::parseMinorVersion(m_context.node().membership().clusterVersion);
        if (!cluster)
            return call.fail({StatusCode::unavailable, "etcdserver: cluster version not found during downgrade"});
        if (*target != base::MinorVersion{cluster->major, cluster->minor - 1})
            return call.fail({StatusCode::invalidArgument, "etcdserver: invalid downgrade target version"});
        call.fail(toStatus(mvcc::ApiError::notCapable));
    });
}

void MaintenanceService::moveLeader(UnaryCall& call) {
    pb::MoveLeaderRequest request;
    if (!call.parse(request)) return;
    if (m_context.node().status().role != raft::Role::leader) return call.fail(toStatus(mvcc::ApiError::notLeader));
    m_context.node().ask(&node::RaftLoop::moveLeader, request.targetid(), [&call](const base::Status& moved) {
        if (!moved) return call.fail(moved.error());
        call.reply(pb::MoveLeaderResponse());
    });
}

}  // namespace raftarium::rpc
