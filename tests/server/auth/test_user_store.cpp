// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The rules of users and roles, with etcd's errors, and what is left of them after a restart.
#include "cluster/server/auth/password.h"
#include "cluster/server/auth/user_store.h"
#include "cluster/server/mvcc/txn/api_error.h"
#include "tests/runner/test_class.h"
#include "tests/support/memory_backend.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::auth;
using mvcc::ApiError;

namespace {

constexpr std::string_view kHash = "JDJhJDA0JGhhc2g=";  // "$2a$04$hash" in base64

struct UsersFixture {
    UsersFixture() { RAFTARIUM_CHECK(users.open().ok()); }

    ApiError apply(const Request& request, std::string_view by = kRoot) {
        const base::Status status = users.apply(request, {by, users.revision()}, {++index, now});
        return status ? ApiError::none : mvcc::apiErrorOf(status.error());
    }
    ApiError keys(std::string_view user, Access access, std::string_view key, std::string_view end = {}) const {
        const base::Status status = users.checkKeys({user, users.revision()}, access, {key, end});
        return status ? ApiError::none : mvcc::apiErrorOf(status.error());
    }
    // root with its role, and ada with role reader: may read a to c, and read and write x.
    void enable() {
        const Request steps[] = {AddUser{.name = kRoot, .passwordHash = kHash},
                                 AddRole{kRoot},
                                 GrantRole{kRoot, kRoot},
                                 AddUser{.name = "ada", .passwordHash = kHash},
                                 AddRole{"reader"},
                                 GrantPermission{"reader", true, Access::read, "a", "c"},
                                 GrantPermission{"reader", true, Access::readWrite, "x", {}},
                                 GrantRole{"ada", "reader"},
                                 Enable{}};
        for (const Request& step : steps) QCOMPARE(apply(step), ApiError::none);
    }

    mvcc::MemoryBackend backend;
    UserStore users{backend, {}};
    std::uint64_t index = 100;
    base::Nanoseconds now = base::kSecond;
};

}  // namespace

class TestUserStore : public QObject {
    Q_OBJECT
private slots:
    void aNewStoreSaysItsRevision() {
        UsersFixture f;
        QVERIFY(!f.users.enabled());
        QCOMPARE(f.users.revision(), 1U);
        QVERIFY(*f.backend.get(mvcc::Bucket::auth, "authRevision") == std::string_view("\0\0\0\0\0\0\0\1", 8));
    }

    void enablingNeedsRoot() {
        UsersFixture f;
        QCOMPARE(f.apply(Enable{}), ApiError::rootUserNotExist);
        QCOMPARE(f.apply(AddUser{.name = kRoot, .passwordHash = kHash}), ApiError::none);
        QCOMPARE(f.apply(Enable{}), ApiError::rootRoleNotExist);
        QCOMPARE(f.apply(GrantRole{kRoot, kRoot}), ApiError::none);  // the role need not exist
        const std::uint64_t before = f.users.revision();
        QCOMPARE(f.apply(Enable{}), ApiError::none);
        QVERIFY(f.users.enabled());
        QCOMPARE(f.users.revision(), before);  // does not count, as in etcd
        QCOMPARE(f.apply(Disable{}), ApiError::none);
        QVERIFY(!f.users.enabled());
        QCOMPARE(f.users.revision(), before + 1);
    }

    // While users are not checked anybody may change them; then only those with role root.
    void changesNeedAnAdmin() {
        UsersFixture f;
        f.enable();
        QCOMPARE(f.apply(AddRole{"new"}, ""), ApiError::userEmpty);
        QCOMPARE(f.apply(AddRole{"new"}, "nobody"), ApiError::userNotFound);
        QCOMPARE(f.apply(AddRole{"new"}, "ada"), ApiError::permissionDenied);
        QCOMPARE(f.apply(Disable{}, "ada"), ApiError::permissionDenied);
        QVERIFY(f.users.enabled());
        QCOMPARE(f.apply(AddRole{"new"}), ApiError::none);
    }

    void refusals_data() {
        QTest::addColumn<int>("request");
        QTest::addColumn<int>("error");
        const auto& all = refused();
        for (std::size_t i = 0; i < all.size(); ++i)
            QTest::newRow(all[i].name) << static_cast<int>(i) << static_cast<int>(all[i].error);
    }
    void refusals() {
        QFETCH(int, request);
        QFETCH(int, error);
        UsersFixture f;
        f.enable();
        const std::uint64_t before = f.users.revision();
        QCOMPARE(static_cast<int>(f.apply(refused()[static_cast<std::size_t>(request)].request)), error);
        QCOMPARE(f.users.revision(), before);
    }

