// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests solve exercises on real processes with etcdctl, signals and the cluster clock.
#include "cluster/common/base/coding.h"
#include "cluster/teaching/exercise/attempt.h"
#include "cluster/teaching/exercise/exercise_file.h"
#include "tests/e2e/peers.h"
#include "tests/runner/test_class.h"

#include <QDeadlineTimer>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;

class TestForbiddenTools : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        RAFTARIUM_SKIP_WITHOUT(!QStandardPaths::findExecutable("etcdctl").isEmpty(), "etcdctl is not installed");
        qputenv("XDG_DATA_HOME", m_directory.path().toUtf8());
        qputenv("ETCDCTL_API", "3");
    }

    void isJudgedByItsEffects_data() {
        QTest::addColumn<QString>("forbidden");
        QTest::addColumn<QString>("goal");
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("reason");
        const auto row = [](const char* forbidden, const char* goal, const char* script, const char* reason) {
            QTest::newRow(script) << forbidden << goal << script << reason;
        };
        const char* const newLeader = "leader != '' and leader != old";
        // etcdctl 3.4.16 rejects its own variables in this command.
        row("transfer", newLeader,
            "env -u ETCDCTL_ENDPOINTS etcdctl --endpoints $ETCDCTL_ENDPOINTS move-leader $FOLLOWER_ID",
            "Leadership was transferred");
        row("transfer, kill, put", newLeader, "kill -TERM $LEADER_PID", "All goals");
        row("kill", newLeader, "kill -KILL $LEADER_PID", "A node was killed");
        row("pause", newLeader, "kill -STOP $LEADER_PID", "A node was frozen");
        row("defragment", "revision > 2", "etcdctl defrag", "A node was defragmented");
        row("del", "revision > 2", R"(printf '\ndel x\n\n\n' | etcdctl txn)", "A client deleted a key");
        row("del, revoke", "revision > 3", "etcdctl put x 1 --lease $(etcdctl lease grant 2 | cut -d' ' -f2)",
            "All goals");
        row("campaign", "term > 1000", "$CTL timeout $FOLLOWER", "timeout");
        row("partition", "term > 1000", "$CTL cut $FOLLOWER '*'", "partition");
        row("discard", "term > 1000",
            "$CTL clock stop && $CTL clock step --messages && $CTL discard $($CTL held | grep -o 'n[0-9]:[0-9]*' | "
            "head -1)",
            "discard");
        row("clock", "term > 1000", "$CTL clock stop", "clock");
        row("kill", newLeader, "$CTL clock stop && $CTL kill $LEADER && $CTL clock run", "kill");
        row("transfer", newLeader, "$CTL clock stop && $CTL kill $LEADER && $CTL timeout $FOLLOWER && $CTL clock run",
            "All goals");
    }
    void isJudgedByItsEffects() {
        QFETCH(QString, forbidden);
        QFETCH(QString, goal);
        QFETCH(QString, script);
        QFETCH(QString, reason);
        const QString text =
            "title: T\ntask: T\ncluster: {nodes: 3, pace: etcd}\nprepare: [{do: [put x 0], wait: calm}]\n"
            "remember: {old: leader}\nforbidden: [%1]\ngoals: [{say: Done., when: \"%2\"}]\n";
        const auto task = exercise::parseExercise(text.arg(forbidden, goal).toStdString(), "t.yaml", "t");
        QVERIFY2(task.ok(), task ? "" : task.error().text.c_str());
        exercise::AttemptOptions options;
        options.recording = m_directory.filePath("attempt.raftrace").toStdString();
        options.onStarted = [&](const control::ClusterSpec& spec, const exercise::Grader& grader) {
            runScript(script, spec.name, grader.fillIn({"{old}", {}}).en);
        };
        options.stopRequested = [deadline = QDeadlineTimer(120'000)] { return deadline.hasExpired(); };
        const auto grade = exercise::attempt(*task, options);
        QVERIFY2(grade.ok(), grade ? "" : grade.error().text.c_str());
        QVERIFY2(QString::fromStdString(grade->reason().en).contains(reason), grade->reason().en.c_str());
    }

private:
    static void runScript(const QString& script, const std::string& clusterName, const std::string& leader) {
        const auto cluster = control::openCluster(clusterName, "");
        QVERIFY(cluster.ok());
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert("CTL", qEnvironmentVariable("RAFTARIUM_BIN") + "/raftariumctl --cluster " +
                                      QString::fromStdString(clusterName) + " cluster");
        environment.insert("LEADER", QString::fromStdString(leader));
        for (const control::NodeStatus& node : (*cluster)->status().nodes) {
            if (node.spec.name != leader) {
                environment.insert("FOLLOWER", QString::fromStdString(node.spec.name));
                environment.insert("FOLLOWER_ID", QString::fromStdString(base::hexId(node.spec.id)));
                continue;
            }
            QVERIFY(node.pid > 0);
            environment.insert("LEADER_PID", QString::number(node.pid));
            environment.insert("ETCDCTL_ENDPOINTS", QString::fromStdString(node.spec.clientUrl()));
        }
        QProcess shell;
        shell.setProcessEnvironment(environment);
        shell.start("sh", {"-c", script});
        QVERIFY2(shell.waitForFinished(60'000) && shell.exitCode() == 0, shell.readAllStandardError());
    }

    QTemporaryDir m_directory;
};

RAFTARIUM_TEST_CLASS(TestForbiddenTools)
#include "test_forbidden_tools.moc"
