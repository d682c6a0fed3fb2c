// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What members answer over HTTP: health as the cluster breaks, metrics beside those of a real etcd, and what a service
// manager hears.
#include "tests/e2e/node_cluster.h"
#include "tests/runner/test_class.h"

#include <QRegularExpression>
#include <QTest>

#include <arpa/inet.h>
#include <cstring>
#include <netinet/in.h>
#include <set>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

using namespace raftarium::e2e;

namespace {

struct Response {
    int status = 0;  // 0: no connection, or no response
    QByteArray body;
};

Response get(int port, const QByteArray& target) {
    const int descriptor = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    sockaddr_in address = {};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    address.sin_port = htons(static_cast<std::uint16_t>(port));
    QByteArray text;
    const QByteArray request = "GET " + target + " HTTP/1.0\r\nHost: localhost\r\n\r\n";
    if (connect(descriptor, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0 &&
        send(descriptor, request.constData(), static_cast<std::size_t>(request.size()), MSG_NOSIGNAL) ==
            request.size()) {
        char piece[65536];
        for (ssize_t size = 0; (size = recv(descriptor, piece, sizeof piece, 0)) > 0;)
            text.append(piece, static_cast<int>(size));
    }
    close(descriptor);
    return {text.mid(9, 3).toInt(), text.mid(text.indexOf("\r\n\r\n") + 4)};
}

std::set<QByteArray> familiesOf(const QByteArray& metrics) {
    std::set<QByteArray> names;
    for (const QByteArray& line : metrics.split('\n')) {
        if (line.startsWith("# TYPE ")) names.insert(line.mid(7));
    }
    return names;
}

double metricValue(const QByteArray& metrics, const QByteArray& sample) {
    for (const QByteArray& line : metrics.split('\n')) {
        if (line.startsWith(sample + ' ')) return line.mid(sample.size() + 1).toDouble();
    }
    return -1;
}

// The same work for both clusters.
void use(const NodeCluster& cluster) {
    for (const QStringList& line :
         {QStringList{"put", "a", "1"}, QStringList{"put", "a", "2"}, QStringList{"get", "a"}, QStringList{"del", "a"},
          QStringList{"lease", "grant", "60"}, QStringList{"compact", "2"}, QStringList{"endpoint", "hashkv"}})
        QCOMPARE(cluster.ctl(0, line).exitCode, 0);
}

}  // namespace

class TestNodeHttp : public QObject {
    Q_OBJECT
private slots:
    void healthWithAndWithoutAQuorum() {
        const std::vector<Ports> ports = findPorts(3);
        NodeCluster cluster(Engine::raftarium, ports);
        cluster.startAll();
        QVERIFY(cluster.waitHealthy());
        const int port = ports[0].client;
        QCOMPARE(get(port, "/health").body, QByteArray("{\"health\":\"true\",\"reason\":\"\"}"));
        QCOMPARE(get(port, "/readyz").body, QByteArray("ok\n"));
        cluster.kill(1);
        cluster.kill(2);
        QVERIFY(waitUntil(
            [&] { return get(port, "/health").body == "{\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}\n"; }));
        QCOMPARE(get(port, "/health").status, 503);
        QCOMPARE(get(port, "/health?serializable=true").status, 200);
        QCOMPARE(get(port, "/livez").status, 200);
        const Response read = get(port, "/readyz/linearizable_read");
        QCOMPARE(read.status, 503);
        QCOMPARE(read.body, QByteArray("[-]linearizable_read failed: etcdserver: request timed out\n\n"));
        const QByteArray metrics = get(port, "/metrics").body;
        QCOMPARE(metricValue(metrics, "etcd_server_has_leader"), 0.0);
        QVERIFY(metricValue(metrics, "etcd_server_health_failures") >= 2);
        QVERIFY(metricValue(metrics, "etcd_server_read_indexes_failed_total") >= 1);
        QVERIFY(metrics.contains("etcd_network_peer_sent_failures_total{"));
    }

    // Every family that a real etcd writes, with its type, but for what is left out on purpose
    // (tests/server/rpc/test_metrics).
    void metricsBesideARealEtcd() {
        RAFTARIUM_SKIP_WITHOUT(etcdIsInstalled(), "needs etcdctl and etcd (packages etcd-client and etcd-server)");
        const std::vector<Ports> ports = findPorts(6);
        NodeCluster ours(Engine::raftarium, {ports.begin(), ports.begin() + 3});
        NodeCluster theirs(Engine::etcd, {ports.begin() + 3, ports.end()});
        std::set<QByteArray> our, their;
        for (NodeCluster* cluster : {&ours, &theirs}) {
            cluster->startAll();
            QVERIFY(cluster->waitHealthy());
            use(*cluster);
        }
        for (std::size_t i = 0; i < 3; ++i) {
            our.merge(familiesOf(get(ports[i].client, "/metrics").body));
            their.merge(familiesOf(get(ports[i + 3].client, "/metrics").body));
        }
        static const QRegularExpression leftOut(
            "^(go_|etcd_debugging_auth_revision|etcd_debugging_disk_backend_commit_|"
            "etcd_debugging_snap_save_marshalling_|etcd_debugging_store_|etcd_grpc_proxy_|etcd_server_go_version|"
            "process_network_|promhttp_metric_handler_)");
        QVERIFY(their.size() > 80);
        for (const QByteArray& family : their) {
            if (leftOut.match(QString::fromUtf8(family)).hasMatch()) continue;
            QVERIFY2(our.contains(family), family.constData());
        }
    }

