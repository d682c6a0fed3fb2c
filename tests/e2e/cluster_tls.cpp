// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Clusters with TLS, of our nodes and of real etcd: made, reached with the flags that are printed, refused to others,
// grown, restarted, renewed.
#include "cluster/common/base/clock.h"
#include "cluster/control/action/command_text.h"
#include "cluster/control/engine.h"
#include "cluster/control/spec/tls_files.h"
#include "cluster/control/supervisor/node_command.h"
#include "tests/e2e/cluster_fixture.h"
#include "tests/runner/test_class.h"

#include <QFile>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>

using namespace raftarium;
using control::ClientTls;
using control::EngineKind;

Q_DECLARE_METATYPE(raftarium::control::ClientTls)
Q_DECLARE_METATYPE(raftarium::control::EngineKind)

namespace {

constexpr base::Nanoseconds kDay = 24 * 3600 * base::kSecond;

struct Ended {
    int code = -1;
    QString out, error;
};

Ended awaitEnd(QProcess& process) {
    if (!process.waitForFinished(e2e::kWithinMs) || process.exitStatus() != QProcess::NormalExit) return {};
    return {process.exitCode(), QString::fromUtf8(process.readAllStandardOutput()),
            QString::fromUtf8(process.readAllStandardError())};
}
Ended run(const QString& program, const QStringList& arguments) {
    QProcess process;
    process.start(program, arguments);
    return awaitEnd(process);
}
Ended tlsCtl(const QStringList& arguments) {
    return run(QString::fromStdString(e2e::ClusterFixture::binary("raftariumctl")), arguments);
}
Ended sh(const QString& line) { return run(QStringLiteral("/bin/sh"), {QStringLiteral("-c"), line}); }

std::string serialOf(const std::string& certFile) {
    QFile file(QString::fromStdString(certFile));
    if (!file.open(QIODevice::ReadOnly)) return {};
    const auto info = tls::describeCertificate(file.readAll().toStdString());
    return info ? info->serial : std::string();
}

}  // namespace

#define VERIFY_DONE(outcome) QVERIFY2((outcome).code == 0, qPrintable((outcome).out + (outcome).error))

class ClusterTls : public QObject {
    Q_OBJECT

private slots:
    void init() { m_fixture = std::make_unique<e2e::ClusterFixture>(); }
    void cleanup() {
        if (QTest::currentTestFailed()) m_fixture->showLogs();
        tlsCtl({"cluster", "stop"});
        m_fixture.reset();
    }

    void reachedWithItsFilesOnly_data() { kinds(); }
    void reachedWithItsFilesOnly() {
        QFETCH(EngineKind, engine);
        QFETCH(ClientTls, tls);
        RAFTARIUM_SKIP_WITHOUT(engine != EngineKind::etcd || control::findProgram("etcd"), "etcd is not installed");
        VERIFY_EMPTY(start(engine, tls, 2));
        const std::vector<std::string> names = m_fixture->names();
        QVERIFY(!m_fixture->awaitLeader(names).empty());
        VERIFY_OK(m_fixture->cluster->apply(control::Put{"by-supervisor", "1"}));

        // raftariumctl finds the files by itself.
        VERIFY_DONE(tlsCtl({"put", "by-raftariumctl", "2"}));
        QCOMPARE(tlsCtl({"get", "by-supervisor"}).out, QStringLiteral("by-supervisor\n1\n"));
        VERIFY_DONE(tlsCtl({"endpoint", "health", "--cluster"}));
        VERIFY_DONE(tlsCtl({"bench", "put", "--total", "50", "--clients", "5"}));
        QVERIFY(tlsCtl({"cluster", "list"}).out.contains(tls == ClientTls::mutual ? " mutual " : " server "));

        // The line that status shows is one to copy.
        const Ended status = tlsCtl({"cluster", "status"});
        VERIFY_DONE(status);
        QVERIFY2(status.out.contains("leader") && status.out.contains("follower"), qPrintable(status.out));
        static const QRegularExpression kLine(QStringLiteral("^etcdctl +(.*--cacert .*)$"),
                                              QRegularExpression::MultilineOption);
        const QString line = kLine.match(status.out).captured(1);
        QVERIFY2(!line.isEmpty(), qPrintable(status.out));
        if (!QStandardPaths::findExecutable(QStringLiteral("etcdctl")).isEmpty()) {
            const Ended got = sh(line + " get by-raftariumctl");
            VERIFY_DONE(got);
            QCOMPARE(got.out, QStringLiteral("by-raftariumctl\n2\n"));
            const auto servers = control::serversOf(m_fixture->cluster->status().spec);
            VERIFY_DONE(sh(QString::fromStdString(control::etcdctlSetup(servers)) + "\netcdctl put by-setup 3"));
            QVERIFY(sh("etcdctl --dial-timeout 1s --command-timeout 1s --endpoints " +
                       QString::fromStdString(servers.endpoints.front()).remove("https://") + " get x")
                        .code != 0);
        }

        // Without the files nobody gets in, and is told why.
        const QString secure = QString::fromStdString(m_fixture->nodeOf("n1").clientUrl());
        QVERIFY(secure.startsWith("https://127.0.0.1:"));
        std::vector<Refusal> refusals;
        refusals.push_back({QStringList{"--endpoints", QString(secure).replace("https", "http")},
                            "it closed the connection; if it uses TLS, start the endpoint with https://"});
        refusals.push_back({QStringList{"--endpoints", secure}, "its certificate is not trusted"});
        const QString ca = QString::fromStdString(m_fixture->cluster->status().spec.credentials().caFile);
        if (tls == ClientTls::mutual)
            refusals.push_back({QStringList{"--endpoints", secure, "--cacert", ca}, "certificate"});
        else
            VERIFY_DONE(tlsCtl({"--endpoints", secure, "--cacert", ca, "get", "by-supervisor"}));
        verifyRefused(refusals);
        // Authorities that the system trusts need no flag.
        if (tls == ClientTls::server) {
            const QString get = QStringLiteral(" --endpoints %1 get by-supervisor").arg(secure);
            const QString ctl = QString::fromStdString(e2e::ClusterFixture::binary("raftariumctl"));
            VERIFY_DONE(sh("SSL_CERT_FILE='" + ca + "' '" + ctl + "'" + get));
        }
        const Ended noFile = tlsCtl({"--endpoints", secure, "--cacert", "/nowhere/ca.crt", "get", "x"});
        QCOMPARE(noFile.code, 1);
        QCOMPARE(noFile.error, QStringLiteral("Error: open /nowhere/ca.crt: no such file or directory\n"));
        VERIFY_EMPTY(m_fixture->verify());
    }

