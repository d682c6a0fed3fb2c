// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check which lessons can run on real etcd, and that a side-by-side lesson waits for both clusters.
#include "cluster/teaching/lesson/etcd_support.h"
#include "cluster/teaching/lesson/lesson_file.h"
#include "cluster/teaching/lesson/run.h"
#include "tests/runner/test_class.h"
#include "tests/teaching/lesson/model_cluster.h"

#include <QTest>

using namespace raftarium;

class TestEtcdSupport : public QObject {
    Q_OBJECT

    static base::Result<lesson::Lesson> parse(const std::string& body) {
        return lesson::parseLesson("title: T\nabout: A\n" + body, "mine.yaml", "mine", lesson::Languages::oneIsEnough);
    }

private slots:
    void namesTheObstacle_data() {
        QTest::addColumn<QString>("step");
        QTest::addColumn<QString>("obstacle");
        QTest::newRow("faults") << "{do: [kill n1, partition n2, hold n2 n3], wait: commit(n2) > 3}" << QString();
        QTest::newRow("timers") << "{wait: calm, hold: timers}" << QString("step 2 runs “hold '*' timers”");
        QTest::newRow("disk") << "{do: [disk slow n1 1s]}" << QString("step 2 runs “disk slow n1 1s”");
        QTest::newRow("solution") << "{task: T, solution: [campaign n1], wait: term > 2}" << QString("campaign n1");
        QTest::newRow("condition") << "{wait: watchers(n1) == 1}" << QString("step 2 needs internal state");
        QTest::newRow("caption") << "{say: '{waiting} requests'}" << QString("step 2 needs internal state");
        QTest::newRow("view") << "{say: S, show: {picture: watch}}" << QString("step 2 needs internal state");
    }
    void namesTheObstacle() {
        QFETCH(QString, step);
        QFETCH(QString, obstacle);
        auto parsed = parse("steps:\n  - {wait: calm}\n  - " + step.toStdString() + "\n");
        QVERIFY2(parsed.ok(), parsed ? "" : parsed.error().text.c_str());
        const base::Status used = lesson::useEtcd(*parsed, "/opt/etcd");
        QCOMPARE(used.ok(), obstacle.isEmpty());
        QCOMPARE(parsed->usesEtcd(), obstacle.isEmpty());
        if (used)
            QCOMPARE(parsed->cluster.etcdProgram, std::string("/opt/etcd"));
        else
            QVERIFY2(QString::fromStdString(used.error().text).contains(obstacle), used.error().text.c_str());
    }

    void aFileThatAsksTooMuchOfEtcdIsRejected() {
        const auto parsed = parse("engine: etcd\ncluster: {check-quorum: off}\nsteps: [{wait: calm}]\n");
        QVERIFY(!parsed.ok());
        QVERIFY2(parsed.error().text.find("mine.yaml:3") != std::string::npos, parsed.error().text.c_str());
    }

    void anAuthorCanRuleOutEtcd() {
        const auto parsed = parse("engine: raftarium\nsteps: [{wait: calm}]\n");
        QVERIFY(parsed.ok() && lesson::whyNotOnEtcd(*parsed).has_value());
    }

    void aConditionMustHoldOnBothClusters() {
        const auto parsed = parse("engine: both\nsteps: [{wait: term == 99, say: S}]\n");
        QVERIFY2(parsed.ok(), parsed ? "" : parsed.error().text.c_str());
        QVERIFY(parsed->cluster.engine == control::EngineKind::raftarium);
        QVERIFY(lesson::etcdClusterBeside(parsed->cluster).engine == control::EngineKind::etcd);
        const observe::ClusterState behind = lesson::modelCluster();
        observe::ClusterState ahead = behind;
        ahead.term = 99;
        lesson::Run run(*parsed);
        run.update(ahead, base::kSecond, &behind);
        QVERIFY(run.phase() == lesson::Run::Phase::waiting);
        run.update(behind, 2 * base::kSecond, &ahead);
        QVERIFY(run.phase() == lesson::Run::Phase::waiting);
        run.update(ahead, 3 * base::kSecond, &ahead);
        QVERIFY(run.phase() == lesson::Run::Phase::caption);
    }
};

RAFTARIUM_TEST_CLASS(TestEtcdSupport)
#include "test_etcd_support.moc"
