// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Users, roles and tokens as clients meet them, over a fake node: who may call what, and what is said to others.
#include "tests/runner/test_class.h"
#include "tests/server/rpc/fake_api.h"

#include <QTest>

using namespace raftarium;

namespace {

const rpc::CallStatus kFine;
const rpc::CallStatus kDenied = rpc::toStatus(mvcc::ApiError::permissionDenied);
const rpc::CallStatus kNobody = rpc::toStatus(mvcc::ApiError::userEmpty);
const rpc::CallStatus kBadToken = rpc::toStatus(mvcc::ApiError::invalidAuthToken);

node::Config quick() {
    node::Config config;
    config.bcryptCost = 4;
    config.clientTls.clientCertAuth = true;
    return config;
}

struct Api : test::FakeApi {
    Api() : FakeApi({}, quick()) {}

    template <typename Response>
    Response ask(const char* method, const google::protobuf::MessageLite& request, const std::string& token = {}) {
        Response response;
        const test::Outcome outcome = call(method, request.SerializeAsString(), as(token));
        if (outcome.status.ok()) (void)response.ParseFromString(outcome.response);
        last = outcome.status;
        return response;
    }
    static rpc::CallInfo as(const std::string& token) {
        rpc::CallInfo info;
        info.token = token;
        return info;
    }
    rpc::CallStatus status(const char* method, const google::protobuf::MessageLite& request,
                           const std::string& token = {}) {
        return call(method, request.SerializeAsString(), as(token)).status;
    }
    void addUser(const char* name, const char* password, const char* role) {
        etcdserverpb::AuthUserAddRequest user;
        user.set_name(name);
        user.set_password(password);
        QVERIFY(status("/etcdserverpb.Auth/UserAdd", user).ok());
        etcdserverpb::AuthRoleAddRequest added;
        added.set_name(role);
        QVERIFY(status("/etcdserverpb.Auth/RoleAdd", added).ok());
        etcdserverpb::AuthUserGrantRoleRequest grant;
        grant.set_user(name);
        grant.set_role(role);
        QVERIFY(status("/etcdserverpb.Auth/UserGrantRole", grant).ok());
    }
    // root, and ada, who may read and write a to c.
    void enable() {
        addUser("root", "top", "root");
        addUser("ada", "love", "some");
        etcdserverpb::AuthRoleGrantPermissionRequest grant;
        grant.set_name("some");
        grant.mutable_perm()->set_permtype(authpb::Permission::READWRITE);
        grant.mutable_perm()->set_key("a");
        grant.mutable_perm()->set_range_end("c");
        QVERIFY(status("/etcdserverpb.Auth/RoleGrantPermission", grant).ok());
        QVERIFY(status("/etcdserverpb.Auth/AuthEnable", etcdserverpb::AuthEnableRequest()).ok());
    }
    std::string login(const char* name, const char* password) {
        etcdserverpb::AuthenticateRequest request;
        request.set_name(name);
        request.set_password(password);
        return ask<etcdserverpb::AuthenticateResponse>("/etcdserverpb.Auth/Authenticate", request).token();
    }
    rpc::CallStatus put(const std::string& key, const std::string& token) {
        etcdserverpb::PutRequest request;
        request.set_key(key);
        return status("/etcdserverpb.KV/Put", request, token);
    }
    rpc::CallStatus range(const std::string& key, const std::string& end, const std::string& token) {
        etcdserverpb::RangeRequest request;
        request.set_key(key);
        request.set_range_end(end);
        return status("/etcdserverpb.KV/Range", request, token);
    }

    rpc::CallStatus last;
};

}  // namespace

namespace raftarium::rpc {
static char* toString(const CallStatus& status) {
    return qstrdup((std::string(statusCodeName(status.code)) + ": " + status.text).c_str());
}
}  // namespace raftarium::rpc

