// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/url.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;
using base::Url;

class TestUrl : public QObject {
    Q_OBJECT
private slots:
    void parts_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("scheme");
        QTest::addColumn<QString>("host");
        QTest::addColumn<int>("port");
        QTest::addColumn<QString>("address");
        const auto row = [](const char* text, const char* scheme, const char* host, int port, const char* address) {
            QTest::newRow(text) << QString::fromLatin1(text) << QString::fromLatin1(scheme) << QString::fromLatin1(host)
                                << port << QString::fromLatin1(address);
        };
        row("http://127.0.0.1:2379", "http", "127.0.0.1", 2379, "127.0.0.1:2379");
        row("https://localhost:1", "https", "localhost", 1, "localhost:1");
        row("http://[::1]:65535", "http", "::1", 65535, "[::1]:65535");
        row("http://[fe80::1%eth0]:80", "http", "fe80::1%eth0", 80, "[fe80::1%eth0]:80");
        row("http://[::ffff:10.0.0.1]:80", "http", "::ffff:10.0.0.1", 80, "[::ffff:10.0.0.1]:80");
        row("http://node_1.example.org:0", "http", "node_1.example.org", 0, "node_1.example.org:0");
        row("unix:///run/x", "unix", "/run/x", 0, "unix:/run/x");
        row("unix://localhost:2379", "unix", "localhost:2379", 0, "unix:localhost:2379");
        row("unixs://a", "unixs", "a", 0, "unix:a");
    }
    void parts() {
        QFETCH(QString, text);
        QFETCH(QString, scheme);
        QFETCH(QString, host);
        QFETCH(int, port);
        QFETCH(QString, address);
        for (const auto& parsed : {Url::parse(text.toStdString()), Url::parseEndpoint(text.toStdString())}) {
            QVERIFY2(parsed.ok(), parsed.ok() ? "" : parsed.error().text.c_str());
            QCOMPARE(QString::fromStdString(parsed->scheme), scheme);
            QCOMPARE(QString::fromStdString(parsed->host), host);
            QCOMPARE(parsed->port, port);
            QCOMPARE(QString::fromStdString(parsed->address()), address);
            QCOMPARE(QString::fromStdString(parsed->text()), text);
            QCOMPARE(parsed->isTls(), scheme == QLatin1String("https") || scheme == QLatin1String("unixs"));
            QCOMPARE(parsed->isUnix(), scheme.startsWith(QLatin1String("unix")));
        }
    }
    void faults_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("fault");
        const auto row = [](const char* text, const char* fault) {
            QTest::newRow(text) << QString::fromLatin1(text) << QString::fromLatin1(fault);
        };
        row("", "must start with http://");
        row("127.0.0.1:2379", "must start with http://");
        row("unix:/run/x", "must start with http://");
        row("ftp://a:1", "unknown scheme \"ftp\"");
        row("HTTP://a:1", "unknown scheme \"HTTP\"");
        row("://a:1", "unknown scheme \"\"");
        row("http://a", "the port is missing");
        row("http://[::1]", "the port is missing");
        row("http://a:", "\"\" is not a valid port");
        row("http://a:65536", "\"65536\" is not a valid port");
        row("http://a:-1", "\"-1\" is not a valid port");
        row("http://a:+1", "\"+1\" is not a valid port");
        row("http://a:1x", "\"1x\" is not a valid port");
        row("http://a:99999999999999999999", "is not a valid port");
        row("http://:1", "the host is missing");
        row("http://[]:1", "the host is missing");
        row("http://a:1/", "path after the port");
        row("http://a:1/path", "path after the port");
        row("http://a:1?x=1", "only a host and a port");
        row("http://a:1#x", "only a host and a port");
        row("http://user@a:1", "only a host and a port");
        row("http://::1:2379", "needs brackets");
        row("http://a:b:1", "needs brackets");
        row("http://[a]:1", "brackets must contain an IPv6 address");
        row("http://[127.0.0.1]:1", "brackets must contain an IPv6 address");
        row("http://[::1:1", "brackets do not match");
        row("http://a]:1", "brackets do not match");
        row("http://a b:1", "must not contain spaces");
        row(" http://a:1", "must not contain spaces");
        row("http://a:1\n", "must not contain spaces");
        row("unix://", "the socket path is missing");
        row("unix:///a?b", "must not contain ? or #");
    }
    void faults() {
        QFETCH(QString, text);
        QFETCH(QString, fault);
        const auto parsed = Url::parse(text.toStdString());
        QVERIFY(!parsed);
        QCOMPARE(parsed.error().code, base::Errc::invalidArgument);
        const QString said = QString::fromStdString(parsed.error().text);
        QVERIFY2(said.contains(fault), qPrintable(said));
        QVERIFY2(said.startsWith(QLatin1String("bad URL \"") + text + QLatin1Char('"')), qPrintable(said));
    }
    void anErrorMasksAPassword() {
        QVERIFY(Url::parse("http://user:p@ss@a:1").error().text.starts_with("bad URL \"http://user:***@a:1\""));
    }
    void socketPathsHaveALimit() {
        QVERIFY(Url::parse("unix://" + std::string(107, 'x')).ok());
        const auto tooLong = Url::parse("unix://" + std::string(108, 'x'));
        QVERIFY(!tooLong && tooLong.error().text.find("at most 107") != std::string::npos);
    }
    void endpoints_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("url");  // empty: refused
        QTest::newRow("plain") << QStringLiteral("127.0.0.1:2379") << QStringLiteral("http://127.0.0.1:2379");
        QTest::newRow("v6") << QStringLiteral("[::1]:2379") << QStringLiteral("http://[::1]:2379");
        QTest::newRow("socket") << QStringLiteral("unix:/run/x") << QStringLiteral("unix:///run/x");
        QTest::newRow("relative socket") << QStringLiteral("unixs:x") << QStringLiteral("unixs://x");
        QTest::newRow("slash") << QStringLiteral("https://a:1/") << QStringLiteral("https://a:1");
        QTest::newRow("path") << QStringLiteral("https://a:1/v3?x") << QStringLiteral("https://a:1");
        for (const char* bad : {"", "a", "unix:", "ftp://a:1", "http://", ":1", "a:1:2"})
            QTest::newRow(bad) << QString::fromLatin1(bad) << QString();
    }
    void endpoints() {
        QFETCH(QString, text);
        QFETCH(QString, url);
        const auto parsed = Url::parseEndpoint(text.toStdString());
        QCOMPARE(parsed.ok() ? QString::fromStdString(parsed->text()) : QString(), url);
    }
    void addressesThatAreTheSame() {
        const auto same = [](const char* a, const char* b) { return Url::parse(a)->sameAddress(*Url::parse(b)); };
        QVERIFY(same("http://a:1", "https://a:1"));
        QVERIFY(same("unix://a", "unixs://a"));
        QVERIFY(same("http://[::1]:1", "https://[0:0:0:0:0:0:0:1]:1"));
        QVERIFY(same("http://0.0.0.0:1", "http://[::]:1"));
        QVERIFY(!same("http://127.0.0.1:1", "http://[::1]:1"));
        QVERIFY(!same("http://a:1", "http://a:2"));
        QVERIFY(!same("http://a:1", "http://b:1"));
        QVERIFY(!same("unix://a:0", "http://a:0"));
    }
};

RAFTARIUM_TEST_CLASS(TestUrl)
#include "test_url.moc"
