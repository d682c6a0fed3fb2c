// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests run the Lock and Election services on a fake node. tests/e2e/node_gateway compares them with real etcd.

#include "proto/etcd/election.pb.h"
#include "proto/etcd/lock.pb.h"
#include "tests/runner/test_class.h"
#include "tests/server/rpc/fake_api.h"

#include <QTest>

#include <memory>

using namespace raftarium;

namespace {

constexpr const char* kLock = "/v3lockpb.Lock/Lock";
constexpr const char* kCampaign = "/v3electionpb.Election/Campaign";

template <typename Response>
Response parsed(const test::Outcome& outcome) {
    Response response;
    if (!outcome.status.ok() || !response.ParseFromString(outcome.response))
        qWarning("%s", outcome.status.text.c_str());
    return response;
}

std::string lockOf(const std::string& name, std::int64_t lease) {
    v3lockpb::LockRequest request;
    request.set_name(name);
    request.set_lease(lease);
    return request.SerializeAsString();
}

std::string campaignOf(const std::string& name, std::int64_t lease, const std::string& value) {
    v3electionpb::CampaignRequest request;
    request.set_name(name);
    request.set_lease(lease);
    request.set_value(value);
    return request.SerializeAsString();
}

}  // namespace

class TestLockApi : public QObject {
    Q_OBJECT
private:
    std::unique_ptr<test::FakeApi> m_api;

