// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/auth/password.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;
using namespace std::string_literals;

class TestPassword : public QObject {
    Q_OBJECT
private slots:
    void hashedOnesMatch() {
        for (const std::string& password : {"secret"s, "päss wörd"s, "\xff\xa3"s, ""s, std::string(72, 'x')}) {
            const auto hash = auth::hashPassword(password, auth::kBcryptCostMin);
            QVERIFY2(hash.ok(), hash ? "" : hash.error().text.c_str());
            QVERIFY2(hash->starts_with("$2a$04$"), hash->c_str());
            QCOMPARE(hash->size(), 60U);
            QVERIFY(auth::passwordMatches(password, *hash));
            QVERIFY(!auth::passwordMatches(password.substr(0, password.size() / 2) + "?", *hash));
        }
        // Each has a salt of its own.
        QVERIFY(*auth::hashPassword("a", 4) != *auth::hashPassword("a", 4));
    }
    // bcrypt's published examples.
    void hashesOfOthers_data() {
        QTest::addColumn<QByteArray>("password");
        QTest::addColumn<QByteArray>("hash");
        QTest::newRow("empty") << QByteArray()
                               << QByteArray("$2a$06$DCq7YPn5Rq63x1Lad4cll.TV4S6ytwfsfvkgY8jIucDrjc8deX1s.");
        QTest::newRow("a") << QByteArray("a")
                           << QByteArray("$2a$06$m0CrhHm10qJ3lXRY.5zDGO3rS2KdeeWLuGmsfGlMfOxih58VYVfxe");
        QTest::newRow("abc") << QByteArray("abc")
                             << QByteArray("$2a$06$If6bvum7DFjUnE9p2uDeDu0YHzrHM6tf.iqN8.yx.jNN1ILEf7h0i");
    }
    void hashesOfOthers() {
        QFETCH(QByteArray, password);
        QFETCH(QByteArray, hash);
        QVERIFY(auth::passwordMatches(password.toStdString(), hash.toStdString()));
        QVERIFY(!auth::passwordMatches(password.toStdString() + "x", hash.toStdString()));
    }
    void whatBcryptCannotTellApartIsRefused() {
        QCOMPARE(auth::hashPassword(std::string(73, 'x'), 4).error().text,
                 std::string("bcrypt: password length exceeds 72 bytes"));
        QVERIFY(!auth::hashPassword("a\0b"s, 4));
        const std::string hash = *auth::hashPassword("a", 4);
        QVERIFY(!auth::passwordMatches("a\0b"s, hash));
    }
    void malformedHashesMatchNothing() {
        for (const char* hash :
             {"", "*0", "secret", "$2a$04$short", "$1$abc$0123456789012345678901234567890123456789012"})
            QVERIFY2(!auth::passwordMatches("secret", hash), hash);
    }
};

RAFTARIUM_TEST_CLASS(TestPassword)
#include "test_password.moc"
