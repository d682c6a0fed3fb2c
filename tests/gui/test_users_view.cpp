// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the Security tab says of users and roles, and as whom the app asks after somebody has signed in.
#include "cluster/control/spec/login.h"
#include "gui/panels/security/user_command.h"
#include "gui/panels/security/users_view.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::gui;

class TestUsersView : public QObject {
    Q_OBJECT

private slots:
    void saysWhenTheListIsTruncated() {
        UsersView view;
        UsersReport report;
        report.users = {{"ada", {}}, {"root", {"root"}}};
        view.show(report);
        QVERIFY(view.limitNote().isEmpty());
        report.omittedUsers = 3;
        view.show(report);
        QCOMPARE(view.limitNote(), QStringLiteral("Showing the first 2 of 5 users."));
    }

    void rolesInWords() {
        using Access = client::KeyPermission::Access;
        const std::string zero(1, '\0');
        UsersReport report;
        report.users = {{"ada", {"some", "more"}}, {"eve", {}}};
        report.roles = {{"root", {}},
                        {"some",
                         {{Access::read, "k", ""},
                          {Access::write, "w/", "w0"},
                          {Access::readWrite, "a", "c"},
                          {Access::read, "x", zero},
                          {Access::read, zero, zero}}}};
        UsersView view;
        QVERIFY(!view.loaded());
        view.show(report);
        QVERIFY(view.loaded() && !view.checked() && view.error().isEmpty());
        QCOMPARE(view.userLines()[0].roles, QStringList({"some", "more"}));
        QVERIFY(view.userLines()[1].roles.isEmpty());
        QCOMPARE(view.roleLines()[0].may.first().what, QStringLiteral("full access"));
        QStringList may;
        for (const PermissionLine& one : view.roleLines()[1].may) may << one.what + QStringLiteral(": ") + one.keys;
        QCOMPARE(may, QStringList({"read: the key k", "write: keys that start with w/",
                                   "read and write: keys from a up to but not including c",
                                   "read: all keys from x onward", "read: all keys"}));
    }

    void changesAsCommands() {
        using Kind = UserCommand::Kind;
        using Access = client::KeyPermission::Access;
        const std::string zero(1, '\0');
        const client::Servers servers{{"127.0.0.1:1"}, {}};
        const auto lines = [&](Kind kind, const char* user, const char* role = "", client::KeyPermission keys = {},
                               const char* password = "", bool rootExists = false) {
            QStringList all;
            for (const std::string& line : commandLines({kind, user, password, role, keys}, servers, rootExists))
                all << QString::fromStdString(line).section("--endpoints 127.0.0.1:1 ", 1);
            return all.join(u'|');
        };
        QCOMPARE(lines(Kind::addUser, "ada", "", {}, "x"), QStringLiteral("user add ada"));
        QCOMPARE(lines(Kind::addUser, "ada b"), QStringLiteral("user add --no-password 'ada b'"));
        QCOMPARE(lines(Kind::deleteUser, "-x"), QStringLiteral("user delete -- -x"));
        QCOMPARE(lines(Kind::grantKeys, "", "r", {Access::readWrite, "app/", "app0"}),
                 QStringLiteral("role grant-permission --prefix r readwrite app/"));
        QCOMPARE(lines(Kind::grantKeys, "", "r", {Access::read, zero, zero}),
                 QStringLiteral("role grant-permission --from-key r read ''"));
        QCOMPARE(lines(Kind::revokeKeys, "", "r", {Access::read, "a", "c"}),
                 QStringLiteral("role revoke-permission r a c"));
        QCOMPARE(lines(Kind::enable, ""), QStringLiteral("user add root|auth enable"));
        QCOMPARE(lines(Kind::enable, "", "", {}, "", true), QStringLiteral("auth enable"));
    }

    // All parts of the app ask as that user, until he signs out.
    void signingIn() {
        Session session([] { return observe::TimeNs{1}; });
        session.startLive(QStringLiteral("demo"), nullptr);
        session.setEndpoints({{1, QStringLiteral("n1"), QStringLiteral("127.0.0.1:1"), {}, {}}});
        UsersView view;
        view.setSession(&session);
        QVERIFY(view.signedIn().isEmpty());
        view.signIn(QStringLiteral("ada"), QStringLiteral("love"));
        QCOMPARE(view.signedIn(), QStringLiteral("ada"));
        QCOMPARE(session.api()->credentials().user, std::string("ada"));
        QCOMPARE(session.api()->credentials().password, std::string("love"));
        QVERIFY(control::Logins::of("other").user.empty());
        QTRY_VERIFY_WITH_TIMEOUT(!view.error().isEmpty(), 60'000);  // nobody is there
        view.signOut();
        QVERIFY(view.signedIn().isEmpty());
        QVERIFY(session.api()->credentials().user.empty());
    }
};

RAFTARIUM_TEST_CLASS(TestUsersView)
#include "test_users_view.moc"
