// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the client port lets in: nothing that a member could not read again in its log, and all that etcd takes.
#include "tests/runner/test_class.h"
#include "tests/server/rpc/fake_api.h"

#include <QTest>

using namespace raftarium;
using rpc::StatusCode;

namespace {

const std::string kOddName("r\xff\x00s", 4);

struct BodiesFixture : test::FakeApi {
    static node::Config quick() {
        node::Config config;
        config.bcryptCost = 4;
        return config;
    }
    BodiesFixture() : FakeApi({}, quick()) {}

    template <typename Response = etcdserverpb::AuthEnableResponse>
    Response ask(const char* method, const google::protobuf::Message& request) {
        const test::Outcome outcome = call(method, request.SerializeAsString());
        Response response;
        if (!outcome.status.ok() || !response.ParseFromString(outcome.response)) error = outcome.status.text;
        return response;
    }
    std::string error;  // of the last call that failed
};

}  // namespace

class TestRequestBodies : public QObject {
    Q_OBJECT
private slots:
    // As grpc-go answers. No method but those of gRPC's own services is left out.
    void whatIsNoMessage_data() {
        QTest::addColumn<QByteArray>("body");
        QTest::newRow("half a tag") << QByteArray("\xff");
        QTest::newRow("cut") << QByteArray("\x0a\x05s");
        QTest::newRow("an end without a group") << QByteArray("\x0c");
    }
    void whatIsNoMessage() {
        QFETCH(QByteArray, body);
        test::FakeApi api;
        for (const rpc::Method* method : api.served.table.all()) {
            if (method->kind != rpc::MethodKind::unary) continue;
            const std::uint64_t before = api.node.appliedCount();
            const rpc::CallStatus status = api.call(method->path, body.toStdString()).status;
            QVERIFY2(status.code == StatusCode::internal, (method->path + ": " + status.text).c_str());
            QCOMPARE(api.node.appliedCount(), before);
        }
    }
    // A field of another kind: protobuf takes it for an unknown one, and members of etcd would end at the entry.
    void fieldsOfAnotherKind() {
        test::FakeApi api;
        const std::string number("\x08\x01"), text("\x0a\x01x");
        for (const auto& [method, body] :
             std::initializer_list<std::pair<const char*, std::string>>{{"KV/Put", number},
                                                                        {"KV/DeleteRange", number},
                                                                        {"KV/Txn", number},
                                                                        {"KV/Range", number},
                                                                        {"KV/Compact", text},
                                                                        {"Lease/LeaseGrant", text},
                                                                        {"Lease/LeaseRevoke", text},
                                                                        {"Lease/LeaseTimeToLive", text},
                                                                        {"Maintenance/Alarm", text},
                                                                        {"Auth/RoleAdd", number},
                                                                        {"Auth/RoleGrantPermission", number},
                                                                        {"Auth/UserAdd", number},
                                                                        {"Auth/UserGet", number},
                                                                        {"Cluster/MemberAdd", number},
                                                                        {"Cluster/MemberPromote", text}}) {
            const auto status = api.call(std::string("/etcdserverpb.") + method, body).status;
            QVERIFY2(status.code == StatusCode::internal, method);
        }
        QCOMPARE(api.node.appliedCount(), 0U);
    }

    void namesAreBytes() {
        BodiesFixture api;
        etcdserverpb::AuthRoleAddRequest role;
        role.set_name(kOddName);
        (void)api.ask("/etcdserverpb.Auth/RoleAdd", role);
        etcdserverpb::AuthUserAddRequest user;
        user.set_name(kOddName);
        user.set_password("p\xffw");
        (void)api.ask("/etcdserverpb.Auth/UserAdd", user);
        etcdserverpb::AuthUserGrantRoleRequest grant;
        grant.set_user(kOddName);
        grant.set_role(kOddName);
        (void)api.ask("/etcdserverpb.Auth/UserGrantRole", grant);
        QCOMPARE(api.error, std::string());
        const auto roles = api.ask<etcdserverpb::AuthRoleListResponse>("/etcdserverpb.Auth/RoleList",
                                                                       etcdserverpb::AuthRoleListRequest());
        QCOMPARE(roles.roles(0), kOddName);
        etcdserverpb::AuthUserGetRequest who;
        who.set_name(kOddName);
        const auto found = api.ask<etcdserverpb::AuthUserGetResponse>("/etcdserverpb.Auth/UserGet", who);
        QCOMPARE(found.roles(0), kOddName);
        QCOMPARE(api.error, std::string());
    }