class TestAuthApi : public QObject {
    Q_OBJECT
private slots:
    void tokensComeForPasswords() {
        Api api;
        QVERIFY(api.login("root", "top").empty());
        QCOMPARE(api.last, rpc::toStatus(mvcc::ApiError::authNotEnabled));
        api.enable();
        QVERIFY(api.login("ada", "wrong").empty());
        QCOMPARE(api.last, rpc::toStatus(mvcc::ApiError::authFailed));
        QVERIFY(api.login("nobody", "love").empty());
        QCOMPARE(api.last, rpc::toStatus(mvcc::ApiError::authFailed));
        const std::string token = api.login("ada", "love");
        QCOMPARE(api.last, kFine);
        QCOMPARE(token.find('.'), auth::kTokenLetters);
        QVERIFY(api.login("ada", "love") != token);
        QCOMPARE(api.put("a", token), kFine);
        QCOMPARE(api.put("a", "Bearer " + token), kFine);
    }

    void keysAreForThoseWhoMay() {
        Api api;
        api.enable();
        const std::string ada = api.login("ada", "love"), root = api.login("root", "top");
        QCOMPARE(api.put("a", ""), kNobody);
        QCOMPARE(api.put("a", "forged.1"), kBadToken);
        QCOMPARE(api.put("a", ada), kFine);
        QCOMPARE(api.put("x", ada), kDenied);
        QCOMPARE(api.put("x", root), kFine);
        QCOMPARE(api.range("a", "c", ada), kFine);
        QCOMPARE(api.range("a", "d", ada), kDenied);
        QCOMPARE(api.range("a", {}, ""), kNobody);
        QCOMPARE(api.range("a", {}, "forged.1"), kBadToken);
        etcdserverpb::TxnRequest txn;  // only reads: it is not in the log
        txn.add_success()->mutable_request_range()->set_key("a");
        QCOMPARE(api.status("/etcdserverpb.KV/Txn", txn, ada), kFine);
        txn.add_failure()->mutable_request_range()->set_key("x");
        QCOMPARE(api.status("/etcdserverpb.KV/Txn", txn, ada), kDenied);
    }

    // Every method that the table keeps for admins, or for those who are logged in.
    void methodsAreForThoseWhoMay() {
        Api api;
        api.enable();
        const std::string ada = api.login("ada", "love");
        for (const rpc::Method* method : api.served.table.all()) {
            if (method->kind != rpc::MethodKind::unary) continue;
            const rpc::CallStatus nobody = api.call(method->path, {}).status;
            const rpc::CallStatus user = api.call(method->path, {}, Api::as(ada)).status;
            const bool admin = method->permission == rpc::Permission::admin;
            QVERIFY2((user == kDenied) == admin || method->permission == rpc::Permission::own, method->path.c_str());
            if (admin || method->permission == rpc::Permission::user) QCOMPARE(nobody, kNobody);
            if (method->permission == rpc::Permission::anyone) QVERIFY(!(nobody == kNobody));
        }
        etcdserverpb::AlarmRequest alarm;
        QCOMPARE(api.status("/etcdserverpb.Maintenance/Alarm", alarm, ada), kFine);
        alarm.set_action(etcdserverpb::AlarmRequest::DEACTIVATE);
        QCOMPARE(api.status("/etcdserverpb.Maintenance/Alarm", alarm, ada), kDenied);
        test::FakeStream snapshot(api.served.edge, api.served.table, "/etcdserverpb.Maintenance/Snapshot",
                                  Api::as(ada));
        snapshot.send(etcdserverpb::SnapshotRequest().SerializeAsString());
        QCOMPARE(snapshot.status(), kDenied);
    }

