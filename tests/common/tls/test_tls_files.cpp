// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The files of a listening side: what is said of bad ones, and that renewed ones are used without a restart.

#include "tests/common/tls/tls_pair.h"
#include "tests/runner/test_class.h"

#include <QDir>
#include <QFile>
#include <QTest>
#include <openssl/evp.h>
#include <openssl/pem.h>

#include <algorithm>

using namespace raftarium;
using test::contains;
using test::TlsClient;
using test::TlsFiles;
using test::TlsPair;

namespace {

// Both ways in say the same.
std::string faultOf(const tls::Settings& settings) {
    const auto made = tls::ServerContext::create(settings, "/nonexistent/fixtures", true);
    const base::Status checked = tls::ServerContext::check(settings);
    if (made.ok() != checked.ok()) return "create() and check() disagree";
    if (made) return {};
    if (made.error().text != checked.error().text) return "create() says " + made.error().text;
    return made.error().text;
}

std::string encryptedKey() {
    EVP_PKEY* key = EVP_EC_gen("P-256");
    BIO* memory = BIO_new(BIO_s_mem());
    char password[] = "secret";
    PEM_write_bio_PKCS8PrivateKey(memory, key, EVP_aes_128_cbc(), password, 6, nullptr, nullptr);
    char* data = nullptr;
    const long size = BIO_get_mem_data(memory, &data);
    std::string out(data, static_cast<std::size_t>(size));
    BIO_free(memory);
    EVP_PKEY_free(key);
    return out;
}

// The CN of the certificate that a new connection gets.
std::string served(tls::ServerContext& context, const TlsClient& client) {
    TlsPair pair(context, client);
    if (!pair.handshake()) return "no handshake: " + pair.clientFault() + pair.serverFault();
    return tls::peerCommonName(pair.client());
}

}  // namespace

