// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the two sides agree on: version, cipher suite, application protocol; and what is refused.

#include "tests/common/tls/tls_pair.h"
#include "tests/runner/test_class.h"

#include <QTest>
#include <openssl/err.h>

using namespace raftarium;
using test::contains;
using test::TlsClient;
using test::TlsFiles;
using test::TlsPair;

namespace {}  // namespace

class TestTlsHandshake : public QObject {
    Q_OBJECT
private slots:
    void versions_data() {
        QTest::addColumn<QByteArray>("lowest");
        QTest::addColumn<QByteArray>("highest");
        QTest::addColumn<int>("client");
        QTest::addColumn<QByteArray>("agreed");  // empty: none
        const auto row = [](const char* lowest, const char* highest, int client, const char* agreed) {
            QTest::addRow("%s-%s %x", lowest, highest, static_cast<unsigned>(client))
                << QByteArray(lowest) << QByteArray(highest) << client << QByteArray(agreed);
        };
        row("TLS1.2", "", 0, "TLSv1.3");
        row("TLS1.2", "", TLS1_2_VERSION, "TLSv1.2");
        row("TLS1.2", "", TLS1_1_VERSION, "");
        row("", "", TLS1_2_VERSION, "TLSv1.2");
        row("", "", TLS1_1_VERSION, "");
        row("TLS1.3", "", 0, "TLSv1.3");
        row("TLS1.3", "", TLS1_2_VERSION, "");
        row("TLS1.2", "TLS1.2", 0, "TLSv1.2");
        row("TLS1.2", "TLS1.2", TLS1_3_VERSION, "");
        row("TLS1.3", "TLS1.3", TLS1_3_VERSION, "TLSv1.3");
    }
    void versions() {
        QFETCH(QByteArray, lowest);
        QFETCH(QByteArray, highest);
        QFETCH(int, client);
        QFETCH(QByteArray, agreed);
        TlsFiles files;
        tls::Settings settings = files.settings();
        settings.minVersion = lowest.toStdString();
        settings.maxVersion = highest.toStdString();
        const auto context = files.context(settings);
        TlsClient options = files.client();
        options.minVersion = options.maxVersion = client;
        if (client == TLS1_1_VERSION) options.suites = "ALL:@SECLEVEL=0";
        TlsPair pair(*context, options);
        QCOMPARE(pair.handshake(), !agreed.isEmpty());
        if (!agreed.isEmpty()) QCOMPARE(QByteArray(SSL_get_version(pair.server())), agreed);
    }
    void suites_data() {
        QTest::addColumn<QByteArray>("ours");    // Go's names, split at spaces
        QTest::addColumn<QByteArray>("client");  // OpenSSL's list
        QTest::addColumn<QByteArray>("agreed");  // empty: none
        const auto row = [](const char* name, const char* ours, const char* client, const char* agreed) {
            QTest::newRow(name) << QByteArray(ours) << QByteArray(client) << QByteArray(agreed);
        };
        row("default", "", "", "ECDHE-ECDSA-AES256-GCM-SHA384");
        row("no forward secrecy", "", "kRSA", "");
        row("cbc without counter mode", "", "ECDHE-ECDSA-AES128-SHA", "ECDHE-ECDSA-AES128-SHA");
        row("chosen", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256", "", "ECDHE-ECDSA-AES128-GCM-SHA256");
        row("chosen, not by the client", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256", "ECDHE-ECDSA-AES256-GCM-SHA384",
            "");
        row("our order",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256 TLS_AES_128_GCM_SHA256 TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "ECDHE-ECDSA-AES256-GCM-SHA384:ECDHE-ECDSA-AES128-GCM-SHA256", "ECDHE-ECDSA-AES128-GCM-SHA256");
        row("only TLS 1.3's", "TLS_AES_128_GCM_SHA256", "", "");
    }
    void suites() {
        QFETCH(QByteArray, ours);
        QFETCH(QByteArray, client);
        QFETCH(QByteArray, agreed);
        TlsFiles files;
        tls::Settings settings = files.settings();
        for (const QByteArray& name : ours.split(' '))
            if (!name.isEmpty()) settings.cipherSuites.push_back(name.toStdString());
        const auto context = files.context(settings);
        TlsClient options = files.client();
        options.maxVersion = TLS1_2_VERSION;
        options.suites = client.toStdString();
        TlsPair pair(*context, options);
        QCOMPARE(pair.handshake(), !agreed.isEmpty());
        if (!agreed.isEmpty()) QCOMPARE(QByteArray(SSL_get_cipher_name(pair.server())), agreed);
        // TLS 1.3's own cannot be chosen, so that they always work.
        TlsPair newest(*context, files.client());
        QVERIFY(newest.handshake());
        QCOMPARE(QByteArray(SSL_get_cipher_name(newest.server())), QByteArray("TLS_AES_128_GCM_SHA256"));
    }
    void protocols_data() {
        QTest::addColumn<bool>("http2");
        QTest::addColumn<QByteArray>("offered");
        QTest::addColumn<QByteArray>("agreed");
        QTest::addColumn<bool>("works");
        const auto row = [](bool http2, const char* offered, const char* agreed, bool works) {
            QTest::addRow("%d %s", http2, offered) << http2 << QByteArray(offered) << QByteArray(agreed) << works;
        };
        row(true, "h2", "h2", true);
        row(true, "http/1.1 h2", "h2", true);  // ours comes first
        row(true, "http/1.1", "http/1.1", true);
        row(true, "", "", true);
        row(true, "spdy/3 h2", "h2", true);
        row(true, "h3", "", false);
        row(true, "grpc-exp", "", false);
        row(false, "h2 http/1.1", "http/1.1", true);
        row(false, "h2", "", false);
        row(false, "", "", true);
    }
    void protocols() {
        QFETCH(bool, http2);
        QFETCH(QByteArray, offered);
        QFETCH(QByteArray, agreed);
        QFETCH(bool, works);
        TlsFiles files;
        const auto context = files.context(files.settings(), http2);
        TlsClient options = files.client();
        for (const QByteArray& protocol : offered.split(' '))
            if (!protocol.isEmpty()) options.protocols.push_back(protocol.toStdString());
        TlsPair pair(*context, options);
        QCOMPARE(pair.handshake(), works);
        if (!works) {
            QVERIFY(contains(pair.clientFault(), "no application protocol"));
            return;
        }
        QCOMPARE(QByteArray::fromStdString(pair.protocol()), agreed);
        QCOMPARE(tls::negotiatedHttp2(pair.server()), agreed == "h2");
    }
    void bytesBothWays() {
        TlsFiles files;
        const auto context = files.context(files.settings());
        TlsPair pair(*context, files.client());
        QVERIFY(pair.handshake());
        QVERIFY(context->checkPeer(pair.server()).ok());
        std::string large;
        for (int i = 0; i < 300'000; ++i) large.push_back(static_cast<char>(i * 31));
        QCOMPARE(pair.toServer(large).size(), large.size());
        QVERIFY(pair.toClient(large) == large);
        QVERIFY(pair.toServer("x") == "x");
    }
    void serverOwnsNoSocket() {
        TlsFiles files;
        const auto context = files.context(files.settings());
        TlsPair pair(*context, files.client());
        QVERIFY(SSL_get_shutdown(pair.server()) == 0);
        BIO* bio = SSL_get_rbio(pair.server());
        QCOMPARE(BIO_get_close(bio), BIO_NOCLOSE);
        QVERIFY(SSL_get_read_ahead(pair.server()) != 0);
        const auto mode = static_cast<unsigned long>(SSL_get_mode(pair.server()));
        for (const unsigned long wanted :
             {SSL_MODE_ENABLE_PARTIAL_WRITE, SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER, SSL_MODE_RELEASE_BUFFERS})
            QVERIFY((mode & wanted) != 0);
    }
    void renegotiationIsRefused() {
        TlsFiles files;
        const auto context = files.context(files.settings());
        TlsClient options = files.client();
        options.maxVersion = TLS1_2_VERSION;
        TlsPair pair(*context, options);
        QVERIFY(pair.handshake());
        QVERIFY(pair.toServer("before") == "before");
        QCOMPARE(SSL_renegotiate(pair.client()), 1);
        std::string fault;
        for (int turn = 0; turn < 5 && fault.empty(); ++turn) {
            ERR_clear_error();
            const int result = SSL_do_handshake(pair.client());
            QVERIFY(result != 1);
            if (SSL_get_error(pair.client(), result) == SSL_ERROR_SSL)
                fault = ERR_reason_error_string(ERR_peek_error());
            char byte = 0;
            ERR_clear_error();
            QVERIFY(SSL_read(pair.server(), &byte, 1) <= 0);
        }
        QVERIFY2(contains(fault, "no renegotiation"), fault.c_str());
        QVERIFY(!SSL_renegotiate_pending(pair.server()));
    }
    // A certificate that was revoked must not live on in a session.
    void sessionsAreNotResumed_data() {
        QTest::addColumn<int>("version");
        QTest::newRow("TLS 1.2") << TLS1_2_VERSION;
        QTest::newRow("TLS 1.3") << TLS1_3_VERSION;
    }
    void sessionsAreNotResumed() {
        QFETCH(int, version);
        TlsFiles files;
        const auto context = files.context(files.settings(true));
        TlsClient options = files.client("n");
        options.minVersion = options.maxVersion = version;
        TlsPair first(*context, options);
        QVERIFY(first.handshake());
        QVERIFY(first.toClient("a ticket would come before this") == "a ticket would come before this");
        SSL_SESSION* session = SSL_get1_session(first.client());
        QVERIFY(session != nullptr);
        QVERIFY(!SSL_SESSION_has_ticket(session));
        unsigned idBytes = 0;
        SSL_SESSION_get_id(session, &idBytes);
        if (version == TLS1_2_VERSION) QCOMPARE(idBytes, 0U);
        options.session = session;
        TlsPair second(*context, options);
        const bool done = second.handshake();
        SSL_SESSION_free(session);
        QVERIFY2(done, second.clientFault().c_str());
        QVERIFY(!SSL_session_reused(second.server()));
    }
    void clientThatTrustsAnotherAuthority() {
        TlsFiles files;
        const TlsFiles other;
        const auto context = files.context(files.settings());
        TlsClient options = other.client();
        TlsPair pair(*context, options);
        QVERIFY(!pair.handshake());
        QVERIFY(contains(pair.serverFault(), "unknown ca"));
    }
    void plainTextIsNoHandshake() {
        TlsFiles files;
        const auto context = files.context(files.settings());
        TlsPair pair(*context, files.client());
        const std::string request = "GET /health HTTP/1.1\r\n\r\n";
        BIO* plain = SSL_get_wbio(pair.client());
        QCOMPARE(BIO_write(plain, request.data(), static_cast<int>(request.size())), static_cast<int>(request.size()));
        ERR_clear_error();
        const int result = SSL_do_handshake(pair.server());
        QCOMPARE(SSL_get_error(pair.server(), result), SSL_ERROR_SSL);
        QVERIFY(contains(ERR_reason_error_string(ERR_peek_error()), "http request"));
    }
};

RAFTARIUM_TEST_CLASS(TestTlsHandshake)
#include "test_tls_handshake.moc"