    void usersSeeThemselves() {
        Api api;
        api.enable();
        const std::string ada = api.login("ada", "love"), root = api.login("root", "top");
        etcdserverpb::AuthUserGetRequest user;
        user.set_name("ada");
        const auto self = api.ask<etcdserverpb::AuthUserGetResponse>("/etcdserverpb.Auth/UserGet", user, ada);
        QCOMPARE(self.roles_size(), 1);
        QVERIFY(self.header().revision() > 0);
        user.set_name("root");
        QCOMPARE(api.status("/etcdserverpb.Auth/UserGet", user, ada), kDenied);
        QCOMPARE(api.status("/etcdserverpb.Auth/UserGet", user, root), kFine);
        etcdserverpb::AuthRoleGetRequest role;
        role.set_role("some");
        const auto own = api.ask<etcdserverpb::AuthRoleGetResponse>("/etcdserverpb.Auth/RoleGet", role, ada);
        QCOMPARE(own.perm_size(), 1);
        QVERIFY(own.perm(0).key() == "a" && own.perm(0).permtype() == authpb::Permission::READWRITE);
        role.set_role("root");
        QCOMPARE(api.status("/etcdserverpb.Auth/RoleGet", role, ada), kDenied);
        const auto names = api.ask<etcdserverpb::AuthUserListResponse>("/etcdserverpb.Auth/UserList",
                                                                       etcdserverpb::AuthUserListRequest(), root);
        QCOMPARE(names.users_size(), 2);
        const auto status = api.ask<etcdserverpb::AuthStatusResponse>("/etcdserverpb.Auth/AuthStatus",
                                                                      etcdserverpb::AuthStatusRequest(), root);
        QVERIFY(status.enabled() && status.authrevision() > 1);
    }

    void passwordsAreNotProposed() {
        Api api;
        api.addUser("ada", "love", "some");
        std::string hash;
        api.node.read([&](const mvcc::Store&) { hash = api.node.users().user("ada")->passwordHash; });
        QVERIFY2(hash.starts_with("$2a$04$"), hash.c_str());
        etcdserverpb::AuthUserAddRequest tooLong;
        tooLong.set_name("bob");
        tooLong.set_password(std::string(80, 'x'));
        QCOMPARE(api.status("/etcdserverpb.Auth/UserAdd", tooLong).text,
                 std::string("bcrypt: password length exceeds 72 bytes"));
        etcdserverpb::AuthUserChangePasswordRequest change;
        change.set_name("ada");
        change.set_password("lace");
        QCOMPARE(api.status("/etcdserverpb.Auth/UserChangePassword", change), kFine);
    }

    void certificatesNameUsers() {
        Api api;
        api.enable();
        rpc::CallInfo info;
        info.peer = std::make_shared<rpc::PeerInfo>(rpc::PeerInfo{"", true, "ada"});
        etcdserverpb::PutRequest request;
        request.set_key("a");
        QCOMPARE(api.call("/etcdserverpb.KV/Put", request.SerializeAsString(), info).status, kFine);
        request.set_key("x");
        QCOMPARE(api.call("/etcdserverpb.KV/Put", request.SerializeAsString(), info).status, kDenied);
        info.token = api.login("root", "top");  // the token counts
        QCOMPARE(api.call("/etcdserverpb.KV/Put", request.SerializeAsString(), info).status, kFine);
    }

    void leasesAreForThoseWhoMayUseTheirKeys() {
        Api api;
        api.enable();
        const std::string ada = api.login("ada", "love"), root = api.login("root", "top");
        etcdserverpb::LeaseGrantRequest grant;
        grant.set_id(5);
        grant.set_ttl(600);
        QCOMPARE(api.status("/etcdserverpb.Lease/LeaseGrant", grant, ada), kFine);
        etcdserverpb::PutRequest put;
        put.set_key("x");
        put.set_lease(5);
        QCOMPARE(api.status("/etcdserverpb.KV/Put", put, root), kFine);
        etcdserverpb::LeaseTimeToLiveRequest left;
        left.set_id(5);
        QCOMPARE(api.status("/etcdserverpb.Lease/LeaseTimeToLive", left, ada), kFine);
        left.set_keys(true);
        QCOMPARE(api.status("/etcdserverpb.Lease/LeaseTimeToLive", left, ada), kDenied);
        QCOMPARE(api.status("/etcdserverpb.Lease/LeaseTimeToLive", left, root), kFine);
        QCOMPARE(api.status("/etcdserverpb.Lease/LeaseLeases", etcdserverpb::LeaseLeasesRequest(), ada), kDenied);
        etcdserverpb::LeaseRevokeRequest revoke;
        revoke.set_id(5);
        QCOMPARE(api.status("/etcdserverpb.Lease/LeaseRevoke", revoke, ada), kDenied);
        etcdserverpb::LeaseKeepAliveRequest renew;
        renew.set_id(5);
        test::FakeStream stream(api.served.edge, api.served.table, "/etcdserverpb.Lease/LeaseKeepAlive", Api::as(ada));
        stream.send(renew.SerializeAsString());
        QCOMPARE(stream.status(), kDenied);
        test::FakeStream roots(api.served.edge, api.served.table, "/etcdserverpb.Lease/LeaseKeepAlive", Api::as(root));
        roots.send(renew.SerializeAsString());
        QVERIFY(roots.next().has_value());
    }