    void growsAndRestarts_data() { kinds(); }
    void growsAndRestarts() {
        QFETCH(EngineKind, engine);
        QFETCH(ClientTls, tls);
        RAFTARIUM_SKIP_WITHOUT(engine != EngineKind::etcd || control::findProgram("etcd"), "etcd is not installed");
        VERIFY_EMPTY(start(engine, tls, 1));
        QVERIFY(m_fixture->putSome("n1", 5));
        const auto added = m_fixture->cluster->apply(control::AddNode{});
        QVERIFY2(added.ok(), added ? "" : added.error().text.c_str());
        QCOMPARE(added->node, std::string("n2"));
        QVERIFY(e2e::waitUntil([&] { return m_fixture->running() == 2; }));
        QVERIFY(m_fixture->nodeOf("n2").clientUrl().starts_with("https://"));
        QVERIFY(m_fixture->putSome("n2", 5));
        VERIFY_OK(m_fixture->cluster->apply(control::StopAll{}));

        // n2's certificate is about to expire; n1's stays. The CA is the same: clients need nothing new.
        const control::ClusterSpec spec = m_fixture->cluster->status().spec;
        const auto authority = tls::CertificateAuthority::load(control::caFiles(spec.directory));
        QVERIFY(authority.ok());
        tls::CertificateSpec old;
        old.commonName = "n2";
        old.hosts = {"127.0.0.1"};
        old.forServers = old.forClients = true;
        old.notBefore = base::SystemClock().wallNow() - 364 * kDay;
        old.notAfter = base::SystemClock().wallNow() + kDay;
        const auto issued = authority->issue(old);
        QVERIFY(issued.ok());
        const auto first = control::memberFiles(spec.directory, "n1"),
                   second = control::memberFiles(spec.directory, "n2");
        QVERIFY(issued->write(second).ok());
        const std::string kept = serialOf(first.certFile);
        m_fixture->cluster.reset();
        auto opened = control::openCluster("demo", e2e::ClusterFixture::binary("raftarium-node"));
        QVERIFY2(opened.ok(), opened ? "" : opened.error().text.c_str());
        m_fixture->cluster = std::move(*opened);
        VERIFY_OK(m_fixture->cluster->apply(control::StartAll{}));
        QVERIFY(e2e::waitUntil([&] { return m_fixture->running() == 2; }));
        QVERIFY(serialOf(second.certFile) != issued->serial);
        QCOMPARE(serialOf(first.certFile), kept);
        QVERIFY(m_fixture->putSome("n2", 5));
        VERIFY_EMPTY(m_fixture->verify());
        // A member that is removed takes its certificate with it.
        QVERIFY(e2e::waitUntil([&] { return m_fixture->cluster->apply(control::RemoveNode{"n2"}).ok(); }));
        QVERIFY(!QFile::exists(QString::fromStdString(second.certFile)));
        QVERIFY(!QFile::exists(QString::fromStdString(second.keyFile)));
        QVERIFY(m_fixture->putSome("n1", 1));
    }

