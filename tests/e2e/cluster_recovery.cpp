// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests recover a local cluster from a disaster, using a snapshot or its last surviving node.
#include "tests/e2e/cluster_fixture.h"
#include "tests/runner/test_class.h"

#include <filesystem>
#include <fstream>

using namespace raftarium;

class ClusterRecovery : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_fixture = std::make_unique<e2e::ClusterFixture>();
        VERIFY_EMPTY(m_fixture->start(3));
        QVERIFY(e2e::waitUntil([&] { return apply(control::Put{"x", "saved"}).ok(); }));
        QVERIFY(has("n1", "saved"));
    }
    void cleanup() { m_fixture.reset(); }

    void aRestoreLosesNothing() {
        const std::string directory = m_fixture->cluster->status().spec.directory;
        std::string snapshot;
        VERIFY_OK(m_fixture->clientOf("n1")->snapshot(
            [&](std::string_view piece, std::uint64_t) {
                snapshot += piece;
                return base::Status();
            },
            e2e::kWithinMs));
        std::ofstream(directory + "/good.db") << snapshot;
        snapshot[snapshot.size() / 2] ^= 1;
        std::ofstream(directory + "/bad.db") << snapshot;
        VERIFY_OK(apply(control::Put{"x", "later"}));
        QCOMPARE(apply(control::RestoreCluster{"good.db"}).error().text,
                 std::string("n1 is still running: stop it first"));

        kill({"n1", "n2", "n3"});
        QVERIFY(!apply(control::RestoreCluster{"bad.db"}) && !apply(control::RestoreCluster{"none.db"}));
        VERIFY_OK(apply(control::StartAll{}));
        QVERIFY(has("n2", "later"));

        kill({"n1", "n2", "n3"});
        VERIFY_OK(apply(control::RestoreCluster{"good.db"}));
        VERIFY_OK(apply(control::StartAll{}));
        QVERIFY(has("n1", "saved") && has("n2", "saved") && has("n3", "saved"));
        QVERIFY(std::filesystem::exists(directory + "/n3.before-restore/member/wal"));
    }

    void theSurvivorIsForcedOnce() {
        kill({"n2"});
        QCOMPARE(apply(control::ForceNewCluster{"n1"}).error().text, std::string("n3 is still running: stop it first"));
        kill({"n3"});
        VERIFY_OK(apply(control::ForceNewCluster{"n1"}));
        QVERIFY(has("n1", "saved"));
        QCOMPARE(m_fixture->names(), std::vector<std::string>{"n1"});
        QVERIFY(e2e::waitUntil([&] { return m_fixture->running() == 1; }));
        VERIFY_OK(apply(control::AddNode{}));
        QVERIFY(has("n4", "saved"));
        VERIFY_OK(apply(control::RestartNode{"n1"}));
        QVERIFY(has("n1", "saved"));
        QCOMPARE(m_fixture->clientOf("n1")->members()->second.size(), 2U);
    }

private:
    base::Result<control::ActionOutcome> apply(const control::Action& action) {
        return m_fixture->cluster->apply(action);
    }
    void kill(std::initializer_list<const char*> nodes) {
        for (const char* node : nodes) VERIFY_OK(apply(control::KillNode{node}));
    }
    bool has(const std::string& node, const std::string& value) {
        return e2e::waitUntil([&] {
            const auto found = m_fixture->clientOf(node)->range("x");
            return found && found->kvs.size() == 1 && found->kvs.front().value == value;
        });
    }
    std::unique_ptr<e2e::ClusterFixture> m_fixture;
};

RAFTARIUM_TEST_CLASS(ClusterRecovery)
#include "cluster_recovery.moc"
