// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Clients of servers with TLS: which endpoints use it, what is said of files that cannot be used, and of servers and
// clients that do not trust each other.
#include "cluster/common/tls/certificates.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/tls_check.h"
#include "proto/etcd/rpc.grpc.pb.h"
#include "tests/runner/test_class.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QtTest>
#include <grpcpp/server.h>
#include <grpcpp/server_builder.h>

#include <csignal>
#include <cstdio>
#include <netinet/in.h>
#include <sys/socket.h>
#include <thread>
#include <unistd.h>

using namespace raftarium;
using namespace raftarium::client;

namespace {

std::string contentOf(const std::string& path) {
    QFile file(QString::fromStdString(path));
    return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
}

void write(const QString& path, const QByteArray& bytes) {
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(bytes);
}

// Listens without TLS, with it, with it and a demand for client certificates, and with the certificate of another host;
// without and with TLS on unix sockets, too. The files are in `directory`.
class Server final : public etcdserverpb::KV::Service {
public:
    explicit Server(const std::string& directory) {
        const auto with = [&](grpc_ssl_client_certificate_request_type demand, const std::string& name = "/server") {
            grpc::SslServerCredentialsOptions options(demand);
            options.pem_root_certs = contentOf(directory + "/ca.crt");
            options.pem_key_cert_pairs.push_back(
                {contentOf(directory + name + ".key"), contentOf(directory + name + ".crt")});
            return grpc::SslServerCredentials(options);
        };
        const auto tls = with(GRPC_SSL_DONT_REQUEST_CLIENT_CERTIFICATE);
        grpc::ServerBuilder builder;
        builder.AddListeningPort("127.0.0.1:0", grpc::InsecureServerCredentials(), &plainPort);
        builder.AddListeningPort("127.0.0.1:0", tls, &tlsPort);
        builder.AddListeningPort("127.0.0.1:0", with(GRPC_SSL_REQUEST_AND_REQUIRE_CLIENT_CERTIFICATE_AND_VERIFY),
                                 &mutualPort);
        builder.AddListeningPort("127.0.0.1:0", with(GRPC_SSL_DONT_REQUEST_CLIENT_CERTIFICATE, "/elsewhere"),
                                 &elsewherePort);
        builder.AddListeningPort("unix:" + directory + "/plain", grpc::InsecureServerCredentials());
        builder.AddListeningPort("unix:" + directory + "/tls", tls);
        builder.RegisterService(this);
        m_server = builder.BuildAndStart();
    }
    ~Server() override { m_server->Shutdown(std::chrono::system_clock::now()); }
    grpc::Status Range(grpc::ServerContext*, const etcdserverpb::RangeRequest*,
                       etcdserverpb::RangeResponse* out) override {
        out->set_count(42);
        return grpc::Status::OK;
    }

    int plainPort = 0, tlsPort = 0, mutualPort = 0, elsewherePort = 0;

private:
    std::unique_ptr<grpc::Server> m_server;
};

}  // namespace

