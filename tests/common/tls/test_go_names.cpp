// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Names as Go's libraries take them.

#include "cluster/common/tls/go_names.h"
#include "tests/runner/test_class.h"

#include <QTest>
#include <openssl/ssl.h>

using namespace raftarium;

class TestGoNames : public QObject {
    Q_OBJECT
private slots:
    void versions() {
        QCOMPARE(*tls::protocolVersion(""), 0);
        QCOMPARE(*tls::protocolVersion("TLS1.2"), TLS1_2_VERSION);
        QCOMPARE(*tls::protocolVersion("TLS1.3"), TLS1_3_VERSION);
        for (const char* bad : {"TLS1.1", "tls1.2", "1.2", "TLSv1.2", "TLS1.4", " "})
            QVERIFY2(!tls::protocolVersion(bad), bad);
    }
    void cipherSuites() {
        QCOMPARE(*tls::cipherSuite("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"),
                 std::string("ECDHE-RSA-AES128-GCM-SHA256"));
        QCOMPARE(*tls::cipherSuite("TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305"),
                 std::string("ECDHE-ECDSA-CHACHA20-POLY1305"));
        QCOMPARE(*tls::cipherSuite("TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256"),
                 std::string("ECDHE-ECDSA-CHACHA20-POLY1305"));
        QCOMPARE(*tls::cipherSuite("TLS_RSA_WITH_AES_128_CBC_SHA"), std::string("AES128-SHA"));
        QCOMPARE(*tls::cipherSuite("TLS_AES_128_GCM_SHA256"), std::string());
        // OpenSSL's own names and suites that Go lacks are unknown.
        for (const char* bad : {"", "ECDHE-RSA-AES128-GCM-SHA256", "TLS_DHE_RSA_WITH_AES_128_GCM_SHA256", "none"}) {
            const auto suite = tls::cipherSuite(bad);
            QVERIFY2(!suite && suite.error().text.find("unknown cipher suite") != std::string::npos, bad);
        }
        const auto weak = tls::cipherSuite("TLS_RSA_WITH_RC4_128_SHA");
        QVERIFY(!weak && weak.error().text.find("too weak") != std::string::npos);
    }
    void hosts_data() {
        QTest::addColumn<QString>("names");  // DNS names, split at spaces
        QTest::addColumn<QString>("host");
        QTest::addColumn<bool>("fits");
        const auto row = [](const char* names, const char* host, bool fits) {
            QTest::addRow("%s for %s", names, host) << QString::fromLatin1(names) << QString::fromLatin1(host) << fits;
        };
        row("example.org", "example.org", true);
        row("Example.ORG", "eXample.org", true);
        row("example.org", "example.org.", true);
        row("example.org", "www.example.org", false);
        row("*.example.org", "www.example.org", true);
        row("*.example.org", "example.org", false);
        row("*.example.org", "a.b.example.org", false);
        row("w*.example.org", "www.example.org", false);
        row("www.*.org", "www.example.org", false);
        row("*.local", "node1.local", true);
        row("*", "localhost", false);
        row("node_1", "node_1", true);
        row("-node", "node", false);
        row("a b.org", "b.org", true);
        row("", "", false);
        row(".", ".", false);
        row("10.0.0.1", "10.0.0.1", false);  // an address counts only as one
        row("[::1]", "[::1]", false);
        row("name/x", "NAME/x", true);  // no valid host names: compared as they are
        row("name/x", "name/x.", false);
    }
    void hosts() {
        QFETCH(QString, names);
        QFETCH(QString, host);
        QFETCH(bool, fits);
        tls::AlternativeNames alternatives;
        for (const QString& name : names.split(QLatin1Char(' '))) alternatives.dnsNames.push_back(name.toStdString());
        QCOMPARE(tls::isFor(alternatives, host.toStdString()), fits);
    }
    void addresses() {
        tls::AlternativeNames names;
        names.dnsNames = {"localhost"};
        names.addresses = {tls::addressBytes("127.0.0.1"), tls::addressBytes("::1")};
        QVERIFY(tls::isFor(names, "127.0.0.1"));
        QVERIFY(tls::isFor(names, "::1"));
        QVERIFY(tls::isFor(names, "[::1]"));
        QVERIFY(tls::isFor(names, "0:0:0:0:0:0:0:1"));
        QVERIFY(!tls::isFor(names, "127.0.0.2"));
        QVERIFY(!tls::isFor({}, "127.0.0.1"));
        QCOMPARE(tls::addressText(tls::addressBytes("[fe80::1]")), std::string("fe80::1"));
        QCOMPARE(tls::addressText(tls::addressBytes("10.1.2.3")), std::string("10.1.2.3"));
        QCOMPARE(tls::addressText("abc"), std::string());
        QCOMPARE(tls::addressBytes("localhost"), std::string());
    }
};

RAFTARIUM_TEST_CLASS(TestGoNames)
#include "test_go_names.moc"