    // A running member uses a renewed certificate without a restart.
    void renewedWhileItRuns() {
        VERIFY_EMPTY(start(EngineKind::raftarium, ClientTls::mutual, 1));
        QVERIFY(m_fixture->putSome("n1", 1));
        const control::ClusterSpec spec = m_fixture->cluster->status().spec;
        // Everything anew, from a new CA: the old client's files are of no use then.
        for (const auto& file : {control::caFiles(spec.directory).certFile, control::caFiles(spec.directory).keyFile})
            QVERIFY(QFile::remove(QString::fromStdString(file)));
        const auto status = m_fixture->cluster->status();
        QVERIFY(control::ensureCertificates(spec).ok());
        QVERIFY(m_fixture->putSome("n1", 3));
        QCOMPARE(m_fixture->cluster->status().nodes.front().pid, status.nodes.front().pid);
    }

    void startedByOneCommand() {
        const Ended started =
            tlsCtl({"cluster", "start", "demo", "--nodes", "1", "--pace", "etcd", "--tls", "--detach"});
        VERIFY_DONE(started);
        QVERIFY2(started.out.contains(QRegularExpression(
                     "export ETCDCTL_ENDPOINTS=https://127.0.0.1:\\d+ ETCDCTL_CACERT=/.*/tls/ca.crt\n")),
                 qPrintable(started.out));
        QVERIFY(e2e::waitUntil([] { return tlsCtl({"put", "k", "v"}).code == 0; }));
        const QString status = tlsCtl({"cluster", "status"}).out;
        QVERIFY2(status.contains("clients    TLS, no client certificate required\n"), qPrintable(status));
        VERIFY_DONE(tlsCtl({"cluster", "stop"}));
        // What it is stays: the flag is not needed again, and another one is refused.
        const Ended other = tlsCtl({"cluster", "start", "demo", "--client-cert-auth", "--detach"});
        QCOMPARE(other.code, 2);
        QVERIFY2(other.error.contains("--client-cert-auth: cluster demo already exists with TLS server"),
                 qPrintable(other.error));
        VERIFY_DONE(tlsCtl({"cluster", "start", "demo", "--detach"}));
        QVERIFY(e2e::waitUntil([] { return tlsCtl({"get", "k"}).out == "k\nv\n"; }));
    }

private:
    struct Refusal {
        QStringList options;
        QString says;
    };

    static void kinds() {
        QTest::addColumn<EngineKind>("engine");
        QTest::addColumn<ClientTls>("tls");
        QTest::newRow("ours") << EngineKind::raftarium << ClientTls::server;
        QTest::newRow("ours, both ways") << EngineKind::raftarium << ClientTls::mutual;
        QTest::newRow("etcd") << EngineKind::etcd << ClientTls::server;
        QTest::newRow("etcd, both ways") << EngineKind::etcd << ClientTls::mutual;
    }

    std::string start(EngineKind engine, ClientTls tls, int nodes) {
        return m_fixture->start(
            {.name = "demo", .nodes = nodes, .pace = control::PacePreset::etcd, .engine = engine, .tls = tls});
    }

    // Each client waits for its dial timeout, so they all run at once.
    static void verifyRefused(const std::vector<Refusal>& refusals) {
        std::vector<QProcess> clients(refusals.size());
        for (std::size_t i = 0; i < refusals.size(); ++i)
            clients[i].start(QString::fromStdString(e2e::ClusterFixture::binary("raftariumctl")),
                             refusals[i].options + QStringList{"--dial-timeout", "3s", "get", "by-supervisor"});
        for (std::size_t i = 0; i < refusals.size(); ++i) {
            const Ended got = awaitEnd(clients[i]);
            QCOMPARE(got.code, 1);
            QCOMPARE(got.out, QString());
            QVERIFY2(got.error.contains(refusals[i].says), qPrintable(got.error));
            QCOMPARE(got.error.count('\n'), 1);  // nothing of gRPC's own
        }
    }

    std::unique_ptr<e2e::ClusterFixture> m_fixture;
};

RAFTARIUM_TEST_CLASS(ClusterTls)
#include "cluster_tls.moc"
