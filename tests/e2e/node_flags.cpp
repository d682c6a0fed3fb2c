// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests start a member with the command line from kubeadm's etcd manifest, and query it as Kubernetes does.
#include "tests/e2e/node_cluster.h"
#include "tests/e2e/peers.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <csignal>
#include <sys/prctl.h>

using namespace raftarium::e2e;

namespace {

// These are kubeadm 1.33's flags, and 1.34's replacements for two of them. Addresses and paths are PLACEHOLDERS.
const char* const kCommon =
    "--advertise-client-urls=https://127.0.0.1:CLIENT --cert-file=PKI/server.pem --client-cert-auth=true "
    "--data-dir=DATA --initial-advertise-peer-urls=https://127.0.0.1:PEER --initial-cluster=cp1=https://127.0.0.1:PEER "
    "--key-file=PKI/server.key --listen-client-urls=https://127.0.0.1:CLIENT,https://127.0.0.2:CLIENT "
    "--listen-metrics-urls=http://127.0.0.1:METRICS --listen-peer-urls=https://127.0.0.1:PEER --name=cp1 "
    "--peer-cert-file=PKI/server.pem --peer-client-cert-auth=true --peer-key-file=PKI/server.key "
    "--peer-trusted-ca-file=PKI/ca.pem --snapshot-count=10000 --trusted-ca-file=PKI/ca.pem ";

}  // namespace

class TestNodeFlags : public QObject {
    Q_OBJECT
private slots:
    void kubeadmCommandLine_data() {
        QTest::addColumn<QString>("more");
        QTest::newRow("1.33")
            << "--experimental-initial-corrupt-check=true --experimental-watch-progress-notify-interval=5s";
        QTest::newRow("1.34") << "--feature-gates=InitialCorruptCheck=true --watch-progress-notify-interval=5s";
    }
    void kubeadmCommandLine() {
        QFETCH(QString, more);
        QTemporaryDir directory;
        const QString files = makeCertificates(directory.path(), CertificateKey::rsa);  // kubeadm's default
        RAFTARIUM_SKIP_WITHOUT(!files.isEmpty(), "openssl is not there");
        const std::vector<Ports> ports = findPorts(2);
        QString line = kCommon + more;
        line.replace("PKI", files)
            .replace("DATA", directory.filePath("etcd"))
            .replace("CLIENT", QString::number(ports[0].client))
            .replace("PEER", QString::number(ports[0].peer))
            .replace("METRICS", QString::number(ports[1].client));
        QProcess member;
        member.setProcessChannelMode(QProcess::MergedChannels);
        member.setChildProcessModifier([] { prctl(PR_SET_PDEATHSIG, SIGKILL); });
        member.start(qEnvironmentVariable("RAFTARIUM_BIN") + "/raftarium-node", line.split(' '));
        QVERIFY(member.waitForStarted());

        const auto ctl = [&](const QStringList& arguments) {
            return runProgram(QStringLiteral("raftariumctl"),
                              QStringList{QStringLiteral("--endpoints=https://127.0.0.1:%1").arg(ports[0].client),
                                          "--cacert=" + files + "/ca.pem", "--cert=" + files + "/client.pem",
                                          "--key=" + files + "/client.key"} +
                                  arguments);
        };
        const QString metrics = QStringLiteral("http://127.0.0.1:%1").arg(ports[1].client);
        const auto probe = [&](const char* path) {
            return runProgram(QStringLiteral("curl"), {QStringLiteral("-sf"), metrics + QLatin1String(path)}).exitCode;
        };
        const bool serves = waitUntil([&] { return ctl({"put", "/registry/a", "b"}).exitCode == 0; });
        const int live = probe("/livez"), ready = probe("/readyz"),
                  health = probe("/health?exclude=NOSPACE&serializable=true");
        member.terminate();
        QVERIFY(member.waitForFinished());
        const QByteArray said = member.readAllStandardOutput();
        QVERIFY2(serves, said);
        QCOMPARE(live + ready + health, 0);
        QCOMPARE(member.exitCode(), 0);
        // No flag is ignored.
        QVERIFY2(!said.contains("warning"), said);
    }
};

RAFTARIUM_TEST_CLASS(TestNodeFlags)
#include "node_flags.moc"
