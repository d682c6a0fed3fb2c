// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The ports that the URLs of a configuration make: with and without TLS, unix sockets, HTTP and metrics apart.

#include "cluster/common/base/url.h"
#include "cluster/common/tls/certificates.h"
#include "tests/ports/free_ports.h"
#include "tests/runner/test_class.h"
#include "tests/server/rpc/served_node.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>
#include <openssl/err.h>
#include <openssl/ssl.h>

#include <arpa/inet.h>
#include <csignal>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>
using namespace raftarium;
using test::ServedNode;

namespace {

constexpr int kAnswerWithinS = 20;

int connectTo(const base::Url& url) {
    sockaddr_storage address = {};
    socklen_t size = sizeof(sockaddr_in);
    if (url.isUnix()) {
        auto& local = reinterpret_cast<sockaddr_un&>(address);
        local.sun_family = AF_UNIX;
        std::memcpy(local.sun_path, url.host.data(), url.host.size());
        size = sizeof(sockaddr_un);
    } else {
        auto& v4 = reinterpret_cast<sockaddr_in&>(address);
        v4.sin_family = AF_INET;
        v4.sin_port = htons(static_cast<std::uint16_t>(url.port));
        inet_pton(AF_INET, url.host.c_str(), &v4.sin_addr);
    }
    const int fd = socket(address.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const timeval limit = {kAnswerWithinS, 0};
    setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
    if (connect(fd, reinterpret_cast<const sockaddr*>(&address), size) == 0) return fd;
    close(fd);
    return -1;
}

struct Answer {
    std::string text;        // all that came until the server closed the connection
    std::string commonName;  // of the server's certificate
    bool has(const char* part) const { return text.find(part) != std::string::npos; }
};

// GET by HTTP/1.1. The scheme says how it is spoken, not what the server expects.
Answer fetch(const std::string& at, const std::string& path, const std::string& trusted = {},
             const tls::CertificateFiles& own = {}) {
    const auto url = base::Url::parse(at);
    const std::string request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
    Answer out;
    const int fd = connectTo(*url);
    char part[4096];
    if (!url->isTls()) {
        send(fd, request.data(), request.size(), MSG_NOSIGNAL);
        for (ssize_t got = 0; (got = recv(fd, part, sizeof part, 0)) > 0;)
            out.text.append(part, static_cast<std::size_t>(got));
        close(fd);
        return out;
    }
    SSL_CTX* context = SSL_CTX_new(TLS_client_method());
    if (!trusted.empty()) {
        SSL_CTX_load_verify_file(context, trusted.c_str());
        SSL_CTX_set_verify(context, SSL_VERIFY_PEER, nullptr);
    }
    if (!own.certFile.empty()) {
        SSL_CTX_use_certificate_chain_file(context, own.certFile.c_str());
        SSL_CTX_use_PrivateKey_file(context, own.keyFile.c_str(), SSL_FILETYPE_PEM);
    }
    SSL* ssl = SSL_new(context);
    SSL_set_fd(ssl, fd);
    if (SSL_connect(ssl) == 1) {
        char name[128] = {};
        X509_NAME_get_text_by_NID(X509_get_subject_name(SSL_get0_peer_certificate(ssl)), NID_commonName, name,
                                  sizeof name);
        out.commonName = name;
        SSL_write(ssl, request.data(), static_cast<int>(request.size()));
        for (int got = 0; (got = SSL_read(ssl, part, sizeof part)) > 0;)
            out.text.append(part, static_cast<std::size_t>(got));
    }
    ERR_clear_error();
    SSL_free(ssl);
    SSL_CTX_free(context);
    close(fd);
    return out;
}

// An authority, and certificates by it.
struct Certificates {
    Certificates() : authority(std::move(*tls::CertificateAuthority::make("authority"))) {
        const tls::CertificateFiles own{path("ca.pem"), path("ca.key")};
        RAFTARIUM_CHECK(authority.write(own).ok());
        makeServer("first");
    }
    std::string path(const std::string& name) const { return directory.path().toStdString() + "/" + name; }
    tls::CertificateFiles issue(const tls::CertificateSpec& spec, const std::string& file) const {
        const tls::CertificateFiles files{path(file + ".pem"), path(file + ".key")};
        const auto issued = authority.issue(spec);
        RAFTARIUM_CHECK(issued.ok() && issued->write(files).ok());
        return files;
    }
    void makeServer(const std::string& commonName) const {
        tls::CertificateSpec spec;
        spec.commonName = commonName;
        spec.hosts = {"127.0.0.1"};
        spec.forServers = true;
        issue(spec, "server");
    }
    tls::CertificateFiles makeClient() const {
        tls::CertificateSpec spec;
        spec.commonName = "client";
        spec.forClients = true;
        return issue(spec, "client");
    }
    tls::Settings settings() const {
        tls::Settings out;
        out.certFile = path("server.pem");
        out.keyFile = path("server.key");
        return out;
    }

    QTemporaryDir directory;
    tls::CertificateAuthority authority;
};

std::string freeAddress() { return "127.0.0.1:" + std::to_string(test::freePort()); }

}  // namespace

class TestTlsPort : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { std::signal(SIGPIPE, SIG_IGN); }  // OpenSSL writes to connections that the server has closed