    void grant(std::int64_t id) {
        etcdserverpb::LeaseGrantRequest request;
        request.set_id(id);
        request.set_ttl(60);
        QVERIFY(m_api->call("/etcdserverpb.Lease/LeaseGrant", request.SerializeAsString()).status.ok());
    }
    void revoke(std::int64_t id) {
        etcdserverpb::LeaseRevokeRequest request;
        request.set_id(id);
        QVERIFY(m_api->call("/etcdserverpb.Lease/LeaseRevoke", request.SerializeAsString()).status.ok());
    }
    std::vector<std::string> keys() {
        etcdserverpb::RangeRequest all;
        all.set_key(std::string(1, '\0'));
        all.set_range_end(std::string(1, '\0'));
        std::vector<std::string> out;
        const auto found =
            parsed<etcdserverpb::RangeResponse>(m_api->call("/etcdserverpb.KV/Range", all.SerializeAsString()));
        for (const auto& kv : found.kvs()) out.push_back(kv.key());
        return out;
    }
    test::Outcome unlock(const std::string& key) {
        v3lockpb::UnlockRequest request;
        request.set_key(key);
        return m_api->call("/v3lockpb.Lock/Unlock", request.SerializeAsString());
    }
    // Starts a call that may block.
    std::unique_ptr<test::FakeCall> begin(const char* path, std::string request) {
        auto call = std::make_unique<test::FakeCall>(m_api->served.edge, std::move(request));
        call->start(m_api->served.table, path);
        return call;
    }
    // Starts a call that must block: its key exists, but it has no response yet.
    std::unique_ptr<test::FakeCall> beginWaiting(const char* path, std::string request, std::size_t keysThen) {
        auto call = begin(path, std::move(request));
        if (!QTest::qWaitFor([&] { return keys().size() == keysThen; }, 60'000)) qWarning("no key");
        return call;
    }

private slots:
    void init() {
        m_api = std::make_unique<test::FakeApi>();
        for (const std::int64_t lease : {10, 11, 12}) grant(lease);
    }
    void cleanup() { m_api.reset(); }

    void oneAfterTheOther() {
        const auto first = parsed<v3lockpb::LockResponse>(m_api->call(kLock, lockOf("l", 10)));
        QCOMPARE(first.key(), std::string("l/a"));
        QCOMPARE(first.header().revision(), 2);
        QCOMPARE(first.header().member_id(), std::uint64_t{test::FakeNode::kId});
        const auto second = beginWaiting(kLock, lockOf("l", 11), 2);
        const auto third = beginWaiting(kLock, lockOf("l", 12), 3);
        QVERIFY(!second->answered() && !third->answered());
        QVERIFY(unlock("l/a").status.ok());
        QCOMPARE(parsed<v3lockpb::LockResponse>(second->outcome()).key(), std::string("l/b"));
        QVERIFY(!third->answered());
        revoke(11);
        QCOMPARE(parsed<v3lockpb::LockResponse>(third->outcome()).key(), std::string("l/c"));
        // The owner gets the lock again if it retries with the same lease.
        QCOMPARE(parsed<v3lockpb::LockResponse>(m_api->call(kLock, lockOf("l", 12))).key(), std::string("l/c"));
    }

    void aClientThatLeavesIsNotWaitedFor() {
        QVERIFY(m_api->call(kLock, lockOf("l", 10)).status.ok());
        const auto second = beginWaiting(kLock, lockOf("l", 11), 2);
        const auto third = beginWaiting(kLock, lockOf("l", 12), 3);
        second->abandon();
        QCOMPARE(second->outcome().status.code, rpc::StatusCode::cancelled);
        QCOMPARE(keys(), (std::vector<std::string>{"l/a", "l/c"}));
        unlock("l/a");
        QVERIFY(third->outcome().status.ok());
    }

    void aLeaseExpiresWhileWaiting() {
        QVERIFY(m_api->call(kLock, lockOf("l", 10)).status.ok());
        const auto second = beginWaiting(kLock, lockOf("l", 11), 2);
        revoke(11);
        unlock("l/a");
        QCOMPARE(second->outcome().status.text, std::string("mutex: session is expired"));
    }

    void errorsAndImplicitLeases() {
        const test::Outcome none = m_api->call(kLock, lockOf("l", 99));
        QCOMPARE(none.status.text, std::string("etcdserver: requested lease not found"));
        QCOMPARE(none.status.code, rpc::StatusCode::unknown);  // as in etcd
        const std::string key = parsed<v3lockpb::LockResponse>(m_api->call(kLock, lockOf("l", 0))).key();
        QVERIFY(key.size() > 2 && key.starts_with("l/"));
        QCOMPARE(unlock("").status.text, std::string("etcdserver: key is not provided"));
        QVERIFY(unlock("nothing").status.ok());
        for (const char* method : {"Proclaim", "Resign"}) {
            QCOMPARE(m_api->call(std::string("/v3electionpb.Election/") + method, {}).status.text,
                     std::string("\"leader\" field must be provided"));
        }
        QCOMPARE(m_api->call("/v3electionpb.Election/Leader", {}).status.text, std::string("election: no leader"));
    }

    void elections() {
        v3electionpb::LeaderRequest name;
        name.set_name("e");
        test::FakeStream observer(m_api->served.edge, m_api->served.table, "/v3electionpb.Election/Observe");
        observer.send(name.SerializeAsString());
        const auto observed = [&observer] {
            v3electionpb::LeaderResponse seen;
            (void)seen.ParseFromString(observer.next().value_or(""));
            return seen.kv().key() + "=" + seen.kv().value();
        };
        auto leader = parsed<v3electionpb::CampaignResponse>(m_api->call(kCampaign, campaignOf("e", 10, "one")));
        QCOMPARE(leader.leader().key(), std::string("e/a"));
        QCOMPARE(leader.leader().lease(), 10);
        QCOMPARE(observed(), std::string("e/a=one"));
        const auto next = beginWaiting(kCampaign, campaignOf("e", 11, "next"), 2);

        v3electionpb::ProclaimRequest proclaim;
        *proclaim.mutable_leader() = leader.leader();
        proclaim.set_value("two");
        QVERIFY(m_api->call("/v3electionpb.Election/Proclaim", proclaim.SerializeAsString()).status.ok());
        QCOMPARE(observed(), std::string("e/a=two"));
        // When the leader campaigns again, it proclaims the new value.
        QVERIFY(m_api->call(kCampaign, campaignOf("e", 10, "three")).status.ok());
        QCOMPARE(observed(), std::string("e/a=three"));

        v3electionpb::ResignRequest resign;
        *resign.mutable_leader() = leader.leader();
        QVERIFY(m_api->call("/v3electionpb.Election/Resign", resign.SerializeAsString()).status.ok());
        QCOMPARE(observed(), std::string("e/b=next"));
        QCOMPARE(parsed<v3electionpb::CampaignResponse>(next->outcome()).leader().key(), std::string("e/b"));
        QCOMPARE(m_api->call("/v3electionpb.Election/Proclaim", proclaim.SerializeAsString()).status.text,
                 std::string("election: not leader"));
        QCOMPARE(
            parsed<v3electionpb::LeaderResponse>(m_api->call("/v3electionpb.Election/Leader", name.SerializeAsString()))
                .kv()
                .value(),
            std::string("next"));
    }

    void shutdownReleasesWaiters() {
        QVERIFY(m_api->call(kLock, lockOf("l", 10)).status.ok());
        const auto waits = beginWaiting(kLock, lockOf("l", 11), 2);
        m_api->served.edge.runAndWait([this] { m_api->watch.finishAll(); });
        QCOMPARE(waits->outcome().status.code, rpc::StatusCode::unavailable);
        QCOMPARE(keys(), std::vector<std::string>{"l/a"});
    }
};

RAFTARIUM_TEST_CLASS(TestLockApi)
#include "test_lock_api.moc"