    // Each of these would end the members of etcd in the cluster where they apply it.
    void whatEndsMembersOfEtcd() {
        BodiesFixture api;
        const auto refused = [&api](const char* method, const google::protobuf::Message& request) {
            return api.call(method, request.SerializeAsString()).status.code == StatusCode::invalidArgument;
        };
        etcdserverpb::AuthRoleAddRequest role;
        role.set_name(std::string(32'769, 'r'));
        QVERIFY(refused("/etcdserverpb.Auth/RoleAdd", role));
        etcdserverpb::AuthUserAddRequest user;
        user.set_name(std::string(32'769, 'u'));
        QVERIFY(refused("/etcdserverpb.Auth/UserAdd", user));
        etcdserverpb::AlarmRequest alarm;
        alarm.set_action(etcdserverpb::AlarmRequest::ACTIVATE);
        alarm.set_alarm(static_cast<etcdserverpb::AlarmType>(7));
        QVERIFY(refused("/etcdserverpb.Maintenance/Alarm", alarm));
        etcdserverpb::TxnRequest txn;
        txn.add_success()->mutable_request_put()->set_key("k");
        txn.add_success()->mutable_request_range()->set_key("k");
        txn.mutable_success(1)->mutable_request_range()->set_sort_target(
            static_cast<etcdserverpb::RangeRequest::SortTarget>(9));
        QVERIFY(refused("/etcdserverpb.KV/Txn", txn));
        for (const char* url : {"http://a%41:1", "http://a%zz:1", "http://[fe80::1%eth0]:1", "http://a:-0",
                                "unix://a:b", "unix://a{b/c", "unix:///a%zz"}) {
            etcdserverpb::MemberAddRequest member;
            member.add_peerurls(url);
            QVERIFY2(refused("/etcdserverpb.Cluster/MemberAdd", member), url);
            etcdserverpb::MemberUpdateRequest update;
            update.add_peerurls(url);
            QVERIFY2(refused("/etcdserverpb.Cluster/MemberUpdate", update), url);
        }
        QCOMPARE(api.node.appliedCount(), 0U);
        for (const char* url :
             {"http://a.b:1", "https://[::1]:1", "http://[fe80::1%25eth0]:1", "unix:///a/b", "unix://a:1"}) {
            etcdserverpb::MemberAddRequest member;
            member.add_peerurls(url);
            QVERIFY2(!refused("/etcdserverpb.Cluster/MemberAdd", member), url);
        }
    }

    void txnsAsDeepAsEtcdTakesThem() {
        BodiesFixture api;
        const auto deep = [](int depth) {
            etcdserverpb::TxnRequest txn;
            etcdserverpb::TxnRequest* at = &txn;
            for (int i = 1; i < depth; ++i) at = at->add_success()->mutable_request_txn();
            at->add_success()->mutable_request_put()->set_key("k");
            return txn;
        };
        const std::int64_t before = api.context.revision();
        const test::Outcome done = api.call("/etcdserverpb.KV/Txn", deep(128).SerializeAsString());
        QVERIFY2(done.status.ok(), done.status.text.c_str());
        QCOMPARE(api.context.revision(), before + 1);
        const auto refused = api.call("/etcdserverpb.KV/Txn", deep(129).SerializeAsString()).status;
        QVERIFY(refused.code == StatusCode::invalidArgument);
        QCOMPARE(refused.text, std::string(mvcc::apiErrorText(mvcc::ApiError::tooManyOps)));
    }

    void nestedPutsNeedSpaceToo() {
        BodiesFixture api;
        etcdserverpb::TxnRequest txn;
        txn.add_success()->mutable_request_txn()->add_success()->mutable_request_put()->set_key("k");
        const auto put = [&] { return api.call("/etcdserverpb.KV/Txn", txn.SerializeAsString()).status.code; };
        QVERIFY(put() == StatusCode::ok);
        etcdserverpb::AlarmRequest alarm;
        alarm.set_action(etcdserverpb::AlarmRequest::ACTIVATE);
        alarm.set_memberid(1);
        alarm.set_alarm(etcdserverpb::NOSPACE);
        (void)api.ask("/etcdserverpb.Maintenance/Alarm", alarm);
        QCOMPARE(api.error, std::string());
        QVERIFY(put() == StatusCode::resourceExhausted);
    }

    void alarmsHaveAHeader() {
        BodiesFixture api;
        // etcdctl prints the header, and ends without one.
        const auto all =
            api.ask<etcdserverpb::AlarmResponse>("/etcdserverpb.Maintenance/Alarm", etcdserverpb::AlarmRequest());
        QVERIFY(all.header().cluster_id() != 0 && all.header().member_id() != 0 && all.header().revision() == 1);
    }
};

RAFTARIUM_TEST_CLASS(TestRequestBodies)
#include "test_request_bodies.moc"
