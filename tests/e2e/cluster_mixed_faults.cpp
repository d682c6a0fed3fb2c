// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Faults on the links between a member of ours and two of real etcd: both directions are stopped, delayed and held at
// our end.
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/supervisor/node_command.h"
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
        auto spec = control::createCluster({.name = "demo", .nodes = 3, .pace = control::PacePreset::etcd});
        VERIFY_OK(spec);
        spec->nodes[1].engine = spec->nodes[2].engine = control::EngineKind::etcd;
        VERIFY_OK(control::writeSpec(*spec));
        auto opened = control::openCluster("demo", m_fixture->program);
        VERIFY_OK(opened);
        m_fixture->cluster = std::move(*opened);
        VERIFY_OK(m_fixture->cluster->apply(control::StartAll{}));
        QVERIFY(e2e::eventually([&] { return m_fixture->running() == 3; }));
        // An etcd leads.
        QVERIFY(e2e::eventually([&] {
            const std::string leader = m_fixture->leaderAmong(m_fixture->names());
            if (leader == "n1") (void)m_fixture->clientOf("n1")->moveLeader(m_fixture->nodeOf("n2").id);
            return !leader.empty() && leader != "n1";
        }));
        QVERIFY(m_fixture->putSome("n2", 3));
    }
    void cleanup() {
        if (!m_fixture) return;
        if (QTest::currentTestFailed()) m_fixture->showLogs();
        m_fixture.reset();
    }

    // It hears nobody and is heard by nobody; the two others do not notice.
    void cutOffAndBack() {
        VERIFY_OK(m_fixture->cluster->apply(control::CutLink{"n1", "*"}));
        QVERIFY(e2e::eventually([&] {
            const auto status = m_fixture->clientOf("n1", 1000)->status();
            return status && status->leader == 0;
        }));
        QVERIFY(m_fixture->putSome("n3", 5));
        QVERIFY(revisionOf("n1") < revisionOf("n3"));
        VERIFY_OK(m_fixture->cluster->apply(control::HealAll{}));
        VERIFY_EMPTY(m_fixture->verify());
    }

    // What an etcd sends is held where it arrives, and let go one by one.
    void heldOnArrival() {
        const std::string leader = m_fixture->awaitLeader(m_fixture->names());
        VERIFY_OK(m_fixture->cluster->apply(control::HoldLink{leader, "n1"}));
        const std::int64_t before = revisionOf("n1");
        QVERIFY(m_fixture->putSome("n3", 1));
        std::vector<observe::Message> held;
        QVERIFY(e2e::eventually([&] {
            auto now = m_fixture->cluster->held();
            if (now) held = std::move(*now);
            return std::any_of(held.begin(), held.end(), [](const auto& one) { return one.entryCount > 0; });
        }));
        QCOMPARE(revisionOf("n1"), before);
        for (const observe::Message& one : held) {
            QCOMPARE(m_fixture->nameOf(one.key.sender), leader);
            VERIFY_OK(m_fixture->cluster->apply(
                control::ResolveHeld{{leader, one.key.counter, one.key.incarnation}, control::HeldAction::deliver}));
        }
        QVERIFY(e2e::eventually([&] { return revisionOf("n1") > before; }));
        VERIFY_OK(m_fixture->cluster->apply(control::HealAll{}));
        VERIFY_EMPTY(m_fixture->verify());
    }

    void betweenTwoOfThem() {
        const auto cut = m_fixture->cluster->apply(control::CutLink{"n2", "n3"});
        QVERIFY(!cut.ok());
        QVERIFY2(cut.error().text.starts_with("cannot inject faults between n2 and n3"), cut.error().text.c_str());
        VERIFY_OK(m_fixture->cluster->apply(control::DelayLink{"*", "*", 20}));
        QCOMPARE(m_fixture->cluster->status().faults.size(), std::size_t{4});  // of six links
        QVERIFY(m_fixture->putSome("n1", 3));
        VERIFY_OK(m_fixture->cluster->apply(control::HealAll{}));
        VERIFY_EMPTY(m_fixture->verify());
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
