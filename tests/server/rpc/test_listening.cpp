// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Where a member listens: URLs, ports in use, the admin socket that only its owner opens.

#include "cluster/server/rpc/admin/admin_socket.h"
#include "cluster/server/rpc/edge/listen_check.h"
#include "cluster/server/rpc/edge/name_lookups.h"
#include "cluster/server/rpc/edge/socket_address.h"
#include "tests/ports/free_ports.h"
#include "tests/ports/own_names.h"
#include "tests/runner/test_class.h"
#include "tests/server/rpc/served_node.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <arpa/inet.h>
#include <atomic>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <thread>
#include <unistd.h>

using namespace raftarium;

namespace {

bool connects(const char* ip, int port) {
    const auto address = rpc::SocketAddress::ofIp(ip, port);
    const int descriptor = socket(address->family(), SOCK_STREAM | SOCK_CLOEXEC, 0);
    const bool connected = descriptor >= 0 && connect(descriptor, address->get(), address->length) == 0;
    if (descriptor >= 0) close(descriptor);
    return connected;
}

}  // namespace

class TestListening : public QObject {
    Q_OBJECT
private slots:
    void portInUseNamesFlagAndUrl() {
        const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        sockaddr_in address = {};
        address.sin_family = AF_INET;
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        socklen_t size = sizeof address;
        QCOMPARE(bind(fd, reinterpret_cast<sockaddr*>(&address), size), 0);
        QCOMPARE(listen(fd, 1), 0);
        getsockname(fd, reinterpret_cast<sockaddr*>(&address), &size);
        const std::string url = "http://127.0.0.1:" + std::to_string(ntohs(address.sin_port));
        const base::Status taken = rpc::checkListenable("--listen-client-urls", url);
        close(fd);
        QVERIFY(!taken);
        const QString text = QString::fromStdString(taken.error().text);
        QVERIFY(text.contains(QLatin1String("--listen-client-urls")));
        QVERIFY(text.contains(QString::fromStdString(url)));
        QVERIFY(rpc::checkListenable("--listen-client-urls", url).ok());
    }

    void secureUrlsNeedACertificate() {
        tls::Settings settings;
        for (const char* url : {"https://127.0.0.1:1", "unixs://x"}) {
            const base::Status none = rpc::checkListenable("--listen-client-urls", url);
            QVERIFY(!none);
            QCOMPARE(none.error().text, "--listen-client-urls " + std::string(url) +
                                            ": requires --cert-file and --key-file, or --auto-tls");
        }
        const std::string url = "https://127.0.0.1:" + std::to_string(test::freePort());
        settings.autoTls = true;
        QVERIFY(rpc::checkListenable("--listen-client-urls", url, settings).ok());
        const base::Status zero = rpc::checkListenable("--listen-client-urls", "https://127.0.0.1:0", settings);
        QVERIFY(zero.ok());
    }

    // One port may serve both; the files are read only if there is TLS.
    void clientListenersOfAConfiguration() {
        node::Config config;
        const std::string address = "127.0.0.1:" + std::to_string(test::freePort());
        config.listenClientUrls = {"http://" + address};
        config.clientTls.certFile = "/nonexistent/c.pem";
        config.clientTls.keyFile = "/nonexistent/k.pem";
        QVERIFY(rpc::checkClientListeners(config).ok());
        config.listenClientUrls.push_back("https://" + address);
        const base::Status missing = rpc::checkClientListeners(config);
        QVERIFY(!missing);
        QCOMPARE(missing.error().text,
                 std::string("--cert-file /nonexistent/c.pem: cannot be read: No such file or directory"));
        config.clientTls = {};
        config.clientTls.autoTls = true;
        QVERIFY(rpc::checkClientListeners(config).ok());
        for (auto* urls : {&config.listenClientHttpUrls, &config.listenMetricsUrls}) {
            *urls = {"http://127.0.0.1:0"};
            QVERIFY(rpc::checkClientListeners(config).ok());
            *urls = {"unix:///nonexistent/socket"};
            const base::Status refused = rpc::checkClientListeners(config);
            QVERIFY(!refused);
            urls->clear();
        }
    }

