// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The table of the client port's methods against a written expectation, and against what the methods do.

#include "cluster/server/mvcc/txn/api_error.h"
#include "proto/etcd/election.pb.h"
#include "proto/etcd/lock.pb.h"
#include "proto/etcd/rpc.pb.h"
#include "tests/runner/test_class.h"
#include "tests/server/rpc/fake_api.h"

#include <QTest>

using namespace raftarium;
using rpc::MethodKind;
using rpc::OnLearner;
using rpc::Permission;
using rpc::Quota;

namespace {

struct Expected {
    const char* path;
    MethodKind kind;
    OnLearner onLearner;
    Permission permission;
    Quota quota;
};

constexpr auto kUnary = MethodKind::unary;
constexpr auto kFromServer = MethodKind::serverStream;
constexpr auto kBoth = MethodKind::bidirectional;
constexpr auto kNot = OnLearner::refused;
constexpr auto kReads = OnLearner::reads;
constexpr auto kServed = OnLearner::served;
constexpr auto kAdmin = Permission::admin;
constexpr auto kKeys = Permission::keys;
constexpr auto kOwn = Permission::own;
constexpr auto kUser = Permission::user;
constexpr auto kAnyone = Permission::anyone;
constexpr auto kAdds = Quota::adds;
constexpr auto kNone = Quota::none;

// Learners: etcd 3.5 serves Status, serializable Range and the Snapshot stream there; not even health. Permissions:
// those of etcd 3.6, with its corrections for callers that are not logged in. Sorted by path.
constexpr Expected kExpected[] = {
    {"/etcdserverpb.Auth/AuthDisable", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Auth/AuthEnable", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Auth/AuthStatus", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Auth/Authenticate", kUnary, kNot, kAnyone, kNone},
    {"/etcdserverpb.Auth/RoleAdd", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Auth/RoleDelete", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Auth/RoleGet", kUnary, kNot, kOwn, kNone},
    {"/etcdserverpb.Auth/RoleGrantPermission", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Auth/RoleList", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Auth/RoleRevokePermission", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Auth/UserAdd", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Auth/UserChangePassword", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Auth/UserDelete", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Auth/UserGet", kUnary, kNot, kOwn, kNone},
    {"/etcdserverpb.Auth/UserGrantRole", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Auth/UserList", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Auth/UserRevokeRole", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Cluster/MemberAdd", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Cluster/MemberList", kUnary, kNot, kUser, kNone},
    {"/etcdserverpb.Cluster/MemberPromote", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Cluster/MemberRemove", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Cluster/MemberUpdate", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.KV/Compact", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.KV/DeleteRange", kUnary, kNot, kKeys, kNone},
    {"/etcdserverpb.KV/Put", kUnary, kNot, kKeys, kAdds},
    {"/etcdserverpb.KV/Range", kUnary, kReads, kKeys, kNone},
    {"/etcdserverpb.KV/RangeStream", kFromServer, kNot, kKeys, kNone},
    {"/etcdserverpb.KV/Txn", kUnary, kNot, kKeys, kAdds},
    {"/etcdserverpb.Lease/LeaseGrant", kUnary, kNot, kUser, kAdds},
    {"/etcdserverpb.Lease/LeaseKeepAlive", kBoth, kNot, kKeys, kNone},
    {"/etcdserverpb.Lease/LeaseLeases", kUnary, kNot, kUser, kNone},
    {"/etcdserverpb.Lease/LeaseRevoke", kUnary, kNot, kUser, kNone},
    {"/etcdserverpb.Lease/LeaseTimeToLive", kUnary, kNot, kUser, kNone},
    {"/etcdserverpb.Maintenance/Alarm", kUnary, kNot, kUser, kNone},
    {"/etcdserverpb.Maintenance/Defragment", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Maintenance/Downgrade", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Maintenance/Hash", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Maintenance/HashKV", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Maintenance/MoveLeader", kUnary, kNot, kAdmin, kNone},
    {"/etcdserverpb.Maintenance/Snapshot", kFromServer, kServed, kAdmin, kNone},
    {"/etcdserverpb.Maintenance/Status", kUnary, kServed, kUser, kNone},
    {"/etcdserverpb.Watch/Watch", kBoth, kNot, kKeys, kNone},
    {"/grpc.health.v1.Health/Check", kUnary, kNot, kAnyone, kNone},
    {"/grpc.health.v1.Health/Watch", kFromServer, kNot, kAnyone, kNone},
    {"/grpc.reflection.v1.ServerReflection/ServerReflectionInfo", kBoth, kServed, kAnyone, kNone},
    {"/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo", kBoth, kServed, kAnyone, kNone},
    {"/v3electionpb.Election/Campaign", kUnary, kNot, kKeys, kAdds},
    {"/v3electionpb.Election/Leader", kUnary, kNot, kKeys, kNone},
    {"/v3electionpb.Election/Observe", kFromServer, kNot, kKeys, kNone},
    {"/v3electionpb.Election/Proclaim", kUnary, kNot, kKeys, kAdds},
    {"/v3electionpb.Election/Resign", kUnary, kNot, kKeys, kNone},
    {"/v3lockpb.Lock/Lock", kUnary, kNot, kKeys, kAdds},
    {"/v3lockpb.Lock/Unlock", kUnary, kNot, kKeys, kNone},
};

const rpc::CallStatus kLearnerSays = rpc::toStatus(mvcc::ApiError::notSupportedForLearner);
const rpc::CallStatus kNoLeader = rpc::toStatus(mvcc::ApiError::noLeader);
const rpc::CallStatus kNoSpace = rpc::toStatus(mvcc::ApiError::noSpace);

// A request that the method would do, if it can be done on an empty store; else an empty one.
std::string requestFor(const std::string& path) {
    if (path == "/etcdserverpb.KV/Put") {
        etcdserverpb::PutRequest put;
        put.set_key("k");
        put.set_value("v");
        return put.SerializeAsString();
    }
    if (path == "/etcdserverpb.KV/Txn") {
        etcdserverpb::TxnRequest txn;
        txn.add_success()->mutable_request_put()->set_key("k");
        return txn.SerializeAsString();
    }
    if (path == "/etcdserverpb.KV/Range") {
        etcdserverpb::RangeRequest range;
        range.set_key("k");
        range.set_serializable(true);
        return range.SerializeAsString();
    }
    if (path == "/etcdserverpb.Lease/LeaseGrant") {
        etcdserverpb::LeaseGrantRequest grant;
        grant.set_ttl(60);
        return grant.SerializeAsString();
    }
    // Under prefixes of their own, so that neither waits for the other.
    if (path == "/v3electionpb.Election/Campaign") {
        v3electionpb::CampaignRequest campaign;
        campaign.set_name("election");
        return campaign.SerializeAsString();
    }
    if (path == "/v3electionpb.Election/Proclaim") {
        v3electionpb::ProclaimRequest proclaim;
        proclaim.mutable_leader()->set_key("k");
        return proclaim.SerializeAsString();
    }
    if (path == "/v3lockpb.Lock/Lock") {
        v3lockpb::LockRequest lock;
        lock.set_name("lock");
        return lock.SerializeAsString();
    }
    return {};
}

// How a call of the method ends; a stream that the gate lets in is cancelled.
rpc::CallStatus ending(test::FakeApi& api, const rpc::Method& method, bool hasLeader = false) {
    rpc::CallInfo info;
    info.hasLeader = hasLeader;
    if (method.kind == MethodKind::unary) return api.call(method.path, requestFor(method.path), info).status;
    test::FakeStream stream(api.served.edge, api.served.table, method.path, info);
    stream.cancel();
    return stream.status();
}

}  // namespace

class TestMethodTable : public QObject {
    Q_OBJECT
private slots:
    void isAsWritten() {
        test::FakeApi api;
        const std::vector<const rpc::Method*> methods = api.served.table.all();
        QCOMPARE(methods.size(), std::size(kExpected));
        for (std::size_t i = 0; i < methods.size(); ++i) {
            const rpc::Method& method = *methods[i];
            const Expected& expected = kExpected[i];
            QCOMPARE(method.path, std::string(expected.path));
            QVERIFY2(method.kind == expected.kind, expected.path);
            QVERIFY2(method.onLearner == expected.onLearner, expected.path);
            QVERIFY2(method.permission == expected.permission, expected.path);
            QVERIFY2(method.quota == expected.quota, expected.path);
        }
    }

