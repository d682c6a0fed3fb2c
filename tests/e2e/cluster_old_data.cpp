// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test opens data written by commit c8712e6: three members with snapshots, a compacted history and a lease, and a
// recording. n2 was killed before the last write, n1 after it, and n3 was stopped gracefully.
#include "cluster/control/engine.h"
#include "cluster/control/spec/copy_cluster.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/supervisor/node_command.h"
#include "cluster/observe/trace/trace_file.h"
#include "tests/e2e/cluster_fixture.h"
#include "tests/e2e/peers.h"
#include "tests/runner/paths.h"
#include "tests/runner/test_class.h"

#include <QProcess>

#include <array>

using namespace raftarium;

class ClusterOldData : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        const QString archive = test::sourcePath("tests/e2e/testdata/made_by_c8712e6.tar.gz");
        QCOMPARE(QProcess::execute("tar", {"-xzf", archive, "-C", m_unpacked.path()}), 0);
    }

    void itsClusterGoesOn() {
        e2e::ClusterFixture fixture;
        const auto spec = control::readSpec(m_unpacked.filePath("earlier").toStdString());
        VERIFY_OK(spec);
        VERIFY_OK(control::makeDirectory(control::clustersDirectory()));
        VERIFY_OK(control::copyCluster(*spec, "demo"));  // the same files, on free ports
        auto opened = control::openCluster("demo", fixture.program);
        VERIFY_OK(opened);
        fixture.cluster = std::move(*opened);
        VERIFY_OK(fixture.cluster->apply(control::StartAll{}));
        const std::string leader = fixture.awaitLeader(fixture.names());
        QVERIFY(!leader.empty());
        for (int i = 0; i <= 20; ++i) fixture.remember("key-" + std::to_string(i), "value-" + std::to_string(i));
        VERIFY_EMPTY(fixture.verify());

        const auto client = fixture.clientOf(leader);
        const auto hash = client->hashKv(0);
        VERIFY_OK(hash);
        QCOMPARE(hash->header.revision, 27);
        QCOMPARE(hash->hash, 3632341083U);  // as reported by that version
        const auto leases = client->leases();
        VERIFY_OK(leases);
        QCOMPARE(leases->size(), 1U);
        const auto lease = client->leaseTimeToLive(leases->front(), true);
        VERIFY_OK(lease);
        QCOMPARE(lease->keys, std::vector<std::string>{"leased"});

        QVERIFY(fixture.putSome(leader, 25));
        VERIFY_EMPTY(fixture.verify());
    }

    // Earlier versions ran etcd directly on the advertised peer port, saved no program, saved settings that etcd did
    // not use, and issued no certificate for the address behind the proxy.
    void etcdClusterGetsProxies() {
        RAFTARIUM_SKIP_WITHOUT(control::findProgram("etcd"), "etcd is not installed");
        e2e::ClusterFixture fixture;
        auto spec = control::createCluster(
            {.name = "demo", .nodes = 2, .checkQuorum = false, .tls = control::ClientTls::mutual});
        VERIFY_OK(spec);
        spec->timing = {500, 1000, 0};
        std::array<QProcess, 2> plain;
        for (std::size_t i = 0; i < plain.size(); ++i) {
            control::NodeSpec& node = spec->nodes[i];
            node.engine = control::EngineKind::etcd;
            QStringList arguments;
            for (const std::string& argument : control::engineOf(node.engine).arguments(*spec, node))
                arguments << QString::fromStdString(argument).replace("127.0.0.2", "127.0.0.1");
            plain[i].setStandardErrorFile(QProcess::nullDevice());
            plain[i].start("etcd", arguments);
        }
        VERIFY_OK(control::writeSpec(*spec));
        auto opened = control::openCluster("demo", fixture.program);
        VERIFY_OK(opened);
        fixture.cluster = std::move(*opened);
        QVERIFY(fixture.putSome("n1", 3));
        for (QProcess& process : plain) {
            process.kill();
            QVERIFY(process.waitForFinished(e2e::kWithinMs));
        }

        VERIFY_OK(fixture.cluster->apply(control::StartAll{}));
        QVERIFY(e2e::waitUntil([&] { return fixture.running() == 2; }));
        const control::ClusterStatus status = fixture.cluster->status();
        QVERIFY(status.spec.timing == (control::PaceSpec{200, 1000, 0}) && status.spec.checkQuorum);
        QVERIFY(status.nodes[0].version.starts_with("3."));
        VERIFY_EMPTY(fixture.verify());
        VERIFY_OK(fixture.cluster->apply(control::CutLink{"n1", "n2"}));
        QVERIFY(e2e::waitUntil([&] {
            const auto now = fixture.clientOf("n1")->status();
            return now && now->leader == 0;
        }));
    }

    void itsRecordingIsReadWhole() {
        const auto read = observe::readTrace(m_unpacked.filePath("earlier.raftrace").toStdString());
        VERIFY_OK(read);
        QVERIFY(!read->cut);
        QCOMPARE(read->cluster, std::string("earlier"));
        QCOMPARE(read->events.size(), 1976U);  // as reported by that version
    }

private:
    QTemporaryDir m_unpacked;
};

RAFTARIUM_TEST_CLASS(ClusterOldData)
#include "cluster_old_data.moc"
