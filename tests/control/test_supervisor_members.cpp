// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that the API, the spec and the processes agree on the membership. They use no real processes.
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/supervisor/members.h"
#include "tests/control/fake_members.h"
#include "tests/control/supervisor_fixture.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <filesystem>

using namespace raftarium;
using namespace raftarium::control;
using control::testing::FakeMembers;
using control::testing::SupervisorFixture;
using observe::ProcessState;

class TestSupervisorMembers : public QObject {
    Q_OBJECT

    // All nodes are running, and n1 is the leader.
    struct Cluster : SupervisorFixture {
        explicit Cluster(int nodes) : SupervisorFixture(nodes) {
            std::vector<client::MemberInfo> list;
            for (std::size_t i = 0; i < table.nodes().size(); ++i) {
                const NodeSpec node = table.at(i).spec;
                list.push_back({node.id, node.name, {node.peerUrl()}, {node.clientUrl()}, false});
                std::filesystem::create_directories(node.dataDir + "/member");
                (void)processes.start(node.name);
                table.serves(i, 1, {});
            }
            api.set(std::move(list));
            api.onRemoved = [this](std::uint64_t id) {  // the removed member exits
                for (const NodeEntry& node : table.nodes())
                    if (node.spec.id == id) host.end(node.pid, 0);
            };
        }
        // Returns whether the spec and the API list the same members.
        bool agrees() const {
            std::vector<std::uint64_t> written, known;
            const auto onDisk = readSpec(table.spec().directory);
            for (const NodeSpec& node : onDisk.value().nodes) written.push_back(node.id);
            for (const client::MemberInfo& member : api.now()) known.push_back(member.id);
            std::sort(written.begin(), written.end());
            std::sort(known.begin(), known.end());
            return written == known;
        }

        FakeMembers api;
        NodeAccess access{
            {},
            [this](const client::ClientOptions&) -> base::Result<std::uint64_t> { return table.at(0).spec.id; },
            [this](const client::ClientOptions&) { return api.client(); }};
        int toldAll = 0;
        Members members{table, processes, access, [this] { ++toldAll; }};
    };

private slots:
    void nodeJoinsARunningCluster() {
        Cluster cluster(3);
        const auto name = cluster.members.add(true);
        QVERIFY2(name.ok(), name ? "" : name.error().text.c_str());
        QCOMPARE(*name, std::string("n4"));
        QVERIFY(cluster.agrees());
        QCOMPARE(cluster.toldAll, 1);
        const auto arguments = cluster.host.argumentsOf(cluster.table.at(3).pid);
        QVERIFY(std::find(arguments.begin(), arguments.end(), "--initial-cluster-state=existing") != arguments.end());
        QVERIFY(cluster.members.promote("n4").ok());
        QVERIFY(std::ranges::none_of(cluster.api.now(), &client::MemberInfo::learner));
        // Its name is not reused.
        QVERIFY(cluster.members.remove("n4").ok());
        QVERIFY(cluster.agrees());
        QCOMPARE(cluster.members.add(false).value(), std::string("n5"));
    }

    // A lost response is not a rejection: the member list shows whether the change was applied.
    void lostResponseIsVerified() {
        Cluster cluster(3);
        cluster.api.answerNext({base::Errc::timeout, "no answer"}, true);
        QVERIFY(cluster.members.add(false).ok());
        QVERIFY(cluster.agrees());
        cluster.api.answerNext({base::Errc::timeout, "no answer"});
        QCOMPARE(cluster.members.add(false).error().text, std::string("no answer"));
        QCOMPARE(cluster.table.status().nodes.size(), std::size_t{4});
    }

    void transientRejectionsAreRetried() {
        Cluster cluster(3);
        cluster.api.answerNext(base::makeError(base::ApiError::unhealthy));
        cluster.api.answerNext(base::makeError(base::ApiError::notSupportedForLearner));
        QVERIFY(cluster.members.promote("n2").ok());
        QCOMPARE(cluster.api.asked(), 3);
        cluster.api.answerNext(base::makeError(base::ApiError::learnerNotReady));
        QVERIFY(base::isApiError(cluster.members.promote("n2").error(), base::ApiError::learnerNotReady));
        // With a node stopped, the change must not wait for all voters to connect.
        QVERIFY(cluster.processes.stop("n3").ok());
        cluster.api.answerNext(base::makeError(base::ApiError::unhealthy));
        QVERIFY(base::isApiError(cluster.members.promote("n2").error(), base::ApiError::unhealthy));
    }

    void wipedNodeRejoinsAsANewMember() {
        Cluster cluster(3);
        const NodeSpec before = cluster.table.at(1).spec;
        QVERIFY(cluster.members.wipe("n2").ok());
        QVERIFY(cluster.agrees());
        const NodeEntry now = cluster.table.at(1);
        QVERIFY(now.spec.id != before.id && now.spec.peerPort == before.peerPort);
        QVERIFY(!std::filesystem::exists(before.dataDir + "/member"));
        QCOMPARE(now.state, ProcessState::starting);
        QVERIFY(!cluster.members.wipe("*").ok());  // the nodes are running
        QVERIFY(cluster.processes.stopAll().ok());
        QVERIFY(cluster.members.wipe("*").ok());
        QVERIFY(!cluster.table.spec().reconfigured);
        QVERIFY(!std::filesystem::exists(cluster.table.at(0).spec.dataDir));
    }

    void portChangeRestartsTheNode() {
        Cluster cluster(2);
        const NodeEntry before = cluster.table.at(1);
        QVERIFY(cluster.members.update("n2", 0).ok());
        const NodeEntry now = cluster.table.at(1);
        QVERIFY(now.spec.peerPort != before.spec.peerPort && now.starts == before.starts + 1);
        QCOMPARE(cluster.api.now()[1].peerUrls.front(), now.spec.peerUrl());
    }

    void checkpointPausesAllNodes() {
        Cluster cluster(2);
        QVERIFY(cluster.processes.pause("n2").ok());
        const auto copied = cluster.members.checkpoint("copy");
        QVERIFY2(copied.ok(), copied ? "" : copied.error().text.c_str());
        QCOMPARE(cluster.stateOf("n1"), ProcessState::running);
        QCOMPARE(cluster.stateOf("n2"), ProcessState::paused);  // unchanged
        QVERIFY(readSpec(clusterDirectory("copy")).ok());
    }
};

RAFTARIUM_TEST_CLASS(TestSupervisorMembers)
#include "test_supervisor_members.moc"