    // Every method on a learner, and the requests for which it depends on the request.
    void learnersServeWhatTheTableSays() {
        test::FakeApi api;
        api.node.learner = true;
        for (const rpc::Method* method : api.served.table.all()) {
            const bool refused = ending(api, *method) == kLearnerSays;
            QVERIFY2(refused == (method->onLearner == OnLearner::refused), method->path.c_str());
        }
        etcdserverpb::RangeRequest range;
        range.set_key("k");
        QVERIFY(api.call("/etcdserverpb.KV/Range", range.SerializeAsString()).status == kLearnerSays);
        // Before the request is looked at further.
        QVERIFY(api.call("/etcdserverpb.KV/Range", {}).status == kLearnerSays);
        range.set_serializable(true);
        QVERIFY(api.call("/etcdserverpb.KV/Range", range.SerializeAsString()).status.ok());
    }

    void callersThatRequireALeader() {
        test::FakeApi api;
        api.node.leader = 0;
        for (const rpc::Method* method : api.served.table.all())
            QVERIFY2(ending(api, *method, true) == kNoLeader, method->path.c_str());
        // As a learner it says that first.
        api.node.learner = true;
        for (const rpc::Method* method : api.served.table.all()) {
            const bool refused = method->onLearner == OnLearner::refused;
            QVERIFY2(ending(api, *method, true) == (refused ? kLearnerSays : kNoLeader), method->path.c_str());
        }
        rpc::CallInfo info;
        info.hasLeader = true;
        etcdserverpb::RangeRequest range;
        range.set_key("k");
        QVERIFY(api.call("/etcdserverpb.KV/Range", range.SerializeAsString(), info).status == kLearnerSays);
        // Who does not ask for a leader gets what this member has.
        QVERIFY(api.call("/etcdserverpb.Maintenance/Status", {}).status.ok());
    }

