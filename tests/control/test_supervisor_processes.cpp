// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the node table and the starting and stopping of nodes. They use no real processes.
#include "tests/control/supervisor_fixture.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <thread>

using namespace raftarium;
using namespace raftarium::control;
using control::testing::SupervisorFixture;
using observe::ProcessState;

class TestSupervisorProcesses : public QObject {
    Q_OBJECT
private slots:
    void everyChangeIsPublished() {
        SupervisorFixture fixture(2);
        QVERIFY(fixture.processes.start("n1").ok());
        QCOMPARE(fixture.stateOf("n1"), ProcessState::starting);
        QCOMPARE(fixture.processes.start("n1").error().code, base::Errc::exists);
        fixture.table.serves(0, 1, {});
        fixture.table.serves(0, 1, {});  // no change, so no event
        QVERIFY(fixture.processes.pause("n1").ok());
        QCOMPARE(fixture.processes.pause("n1").error().code, base::Errc::exists);
        QVERIFY(fixture.processes.resume("n1").ok());
        QCOMPARE(fixture.processes.resume("n1").error().code, base::Errc::unavailable);
        QVERIFY(fixture.processes.kill("n1").ok());
        QCOMPARE(fixture.changes(), std::string("n1 starting, n1 running, n1 paused, n1 running, n1 stopped"));
        QCOMPARE(fixture.table.at(0).text.english(), std::string("killed (SIGKILL)"));
        QCOMPARE(fixture.processes.kill("n1").error().code, base::Errc::unavailable);
        QCOMPARE(fixture.processes.kill("n7").error().code, base::Errc::notFound);
    }

    // Observers discard a node's state when it starts, so an earlier report of the new process would be lost.
    void startIsPublishedBeforeTheProcessCanReport() {
        SupervisorFixture fixture(1);
        std::string published;
        fixture.host.onRunning = [&] { published = fixture.changes(); };
        QVERIFY(fixture.processes.start("n1").ok());
        QCOMPARE(published, std::string("n1 starting"));
    }

    void nodeThatIgnoresSigtermIsKilled() {
        SupervisorFixture fixture(2);
        QVERIFY(fixture.processes.startAll().ok());
        QVERIFY(fixture.processes.stop("n1").ok());
        QCOMPARE(fixture.host.takeSignals(), std::string("15"));
        fixture.host.exitsOnSigterm = false;
        QVERIFY(fixture.processes.stop("n2").ok());
        QCOMPARE(fixture.host.takeSignals(), std::string("15 18 9"));
        QCOMPARE(fixture.stateOf("n2"), ProcessState::stopped);
    }

    void pausedNodeStopsGracefully() {
        SupervisorFixture fixture(1);
        QVERIFY(fixture.processes.start("n1").ok());
        QVERIFY(fixture.processes.pause("n1").ok());
        QVERIFY(fixture.processes.stopAll().ok());
        QCOMPARE(fixture.host.takeSignals(), std::string("15 18"));
        QCOMPARE(fixture.table.at(0).text.english(), std::string("stopped"));
    }

    void failedStartReportsTheReason() {
        SupervisorFixture fixture(1);
        fixture.host.refuses = base::Error{base::Errc::ioError, "cannot run it"};
        QVERIFY(!fixture.processes.startAll().ok());
        QCOMPARE(fixture.stateOf("n1"), ProcessState::stopped);
        QCOMPARE(fixture.table.at(0).text.english(), std::string("cannot run it"));
        fixture.host.refuses.reset();
        QVERIFY(fixture.processes.start("n1").ok());
        fixture.host.end(fixture.table.at(0).pid, 3);
        QVERIFY(fixture.table.at(0).text.english().starts_with("exited with code 3"));
    }

    // A caller waiting for a process to exit must not mistake a later process for it.
    void exitIsSeenAfterARestart() {
        SupervisorFixture fixture(1);
        QVERIFY(fixture.processes.start("n1").ok());
        const std::vector<std::pair<std::size_t, NodeEntry>> first{{0, fixture.table.at(0)}};
        QVERIFY(!fixture.table.awaitEnd(first, std::chrono::milliseconds(1)));
        fixture.host.end(first[0].second.pid, 0);
        QVERIFY(fixture.processes.start("n1").ok());
        QVERIFY(fixture.table.awaitEnd(first, std::chrono::milliseconds(1)));
        // A report about the first start must not affect the second.
        fixture.table.serves(0, first[0].second.starts, {});
        QVERIFY(!fixture.table.paused(0, first[0].second.starts));
        QCOMPARE(fixture.stateOf("n1"), ProcessState::starting);
    }

    void changeWakesWaiters() {
        SupervisorFixture fixture(1);
        const std::uint64_t seen = fixture.table.changes();
        std::thread other([&] { QVERIFY(fixture.processes.start("n1").ok()); });
        fixture.table.awaitChange(seen, std::nullopt);
        other.join();
        QVERIFY(fixture.table.changes() > seen);
        fixture.table.end();
        fixture.table.awaitChange(fixture.table.changes(), std::nullopt);  // returns immediately after shutdown
    }

    // The spec determines which nodes exist, and a node's index never changes.
    void nodesComeAndGoWithTheSpec() {
        SupervisorFixture fixture(3);
        QVERIFY(fixture.table
                    .changeSpec([](ClusterSpec& spec) {
                        spec.nodes.erase(spec.nodes.begin());
                        spec.nodes.push_back(spec.nodes.back());
                        spec.nodes.back().name = "n4";
                        spec.nodes.front().id = 77;  // n2, as a new member
                    })
                    .ok());
        QCOMPARE(fixture.table.find("n1").error().code, base::Errc::notFound);
        QCOMPARE(fixture.table.find("n2").value(), std::size_t{1});
        QCOMPARE(fixture.table.at(1).spec.id, std::uint64_t{77});
        QCOMPARE(fixture.table.find("n4").value(), std::size_t{3});
        QCOMPARE(fixture.changes(), std::string("n1 stopped"));
        QCOMPARE(fixture.processes.start("n1").error().code, base::Errc::notFound);
        QCOMPARE(fixture.table.status().nodes.size(), std::size_t{3});
    }
};

RAFTARIUM_TEST_CLASS(TestSupervisorProcesses)
#include "test_supervisor_processes.moc"
