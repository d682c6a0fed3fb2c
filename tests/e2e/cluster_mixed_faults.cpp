// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests inject faults into a cluster of one Raftarium node and two real etcd nodes, and copy it.
#include "cluster/control/supervisor/node_command.h"
#include "cluster/control/temporary_cluster.h"
#include "tests/e2e/cluster_fixture.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;

class ClusterMixedFaults : public QObject {
    Q_OBJECT
private slots:
    void init() {
        RAFTARIUM_SKIP_WITHOUT(control::findProgram("etcd"), "etcd is not installed");
        m_fixture = std::make_unique<e2e::ClusterFixture>();
        VERIFY_EMPTY(m_fixture->start({.name = "demo",
                                       .nodes = 3,
                                       .pace = control::PacePreset::etcd,
                                       .engine = control::EngineKind::etcd,
                                       .snapshotCount = 10,
                                       .etcdNodes = 2}));
        // An etcd leads.
        QVERIFY(e2e::waitUntil([&] {
            const std::string leader = m_fixture->leaderAmong(m_fixture->names());
            if (leader == "n1") (void)m_fixture->clientOf("n1")->moveLeader(m_fixture->nodeOf("n2").id);
            return !leader.empty() && leader != "n1";
        }));
        QVERIFY(m_fixture->putSome("n2", 3));
    }
    void cleanup() {
        if (!m_fixture) return;
        if (QTest::currentTestFailed()) m_fixture->showLogs();
        if (m_fixture->cluster) control::killNodes(*m_fixture->cluster);
        m_fixture.reset();
    }

    // It hears nobody and is heard by nobody; the two others do not notice.
    void cutOffAndBack() {
        VERIFY_OK(m_fixture->cluster->apply(control::CutLink{"n1", "*"}));
        QVERIFY(e2e::waitUntil([&] {
            const auto status = m_fixture->clientOf("n1", 1000)->status();
            return status && status->leader == 0;
        }));
        QVERIFY(m_fixture->putSome("n3", 5));
        QVERIFY(revisionOf("n1") < revisionOf("n3"));
        VERIFY_OK(m_fixture->cluster->apply(control::HealAll{}));
        VERIFY_EMPTY(m_fixture->verify());
    }

    // What an etcd sends is held at its proxy, and delivered one by one.
    void heldAtTheProxy() {
        VERIFY_EMPTY(m_fixture->verify());  // so that n1 has no earlier write left to apply
        const std::int64_t before = revisionOf("n1");
        const std::string leader = m_fixture->awaitLeader(m_fixture->names());
        VERIFY_OK(m_fixture->cluster->apply(control::HoldLink{leader, "n1"}));
        QVERIFY(m_fixture->putSome("n3", 1));
        QVERIFY(e2e::waitUntil([&] {
            const auto held = m_fixture->cluster->held();
            return held && std::any_of(held->begin(), held->end(), [](const auto& one) { return one.entryCount > 0; });
        }));
        QCOMPARE(revisionOf("n1"), before);
        // The message with the new commit index may reach the proxy later than the entry.
        const QDeadlineTimer deadline(e2e::kWithinMs);
        while (revisionOf("n1") <= before) {
            QVERIFY(!deadline.hasExpired());
            const auto held = m_fixture->cluster->held();
            VERIFY_OK(held);
            for (const observe::Message& one : *held) {
                QCOMPARE(m_fixture->nameOf(one.key.sender), leader);
                VERIFY_OK(m_fixture->cluster->apply(control::ResolveHeld{{leader, one.key.counter, one.key.incarnation},
                                                                         control::HeldAction::deliver}));
            }
        }
        VERIFY_OK(m_fixture->cluster->apply(control::HealAll{}));
        VERIFY_EMPTY(m_fixture->verify());
    }

    void restartedEtcdStaysIsolated() {
        VERIFY_OK(m_fixture->cluster->apply(control::KillNode{"n3"}));
        VERIFY_OK(m_fixture->cluster->apply(control::HoldLink{"n3", "*"}));
        VERIFY_OK(m_fixture->cluster->apply(control::StartNode{"n3"}));
        QVERIFY(e2e::waitUntil([&] {
            const auto held = m_fixture->cluster->held();
            return held && !held->empty();
        }));
        // It cannot publish itself to the cluster, so it serves no clients.
        QCOMPARE(m_fixture->cluster->status().nodes[2].process, observe::ProcessState::starting);
        VERIFY_OK(m_fixture->cluster->apply(control::HealAll{}));
        QVERIFY(e2e::waitUntil([&] { return m_fixture->running() == 3; }));
        VERIFY_EMPTY(m_fixture->verify());
    }

    // The copy must not reach the original, whose members have the same IDs.
    void copyRunsNextToTheOriginal() {
        QVERIFY(m_fixture->putSome("n2", 12));  // enough for a snapshot file
        VERIFY_OK(m_fixture->cluster->apply(control::Checkpoint{"copy"}));
        auto opened = control::openCluster("copy", m_fixture->program);
        VERIFY_OK(opened);
        const auto original = std::exchange(m_fixture->cluster, std::move(*opened));
        VERIFY_OK(m_fixture->cluster->apply(control::StartAll{}));
        QVERIFY(e2e::waitUntil([&] { return m_fixture->running() == 3; }));
        QVERIFY(m_fixture->putSome("n3", 2));
        VERIFY_EMPTY(m_fixture->verify());
        for (const std::string& name : m_fixture->names()) {
            const auto members = m_fixture->clientOf(name)->members();
            VERIFY_OK(members);
            for (const client::MemberInfo& member : members->second)
                QCOMPARE(member.peerUrls, std::vector{m_fixture->nodeOf(member.name).peerUrl()});
        }
        control::killNodes(*original);
    }

private:
    std::int64_t revisionOf(const std::string& node) {
        const auto status = m_fixture->clientOf(node)->status();
        return status ? status->header.revision : 0;
    }

    std::unique_ptr<e2e::ClusterFixture> m_fixture;
};

RAFTARIUM_TEST_CLASS(ClusterMixedFaults)
#include "cluster_mixed_faults.moc"