    // Of all methods, just those that add to the store find it full.
    void fullStoresRefuseWhatAdds() {
        constexpr std::int64_t kQuota = 100'000;
        mvcc::StoreOptions options;
        options.quotaBytes = kQuota;
        node::Config config;
        config.quotaBackendBytes = kQuota;
        test::FakeApi api(options, config);
        api.node.overrideSize(kQuota);
        for (const rpc::Method* method : api.served.table.all()) {
            const std::uint64_t before = api.node.appliedCount();
            const bool full = ending(api, *method).text == kNoSpace.text;
            QVERIFY2(full == (method->quota == Quota::adds), method->path.c_str());
            if (!full) continue;
            // It was not proposed; only the alarm may have been.
            api.node.runOnLoop([](node::RaftLoop&) {});
            QVERIFY2(api.node.appliedCount() <= before + 1, method->path.c_str());
        }
        std::size_t alarms = 0;
        api.node.read([&](const mvcc::Store& store) { alarms = store.alarms().size(); });
        QCOMPARE(alarms, 1U);
        // A transaction that only deletes is let through.
        etcdserverpb::TxnRequest txn;
        txn.add_success()->mutable_request_delete_range()->set_key("k");
        QVERIFY(api.call("/etcdserverpb.KV/Txn", txn.SerializeAsString()).status.ok());
    }

    void aStoreThatHasJustFilledRejectsTheNextWrite() {
        constexpr std::int64_t kQuota = 1'000'000;
        mvcc::StoreOptions options;
        options.quotaBytes = kQuota;
        node::Config config;
        config.quotaBackendBytes = kQuota;
        test::FakeApi api(options, config);
        QVERIFY(ending(api, *api.served.table.find("/etcdserverpb.KV/Put")).ok());
        api.node.overrideSize(kQuota);
        const std::uint64_t before = api.node.appliedCount();
        QVERIFY(ending(api, *api.served.table.find("/etcdserverpb.Lease/LeaseGrant")) == kNoSpace);
        // Only the alarm is proposed, and the response waits for it.
        QCOMPARE(api.node.appliedCount(), before + 1);
        std::size_t alarms = 0, leases = 0;
        api.node.read([&](const mvcc::Store& store) {
            alarms = store.alarms().size();
            leases = store.leases(0).size();
        });
        QCOMPARE(alarms, 1U);
        QCOMPARE(leases, 0U);
    }

    void anUnknownMethodIsNotInTheTable() {
        test::FakeApi api;
        QVERIFY(api.served.table.find("/etcdserverpb.KV/Nothing") == nullptr);
        QVERIFY(api.served.table.hasService("etcdserverpb.KV"));
        QVERIFY(!api.served.table.hasService("etcdserverpb.Nothing"));
    }
};

RAFTARIUM_TEST_CLASS(TestMethodTable)
#include "test_method_table.moc"
