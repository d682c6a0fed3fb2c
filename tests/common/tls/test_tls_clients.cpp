// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Which clients a server with --trusted-ca-file serves.

#include "tests/common/tls/tls_pair.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;
using test::contains;
using test::TlsClient;
using test::TlsFiles;
using test::TlsPair;

namespace {

TlsClient clientWith(const TlsFiles& files, const tls::IssuedCertificate& issued) {
    TlsClient out = files.client();
    out.certificate = issued.certificate;
    out.key = issued.key;
    return out;
}

tls::CertificateSpec specOf(const char* commonName) {
    tls::CertificateSpec spec;
    spec.commonName = commonName;
    spec.forClients = true;
    return spec;
}

// Why the client is refused after its handshake; empty: it is not.
std::string refusal(tls::ServerContext& context, const TlsClient& client) {
    TlsPair pair(context, client);
    if (!pair.handshake()) return "handshake: " + pair.serverFault();
    const base::Status status = context.checkPeer(pair.server());
    return status ? std::string() : status.error().text;
}

}  // namespace

class TestTlsClients : public QObject {
    Q_OBJECT
private slots:
    void commonNameIsAtHand() {
        TlsFiles files;
        const auto context = files.context(files.settings(true));
        TlsPair pair(*context, files.client("root"));
        QVERIFY2(pair.handshake(), pair.serverFault().c_str());
        QVERIFY(context->checkPeer(pair.server()).ok());
        QCOMPARE(tls::peerCommonName(pair.server()), std::string("root"));
        TlsPair unicode(*context, files.client("zo\xC3\xAB"));
        QVERIFY(unicode.handshake());
        QCOMPARE(tls::peerCommonName(unicode.server()), std::string("zo\xC3\xAB"));
    }
    void noNameWithoutACertificate() {
        TlsFiles files;
        const auto context = files.context(files.settings());
        TlsPair pair(*context, files.client("root"));  // is not asked for it
        QVERIFY(pair.handshake());
        QVERIFY(context->checkPeer(pair.server()).ok());
        QCOMPARE(tls::peerCommonName(pair.server()), std::string());
    }
    // As in etcd: --trusted-ca-file alone asks for a certificate, too.
    void certificateIsRequired_data() {
        QTest::addColumn<int>("version");
        QTest::addColumn<bool>("clientCertAuth");
        for (const int version : {TLS1_2_VERSION, TLS1_3_VERSION})
            for (const bool flag : {false, true})
                QTest::addRow("%x %d", static_cast<unsigned>(version), flag) << version << flag;
    }
    void certificateIsRequired() {
        QFETCH(int, version);
        QFETCH(bool, clientCertAuth);
        TlsFiles files;
        tls::Settings settings = files.settings(true);
        settings.clientCertAuth = clientCertAuth;
        const auto context = files.context(settings);
        TlsClient none = files.client();
        none.minVersion = none.maxVersion = version;
        TlsPair pair(*context, none);
        QVERIFY(!pair.handshake());
        QVERIFY(contains(pair.serverFault(), "peer did not return a certificate"));
        TlsClient good = files.client("n");
        good.minVersion = good.maxVersion = version;
        QCOMPARE(refusal(*context, good), std::string());
    }
    // As in etcd, those that the machine trusts count then; the test's is not among them.
    void clientCertAuthWithoutAnAuthority() {
        TlsFiles files;
        tls::Settings settings = files.settings();
        settings.clientCertAuth = true;
        const auto context = files.context(settings);
        QVERIFY(contains(refusal(*context, files.client()), "handshake: peer did not return a certificate"));
        QVERIFY(contains(refusal(*context, files.client("n")), "handshake: certificate verify failed"));
    }
    void othersAuthoritiesDoNotCount() {
        TlsFiles files;
        const TlsFiles strangers;
        const auto context = files.context(files.settings(true));
        TlsClient stranger = strangers.client("n");
        stranger.trusted.clear();
        QVERIFY(contains(refusal(*context, stranger), "handshake: certificate verify failed"));
        // A file with both: each counts.
        files.write("ca.pem", files.authority().certificate() + strangers.authority().certificate());
        QCOMPARE(refusal(*context, stranger), std::string());
        QCOMPARE(refusal(*context, files.client("n")), std::string());
    }
    void certificateMustBeForClientsAndInTime() {
        TlsFiles files;
        const auto context = files.context(files.settings(true));
        tls::CertificateSpec spec = specOf("n");
        spec.forClients = false;
        spec.forServers = true;
        QVERIFY(contains(refusal(*context, clientWith(files, files.issue(spec))), "certificate verify failed"));
        spec.forServers = false;  // no purpose given: good for all
        QCOMPARE(refusal(*context, clientWith(files, files.issue(spec))), std::string());
        spec = specOf("n");
        spec.notBefore = base::kSecond;
        spec.notAfter = 2 * base::kSecond;
        QVERIFY(contains(refusal(*context, clientWith(files, files.issue(spec))), "certificate verify failed"));
    }
    // As in Go, an authority that another one issued may be the trusted one.
    void intermediateAuthorityCanBeTrusted() {
        TlsFiles files;
        const auto between = files.authority().issueAuthority("between");
        QVERIFY(between.ok());
        const TlsClient client = clientWith(files, TlsFiles::issueBy(*between, specOf("n")));
        const auto context = files.context(files.settings(true));
        QCOMPARE(refusal(*context, client), std::string());  // it sends the chain
        files.write("ca.pem", between->certificate());
        QCOMPARE(refusal(*context, client), std::string());
        QVERIFY(contains(refusal(*context, files.client("n")), "certificate verify failed"));
    }
    void revokedCertificates() {
        TlsFiles files;
        const tls::IssuedCertificate revoked = files.issue(specOf("mallory"));
        const tls::IssuedCertificate kept = files.issue(specOf("alice"));
        const auto write = [&](const std::vector<std::string>& serials) {
            const auto list = files.authority().revocationList(serials);
            QVERIFY(list.ok());
            files.write("crl.pem", *list);
        };
        write({});
        tls::Settings settings = files.settings(true);
        settings.crlFile = files.path("crl.pem");
        const auto context = files.context(settings);
        QCOMPARE(refusal(*context, clientWith(files, revoked)), std::string());

        TlsPair open(*context, clientWith(files, revoked));
        QVERIFY(open.handshake());
        write({files.issue(specOf("other")).serial, revoked.serial});
        const std::string why = refusal(*context, clientWith(files, revoked));
        QVERIFY2(contains(why, "CN = mallory") && contains(why, revoked.serial) && contains(why, "--client-crl-file"),
                 why.c_str());
        QCOMPARE(refusal(*context, clientWith(files, kept)), std::string());
        // It is looked at when the handshake has ended, not when it began.
        QVERIFY(!context->checkPeer(open.server()).ok());
        // With several lists, each counts.
        const auto first = files.authority().revocationList({revoked.serial});
        const auto second = files.authority().revocationList({kept.serial});
        files.write("crl.pem", *first + *second);
        QVERIFY(contains(refusal(*context, clientWith(files, kept)), "revoked"));
        QVERIFY(contains(refusal(*context, clientWith(files, revoked)), "revoked"));
    }
    // etcd looks at all certificates that the client sends.
    void revokedAuthority() {
        TlsFiles files;
        const auto between = files.authority().issueAuthority("between");
        QVERIFY(between.ok());
        const auto info = tls::describeCertificate(between->certificate());
        const auto list = files.authority().revocationList({info->serial});
        files.write("crl.pem", *list);
        tls::Settings settings = files.settings(true);
        settings.crlFile = files.path("crl.pem");
        const auto context = files.context(settings);
        const std::string why = refusal(*context, clientWith(files, TlsFiles::issueBy(*between, specOf("n"))));
        QVERIFY2(contains(why, "CN = between") && contains(why, "revoked"), why.c_str());
    }
    void allowedCommonNames() {
        TlsFiles files;
        tls::Settings settings = files.settings(true);
        settings.allowedCommonNames = {"alice", "bob"};
        const auto context = files.context(settings);
        QCOMPARE(refusal(*context, files.client("alice")), std::string());
        QCOMPARE(refusal(*context, files.client("bob")), std::string());
        const std::string why = refusal(*context, files.client("Alice"));
        QVERIFY2(contains(why, "CN = Alice") && contains(why, "--client-cert-allowed-cn: alice, bob"), why.c_str());
    }
    void aRejectedNameGetsAnAlert() {
        TlsFiles files;
        tls::Settings byCommonName = files.settings(true), byHostname = byCommonName;
        byCommonName.allowedCommonNames = {"alice"};
        byHostname.allowedHostnames = {"n1.example.org"};
        for (const tls::Settings& settings : {byCommonName, byHostname}) {
            const auto context = files.context(settings);
            for (const int version : {TLS1_2_VERSION, TLS1_3_VERSION}) {
                TlsClient client = files.client("mallory");
                client.maxVersion = version;
                TlsPair pair(*context, client);
                QVERIFY(!pair.handshake());
                QVERIFY2(contains(pair.clientFault(), "alert bad certificate"), pair.clientFault().c_str());
            }
        }
    }
    void allowedHostnames() {
        TlsFiles files;
        tls::Settings settings = files.settings(true);
        settings.allowedHostnames = {"n1.example.org", "10.0.0.7"};
        const auto context = files.context(settings);
        const auto with = [&](const char* commonName, const std::vector<std::string>& hosts) {
            tls::CertificateSpec spec = specOf(commonName);
            spec.hosts = hosts;
            return refusal(*context, clientWith(files, files.issue(spec)));
        };
        QCOMPARE(with("x", {"n1.example.org"}), std::string());
        QCOMPARE(with("x", {"*.example.org"}), std::string());
        QCOMPARE(with("x", {"other", "10.0.0.7"}), std::string());
        QVERIFY(contains(with("x", {"n2.example.org"}), "--client-cert-allowed-hostname: n1.example.org"));
        QVERIFY(contains(with("x", {"n2.example.org", "10.0.0.8"}), "it is valid for n2.example.org, 10.0.0.8"));
        QVERIFY(contains(with("n1.example.org", {}), "is not valid for any host"));  // the CN does not count
    }
};

RAFTARIUM_TEST_CLASS(TestTlsClients)
#include "test_tls_clients.moc"