    void metricsFollowTheWork() {
        RAFTARIUM_SKIP_WITHOUT(etcdIsInstalled(), "needs etcd and etcdctl");
        const std::vector<Ports> ports = findPorts(2);
        const int metricsPort = ports[1].client;
        NodeCluster cluster(
            Engine::raftarium, {ports[0]},
            {QStringLiteral("--listen-metrics-urls"), QStringLiteral("http://127.0.0.1:%1").arg(metricsPort),
             QStringLiteral("--metrics=extensive")});
        cluster.startAll();
        QVERIFY(cluster.waitHealthy());
        use(cluster);
        QVERIFY(cluster.ctl(0, {"defrag"}).exitCode == 0);
        QCOMPARE(get(metricsPort, "/health").status, 200);
        QCOMPARE(get(metricsPort, "/version").status, 404);
        // The commit of the backend comes later.
        QVERIFY(waitUntil([&] {
            return metricValue(get(metricsPort, "/metrics").body, "etcd_disk_backend_commit_duration_seconds_count") >=
                   1;
        }));
        const QByteArray metrics = get(metricsPort, "/metrics").body;
        QCOMPARE(metricValue(metrics, "etcd_server_has_leader"), 1.0);
        QCOMPARE(metricValue(metrics, "etcd_server_is_leader"), 1.0);
        QCOMPARE(metricValue(metrics, "etcd_server_leader_changes_seen_total"), 1.0);
        QCOMPARE(metricValue(metrics, "etcd_mvcc_put_total"), 2.0);
        QCOMPARE(metricValue(metrics, "etcd_mvcc_delete_total"), 1.0);
        QCOMPARE(metricValue(metrics, "etcd_debugging_lease_granted_total"), 1.0);
        QCOMPARE(metricValue(metrics, "etcd_debugging_mvcc_compact_revision"), 2.0);
        QCOMPARE(metricValue(metrics, "etcd_mvcc_hash_rev_duration_seconds_count"), 1.0);
        QCOMPARE(metricValue(metrics, "etcd_disk_backend_defrag_duration_seconds_count"), 1.0);
        QVERIFY(metricValue(metrics, "etcd_disk_wal_fsync_duration_seconds_count") >= 5);
        QVERIFY(metricValue(metrics, "etcd_server_proposals_applied_total") >= 5);
        QVERIFY(metricValue(metrics, "etcd_network_client_grpc_received_bytes_total") > 0);
        const QByteArray put = "grpc_method=\"Put\",grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"}";
        QCOMPARE(metricValue(metrics, "grpc_server_started_total{" + put), 2.0);
        QCOMPARE(metricValue(metrics, "grpc_server_handled_total{grpc_code=\"OK\"," + put), 2.0);
        QCOMPARE(metricValue(metrics, "grpc_server_handling_seconds_count{" + put), 2.0);
        QVERIFY(metricValue(metrics, "process_resident_memory_bytes") > 1e6);
    }

    void aServiceManagerHearsOfIt() {
        RAFTARIUM_SKIP_WITHOUT(etcdIsInstalled(), "needs etcd and etcdctl");
        const QTemporaryDir directory;
        const QByteArray path = directory.filePath("notify").toUtf8();
        const int manager = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
        sockaddr_un address = {};
        address.sun_family = AF_UNIX;
        std::memcpy(address.sun_path, path.constData(), static_cast<std::size_t>(path.size()));
        QCOMPARE(bind(manager, reinterpret_cast<const sockaddr*>(&address), sizeof address), 0);
        NodeCluster cluster(Engine::raftarium, findPorts(1));
        cluster.setEnvironment(QStringLiteral("NOTIFY_SOCKET"), QString::fromUtf8(path));
        cluster.startAll();
        char text[64];
        ssize_t size = -1;
        QVERIFY(waitUntil([&] { return (size = recv(manager, text, sizeof text, MSG_DONTWAIT)) >= 0; }));
        QCOMPARE(QByteArray(text, static_cast<int>(size)), QByteArray("READY=1"));
        // Clients are served by then.
        QCOMPARE(cluster.ctl(0, {"put", "a", "b"}).exitCode, 0);
        for (const char* line : {"published {Name:n1 ClientURLs:[", "enabled capabilities for version 3.",
                                 "ready to serve client requests"})
            QVERIFY2(waitUntil([&] { return cluster.log(0).contains(line); }), line);
        close(manager);
    }
};
RAFTARIUM_TEST_CLASS(TestNodeHttp)
#include "node_http.moc"