class TestCredentials : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() {
        QVERIFY(m_directory.isValid());
        const auto made = tls::CertificateAuthority::make("one");
        const auto other = tls::CertificateAuthority::make("another");
        const auto trusted = tls::CertificateAuthority::make("the system's");
        QVERIFY(made.ok() && other.ok() && trusted.ok());
        // OpenSSL would parse the system's whole CA bundle for every handshake without a CA file.
        QVERIFY(trusted->write({path("system-ca.crt"), path("system-ca.key")}).ok());
        qputenv("SSL_CERT_FILE", QByteArray::fromStdString(path("system-ca.crt")));
        QVERIFY(made->write({path("ca.crt"), path("ca.key")}).ok());
        QVERIFY(other->write({path("other-ca.crt"), path("other-ca.key")}).ok());
        tls::CertificateSpec server;
        server.commonName = "server";
        server.hosts = {"localhost", "127.0.0.1"};
        server.forServers = true;
        tls::CertificateSpec client;
        client.commonName = "client";
        client.forClients = true;
        const auto issue = [&](const tls::CertificateAuthority& authority, const tls::CertificateSpec& spec,
                               const char* name) {
            const auto issued = authority.issue(spec);
            return issued.ok() && issued->write({path(name) + ".crt", path(name) + ".key"}).ok();
        };
        tls::CertificateSpec elsewhere = server;
        elsewhere.hosts = {"elsewhere.example"};
        QVERIFY(issue(*made, elsewhere, "elsewhere"));
        QVERIFY(issue(*made, server, "server") && issue(*made, client, "client") && issue(*other, client, "stranger"));
        write(m_directory.filePath("garbage"), "garbage\n");
        write(m_directory.filePath("empty"), "");
        m_server = std::make_unique<Server>(m_directory.path().toStdString());
        QVERIFY(m_server->plainPort != 0 && m_server->tlsPort != 0 && m_server->mutualPort != 0);
    }

    void schemesChooseTls_data() {
        QTest::addColumn<QString>("endpoint");
        QTest::addColumn<QString>("files");  // ca, own certificate
        QTest::addColumn<bool>("answers");
        const QString plain = QString::number(m_server->plainPort), secure = QString::number(m_server->tlsPort),
                      mutual = QString::number(m_server->mutualPort), folder = m_directory.path();
        QTest::newRow("no scheme, no files") << "127.0.0.1:" + plain << "" << true;
        QTest::newRow("http") << "http://127.0.0.1:" + plain << "" << true;
        QTest::newRow("http stays plain with files") << "http://127.0.0.1:" + plain << "ca.crt" << true;
        QTest::newRow("with a path") << "http://127.0.0.1:" + plain + "/"
                                     << "" << true;
        QTest::newRow("no scheme, with files") << "127.0.0.1:" + secure << "ca.crt" << true;
        QTest::newRow("https") << "https://127.0.0.1:" + secure << "ca.crt" << true;
        QTest::newRow("by name") << "https://localhost:" + secure << "ca.crt" << true;
        QTest::newRow("https without files trusts the system") << "https://127.0.0.1:" + secure << "" << false;
        QTest::newRow("no check") << "https://127.0.0.1:" + secure << "skip" << true;
        QTest::newRow("no check of a name") << "https://localhost:" + secure << "skip" << true;
        QTest::newRow("own certificate") << "https://127.0.0.1:" + mutual << "ca.crt client" << true;
        QTest::newRow("own certificate, no check") << "https://127.0.0.1:" + mutual << "skip client" << true;
        QTest::newRow("no certificate, no check") << "https://127.0.0.1:" + mutual << "skip" << false;
        QTest::newRow("unix socket") << "unix://" + folder + "/plain"
                                     << "" << true;
        QTest::newRow("unix socket, short") << "unix:" + folder + "/plain"
                                            << "" << true;
        QTest::newRow("unix socket with TLS") << "unixs://" + folder + "/tls"
                                              << "ca.crt" << true;
        QTest::newRow("unix socket with files") << "unix://" + folder + "/tls"
                                                << "ca.crt" << true;
    }
    void schemesChooseTls() {
        QFETCH(QString, endpoint);
        QFETCH(QString, files);
        QFETCH(bool, answers);
        const auto got = ask(endpoint, credentialsOf(files));
        if (answers) {
            QVERIFY2(got.ok(), got.ok() ? "" : got.error().text.c_str());
            QCOMPARE(got->count, 42);
        } else {
            QCOMPARE(got.error().code, base::Errc::unavailable);
        }
    }

    void reasons_data() {
        QTest::addColumn<QString>("endpoint");
        QTest::addColumn<QString>("files");
        QTest::addColumn<QString>("says");
        const QString plain = "127.0.0.1:" + QString::number(m_server->plainPort),
                      secure = "127.0.0.1:" + QString::number(m_server->tlsPort),
                      mutual = "127.0.0.1:" + QString::number(m_server->mutualPort);
        QTest::newRow("plain client") << secure << ""
                                      << "if it uses TLS, start the endpoint with https://";
        QTest::newRow("plain server") << "https://" + plain << "ca.crt"
                                      << "it does not use TLS";
        QTest::newRow("nobody trusts it") << "https://" + secure << ""
                                          << "its certificate is not trusted";
        QTest::newRow("another CA") << "https://" + secure << "other-ca.crt"
                                    << "its certificate is not trusted";
        QTest::newRow("another host") << "https://127.0.0.1:" + QString::number(m_server->elsewherePort) << "ca.crt"
                                      << "its certificate is not valid for 127.0.0.1";
        QTest::newRow("no certificate") << "https://" + mutual << "ca.crt"
                                        << "if it requires a client certificate, specify one";
        QTest::newRow("a stranger's certificate") << "https://" + mutual << "ca.crt stranger"
                                                  << "it may not trust this client's certificate";
        QTest::newRow("nobody there") << "https://127.0.0.1:1"
                                      << "ca.crt"
                                      << "connection refused";
    }
    void reasons() {
        QFETCH(QString, endpoint);
        QFETCH(QString, files);
        QFETCH(QString, says);
        const auto got = ask(endpoint, credentialsOf(files), 300);
        QVERIFY(!got.ok());
        QCOMPARE(got.error().code, base::Errc::unavailable);
        QVERIFY2(QString::fromStdString(got.error().text).contains(says), got.error().text.c_str());
    }

    // OpenSSL writes to a connection that is closed already: the program must survive that.
    void aServerThatHangsUpEndsNothing() {
        std::signal(SIGPIPE, SIG_DFL);
        const int listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        sockaddr_in address{};
        address.sin_family = AF_INET;
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        socklen_t size = sizeof address;
        QVERIFY(::bind(listener, reinterpret_cast<const sockaddr*>(&address), size) == 0 && ::listen(listener, 8) == 0);
        QVERIFY(::getsockname(listener, reinterpret_cast<sockaddr*>(&address), &size) == 0);
        constexpr int kTimes = 20;
        std::thread server([listener] {
            for (int i = 0; i < kTimes; ++i) {
                const int client = ::accept(listener, nullptr, nullptr);
                (void)::send(client, "HTTP/1.1 400 Bad Request\r\n\r\n", 28, MSG_NOSIGNAL);
                ::close(client);
            }
        });
        const std::string url = "https://127.0.0.1:" + std::to_string(ntohs(address.sin_port));
        Credentials trusting;  // without a CA file, each attempt would parse all of the system's certificates
        trusting.caFile = path("ca.crt");
        for (int i = 0; i < kTimes; ++i) QVERIFY(!tlsProblem(url, i == 0 ? Credentials() : trusting).empty());
        server.join();
        ::close(listener);
    }

    // The first words are etcdctl's.
    void filesThatCannotBeUsed_data() {
        QTest::addColumn<QStringList>("names");  // CA, certificate, key
        QTest::addColumn<QString>("says");       // %1: the folder
        const auto row = [](const char* name, const char* ca, const char* cert, const char* key, const char* says) {
            QTest::newRow(name) << QStringList{ca, cert, key} << QString::fromLatin1(says);
        };
        row("no such CA", "none", "", "", "open %1/none: no such file or directory");
        row("CA is a folder", ".", "", "", "read %1/.: is a directory");
        row("CA is garbage", "garbage", "", "", "cacert %1/garbage: it contains no readable PEM certificate");
        row("CA is empty", "empty", "", "", "cacert %1/empty: it contains no readable PEM certificate");
        row("CA is a key", "ca.key", "", "", "cacert %1/ca.key: it contains no readable PEM certificate");
        row("no key", "", "client.crt", "", "KeyFile and CertFile must both be present[key: , cert: %1/client.crt]");
        row("no certificate", "", "", "client.key",
            "KeyFile and CertFile must both be present[key: %1/client.key, cert: ]");
        row("no such certificate", "", "none", "client.key", "open %1/none: no such file or directory");
        row("no such key", "", "client.crt", "none", "open %1/none: no such file or directory");
        row("another's key", "", "client.crt", "server.key",
            "tls: private key does not match public key: %1/server.key is not the key of %1/client.crt");
        row("certificate is garbage", "", "garbage", "client.key",
            "tls: failed to find any PEM data in certificate input: %1/garbage");
        row("key is garbage", "", "client.crt", "garbage", "tls: failed to find any PEM data in key input: %1/garbage");
        row("switched", "", "client.key", "client.crt", "PEM inputs may have been switched: %1/client.key");
        row("key is a certificate", "", "client.crt", "client.crt",
            "tls: found a certificate rather than a key in the PEM for the private key: %1/client.crt");
        row("the certificate comes first", "none", "missing", "client.key", "open %1/missing: no such file");
    }
    void filesThatCannotBeUsed() {
        QFETCH(QStringList, names);
        QFETCH(QString, says);
        const auto named = [&](int i) { return names[i].isEmpty() ? std::string() : path(names[i]); };
        const auto got = ask("https://127.0.0.1:" + QString::number(m_server->tlsPort), {named(0), named(1), named(2)});
        QVERIFY(!got.ok());
        QCOMPARE(got.error().code, base::Errc::invalidArgument);
        QVERIFY2(QString::fromStdString(got.error().text).contains(says.replace("%1", m_directory.path())),
                 got.error().text.c_str());
    }

    // A client that runs longer than its certificate is valid goes on with the renewed one.
    void renewedFilesAreUsed() {
        Credentials credentials = credentialsOf("ca.crt");
        credentials.certFile = path("renewed.crt");
        credentials.keyFile = path("renewed.key");
        const auto renewWith = [this](const char* name) {
            for (const char* end : {".key", ".crt"}) {
                const std::string next = path("next") + end;
                QFile::remove(QString::fromStdString(next));
                QVERIFY(QFile::copy(QString::fromStdString(path(name) + end), QString::fromStdString(next)));
                QCOMPARE(std::rename(next.c_str(), (path("renewed") + end).c_str()), 0);
            }
        };
        const std::string endpoint = "https://127.0.0.1:" + std::to_string(m_server->mutualPort);
        QVERIFY(!ask(QString::fromStdString(endpoint), credentials).ok());  // no files
        renewWith("stranger");
        const auto client = EtcdClient::create({{endpoint}, 2000, 5000, credentials});
        QVERIFY(!client->range("k").ok());
        renewWith("client");
        QTRY_VERIFY_WITH_TIMEOUT(client->range("k").ok(), 60'000);
    }

    void cleanupTestCase() {
        m_server.reset();
        qunsetenv("SSL_CERT_FILE");
    }

private:
    std::string path(const QString& name) const { return m_directory.filePath(name).toStdString(); }

    Credentials credentialsOf(const QString& words) const {
        Credentials out;
        for (const QString& word : words.split(' ', Qt::SkipEmptyParts)) {
            if (word == "skip") {
                out.skipVerify = true;
            } else if (word.endsWith(".crt")) {
                out.caFile = path(word);
            } else {
                out.certFile = path(word + ".crt");
                out.keyFile = path(word + ".key");
            }
        }
        return out;
    }

    static base::Result<RangeResult> ask(const QString& endpoint, const Credentials& credentials,
                                         std::int64_t dialTimeoutMs = 2000) {
        return EtcdClient::create({{endpoint.toStdString()}, dialTimeoutMs, 5000, credentials})->range("k");
    }

    QTemporaryDir m_directory;
    std::unique_ptr<Server> m_server;
};

RAFTARIUM_TEST_CLASS(TestCredentials)
#include "test_credentials.moc"
