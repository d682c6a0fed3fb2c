// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Clients that others wrote, on our port: Python's grpcio, npm's etcd3 on grpc-js, and etcdctl 3.4 and 3.5 on grpc-go;
// each without TLS, and with TLS and a client's certificate. Our own client and most other tests are gRPC C++.

#include "tests/e2e/node_cluster.h"
#include "tests/e2e/peers.h"
#include "tests/runner/paths.h"
#include "tests/runner/test_class.h"

#include <QFileInfo>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace raftarium::e2e;

namespace {

// Stubs of etcd's API for Python; empty if they cannot be made.
QString makeStubs(const QString& folder) {
    const QString plugin = QStandardPaths::findExecutable(QStringLiteral("grpc_python_plugin"));
    const QString root = raftarium::test::sourcePath({});
    QStringList arguments{QStringLiteral("-I") + root, QStringLiteral("--python_out=") + folder,
                          QStringLiteral("--grpc_out=") + folder, QStringLiteral("--plugin=protoc-gen-grpc=") + plugin};
    for (const char* name : {"rpc", "kv", "auth", "lock", "election"})
        arguments << root + QLatin1String("proto/etcd/") + QLatin1String(name) + QLatin1String(".proto");
    return runProgram(QStringLiteral("protoc"), arguments).exitCode == 0 ? folder : QString();
}

}  // namespace

class TestNodeClients : public QObject {
    Q_OBJECT
private:
    QString m_python;
    QTemporaryDir m_certificates{QStringLiteral("/tmp/rft-XXXXXX")};
    QTemporaryDir m_stubs{QStringLiteral("/tmp/rft-XXXXXX")};
    bool m_haveCertificates = false;

    void run(const QString& client, const QString& what) {
        QFETCH(bool, tls);
        QStringList arguments{qEnvironmentVariable("RAFTARIUM_BIN") + QLatin1String("/raftarium-node"), client, what};
        if (tls) {
            QVERIFY2(m_haveCertificates, "openssl made no certificates");
            arguments << QStringLiteral("--tls") << m_certificates.path();
        }
        if (qEnvironmentVariableIsSet("RAFTARIUM_SLOW_CLIENTS")) arguments << QStringLiteral("--slow");
        QByteArray output;
        const bool passed = runScript(m_python, QStringLiteral("clients/run_client.py"), arguments, output);
        QVERIFY2(passed, output);
    }
    static void eachTransport() {
        QTest::addColumn<bool>("tls");
        QTest::newRow("plain") << false;
        QTest::newRow("TLS") << true;
    }

private slots:
    void initTestCase() {
        m_python = pythonWith(QStringLiteral("h2"));
        RAFTARIUM_SKIP_WITHOUT(!m_python.isEmpty(), "needs Python with h2 (package python3-h2)");
        m_haveCertificates = !makeCertificates(m_certificates.path(), CertificateKey::rsa).isEmpty();
    }

    void grpcio_data() { eachTransport(); }
    void grpcio() {
        RAFTARIUM_SKIP_WITHOUT(!pythonWith(QStringLiteral("grpc")).isEmpty(), "needs grpcio (package python3-grpcio)");
        RAFTARIUM_SKIP_WITHOUT(!pythonWith(QStringLiteral("google.protobuf")).isEmpty(),
                               "needs protobuf for Python (package python3-protobuf)");
        const QString stubs = makeStubs(m_stubs.path());
        QVERIFY2(!stubs.isEmpty(), "protoc made no stubs for Python");
        run(QStringLiteral("grpcio"), stubs);
    }

    void etcd3_data() { eachTransport(); }
    void etcd3() {
        const QString packages = raftarium::test::sourcePath(QStringLiteral("build/npm"));
        RAFTARIUM_SKIP_WITHOUT(QFileInfo::exists(packages + QLatin1String("/node_modules/etcd3")),
                               "needs Node.js and the packages that ./dev test installs with npm");
        run(QStringLiteral("etcd3"), packages);
    }

    void etcdctl_data() { eachTransport(); }
    void etcdctl() {
        const QString program = QStandardPaths::findExecutable(QStringLiteral("etcdctl"));
        RAFTARIUM_SKIP_WITHOUT(!program.isEmpty(), "needs etcdctl (package etcd-client)");
        run(QStringLiteral("etcdctl"), program);
    }

    void etcdctlOf35_data() { eachTransport(); }
    void etcdctlOf35() {
        const QString program = etcdctl35();
        RAFTARIUM_SKIP_WITHOUT(!program.isEmpty(), "needs etcdctl 3.5 (RAFTARIUM_ETCD35)");
        run(QStringLiteral("etcdctl"), program);
    }
};

RAFTARIUM_TEST_CLASS(TestNodeClients)
#include "node_clients.moc"
