// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests compare raftariumctl, invoked as etcdctl and etcdutl, with etcd 3.5's tools. They run every command and
// flag (ctl/table.py) against both kinds of server, and the commands of an etcd course with both sets of tools.
#include "tests/e2e/node_cluster.h"
#include "tests/e2e/peers.h"
#include "tests/runner/paths.h"
#include "tests/runner/test_class.h"

#include <QFileInfo>
#include <QTemporaryDir>
#include <QTest>

using namespace raftarium::e2e;

class TestCtlBesideEtcdctl : public QObject {
    Q_OBJECT
private:
    QString m_python, m_real;
    QTemporaryDir m_ours{QStringLiteral("/tmp/rft-XXXXXX")};

    static QString program(const char* name) {
        return qEnvironmentVariable("RAFTARIUM_BIN") + QLatin1Char('/') + QLatin1String(name);
    }
    void run(const char* script, const QStringList& arguments) {
        QByteArray output;
        const bool passed = runScript(m_python, QLatin1String("ctl/") + QLatin1String(script), arguments, output);
        QVERIFY2(passed, output);
    }

private slots:
    void initTestCase() {
        m_python = pythonWith(QStringLiteral("h2"));
        RAFTARIUM_SKIP_WITHOUT(!m_python.isEmpty(), "needs Python with h2 (package python3-h2)");
        m_real = QFileInfo(etcdctl35()).path();
        RAFTARIUM_SKIP_WITHOUT(!etcdctl35().isEmpty() && QFileInfo::exists(m_real + QLatin1String("/etcdutl")),
                               "needs etcdctl and etcdutl 3.5 (RAFTARIUM_ETCD35)");
        for (const char* name : {"etcdctl", "etcdutl"})
            QVERIFY(QFile::link(program("raftariumctl"), m_ours.filePath(QLatin1String(name))));
    }

    void sameCommands() {
        run("ctl_suite.py",
            {"--real", m_real, "--ours", m_ours.path(), "--server", program("raftarium-node"), "--server", etcd35()});
    }

    void theCourse() {
        run("course.py", {raftarium::test::sourcePath("resources/guide/reference/etcd-course.md"), "--node",
                          qEnvironmentVariable("RAFTARIUM_BIN"), "--tools", m_real, "--tools", m_ours.path()});
    }
};

RAFTARIUM_TEST_CLASS(TestCtlBesideEtcdctl)
#include "ctl_beside_etcdctl.moc"