    void permissions() {
        UsersFixture f;
        f.enable();
        QCOMPARE(f.keys("ada", Access::read, "a", "c"), ApiError::none);
        QCOMPARE(f.keys("ada", Access::read, "a", "d"), ApiError::permissionDenied);
        QCOMPARE(f.keys("ada", Access::write, "b"), ApiError::permissionDenied);
        QCOMPARE(f.keys("ada", Access::write, "x"), ApiError::none);
        QCOMPARE(f.keys(kRoot, Access::write, {"\0", 1}, {"\0", 1}), ApiError::none);
        QCOMPARE(f.keys("nobody", Access::read, "a"), ApiError::permissionDenied);
        QCOMPARE(f.apply(GrantPermission{"reader", true, Access::write, "a", "c"}), ApiError::none);  // replaces
        QCOMPARE(f.keys("ada", Access::read, "a"), ApiError::permissionDenied);
        QCOMPARE(f.keys("ada", Access::write, "b"), ApiError::none);
        QCOMPARE(f.users.role("reader")->permissions.size(), 2U);
        QCOMPARE(f.apply(RevokePermission{"reader", "a", "c"}), ApiError::none);
        QCOMPARE(f.keys("ada", Access::write, "b"), ApiError::permissionDenied);
        QCOMPARE(f.apply(DeleteRole{"reader"}), ApiError::none);
        QCOMPARE(f.keys("ada", Access::write, "x"), ApiError::permissionDenied);
        QVERIFY(f.users.user("ada")->roles.empty());
        QCOMPARE(f.apply(Disable{}), ApiError::none);
        QCOMPARE(f.keys("", Access::write, "anything"), ApiError::none);
    }

    void whoWasLetThroughByOlderRulesIsRefused() {
        UsersFixture f;
        f.enable();
        const Caller ada{"ada", f.users.revision()};
        QVERIFY(f.users.checkKeys(ada, Access::read, {"a", {}}).ok());
        QCOMPARE(f.apply(AddRole{"new"}), ApiError::none);
        QCOMPARE(mvcc::apiErrorOf(f.users.checkKeys(ada, Access::read, {"a", {}}).error()), ApiError::authOldRevision);
        QCOMPARE(mvcc::apiErrorOf(f.users.checkKeys({}, Access::read, {"a", {}}).error()), ApiError::userEmpty);
    }

    void tokens() {
        UsersFixture f;
        QCOMPARE(f.apply(Authenticate{"ada", "letters"}), ApiError::authNotEnabled);
        f.enable();
        QCOMPARE(f.apply(Authenticate{"nobody", "letters"}), ApiError::authFailed);
        QCOMPARE(f.apply(Authenticate{"ada", "letters"}), ApiError::none);
        const std::string token = "letters." + std::to_string(f.index);
        QVERIFY(f.users.userOfToken(token, f.now) != nullptr);
        QCOMPARE(*f.users.userOfToken(token, f.now), std::string("ada"));
        QVERIFY(f.users.userOfToken("letters.1", f.now) == nullptr);
        // Using it keeps it; else it ends after 300 s.
        f.now += 299 * base::kSecond;
        QVERIFY(f.users.userOfToken(token, f.now) != nullptr);
        f.now += 299 * base::kSecond;
        QVERIFY(f.users.userOfToken(token, f.now) != nullptr);
        f.now += 300 * base::kSecond;
        QVERIFY(f.users.userOfToken(token, f.now) == nullptr);
        // Where tokens are signed, entries have no letters: nothing may be guessed from their index.
        QCOMPARE(f.apply(Authenticate{"ada", ""}), ApiError::none);
        QVERIFY(f.users.userOfToken("." + std::to_string(f.index), f.now) == nullptr);
    }

    void tokensEndWithWhatTheyStandFor_data() {
        QTest::addColumn<int>("change");
        QTest::newRow("another password") << 0;
        QTest::newRow("user deleted") << 1;
        QTest::newRow("users not checked any more") << 2;
    }
    void tokensEndWithWhatTheyStandFor() {
        QFETCH(int, change);
        const Request changes[] = {ChangePassword{"ada", {}, kHash}, DeleteUser{"ada"}, Disable{}};
        UsersFixture f;
        f.enable();
        QCOMPARE(f.apply(Authenticate{"ada", "letters"}), ApiError::none);
        const std::string token = "letters." + std::to_string(f.index);
        QCOMPARE(f.apply(changes[change]), ApiError::none);
        QVERIFY(f.users.userOfToken(token, f.now) == nullptr);
    }