    void bothSchemesOnOnePort() {
        const Certificates certificates;
        const std::string address = freeAddress();
        const ServedNode served([&](node::Config& config) {
            config.listenClientUrls = {"http://" + address, "https://" + address};
            config.clientTls = certificates.settings();
        });
        QVERIFY(fetch("http://" + address, "/version").has("etcdserver"));
        const Answer secure = fetch("https://" + address, "/version", certificates.path("ca.pem"));
        QVERIFY2(secure.has("HTTP/1.1 200"), secure.text.c_str());
        QCOMPARE(secure.commonName, std::string("first"));
    }
    void httpsAloneAnswersNoPlainText() {
        const Certificates certificates;
        const std::string address = freeAddress();
        ServedNode served([&](node::Config& config) {
            config.listenClientUrls = {"https://" + address};
            config.clientTls = certificates.settings();
        });
        const Answer plain = fetch("http://" + address, "/version");
        QVERIFY2(!plain.has("HTTP") && !plain.has("etcdserver"), plain.text.c_str());
        // It stands in the member's log, with who it was and why.
        QTRY_VERIFY(served.node().log().find("rejected connection from 127.0.0.1:") != std::string::npos);
        QVERIFY(fetch("https://" + address, "/version", certificates.path("ca.pem")).has("etcdserver"));
    }
    void httpAloneSpeaksNoTls() {
        const Certificates certificates;
        const std::string address = freeAddress();
        const ServedNode served([&](node::Config& config) {
            config.listenClientUrls = {"http://" + address};
            config.clientTls = certificates.settings();
        });
        QCOMPARE(fetch("https://" + address, "/version").commonName, std::string());
        QVERIFY(fetch("http://" + address, "/version").has("etcdserver"));
    }
    void unixSockets() {
        const Certificates certificates;
        const std::string plain = certificates.path("plain"), secure = certificates.path("secure:1");
        {
            ServedNode served([&](node::Config& config) {
                config.listenClientUrls = {"unix://" + plain, "unixs://" + secure};
                config.clientTls = certificates.settings();
            });
            QVERIFY(fetch("unix://" + plain, "/version").has("etcdserver"));
            QVERIFY(fetch("unixs://" + secure, "/version", certificates.path("ca.pem")).has("etcdserver"));
            QVERIFY(!fetch("unix://" + secure, "/version").has("etcdserver"));
            served.stop();
        }
        QVERIFY(!QFile::exists(QString::fromStdString(plain)) && !QFile::exists(QString::fromStdString(secure)));
    }
    void renewedCertificateNeedsNoRestart() {
        const Certificates certificates;
        const std::string address = freeAddress();
        const ServedNode served([&](node::Config& config) {
            config.listenClientUrls = {"https://" + address};
            config.clientTls = certificates.settings();
        });
        for (const char* name : {"first", "second", "third"}) {
            certificates.makeServer(name);
            QCOMPARE(fetch("https://" + address, "/version", certificates.path("ca.pem")).commonName,
                     std::string(name));
        }
    }
    void clientsNeedTheirCertificate() {
        const Certificates certificates;
        const tls::CertificateFiles client = certificates.makeClient();
        const std::string address = freeAddress();
        const ServedNode served([&](node::Config& config) {
            config.listenClientUrls = {"https://" + address};
            config.clientTls = certificates.settings();
            config.clientTls.trustedCaFile = certificates.path("ca.pem");
            config.clientTls.clientCertAuth = true;
            config.clientTls.allowedCommonNames = {"client"};
        });
        const std::string url = "https://" + address, trusted = certificates.path("ca.pem");
        QCOMPARE(fetch(url, "/version", trusted).text, std::string());
        QVERIFY(fetch(url, "/version", trusted, client).has("etcdserver"));
        // One that is valid, but not allowed: nothing is answered after the handshake.
        tls::CertificateSpec spec;
        spec.commonName = "stranger";
        QCOMPARE(fetch(url, "/version", trusted, certificates.issue(spec, "stranger")).text, std::string());
    }
    // Between members, as in etcd: one with the certificate of another address gets no answer.
    void membersAreWhereTheirCertificatesSay_data() {
        QTest::addColumn<QByteArray>("host");  // empty: a certificate for nobody in particular
        QTest::addColumn<bool>("checked");
        QTest::addColumn<bool>("served");
        QTest::newRow("its address") << QByteArray("127.0.0.1") << true << true;
        QTest::newRow("its name") << QByteArray("localhost") << true << true;
        QTest::newRow("another address") << QByteArray("10.9.9.9") << true << false;
        QTest::newRow("no host") << QByteArray() << true << true;
        QTest::newRow("another address, unchecked") << QByteArray("10.9.9.9") << false << true;
    }
    void membersAreWhereTheirCertificatesSay() {
        QFETCH(QByteArray, host);
        QFETCH(bool, checked);
        QFETCH(bool, served);
        const Certificates certificates;
        ServedNode node([&](node::Config& config) {
            config.listenClientUrls = {"http://" + freeAddress()};
            config.peerTls = certificates.settings();
            config.peerTls.trustedCaFile = certificates.path("ca.pem");
            config.peerTls.clientCertAuth = true;
            config.peersAreWhereCertified = checked;
        });
        tls::CertificateSpec spec;
        spec.commonName = "member";
        spec.forClients = true;
        if (!host.isEmpty()) spec.hosts = {host.toStdString()};
        const Answer answer =
            fetch(node.peerUrl(), "/version", certificates.path("ca.pem"), certificates.issue(spec, "member"));
        QCOMPARE(answer.has("etcdserver"), served);
        if (served) return;
        QTRY_VERIFY(node.node().log().find("the certificate is valid for 10.9.9.9, but not for 127.0.0.1") !=
                    std::string::npos);
    }
    void ownCertificateIsMade() {
        const std::string address = freeAddress();
        const ServedNode served([&](node::Config& config) {
            config.listenClientUrls = {"https://" + address};
            config.clientTls.autoTls = true;
        });
        const std::string own = served.config().dataDir + "/fixtures/client/cert.pem";
        QVERIFY(fetch("https://" + address, "/version", own).has("etcdserver"));
    }
    // --listen-client-http-urls takes HTTP from the others; --listen-metrics-urls answers little.
    void httpAndMetricsApart() {
        const Certificates certificates;
        const std::vector<int> ports = test::freePorts(3);
        const auto at = [&](int i) { return "127.0.0.1:" + std::to_string(ports[i]); };
        const std::string grpc = at(0), http = at(1), metrics = at(2);
        const ServedNode served([&](node::Config& config) {
            config.listenClientUrls = {"http://" + grpc};
            config.listenClientHttpUrls = {"http://" + http};
            config.listenMetricsUrls = {"https://" + metrics};
            config.clientTls = certificates.settings();
        });
        QVERIFY(!fetch("http://" + grpc, "/version").has("etcdserver"));
        QVERIFY(fetch("http://" + http, "/version").has("etcdserver"));
        const std::string trusted = certificates.path("ca.pem");
        QVERIFY(fetch("https://" + metrics, "/metrics", trusted).has("# HELP"));
        QVERIFY(fetch("https://" + metrics, "/health", trusted).has("\"health\""));
        QVERIFY(!fetch("https://" + metrics, "/version", trusted).has("etcdserver"));
        QVERIFY(!fetch("http://" + metrics, "/metrics").has("# HELP"));
    }
};

RAFTARIUM_TEST_CLASS(TestTlsPort)
#include "test_tls_port.moc"