class TestTlsFiles : public QObject {
    Q_OBJECT
private slots:
    void badFiles() {
        TlsFiles files;
        const std::string certificate = files.path("server.pem");
        const std::string key = files.path("server.key");
        files.write("empty.pem", "");
        files.write("torn.pem", "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n");
        files.write("torn.key", "-----BEGIN PRIVATE KEY-----\nMIIB\n-----END PRIVATE KEY-----\n");
        files.write("encrypted.key", encryptedKey());
        const TlsFiles other;
        const auto with = [&](auto change) {
            tls::Settings settings = files.settings(true);
            change(settings);
            return faultOf(settings);
        };
        using S = tls::Settings;
        QCOMPARE(with([](S&) {}), std::string());
        QCOMPARE(with([&](S& s) { s.certFile = files.path("none.pem"); }),
                 "--cert-file " + files.path("none.pem") + ": cannot be read: No such file or directory");
        QCOMPARE(with([&](S& s) { s.certFile = files.path(""); }),
                 "--cert-file " + files.path("") + ": cannot be read: Is a directory");
        QCOMPARE(with([&](S& s) { s.certFile = files.path("empty.pem"); }),
                 "--cert-file " + files.path("empty.pem") + ": no PEM certificate found");
        QVERIFY(contains(with([&](S& s) { s.certFile = files.path("torn.pem"); }),
                         "--cert-file " + files.path("torn.pem") + ": certificate 1 in the file is invalid: "));
        QCOMPARE(with([&](S& s) { s.keyFile = files.path("none.key"); }),
                 "--key-file " + files.path("none.key") + ": cannot be read: No such file or directory");
        QCOMPARE(with([&](S& s) { s.keyFile = certificate; }),
                 "--key-file " + certificate + ": no PEM private key found");
        QVERIFY(contains(with([&](S& s) { s.keyFile = files.path("torn.key"); }),
                         "--key-file " + files.path("torn.key") + ": cannot read the private key: "));
        QCOMPARE(with([&](S& s) { s.keyFile = files.path("encrypted.key"); }),
                 "--key-file " + files.path("encrypted.key") +
                     ": the key is encrypted; password-protected keys are not supported");
        QCOMPARE(with([&](S& s) { s.keyFile = other.path("server.key"); }),
                 "--key-file " + other.path("server.key") + ": does not match the certificate in " + certificate);
        QCOMPARE(with([&](S& s) { s.trustedCaFile = files.path("none.pem"); }),
                 "--trusted-ca-file " + files.path("none.pem") + ": cannot be read: No such file or directory");
        QCOMPARE(with([&](S& s) { s.trustedCaFile = key; }), "--trusted-ca-file " + key + ": no PEM certificate found");
        QCOMPARE(with([&](S& s) { s.crlFile = files.path("none.pem"); }),
                 "--client-crl-file " + files.path("none.pem") + ": cannot be read: No such file or directory");
        QCOMPARE(with([&](S& s) { s.crlFile = certificate; }),
                 "--client-crl-file " + certificate + ": no certificate revocation list found (expected PEM or DER)");
    }
    void settingsThatDoNotFit() {
        const TlsFiles files;
        const auto with = [&](auto change) {
            tls::Settings settings = files.settings();
            change(settings);
            return faultOf(settings);
        };
        using S = tls::Settings;
        QCOMPARE(with([](S& s) { s = {}; }), std::string("TLS requires --cert-file and --key-file, or --auto-tls"));
        QCOMPARE(with([](S& s) { s.keyFile.clear(); }),
                 "--cert-file " + files.path("server.pem") + ": --key-file is missing");
        QCOMPARE(with([](S& s) { s.certFile.clear(); }),
                 "--key-file " + files.path("server.key") + ": --cert-file is missing");
        QCOMPARE(with([](S& s) { s.minVersion = "TLS1.1"; }),
                 std::string("--tls-min-version=TLS1.1: must be TLS1.2 or TLS1.3"));
        QCOMPARE(with([](S& s) { s.maxVersion = "x"; }), std::string("--tls-max-version=x: must be TLS1.2 or TLS1.3"));
        QCOMPARE(with([](S& s) { s.minVersion = "TLS1.3", s.maxVersion = "TLS1.2"; }),
                 std::string("--tls-max-version=TLS1.2: must not be lower than --tls-min-version TLS1.3"));
        QVERIFY(
            contains(with([](S& s) { s.cipherSuites = {"AES"}; }), "--cipher-suites: unknown cipher suite \"AES\""));
        QVERIFY(contains(with([](S& s) {
                             s.minVersion = "TLS1.3";
                             s.cipherSuites = {"TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"};
                         }),
                         "--cipher-suites: TLS1.3 cipher suites are not configurable"));
        QVERIFY(contains(with([](S& s) {
                             s.maxVersion = "TLS1.2";
                             s.cipherSuites = {"TLS_AES_128_GCM_SHA256"};
                         }),
                         "--cipher-suites: none of these suites works with TLS1.2"));
        QVERIFY(contains(with([](S& s) { s.allowedCommonNames = {"x"}; }), "require --trusted-ca-file"));
        QVERIFY(contains(with([](S& s) { s.allowedHostnames = {"x"}; }), "require --trusted-ca-file"));
        QVERIFY(contains(with([](S& s) {
                             s.clientCertAuth = true;
                             s.allowedHostnames = {"x"};
                             s.allowedCommonNames = {"x"};
                         }),
                         "are mutually exclusive"));
    }
    void autoTlsIsCheckedWithoutMakingIt() {
        const TlsFiles files;
        tls::Settings settings;
        settings.autoTls = true;
        QVERIFY(tls::ServerContext::check(settings).ok());
        settings.trustedCaFile = files.path("none.pem");
        QVERIFY(contains(tls::ServerContext::check(settings).error().text, "--trusted-ca-file"));
        settings = {};
        settings.autoTls = true;
        settings.selfSignedValidityYears = 0;
        QVERIFY(contains(tls::ServerContext::check(settings).error().text, "--self-signed-cert-validity"));
        settings.selfSignedValidityYears = 1;
        const auto made = tls::ServerContext::create(settings, "/proc/no/fixtures", true);
        QVERIFY(!made && made.error().text.starts_with("--auto-tls: /proc/no"));
    }
    void autoTlsYieldsToGivenCertificates() {
        TlsFiles files;
        tls::Settings settings = files.settings();
        settings.autoTls = true;
        const auto context = files.context(settings);
        QCOMPARE(files.log, std::vector<std::string>{"--auto-tls is ignored because --cert-file is set"});
        QCOMPARE(served(*context, files.client()), std::string("server"));
        QVERIFY(!QDir(QString::fromStdString(files.path("fixtures"))).exists());
    }
    // etcd starts with it, too; only its clients complain.
    void expiredCertificateIsAWarning() {
        TlsFiles files;
        tls::CertificateSpec spec;
        spec.commonName = "old";
        spec.notBefore = 86'400 * base::kSecond;
        spec.notAfter = 2 * 86'400 * base::kSecond;
        QVERIFY(files.issue(spec).write({files.path("server.pem"), files.path("server.key")}).ok());
        const auto context = files.context(files.settings());
        QCOMPARE(files.log.size(), 1U);
        QCOMPARE(files.log[0], "--cert-file " + files.path("server.pem") +
                                   ": the certificate for O = raftarium, CN = old expired at 1970-01-03 00:00:00 UTC");
        spec.notAfter = 4'000'000'000 * base::kSecond;
        spec.notBefore = 3'900'000'000 * base::kSecond;
        QVERIFY(files.issue(spec).write({files.path("server.pem"), files.path("server.key")}).ok());
        TlsClient any;
        TlsPair pair(*context, any);
        QVERIFY(std::any_of(files.log.begin(), files.log.end(),
                            [](const std::string& line) { return contains(line, "is not valid before 2093-"); }));
    }
    void renewedCertificateIsServedAtOnce() {
        TlsFiles files;
        const auto context = files.context(files.settings());
        const TlsClient client = files.client();
        QCOMPARE(served(*context, client), std::string("server"));
        TlsPair before(*context, client);
        QVERIFY(before.handshake());
        for (const char* name : {"second", "third"}) {
            files.renewServer(name);
            QCOMPARE(served(*context, client), std::string(name));
        }
        QCOMPARE(before.toServer("still"), std::string("still"));  // with the certificate of its time
        QCOMPARE(files.log.size(), 2U);
        QCOMPARE(files.log[0], std::string("TLS: reloaded the certificate files because they changed"));
    }
    void unchangedFilesAreNotReadAgain() {
        TlsFiles files;
        const auto context = files.context(files.settings());
        const TlsClient client = files.client();
        for (int i = 0; i < 3; ++i) QCOMPARE(served(*context, client), std::string("server"));
        // Touched, with the same content.
        QFile file(QString::fromStdString(files.path("server.pem")));
        QVERIFY(file.open(QIODevice::ReadWrite));
        QVERIFY(file.setFileTime(QDateTime::fromSecsSinceEpoch(1'000'000'000), QFileDevice::FileModificationTime));
        file.close();
        QCOMPARE(served(*context, client), std::string("server"));
        QVERIFY(files.log.empty());
    }
    void brokenRenewalKeepsWhatWasThere() {
        TlsFiles files;
        const auto context = files.context(files.settings());
        const TlsClient client = files.client();
        files.write("server.pem", "nonsense");
        for (int i = 0; i < 3; ++i) QCOMPARE(served(*context, client), std::string("server"));
        QCOMPARE(files.log,
                 std::vector<std::string>{"TLS: --cert-file " + files.path("server.pem") +
                                          ": no PEM certificate found; still using the previously loaded files"});
        QVERIFY(QFile::remove(QString::fromStdString(files.path("server.pem"))));
        for (int i = 0; i < 3; ++i) QCOMPARE(served(*context, client), std::string("server"));
        QCOMPARE(files.log.size(), 2U);
        QVERIFY(contains(files.log[1], "cannot be read: No such file"));
        files.renewServer("renewed");
        QCOMPARE(served(*context, client), std::string("renewed"));
        QCOMPARE(files.log.size(), 3U);
    }
    // The two files are replaced one after the other.
    void halfOfARenewal() {
        TlsFiles files;
        const auto context = files.context(files.settings());
        const TlsClient client = files.client();
        tls::CertificateSpec spec;
        spec.commonName = "renewed";
        spec.forServers = true;
        const tls::IssuedCertificate renewed = files.issue(spec);
        files.write("server.pem", renewed.certificate);
        QCOMPARE(served(*context, client), std::string("server"));
        QVERIFY(contains(files.log.back(), "does not match the certificate"));
        files.write("server.key", renewed.key);
        QCOMPARE(served(*context, client), std::string("renewed"));
        QVERIFY(contains(files.log.back(), "reloaded the certificate files"));
    }
    void renewedAuthorityAndBrokenRevocations() {
        TlsFiles files;
        const TlsFiles strangers;
        const auto list = files.authority().revocationList({});
        QVERIFY(list.ok());
        files.write("crl.pem", *list);
        tls::Settings settings = files.settings(true);
        settings.crlFile = files.path("crl.pem");
        const auto context = files.context(settings);
        TlsClient stranger = strangers.client("n");
        stranger.trusted = files.authority().certificate();
        QVERIFY(contains(served(*context, stranger), "certificate verify failed"));
        files.write("ca.pem", strangers.authority().certificate());
        QCOMPARE(served(*context, stranger), std::string("server"));
        QVERIFY(contains(served(*context, files.client("n")), "certificate verify failed"));
        files.write("crl.pem", "nonsense");
        TlsPair pair(*context, stranger);
        QVERIFY(pair.handshake());
        QVERIFY(context->checkPeer(pair.server()).ok());
        QVERIFY(contains(files.log.back(), "--client-crl-file"));
    }
};

RAFTARIUM_TEST_CLASS(TestTlsFiles)
#include "test_tls_files.moc"
