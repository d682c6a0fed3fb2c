// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check which actions are possible on a cluster, and the reasons for the others.
#include "cluster/control/engine.h"
#include "cluster/control/etcd_program.h"
#include "cluster/control/why_not.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::control;
using observe::ProcessState;

namespace {

// n1 runs, n2 is stopped, n3 is paused, n4 is starting.
ClusterStatus fourNodes() {
    ClusterStatus status;
    status.spec.name = "demo";
    for (const ProcessState state :
         {ProcessState::running, ProcessState::stopped, ProcessState::paused, ProcessState::starting}) {
        NodeStatus node;
        node.spec.name = "n" + std::to_string(status.nodes.size() + 1);
        node.process = state;
        status.nodes.push_back(node);
    }
    return status;
}

QString reason(const Action& action, const ClusterStatus& status) {
    const auto why = whyNot(action, status);
    return why ? QString::fromStdString(why->text) : QString();
}

}  // namespace

class TestControlEngine : public QObject {
    Q_OBJECT

private slots:
    void whyNotToNodes_data() {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("says");
        const auto row = [](const char* line, const char* says) {
            QTest::newRow(line) << QString::fromLatin1(line) << QString::fromLatin1(says);
        };
        row("start --node n1", "n1 is already running");
        row("start --node n2", "");
        row("start --node n3", "n3 is paused: resume it instead");
        row("start --node n4", "n4 is already running");
        row("stop n1", "");
        row("stop n2", "n2 is not running");
        row("stop n3", "");
        row("kill n2", "n2 is not running");
        row("kill n4", "");
        row("pause n1", "");
        row("pause n2", "n2 is not running");
        row("pause n3", "n3 is already paused");
        row("resume n1", "n1 is not paused");
        row("resume n3", "");
        row("restart n2", "");
        row("campaign n1", "");
        row("campaign n2", "n2 is not running");
        row("campaign n3", "n3 is paused: resume it first");
        row("campaign n4", "n4 is still starting: try again");
        row("kill n9", "there is no node \"n9\"; the nodes are n1, n2, n3, n4");
        row("kill *", "there is no node \"*\"; the nodes are n1, n2, n3, n4");
        row("deliver n9:1", "there is no node \"n9\"; the nodes are n1, n2, n3, n4");
        row("deliver all", "");
        row("wipe n2", "");
        row("wipe *", "cannot wipe all nodes while n1 is running: stop the nodes first");
        row("cut n1 n2", "");
        row("add", "");
        row("remove n1", "");
        row("heal", "");
        row("stop", "");
    }
    void whyNotToNodes() {
        QFETCH(QString, line);
        QFETCH(QString, says);
        const auto read = parseAction(line.toStdString());
        QVERIFY2(read.ok(), read ? "" : read.error().text.c_str());
        QCOMPARE(reason(read->action, fourNodes()), says);
        if (!says.isEmpty()) QVERIFY(whyNot(read->action, fourNodes())->said != nullptr);
    }

    void clustersHaveLimits() {
        ClusterStatus status = fourNodes();
        while (status.nodes.size() < kNodesMax) status.nodes.push_back(status.nodes.front());
        QCOMPARE(reason(AddNode{}, status),
                 QString("cluster demo already has the maximum of 9 nodes: remove a node first"));
        status.nodes.resize(1);
        QCOMPARE(reason(RemoveNode{"n1"}, status),
                 QString("n1 is the only node in the cluster: stop and destroy the cluster instead"));
        // The data of all, when all are stopped.
        status.nodes.front().process = ProcessState::stopped;
        QCOMPARE(reason(WipeNode{"*"}, status), QString());
    }

    void whyNotOnEtcd_data() {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("says");
        const auto row = [](const char* line, const char* says) {
            QTest::newRow(line) << QString::fromLatin1(line) << QString::fromLatin1(says);
        };
        for (const char* line :
             {"cut n3 n4", "hold n3 n4", "partition n1,n3 n2,n4", "kill n3", "add", "heal", "campaign n1",
              "disk fail n1", "hold n1 timers", "heal * timers", "checkpoint copy", "pace classroom",
              "pace --heartbeat 600ms --election 3s --link-delay 1s", "protocol --pre-vote on --check-quorum on"})
            row(line, "");
        row("campaign n4", "n4 runs etcd, which cannot be told to start an election");
        row("disk slow n4 1s", "n4 runs etcd, which does not support disk faults");
        row("stall backend n4", "n4 runs etcd, whose background work cannot be stalled");
        row("hold * timers", "n3 runs etcd, whose election timer cannot be held");
        row("pace paper", "n3 runs etcd, which reads its heartbeat and election timeout only at startup");
        row("pace --heartbeat 1s --election 2s", "etcd needs an election timeout of at least five whole heartbeats");
        row("protocol --pre-vote off", "n3 runs etcd, which reads its PreVote setting only at startup");
        row("protocol --check-quorum off", "CheckQuorum cannot be turned off in etcd");
    }
    void whyNotOnEtcd() {
        QFETCH(QString, line);
        QFETCH(QString, says);
        ClusterStatus status = fourNodes();
        status.nodes[2].spec.engine = status.nodes[3].spec.engine = EngineKind::etcd;
        status.spec.timing = etcdPace(status.spec.timing);
        const auto read = parseAction(line.toStdString());
        QVERIFY2(read.ok(), read ? "" : read.error().text.c_str());
        const QString said = reason(read->action, status);
        QCOMPARE(says.isEmpty() ? said : said.left(says.size()), says);
    }

    void stoppedEtcdAcceptsNewSettings() {
        ClusterStatus status = fourNodes();
        status.nodes[1].spec.engine = EngineKind::etcd;
        QCOMPARE(reason(SetPace{paceOf(PacePreset::paper)}, status), QString());
        QCOMPARE(reason(SetProtocol{false, {}}, status), QString());
    }

    // In a cluster of others only our member and its links are ours to touch.
    void clustersOfOthers() {
        ClusterStatus status = fourNodes();
        for (std::size_t i = 1; i < status.nodes.size(); ++i) status.nodes[i].spec.engine = EngineKind::foreign;
        for (const Action& action : {Action(KillNode{"n1"}), Action(PauseNode{"n1"}), Action(StopAll{}),
                                     Action(HealAll{}), Action(CutLink{"n1", "n2"}), Action(SlowDisk{"n1", 10})})
            QCOMPARE(reason(action, status), QString());
        QCOMPARE(reason(KillNode{"n4"}, status), QString("n4 is a remote member and cannot be controlled from here"));
        for (const Action& action :
             {Action(Put{"k", "v"}), Action(DeleteKey{"k"}), Action(AddNode{}), Action(PromoteNode{"n1"}),
              Action(RemoveNode{"n1"}), Action(Compact{}), Action(Checkpoint{"x"}), Action(WipeNode{"n1"}),
              Action(TransferLeadership{"n1"}), Action(DisarmAlarms{}), Action(GrantLease{10})})
            QVERIFY2(reason(action, status).startsWith("this remote cluster is open read-only"), actionName(action));
    }

    void names() {
        for (const EngineKind kind : {EngineKind::raftarium, EngineKind::etcd, EngineKind::foreign})
            QVERIFY(engineKind(engineOf(kind).name) == kind);
        QVERIFY(!engineKind("zookeeper"));
    }
};

RAFTARIUM_TEST_CLASS(TestControlEngine)
#include "test_control_engine.moc"
