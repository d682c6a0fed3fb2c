// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check which cluster raftariumctl acts on, and what it says when it can't locate any.
#include "tests/runner/paths.h"
#include "tests/runner/test_class.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

class TestCtlClusterChoice : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_home = std::make_unique<QTemporaryDir>();
        m_environment.clear();
        m_environment.insert("HOME", m_home->path());
    }
    void cleanup() {
        for (const QString& name : clusters()) ctl("cluster stop --cluster " + name);
    }

    void startNodeUsesTheRunningCluster() {
        QCOMPARE(ctl("cluster create demo --nodes 3"), 0);
        QVERIFY2(ctl("cluster start mine --nodes 3 --pace etcd --detach") == 0, qPrintable(m_output));
        for (const char* line : {"cluster start --node n3 --detach", "cluster start n3 --detach"}) {
            QVERIFY2(ctl("cluster kill n3") == 0, qPrintable(m_output));
            QVERIFY2(ctl(line) == 0, qPrintable(m_output));
            QVERIFY2(!m_output.contains("supervised by"), qPrintable(m_output));
        }
        QCOMPARE(ctl("cluster start n9 --detach"), 1);
        QVERIFY2(m_output.contains("there is no node \"n9\""), qPrintable(m_output));
        QCOMPARE(clusters(), QStringList({"demo", "mine"}));
    }
    void startNodeUsesTheOnlyStoppedCluster() {
        QCOMPARE(ctl("cluster create mine --nodes 3"), 0);
        QVERIFY2(ctl("cluster start --node n2 --detach") == 0, qPrintable(m_output));
        QVERIFY2(m_output.contains("--cluster mine"), qPrintable(m_output));
        QCOMPARE(clusters(), QStringList({"mine"}));
    }
    void startNodeNeverGuessesOrCreates() {
        QCOMPARE(ctl("cluster start --node n2 --detach"), 1);
        QCOMPARE(ctl("cluster create one --nodes 3"), 0);
        QCOMPARE(ctl("cluster create two --nodes 3"), 0);
        for (const char* line : {"cluster start --node n2 --detach", "cluster start n2 --detach"}) {
            QCOMPARE(ctl(line), 2);
            QVERIFY2(m_output.contains("one, two"), qPrintable(m_output));
        }
        QCOMPARE(ctl("cluster start typo --node n2 --detach"), 1);
        QCOMPARE(clusters(), QStringList({"one", "two"}));
    }
    void withoutHomeItSaysWhatToSet() {
        if (QDir("/.local/share/raftarium/clusters").exists()) QSKIP("this machine has clusters in /.local/share");
        m_environment.clear();
        for (const char* line : {"cluster start --detach", "cluster create a", "cluster list", "cluster status",
                                 "cluster leave a", "cluster kill n1 --cluster a", "lesson run election"}) {
            QVERIFY2(ctl(line) == 1, line);
            QVERIFY2(m_output.contains("set HOME or XDG_DATA_HOME"), qPrintable(line + (": " + m_output)));
        }
        m_environment.insert("XDG_DATA_HOME", m_home->path());
        QCOMPARE(ctl("cluster create a"), 0);
    }

private:
    // Runs raftariumctl and returns its exit code; what it printed is in m_output.
    int ctl(const QString& line) {
        QProcess process;
        QProcessEnvironment environment = m_environment.isEmpty() ? withOnlyLanguage() : m_environment;
        // Under qemu-user, no program can start without this.
        if (qEnvironmentVariableIsSet("QEMU_LD_PREFIX"))
            environment.insert("QEMU_LD_PREFIX", qEnvironmentVariable("QEMU_LD_PREFIX"));
        process.setProcessEnvironment(environment);
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(raftarium::test::buildPath("bin/raftariumctl"), line.split(' '));
        const bool finished = process.waitForFinished(60'000);
        m_output = QString::fromUtf8(process.readAll());
        return finished ? process.exitCode() : -1;
    }
    // QProcess would replace an empty environment with its own.
    static QProcessEnvironment withOnlyLanguage() {
        QProcessEnvironment environment;
        environment.insert("LANG", "C.UTF-8");
        return environment;
    }
    QStringList clusters() const {
        return QDir(m_home->filePath(".local/share/raftarium/clusters")).entryList(QDir::Dirs | QDir::NoDotAndDotDot);
    }

    std::unique_ptr<QTemporaryDir> m_home;
    QProcessEnvironment m_environment;
    QString m_output;
};

RAFTARIUM_TEST_CLASS(TestCtlClusterChoice)
#include "test_ctl_cluster_choice.moc"
