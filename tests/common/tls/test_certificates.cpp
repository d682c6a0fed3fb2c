// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Certificates that we make.

#include "tests/common/tls/tls_pair.h"
#include "tests/runner/test_class.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <sys/stat.h>

using namespace raftarium;
using test::TlsFiles;
using test::TlsPair;

namespace {

std::string contentOf(const std::string& path) {
    QFile file(QString::fromStdString(path));
    return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
}

unsigned modeOf(const std::string& path) {
    struct stat info = {};
    return stat(path.c_str(), &info) == 0 ? info.st_mode & 0777U : 0U;
}

}  // namespace

class TestCertificates : public QObject {
    Q_OBJECT
private slots:
    void issuedCertificateSaysWhatWasAsked() {
        const TlsFiles files;
        tls::CertificateSpec spec;
        spec.commonName = "n1";
        spec.hosts = {"localhost", "*.example.org", "127.0.0.1", "[::1]"};
        spec.forServers = true;
        spec.validDays = 10;
        const tls::IssuedCertificate issued = files.issue(spec);
        const auto info = tls::describeCertificate(issued.certificate);
        QVERIFY(info.ok());
        QCOMPARE(info->commonName, std::string("n1"));
        QCOMPARE(info->issuerCommonName, std::string("test authority"));
        QCOMPARE(info->serial, issued.serial);
        QCOMPARE(info->dnsNames, (std::vector<std::string>{"localhost", "*.example.org"}));
        QCOMPARE(info->addresses, (std::vector<std::string>{"127.0.0.1", "::1"}));
        const base::Nanoseconds now = base::SystemClock().wallNow();
        const base::Nanoseconds left = info->notAfter - now;
        QVERIFY(info->notBefore < now);
        QVERIFY(left > 9 * 86'400 * base::kSecond && left <= 10 * 86'400 * base::kSecond);
        QVERIFY(files.issue(spec).serial != issued.serial);
    }
    void keysAreTheirOwnersAlone() {
        const TlsFiles files;
        QCOMPARE(modeOf(files.path("server.key")), 0600U);
        QVERIFY(files.authority().write({files.path("own.pem"), files.path("own.key")}).ok());
        QCOMPARE(modeOf(files.path("own.key")), 0600U);
        QCOMPARE(QDir(QString::fromStdString(files.path(""))).entryList(QDir::Files).size(), 5);
    }
    void authorityComesBackFromItsFiles() {
        TlsFiles files;
        const tls::CertificateFiles own{files.path("own.pem"), files.path("own.key")};
        QVERIFY(files.authority().write(own).ok());
        const auto loaded = tls::CertificateAuthority::load(own);
        QVERIFY2(loaded.ok(), loaded.ok() ? "" : loaded.error().text.c_str());
        QCOMPARE(loaded->certificate(), files.authority().certificate());
        tls::CertificateSpec spec;
        spec.commonName = "alice";
        spec.forClients = true;
        const tls::IssuedCertificate issued = TlsFiles::issueBy(*loaded, spec);
        const auto context = files.context(files.settings(true));
        test::TlsClient client = files.client();
        client.certificate = issued.certificate;
        client.key = issued.key;
        TlsPair pair(*context, client);
        QVERIFY2(pair.handshake(), pair.serverFault().c_str());
        QCOMPARE(tls::peerCommonName(pair.server()), std::string("alice"));
    }
    void badAuthorityFilesAreNamed() {
        const TlsFiles files;
        const auto fault = [&](const char* certificate, const char* key) {
            const auto loaded = tls::CertificateAuthority::load({files.path(certificate), files.path(key)});
            return loaded ? std::string() : loaded.error().text;
        };
        QVERIFY(files.authority().write({files.path("own.pem"), files.path("own.key")}).ok());
        QCOMPARE(fault("none.pem", "own.key"), files.path("none.pem") + ": cannot be read: No such file or directory");
        QCOMPARE(fault("own.key", "own.key"), files.path("own.key") + ": no PEM certificate found");
        QCOMPARE(fault("server.pem", "server.key"), files.path("server.pem") + ": not a CA certificate");
        QCOMPARE(fault("own.pem", "server.key"),
                 files.path("server.key") + ": does not match the certificate in " + files.path("own.pem"));
    }
    void chainThroughAnIntermediateAuthority() {
        TlsFiles files;
        const auto between = files.authority().issueAuthority("between");
        QVERIFY(between.ok());
        tls::CertificateSpec spec;
        spec.commonName = "server";
        spec.hosts = {"localhost"};
        spec.forServers = true;
        QVERIFY(TlsFiles::issueBy(*between, spec).write({files.path("server.pem"), files.path("server.key")}).ok());
        const auto context = files.context(files.settings());
        test::TlsClient client = files.client();
        client.host = "localhost";
        TlsPair pair(*context, client);
        QVERIFY2(pair.handshake(), pair.clientFault().c_str());
    }
    void namesThatCannotBe() {
        const TlsFiles files;
        tls::CertificateSpec spec;
        spec.commonName = std::string(65, 'x');
        const auto tooLong = files.authority().issue(spec);
        QVERIFY(!tooLong && tooLong.error().text.find("at most 64 characters") != std::string::npos);
        const auto list = files.authority().revocationList({"xyz"});
        QVERIFY(!list && list.error().text.find("\"xyz\" is not a hexadecimal serial number") != std::string::npos);
        QVERIFY(!files.authority().revocationList({""}).ok());
    }
    // What --auto-tls and its clients do: the certificate is trusted by itself.
    void selfSignedIsTrustedByItsOwnFile() {
        TlsFiles files;
        tls::Settings settings;
        settings.autoTls = true;
        const auto context = files.context(settings);
        const std::string own = contentOf(files.path("fixtures/client/cert.pem"));
        QCOMPARE(modeOf(files.path("fixtures/client/key.pem")), 0600U);
        QCOMPARE(modeOf(files.path("fixtures")), 0700U);
        test::TlsClient client;
        client.trusted = own;
        TlsPair pair(*context, client);
        QVERIFY2(pair.handshake(), pair.clientFault().c_str());
        const auto info = tls::describeCertificate(own);
        QVERIFY(info.ok());
        QCOMPARE(info->addresses, std::vector<std::string>{"127.0.0.1"});
    }
    void selfSignedStaysWhileItIsValid() {
        const QTemporaryDir directory;
        const std::string path = directory.path().toStdString() + "/fixtures/client";
        const auto made = tls::selfSignedIn(path, {"127.0.0.1", "n1"}, 1);
        QVERIFY(made.ok());
        QCOMPARE(made->certFile, path + "/cert.pem");
        QCOMPARE(made->keyFile, path + "/key.pem");
        const std::string first = contentOf(made->certFile);
        QVERIFY(tls::selfSignedIn(path, {"n1"}, 1).ok());
        QCOMPARE(contentOf(made->certFile), first);

        QVERIFY(tls::selfSignedIn(path, {"n2"}, 1).ok());
        const std::string second = contentOf(made->certFile);
        QVERIFY(second != first);

        // A key that belongs to another certificate, and a broken file.
        const QTemporaryDir other;
        const auto stranger = tls::selfSignedIn(other.path().toStdString(), {"n2"}, 1);
        QVERIFY(stranger.ok());
        QVERIFY(QFile::remove(QString::fromStdString(made->keyFile)));
        QVERIFY(QFile::copy(QString::fromStdString(stranger->keyFile), QString::fromStdString(made->keyFile)));
        QVERIFY(tls::selfSignedIn(path, {"n2"}, 1).ok());
        QVERIFY(contentOf(made->certFile) != second);

        // One that has expired.
        tls::CertificateSpec spec;
        spec.hosts = {"n2"};
        spec.notBefore = base::kSecond;
        spec.notAfter = 2 * base::kSecond;
        const auto expired = tls::makeSelfSigned(spec);
        QVERIFY(expired.ok() && expired->write(*made).ok());
        QVERIFY(tls::selfSignedIn(path, {"n2"}, 3).ok());
        const auto info = tls::describeCertificate(contentOf(made->certFile));
        QVERIFY(info.ok());
        const base::Nanoseconds left = info->notAfter - base::SystemClock().wallNow();
        QVERIFY(left > 1094 * 86'400 * base::kSecond && left <= 1095 * 86'400 * base::kSecond);
    }
    void selfSignedForEveryAddress() {
        const QTemporaryDir directory;
        const auto made = tls::selfSignedIn(directory.path().toStdString(), {"0.0.0.0", "[::]"}, 1);
        QVERIFY(made.ok());
        const auto info = tls::describeCertificate(contentOf(made->certFile));
        QVERIFY(info.ok());
        QCOMPARE(info->dnsNames, std::vector<std::string>{"localhost"});
        QCOMPARE(info->addresses, (std::vector<std::string>{"127.0.0.1", "::1"}));
    }
    void selfSignedWhereNothingCanBeWritten() {
        const auto made = tls::selfSignedIn("/proc/no/such", {"n1"}, 1);
        QVERIFY(!made && made.error().text.find("/proc/no") != std::string::npos);
    }
};

RAFTARIUM_TEST_CLASS(TestCertificates)
#include "test_certificates.moc"
