// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Our members and those of real etcd in one cluster: each of them leads in turn, all have the same data, and the store
// is sent from either to the other.

#include "tests/e2e/mixed_cluster.h"
#include "tests/e2e/node_api.h"
#include "tests/e2e/peers.h"
#include "tests/runner/test_class.h"

#include <QTest>
#include <grpcpp/grpcpp.h>

#include <csignal>

using namespace raftarium::e2e;

class TestNodeMixed : public QObject {
    Q_OBJECT

    static void mixes(const char* const* rows) {
        QTest::addColumn<QString>("members");
        for (; *rows != nullptr; ++rows) QTest::newRow(*rows) << QString::fromLatin1(*rows);
    }

private slots:
    void initTestCase() { RAFTARIUM_SKIP_WITHOUT(etcdIsInstalled(), "etcd and etcdctl are not installed"); }

    void eachLeadsAndAllAgree_data() {
        static const char* const kRows[] = {"ooe", "off", "oef", nullptr};
        static const char* const kLong[] = {"ooe", "oee", "oof", "off", "oef", "ooooe", "offff", nullptr};
        mixes(isLongRun() ? kLong : kRows);
    }
    void eachLeadsAndAllAgree() {
        QFETCH(QString, members);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(members), "this version of etcd is not there");
        const auto cluster = startMixed(members);
        QVERIFY2(cluster->waitHealthy(), logsOf(*cluster));
        const QByteArray lease = cluster->ctl(0, {"lease", "grant", "600"}).out.split(' ').value(1);
        for (int leader = 0; leader < cluster->size(); ++leader) {
            QVERIFY2(moveLeaderTo(*cluster, leader), logsOf(*cluster));
            for (int i = 0; i < cluster->size(); ++i) {
                const std::string key = "led-by-" + std::to_string(leader) + "-at-" + std::to_string(i);
                QVERIFY2(putEventually(openChannel(cluster->endpoint(i)), key, "1"), logsOf(*cluster));
                // Linearizable, and answered by the leader: whoever is asked.
                const int other = (i + 1) % cluster->size();
                const Output got = cluster->ctl(other, {"get", QString::fromStdString(key), "--print-value-only"});
                QVERIFY2(got.out == "1\n", got.err + logsOf(*cluster));
                const Output renewed = cluster->ctl(i, {"lease", "keep-alive", "--once", lease});
                QVERIFY2(renewed.out.contains("keepalived with TTL(600)"), renewed.out + renewed.err);
                QVERIFY(cluster->ctl(i, {"lease", "timetolive", lease}).out.contains("granted with TTL(600s)"));
            }
            QVERIFY2(waitUntil([&] { return sameStore(cluster->endpoints()); }), logsOf(*cluster));
        }
    }

    // Requests that only etcd 3.5 makes.
    void aDowngradeBeginsAndIsCalledOff_data() {
        static const char* const kRows[] = {"ffo", "foo", nullptr};
        mixes(kRows);
    }
    void aDowngradeBeginsAndIsCalledOff() {
        QFETCH(QString, members);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(members), "this version of etcd is not there");
        const auto cluster = startMixed(members);
        QVERIFY2(cluster->waitHealthy(), logsOf(*cluster));
        const auto stub = etcdserverpb::Maintenance::NewStub(openChannel(cluster->endpoint(0)));
        // The cluster's version is 3.4 or 3.5, as whoever led first found the others; one below it may be asked for.
        const auto ask = [&](etcdserverpb::DowngradeRequest::DowngradeAction action, const char* logged) {
            return waitUntil([&] {
                for (const char* version : {"3.4.0", "3.3.0"}) {
                    etcdserverpb::DowngradeRequest request;
                    request.set_action(action);
                    request.set_version(version);
                    // etcd 3.5 logs the request and then forgets to answer it.
                    grpc::ClientContext context;
                    context.set_deadline(std::chrono::system_clock::now() + std::chrono::seconds(1));
                    etcdserverpb::DowngradeResponse response;
                    (void)stub->Downgrade(&context, request, &response);
                    if (cluster->log(2).contains(logged)) return true;
                }
                return false;
            });
        };
        QVERIFY2(ask(etcdserverpb::DowngradeRequest::ENABLE, "started downgrading the cluster to 3."),
                 logsOf(*cluster));
        QVERIFY2(ask(etcdserverpb::DowngradeRequest::CANCEL, "the cluster downgrade was canceled"), logsOf(*cluster));
        QVERIFY(putEventually(openChannel(cluster->endpoint(2)), "after", "1"));
        QVERIFY2(waitUntil([&] { return sameStore(cluster->endpoints()); }), logsOf(*cluster));
    }

    // Members are killed while clients write: nothing that was acknowledged is lost, and all agree.
    void killedUnderLoad_data() {
        static const char* const kRows[] = {"ooe", "off", nullptr};
        mixes(kRows);
    }
    void killedUnderLoad() {
        QFETCH(QString, members);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(members), "this version of etcd is not there");
        const auto cluster = startMixed(members);
        QVERIFY2(cluster->waitHealthy(), logsOf(*cluster));
        std::set<std::string> acknowledged;
        for (int killed = 0; killed < cluster->size(); ++killed) {
            const int asked = (killed + 1) % cluster->size();
            Writer writer(cluster->endpoint(asked), "k" + std::to_string(killed) + "-", 4);
            QVERIFY2(waitUntil([&] { return writer.count() > 100; }), logsOf(*cluster));
            cluster->kill(killed);
            const std::size_t then = writer.count();
            QVERIFY2(waitUntil([&] { return writer.count() > then + 100; }), logsOf(*cluster));
            cluster->start(killed);
            QVERIFY2(cluster->waitHealthy(), logsOf(*cluster));
            writer.stop();
            acknowledged.merge(writer.acknowledged());
        }
        QVERIFY2(waitUntil([&] { return sameStore(cluster->endpoints()); }), logsOf(*cluster));
        const auto kept = keysWithPrefix(openChannel(cluster->endpoint(0)), "k");
        QVERIFY(kept.has_value());
        for (const std::string& key : acknowledged) QVERIFY2(kept->contains(key), key.c_str());
    }

    // A member that joins gets the store from the leader: theirs from ours, and ours from theirs.
    void theStoreIsSent_data() {
        QTest::addColumn<QString>("members");
        QTest::addColumn<QString>("joins");
        // Ours to etcd 3.4: test_node_replacement, since that needs a cluster at its level.
        QTest::newRow("ours to etcd 3.5") << "o"
                                          << "f";
        QTest::newRow("etcd 3.4 to ours") << "e"
                                          << "o";
        QTest::newRow("etcd 3.5 to ours") << "f"
                                          << "o";
        if (!isLongRun()) return;
        QTest::newRow("ours to ours") << "o"
                                      << "o";
    }
    void theStoreIsSent() {
        QFETCH(QString, members);
        QFETCH(QString, joins);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(members + joins), "this version of etcd is not there");
        const auto cluster = startSnapshotSender(members[0]);
        QVERIFY2(cluster->waitHealthy(), logsOf(*cluster));
        QVERIFY2(writeUntilLogIsCompacted(*cluster), logsOf(*cluster));
        const int joined = cluster->join(findPorts(1).front());
        cluster->setEngine(joined, engineOf(joins[0]));
        const Output added = cluster->ctl(
            0, {"member", "add", cluster->name(joined), "--learner", "--peer-urls=" + cluster->peerUrl(joined)});
        QVERIFY2(added.exitCode == 0, added.err);
        cluster->start(joined);
        const auto promoted = [&] {
            const QString id = memberIdOf(*cluster, joined);
            return !id.isEmpty() && cluster->ctl(joined, {"member", "promote", id}).exitCode == 0;
        };
        QVERIFY2(waitUntil([&] {
                     return cluster->ctl(0, {"member", "list"}).out.count("started") == 2;
                 }),
                 logsOf(*cluster));
        // etcdctl pads an id that is short. Learners of etcd 3.4 answer no request but serializable reads: the leader
        // is asked.
        const QString id = QString::fromUtf8(added.out).simplified().section(' ', 1, 1);
        QVERIFY2(waitUntil([&] {
                     return promoted() || cluster->ctl(0, {"member", "promote", id}).exitCode == 0;
                 }),
                 logsOf(*cluster));
        QVERIFY2(putEventually(openChannel(cluster->endpoint(joined)), "last", "1"), logsOf(*cluster));
        QVERIFY2(waitUntil([&] { return sameStore(cluster->endpoints()); }), logsOf(*cluster));
        QVERIFY2(waitUntil([&] { return hasInstalledSnapshot(*cluster, joined); }), logsOf(*cluster));
        QVERIFY2(moveLeaderTo(*cluster, joined), logsOf(*cluster));
        // Refused while the two have not been connected for 5 s.
        const QString first = memberIdOf(*cluster, 0);
        QVERIFY2(waitUntil([&] {
                     return cluster->ctl(joined, {"member", "remove", first}).exitCode == 0;
                 }),
                 logsOf(*cluster));
        QVERIFY2(cluster->waitEnded(0), logsOf(*cluster));
        QVERIFY2(putEventually(openChannel(cluster->endpoint(joined)), "alone", "1"), logsOf(*cluster));
    }

    void aRejectedCertificateIsLoggedAsEtcdDoes() {
        const QTemporaryDir first, second;
        RAFTARIUM_SKIP_WITHOUT(!makeCertificates(first.path()).isEmpty() && !makeCertificates(second.path()).isEmpty(),
                               "openssl is not there");
        NodeCluster cluster(Engine::raftarium, findPorts(2));
        for (const int member : {0, 1}) {
            const QString own = (member == 0 ? first : second).path();
            cluster.usePeerTls({"--peer-cert-file=" + own + "/server.pem", "--peer-key-file=" + own + "/server.key",
                                "--peer-trusted-ca-file=" + first.path() + "/ca.pem", "--peer-client-cert-auth"});
            cluster.start(member);
        }
        for (const QString line : {"is unreachable", "rejected connection"}) {
            const QRegularExpression pattern(line + ".*remote error: tls: bad certificate");
            QVERIFY2(waitUntil([&] { return QString(cluster.log(1)).contains(pattern); }), cluster.log(1));
        }
        cluster.terminate(1);
        QVERIFY2(cluster.log(1).count("from 127.0.0.1:") == 1 && cluster.log(1).contains(" more): "), cluster.log(1));
    }

    // The first member allows only the other name. With etcd as that member, the test shows what etcd does.
    void aRejectedNameIsLoggedAsEtcdDoes_data() {
        QTest::addColumn<QString>("members");
        QTest::addColumn<QString>("flag");
        QTest::newRow("cn") << "oo"
                            << "--peer-cert-allowed-cn=server";
        QTest::newRow("hostname") << "oo"
                                  << "--peer-cert-allowed-hostname=n1.example.org";
        QTest::newRow("etcd rejects") << "fo"
                                      << "--peer-cert-allowed-cn=server";
        QTest::newRow("etcd is rejected") << "of"
                                          << "--peer-cert-allowed-cn=server";
    }
    void aRejectedNameIsLoggedAsEtcdDoes() {
        QFETCH(QString, members);
        QFETCH(QString, flag);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(members), "this version of etcd is not there");
        const QTemporaryDir directory;
        const QString files = makeCertificates(directory.path());
        RAFTARIUM_SKIP_WITHOUT(!files.isEmpty(), "openssl is not there");
        NodeCluster cluster(Engine::raftarium, findPorts(2));
        for (const int member : {1, 0}) {  // flags accumulate, so the member with the extra one starts last
            const QString own = files + (member == 0 ? "/server" : "/client");
            QStringList flags{"--peer-cert-file=" + own + ".pem", "--peer-key-file=" + own + ".key",
                              "--peer-trusted-ca-file=" + files + "/ca.pem", "--peer-client-cert-auth"};
            if (member == 0) flags << flag;
            cluster.usePeerTls(flags);
            cluster.setEngine(member, engineOf(members[member]));
            cluster.start(member);
        }
        const auto logs = [&](int member, const QString& pattern) {
            return waitUntil([&] { return QString(cluster.log(member)).contains(QRegularExpression(pattern)); });
        };
        QVERIFY2(logs(1, "(is unreachable|unhealthy status).*remote error: tls: bad certificate"), logsOf(cluster));
        // The name is also rejected when the first member dials. An OpenSSL 3.0 client sends that alert unencrypted,
        // which etcd logs as "bad record MAC".
        const QString alert =
            members[1] == 'o' ? "remote error: tls: bad certificate" : "tls: bad (certificate|record MAC)";
        QVERIFY2(logs(1, "rejected connection.*" + alert), logsOf(cluster));
        for (const QString line : {"rejected connection", "(is unreachable|unhealthy status)"})
            QVERIFY2(logs(0, line + ".*client certificate authentication failed"), logsOf(cluster));
        if (members[0] != 'o') return;
        for (const QString line : {"rejected connection", "is unreachable"})
            QVERIFY2(logs(0, line + ".*CN = client.*" + flag.section('=', 0, 0)), logsOf(cluster));
    }

    void byTls_data() {
        static const char* const kRows[] = {"ooe", "off", nullptr};
        mixes(kRows);
    }
    void byTls() {
        QFETCH(QString, members);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(members), "this version of etcd is not there");
        QTemporaryDir directory;
        const QString files = makeCertificates(directory.path(), CertificateKey::rsa);
        RAFTARIUM_SKIP_WITHOUT(!files.isEmpty(), "openssl is not there");
        NodeCluster cluster(Engine::raftarium, findPorts(static_cast<int>(members.size())));
        cluster.usePeerTls({"--peer-cert-file=" + files + "/server.pem", "--peer-key-file=" + files + "/server.key",
                            "--peer-trusted-ca-file=" + files + "/ca.pem", "--peer-client-cert-auth",
                            "--peer-cert-allowed-cn=server"});
        for (int i = 0; i < cluster.size(); ++i) cluster.setEngine(i, engineOf(members[i]));
        cluster.startAll();
        QVERIFY2(cluster.waitHealthy(), logsOf(cluster));
        for (int i = 0; i < cluster.size(); ++i) {
            QVERIFY2(moveLeaderTo(cluster, i), logsOf(cluster));
            QVERIFY2(putEventually(openChannel(cluster.endpoint(0)), "k" + std::to_string(i), "1"), logsOf(cluster));
        }
        QVERIFY2(waitUntil([&] { return sameStore(cluster.endpoints()); }), logsOf(cluster));
    }

    // Two clusters whose members know each other's addresses: not one message passes.
    void otherClustersStayApart() {
        const auto ports = findPorts(1);
        NodeCluster etcd(Engine::etcd, ports);
        etcd.startAll();
        QVERIFY2(etcd.waitHealthy(), etcd.log(0));
        // Ours is told that the etcd is its second member.
        NodeCluster ours(Engine::raftarium, {findPorts(1).front(), ports.front()});
        ours.start(0);
        QVERIFY2(waitUntil([&] { return ours.log(0).contains("cluster ID mismatch"); }), ours.log(0));
        QVERIFY(putKey(openChannel(etcd.endpoint(0)), "a", "1"));
        const auto status = memberStatus(etcd.endpoint(0));
        QVERIFY(status && status->leader() == status->header().member_id());
        QVERIFY(!ours.log(0).contains("became leader"));
    }
};

RAFTARIUM_TEST_CLASS(TestNodeMixed)
#include "node_mixed.moc"
