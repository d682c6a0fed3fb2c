// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Members that know each other by names: with several addresses, with a name server that says nothing, and with no one
// behind them. The names are this test's own.
#include "tests/e2e/node_cluster.h"
#include "tests/ports/own_names.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

using namespace raftarium::e2e;
using raftarium::test::replaceSystemFile;

class TestNodeNames : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        const std::string fault =
            replaceSystemFile("/etc/hosts", "::1 localhost\n127.0.0.1 localhost\n127.0.0.1 node1\n");
        if (!fault.empty()) QSKIP(("names of its own need root: " + fault).c_str());
    }

    // As in Debian's /etc/hosts, ::1 comes first, where nobody listens.
    void membersAdvertiseLocalhost() {
        NodeCluster cluster(Engine::raftarium, findPorts(3));
        cluster.advertise(QStringLiteral("localhost"));
        cluster.startAll();
        QVERIFY(cluster.waitHealthy());
        // One that is gone stands in the log, with its address and the reason; and so does its return.
        cluster.kill(2);
        const QByteArray gone = "member n3 (";
        QVERIFY(waitUntil([&] { return cluster.log(0).contains("is unreachable: " + cluster.peerUrl(2).toUtf8()); }));
        QVERIFY2(cluster.log(0).contains(gone) && cluster.log(0).contains("Connection refused"), cluster.log(0));
        cluster.start(2);
        QVERIFY(waitUntil([&] { return cluster.log(0).contains("is reachable again after"); }));
        QCOMPARE(cluster.log(0).count("is unreachable"), 1);
    }

    // The third member's name is asked of a name server that never answers: the others have a leader all the same.
    void aSilentNameServerCostsNobodyElse() {
        // resolv.conf has no ports, so that the address of loopback is this test's own.
        const std::string ip =
            "127.53." + std::to_string(getpid() / 250 % 250) + "." + std::to_string(1 + getpid() % 250);
        const int silent = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
        sockaddr_in address = {};
        address.sin_family = AF_INET;
        address.sin_port = htons(53);
        inet_pton(AF_INET, ip.c_str(), &address.sin_addr);
        QCOMPARE(bind(silent, reinterpret_cast<const sockaddr*>(&address), sizeof address), 0);
        const std::string fault =
            replaceSystemFile("/etc/resolv.conf", "nameserver " + ip + "\noptions timeout:30 attempts:5\n");
        QVERIFY2(fault.empty(), fault.c_str());
        const std::vector<Ports> ports = findPorts(3);
        const auto url = [&](int member) {
            return QStringLiteral("http://%1:%2")
                .arg(member == 2 ? QStringLiteral("silent.example.org") : QStringLiteral("127.0.0.1"))
                .arg(ports[static_cast<std::size_t>(member)].peer);
        };
        NodeCluster cluster(
            Engine::raftarium, {ports[0], ports[1]},
            {QStringLiteral("--initial-cluster"), QStringLiteral("n1=%1,n2=%2,n3=%3").arg(url(0), url(1), url(2))});
        cluster.startAll();
        QVERIFY(cluster.waitHealthy());
        cluster.kill(0);
        cluster.start(0);
        QVERIFY(cluster.waitHealthy());
        QVERIFY(waitUntil([&] { return cluster.log(0).contains("the DNS lookup of \"silent.example.org\""); }));
        close(silent);
    }

    // As etcd: node1 is 127.0.0.1.
    void anAddressForAName() {
        RAFTARIUM_SKIP_WITHOUT(etcdIsInstalled(), "needs etcd and etcdctl");
        const std::vector<Ports> ports = findPorts(1);
        const QString peer = QStringLiteral("http://node1:%1").arg(ports[0].peer);
        NodeCluster cluster(Engine::raftarium, ports, {QStringLiteral("--initial-cluster"), "n1=" + peer});
        cluster.startAll();
        QVERIFY(cluster.waitHealthy());
        QVERIFY(cluster.ctl(0, {"member", "list"}).out.contains(peer.toUtf8()));
    }
};

RAFTARIUM_TEST_CLASS(TestNodeNames)
#include "node_names.moc"