    // etcd 3.4 logs the password itself.
    void passwordsAndHashes() {
        mvcc::MemoryBackend backend;
        UserStore users(backend, {300 * base::kSecond, kBcryptCostMin});
        QVERIFY(users.open().ok());
        QVERIFY(users.apply(AddUser{.name = "old", .password = "secret"}, {}, {1, 0}).ok());
        QVERIFY(passwordMatches("secret", users.user("old")->passwordHash));
        QVERIFY(users.apply(AddUser{.name = "new", .passwordHash = kHash}, {}, {2, 0}).ok());
        QCOMPARE(users.user("new")->passwordHash, std::string("$2a$04$hash"));
        QVERIFY(users.apply(AddUser{.name = "cert", .noPassword = true}, {}, {3, 0}).ok());
        QVERIFY(users.user("cert")->passwordHash.empty());
        QVERIFY(!users.apply(AddUser{.name = "bad", .passwordHash = "no base64!"}, {}, {4, 0}).ok());
        QVERIFY(users.user("bad") == nullptr);
    }

    void allIsThereAfterARestart() {
        UsersFixture f;
        f.enable();
        UserStore again(f.backend, {});
        QVERIFY(again.open().ok());
        QVERIFY(again.enabled());
        QCOMPARE(again.revision(), f.users.revision());
        QCOMPARE(again.userNames(), f.users.userNames());
        QCOMPARE(again.roleNames(), f.users.roleNames());
        QVERIFY(again.checkKeys({"ada", again.revision()}, Access::read, {"a", "c"}).ok());
        QVERIFY(!again.checkKeys({"ada", again.revision()}, Access::write, {"a", {}}).ok());
        // The rows are etcd's.
        QVERIFY(*f.backend.get(mvcc::Bucket::authUsers, "ada") ==
                std::string_view("\x0a\x03"
                                 "ada\x12\x0b$2a$04$hash\x1a\x06reader\x22\x00",
                                 28));
        QVERIFY(*f.backend.get(mvcc::Bucket::authRoles, "reader") == std::string_view("\x0a\x06reader\x12\x06\x12\x01"
                                                                                      "a\x1a\x01"
                                                                                      "c\x12\x05\x08\x02\x12\x01x",
                                                                                      23));
    }

    void damagedRowsAreRefused_data() {
        QTest::addColumn<int>("bucket");
        QTest::addColumn<QByteArray>("key");
        QTest::newRow("user") << static_cast<int>(mvcc::Bucket::authUsers) << QByteArray("ada");
        QTest::newRow("role") << static_cast<int>(mvcc::Bucket::authRoles) << QByteArray("reader");
        QTest::newRow("revision") << static_cast<int>(mvcc::Bucket::auth) << QByteArray("authRevision");
    }
    void damagedRowsAreRefused() {
        QFETCH(int, bucket);
        QFETCH(QByteArray, key);
        UsersFixture f;
        f.backend.put(static_cast<mvcc::Bucket>(bucket), key.toStdString(), "\x0a\x7fx");
        const base::Status opened = f.users.open();
        QVERIFY(!opened.ok());
        QVERIFY(opened.error().code == base::Errc::corruption);
    }

private:
    struct Refused {
        const char* name;
        Request request;
        ApiError error;
    };
    static const std::vector<Refused>& refused() {
        static const std::vector<Refused> all = {
            {"user without a name", AddUser{}, ApiError::userEmpty},
            {"user twice", AddUser{.name = "ada", .passwordHash = kHash}, ApiError::userAlreadyExists},
            {"unknown user's password", ChangePassword{"nobody", {}, kHash}, ApiError::userNotFound},
            {"unknown user deleted", DeleteUser{"nobody"}, ApiError::userNotFound},
            {"root deleted", DeleteUser{kRoot}, ApiError::invalidAuthMgmt},
            {"role to unknown user", GrantRole{"nobody", "reader"}, ApiError::userNotFound},
            {"unknown role granted", GrantRole{"ada", "none"}, ApiError::roleNotFound},
            {"role of root revoked", RevokeRole{kRoot, kRoot}, ApiError::invalidAuthMgmt},
            {"role not granted", RevokeRole{"ada", kRoot}, ApiError::roleNotGranted},
            {"role without a name", AddRole{}, ApiError::roleEmpty},
            {"role twice", AddRole{"reader"}, ApiError::roleAlreadyExists},
            {"unknown role deleted", DeleteRole{"none"}, ApiError::roleNotFound},
            {"role root deleted", DeleteRole{kRoot}, ApiError::invalidAuthMgmt},
            {"permission missing", GrantPermission{"reader"}, ApiError::permissionNotGiven},
            {"permission for no key", GrantPermission{"reader", true, Access::read, "", "a"},
             ApiError::invalidAuthMgmt},
            {"permission turned round", GrantPermission{"reader", true, Access::read, "b", "a"},
             ApiError::invalidAuthMgmt},
            {"permission of unknown role", GrantPermission{"none", true, Access::read, "a", {}},
             ApiError::roleNotFound},
            {"permission not there", RevokePermission{"reader", "a", "d"}, ApiError::permissionNotGranted},
            {"same role again: no error, no effect", GrantRole{"ada", "reader"}, ApiError::none},
        };
        return all;
    }
};

RAFTARIUM_TEST_CLASS(TestUserStore)
#include "test_user_store.moc"
