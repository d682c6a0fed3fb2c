// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/signed_tokens.h"
#include "tests/runner/test_class.h"

#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;
using rpc::SignedTokens;
using namespace std::chrono_literals;

namespace {

const SignedTokens::Time kNow{std::chrono::seconds(1'800'000'000)};

}  // namespace

class TestSignedTokens : public QObject {
    Q_OBJECT
private:
    QTemporaryDir m_folder;

    std::string path(const char* name) const { return m_folder.filePath(QLatin1String(name)).toStdString(); }
    void openssl(const QString& line) const {
        QProcess process;
        process.setWorkingDirectory(m_folder.path());
        process.start(QStringLiteral("openssl"), QProcess::splitCommand(line));
        QVERIFY(process.waitForFinished(60'000));
        QVERIFY2(process.exitCode() == 0, process.readAllStandardError());
    }
    static std::shared_ptr<const SignedTokens> open(const std::string& flag) {
        const auto tokens = SignedTokens::fromFlag(flag);
        if (!tokens) qWarning("%s", tokens.error().text.c_str());
        return tokens ? *tokens : nullptr;
    }

private slots:
    void initTestCase() {
        openssl(QStringLiteral("genrsa -out rsa.pem 2048"));
        openssl(QStringLiteral("rsa -in rsa.pem -pubout -out rsa.pub"));
        for (const char* curve : {"prime256v1", "secp384r1", "secp521r1"}) {
            const QString name = QLatin1String(curve);
            openssl(QStringLiteral("ecparam -name %1 -genkey -noout -out %1.pem").arg(name));
            openssl(QStringLiteral("ec -in %1.pem -pubout -out %1.pub").arg(name));
        }
        QFile secret(m_folder.filePath(QStringLiteral("secret")));
        QVERIFY(secret.open(QIODevice::WriteOnly));
        secret.write("some bytes\n");
    }

    void allMethods_data() {
        QTest::addColumn<QByteArray>("key");
        for (const char* length : {"256", "384", "512"}) {
            QTest::newRow(QByteArray("HS") + length) << QByteArray("secret");
            QTest::newRow(QByteArray("RS") + length) << QByteArray("rsa");
            QTest::newRow(QByteArray("PS") + length) << QByteArray("rsa");
        }
        QTest::newRow("ES256") << QByteArray("prime256v1");
        QTest::newRow("ES384") << QByteArray("secp384r1");
        QTest::newRow("ES512") << QByteArray("secp521r1");
    }
    void allMethods() {
        QFETCH(QByteArray, key);
        const bool secret = key == "secret";
        const std::string method = std::string("jwt,sign-method=") + QTest::currentDataTag();
        const auto tokens = open(method + ",priv-key=" + path(secret ? "secret" : key + ".pem") + ",ttl=10s");
        QVERIFY(tokens);
        const std::string token = *tokens->make({"r\u00f6ot", 7}, kNow);
        // A separate verifier does not have the token in its cache.
        const auto others = open(method + (secret ? ",priv-key=" + path("secret") : ",pub-key=" + path(key + ".pub")));
        QVERIFY(others);
        for (int i = 0; i < 2; ++i) {
            const auto claims = others->read(token, kNow + 10s);
            QVERIFY(claims);
            QCOMPARE(claims->user, std::string("r\u00f6ot"));
            QCOMPARE(claims->revision, std::uint64_t{7});
        }
        QVERIFY(!others->read(token, kNow + 11s));
        std::string other = token;
        other[token.find('.') + 5] ^= 1;
        QVERIFY(!others->read(other, kNow));
        other = token;
        other[token.size() - 5] = other[token.size() - 5] == 'A' ? 'B' : 'A';
        QVERIFY(!others->read(other, kNow));
        if (!secret)
            QCOMPARE(others->make({"root", 7}, kNow).error().text,
                     std::string("auth: token signing attempted with verify-only key"));
    }

    void invalidTokens() {
        const auto tokens = open("jwt,sign-method=HS256,priv-key=" + path("secret"));
        const std::string good = *tokens->make({"u", 1}, kNow);
        // {"alg":"none"}, {"alg":"HS512"}
        for (const char* header : {"eyJhbGciOiJub25lIn0", "eyJhbGciOiJIUzUxMiJ9"})
            QVERIFY(!tokens->read(header + good.substr(good.find('.')), kNow));
        for (const std::string& text : {std::string(), std::string("."), std::string(".."), std::string("a.b.c"),
                                        good + ".", good.substr(0, good.rfind('.') + 1), std::string(100'000, '.')})
            QVERIFY(!tokens->read(text, kNow));
    }

    void flags_data() {
        QTest::addColumn<QString>("flag");
        QTest::addColumn<QString>("error");
        const auto row = [](const char* flag, const char* error) {
            QTest::newRow(flag) << QString::fromLatin1(flag) << QString::fromLatin1(error);
        };
        row("jwt", "sign-method=: the method must be HS, RS, PS or ES followed by 256, 384 or 512");
        row("jwt,sign-method=RS255", "sign-method=RS255");
        row("jwt,sign-method", "sign-method: options must have the form NAME=VALUE");
        row("jwt,ttl=1s,ttl=1s", "given twice");
        row("jwt,sign-method=HS256", "priv-key=FILE: this option is missing");
        row("jwt,sign-method=RS256", "one of these options is required");
        row("jwt,sign-method=RS256,priv-key=%1/none", "none: No such file or directory");
        row("jwt,sign-method=RS256,priv-key=%1/", "the file is empty or cannot be read");
        row("jwt,sign-method=RS256,priv-key=%1/secret", "the file does not contain a PEM key of this kind");
        row("jwt,sign-method=RS256,priv-key=%1/prime256v1.pem", "not an RSA key");
        row("jwt,sign-method=ES384,priv-key=%1/prime256v1.pem",
            "the key's curve has 256 bits, but the signing method requires 384");
        row("jwt,sign-method=ES256,pub-key=%1/secp521r1.pub", "the key's curve has 521 bits");
        row("jwt,sign-method=ES256,ttl=soon,priv-key=%1/prime256v1.pem", "the TTL must be a duration");
    }
    void flags() {
        QFETCH(QString, flag);
        QFETCH(QString, error);
        const std::string text = flag.replace(QLatin1String("%1"), m_folder.path()).toStdString();
        const auto tokens = SignedTokens::fromFlag(text);
        QVERIFY(!tokens);
        QVERIFY2(tokens.error().text.find(error.toStdString()) != std::string::npos, tokens.error().text.c_str());
    }
};

RAFTARIUM_TEST_CLASS(TestSignedTokens)
#include "test_signed_tokens.moc"