    // As in Go. The second of two URLs that name one address changes nothing.
    void everyAddressIsOfBothFamilies_data() {
        QTest::addColumn<QByteArray>("urls");
        for (const char* each : {"http://0.0.0.0:P", "http://[::]:P", "http://0.0.0.0:P,http://[::]:P",
                                 "http://0.0.0.0:P,http://127.0.0.1:P"})
            QTest::newRow(each) << QByteArray(each);
    }
    void everyAddressIsOfBothFamilies() {
        QFETCH(QByteArray, urls);
        const test::OwnNetwork network;
        if (!network.fault().empty()) QSKIP(network.fault().c_str());
        const int port = test::freePort();
        const test::ServedNode served([&](node::Config& config) {
            for (const QByteArray& url : urls.replace('P', QByteArray::number(port)).split(','))
                config.listenClientUrls.push_back(url.toStdString());
            config.listenClientUrls.erase(config.listenClientUrls.begin());  // the default
        });
        QVERIFY(connects("127.0.0.1", port));
        if (!test::hasIpv6()) QSKIP("this machine has no ::1");
        QVERIFY(connects("::1", port));
    }
    // Clients would reach one program or the other by the same name.
    void halfOfLocalhostIsTaken() {
        const std::string fault = test::replaceSystemFile("/etc/hosts", "::1 localhost\n127.0.0.1 localhost\n");
        const auto names = rpc::addressesOf("localhost");
        if (!test::hasIpv6() || !names || std::count(names->begin(), names->end(), "::1") == 0)
            QSKIP(("localhost has no address of IPv6 here; " + fault).c_str());
        const int port = test::freePort();
        const auto half = rpc::SocketAddress::ofIp("::1", port);
        const int taken = socket(AF_INET6, SOCK_STREAM | SOCK_CLOEXEC, 0);
        const int on = 1;
        setsockopt(taken, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
        QCOMPARE(bind(taken, half->get(), half->length), 0);
        QCOMPARE(listen(taken, 1), 0);
        const std::string url = "http://localhost:" + std::to_string(port);
        const base::Status refused = rpc::checkListenable("--listen-peer-urls", url);
        QVERIFY(!refused);
        QCOMPARE(refused.error().text, "--listen-peer-urls " + url +
                                           ": cannot listen on [::1]:" + std::to_string(port) +
                                           ": Address already in use (is another process using this address?)");
        close(taken);
        QVERIFY(rpc::checkListenable("--listen-peer-urls", url).ok());
    }
    void portIsSharedWhenAsked() {
        const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        const int on = 1;
        setsockopt(fd, SOL_SOCKET, SO_REUSEPORT, &on, sizeof on);
        sockaddr_in address = {};
        address.sin_family = AF_INET;
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        socklen_t size = sizeof address;
        QCOMPARE(bind(fd, reinterpret_cast<sockaddr*>(&address), size), 0);
        QCOMPARE(listen(fd, 1), 0);
        getsockname(fd, reinterpret_cast<sockaddr*>(&address), &size);
        node::Config config;
        config.listenClientUrls = {"http://127.0.0.1:" + std::to_string(ntohs(address.sin_port))};
        QVERIFY(!rpc::checkClientListeners(config).ok());
        config.socketReusePort = true;
        QVERIFY(rpc::checkClientListeners(config).ok());
        close(fd);
    }

    void unixSocketsToListenOn() {
        const QTemporaryDir directory(QStringLiteral("/tmp/rft-XXXXXX"));
        const std::string path = directory.path().toStdString() + "/s";
        const auto fault = [](const std::string& url) {
            const base::Status status = rpc::checkListenable("--listen-client-urls", url);
            return status ? std::string() : status.error().text;
        };
        QCOMPARE(fault("unix://" + path), std::string());
        sockaddr_un address = {};
        address.sun_family = AF_UNIX;
        std::memcpy(address.sun_path, path.data(), path.size());
        const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
        QCOMPARE(bind(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address), 0);
        QCOMPARE(listen(fd, 1), 0);
        QCOMPARE(fault("unix://" + path),
                 "--listen-client-urls unix://" + path +
                     ": cannot listen: Address already in use (is another process using this address?)");
        close(fd);  // the file stays, as after a crash
        QCOMPARE(fault("unix://" + path), std::string());
        QFile file(QString::fromStdString(path + "2"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        QVERIFY(fault("unix://" + path + "2").find("not a socket") != std::string::npos);
        QVERIFY(fault("unix://" + path + "3/x").find("No such file or directory") != std::string::npos);
    }

    void adminSocketMustBePrivate() {
        QTemporaryDir directory(QStringLiteral("/tmp/rft-XXXXXX"));
        const std::string base = directory.path().toStdString();
        QVERIFY(rpc::prepareAdminSocket(base + "/new/n1").ok());
        struct stat info = {};
        QCOMPARE(stat((base + "/new").c_str(), &info), 0);
        QCOMPARE(info.st_mode & 0777U, 0700U);

        mkdir((base + "/open").c_str(), 0755);
        chmod((base + "/open").c_str(), 0755);
        const base::Status open = rpc::prepareAdminSocket(base + "/open/n1");
        QVERIFY(!open && QString::fromStdString(open.error().text).contains(QLatin1String("chmod 700")));
        QVERIFY(!rpc::prepareAdminSocket("relative/n1").ok());
        QVERIFY(!rpc::prepareAdminSocket("").ok());
        const base::Status tooLong = rpc::prepareAdminSocket(base + "/" + std::string(108, 'x'));
        QVERIFY(!tooLong && QString::fromStdString(tooLong.error().text).contains(QLatin1String("107")));

        QFile file(directory.path() + QStringLiteral("/new/file"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        QVERIFY(!rpc::prepareAdminSocket(base + "/new/file").ok());
    }

    // Members started in one moment share the directory of their sockets.
    void membersMakeTheDirectoryTogether() {
        constexpr int kMembers = 8;
        for (int round = 0; round < 50; ++round) {
            QTemporaryDir directory(QStringLiteral("/tmp/rft-XXXXXX"));
            const std::string base = directory.path().toStdString() + "/new/a/n";
            std::atomic<int> arrived{0}, prepared{0};
            std::vector<std::thread> members;
            for (int member = 0; member < kMembers; ++member) {
                members.emplace_back([&, member] {
                    ++arrived;
                    while (arrived < kMembers) std::this_thread::yield();
                    if (rpc::prepareAdminSocket(base + std::to_string(member)).ok()) ++prepared;
                });
            }
            for (std::thread& member : members) member.join();
            QCOMPARE(prepared.load(), kMembers);
        }
    }

    void staleSocketsGoLiveOnesStay() {
        QTemporaryDir directory(QStringLiteral("/tmp/rft-XXXXXX"));
        const std::string path = directory.path().toStdString() + "/s";
        const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
        sockaddr_un address = {};
        address.sun_family = AF_UNIX;
        std::copy(path.begin(), path.end(), address.sun_path);
        QCOMPARE(bind(fd, reinterpret_cast<sockaddr*>(&address), sizeof address), 0);
        QCOMPARE(listen(fd, 1), 0);
        const base::Status live = rpc::prepareAdminSocket(path);
        QVERIFY(!live && QString::fromStdString(live.error().text).contains(QLatin1String("another process")));
        close(fd);
        QVERIFY(rpc::prepareAdminSocket(path).ok());
        QVERIFY(access(path.c_str(), F_OK) != 0);
    }

    void socketIsClosedToOthers() {
        const mode_t before = umask(077);
        test::ServedNode served;
        umask(before);
        struct stat info = {};
        const std::string path = served.config().adminSocket;
        QCOMPARE(stat(path.substr(0, path.rfind('/')).c_str(), &info), 0);
        QCOMPARE(info.st_mode & 0077U, 0U);
        served.stop();
        QVERIFY(access(path.c_str(), F_OK) != 0);
    }
};

RAFTARIUM_TEST_CLASS(TestListening)
#include "test_listening.moc"