    void watchersSeeWhatTheyMayRead_data() {
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<QByteArray>("end");
        QTest::addColumn<QByteArray>("user");
        QTest::addColumn<QByteArray>("reason");
        const QByteArray denied = "rpc error: code = PermissionDenied desc = etcdserver: permission denied";
        QTest::newRow("own keys") << QByteArray("a") << QByteArray("b") << QByteArray("ada") << QByteArray();
        QTest::newRow("others' keys") << QByteArray("x") << QByteArray() << QByteArray("ada") << denied;
        // "\0" is the end of all keys, not the smallest key.
        QTest::newRow("all from a key") << QByteArray("a") << QByteArray("\0", 1) << QByteArray("ada") << denied;
        QTest::newRow("everything") << QByteArray() << QByteArray("\0", 1) << QByteArray("ada") << denied;
        QTest::newRow("everything, as root")
            << QByteArray() << QByteArray("\0", 1) << QByteArray("root") << QByteArray();
        QTest::newRow("nobody") << QByteArray("a") << QByteArray() << QByteArray()
                                << QByteArray(
                                       "rpc error: code = InvalidArgument desc = etcdserver: user name is empty");
    }
    void watchersSeeWhatTheyMayRead() {
        QFETCH(QByteArray, key);
        QFETCH(QByteArray, end);
        QFETCH(QByteArray, user);
        QFETCH(QByteArray, reason);
        Api api;
        api.enable();
        const std::string token = user.isEmpty() ? "" : api.login(user.constData(), user == "root" ? "top" : "love");
        test::FakeStream stream(api.served.edge, api.served.table, "/etcdserverpb.Watch/Watch", Api::as(token));
        etcdserverpb::WatchRequest request;
        request.mutable_create_request()->set_key(key.toStdString());
        request.mutable_create_request()->set_range_end(end.toStdString());
        stream.send(request.SerializeAsString());
        const auto answer = stream.next();
        QVERIFY(answer.has_value());
        etcdserverpb::WatchResponse created;
        QVERIFY(created.ParseFromString(*answer));
        QVERIFY(created.created());
        QCOMPARE(created.canceled(), !reason.isEmpty());
        QCOMPARE(created.cancel_reason(), reason.toStdString());
    }

    // A token of another member names the entry that gave it out: a member that has not applied that yet waits for it.
    void tokensFromAheadAreWaitedFor() {
        Api api;
        api.enable();
        const std::string ada = api.login("ada", "love");
        const std::string ahead = ada.substr(0, auth::kTokenLetters) + ".999999999";
        // What was waited for did not bring it: it is nobody's.
        QCOMPARE(api.put("a", ahead), kBadToken);
        QCOMPARE(api.range("a", {}, ahead), kBadToken);
        test::FakeStream stream(api.served.edge, api.served.table, "/etcdserverpb.Watch/Watch", Api::as(ahead));
        etcdserverpb::WatchRequest request;
        request.mutable_create_request()->set_key("a");
        stream.send(request.SerializeAsString());
        const auto answer = stream.next();
        QVERIFY(answer.has_value());
        etcdserverpb::WatchResponse created;
        QVERIFY(created.ParseFromString(*answer));
        QCOMPARE(created.cancel_reason(), "rpc error: code = Unauthenticated desc = " + kBadToken.text);
    }
};

RAFTARIUM_TEST_CLASS(TestAuthApi)
#include "test_auth_api.moc"
