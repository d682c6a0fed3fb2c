// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the node table and the starting and stopping of nodes. They use no real processes.
#include "tests/control/supervisor_fixture.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <thread>

using namespace raftarium;
using namespace raftarium::control;
using control::testing::Parts;
using observe::ProcessState;

class TestSupervisorProcesses : public QObject {
    Q_OBJECT
private slots:
    void eachChangeIsTold() {
        Parts parts(2);
        QVERIFY(parts.processes.start("n1").ok());
        QCOMPARE(parts.stateOf("n1"), ProcessState::starting);
        QCOMPARE(parts.processes.start("n1").error().code, base::Errc::exists);
        parts.table.serves(0, 1, {});
        parts.table.serves(0, 1, {});  // no change, so no event
        QVERIFY(parts.processes.pause("n1").ok());
        QCOMPARE(parts.processes.pause("n1").error().code, base::Errc::exists);
        QVERIFY(parts.processes.resume("n1").ok());
        QCOMPARE(parts.processes.resume("n1").error().code, base::Errc::unavailable);
        QVERIFY(parts.processes.kill("n1").ok());
        QCOMPARE(parts.told(), std::string("n1 starting, n1 running, n1 paused, n1 running, n1 stopped"));
        QCOMPARE(parts.table.at(0).text.english(), std::string("killed (SIGKILL)"));
        QCOMPARE(parts.processes.kill("n1").error().code, base::Errc::unavailable);
        QCOMPARE(parts.processes.kill("n7").error().code, base::Errc::notFound);
    }

    void oneThatDoesNotHeedIsKilled() {
        Parts parts(2);
        QVERIFY(parts.processes.startAll().ok());
        QVERIFY(parts.processes.stop("n1").ok());
        QCOMPARE(parts.host.takeSignals(), std::string("15"));
        parts.host.heedsTerm = false;
        QVERIFY(parts.processes.stop("n2").ok());
        QCOMPARE(parts.host.takeSignals(), std::string("15 18 9"));
        QCOMPARE(parts.stateOf("n2"), ProcessState::stopped);
    }

    void aFrozenOneEndsInGoodOrder() {
        Parts parts(1);
        QVERIFY(parts.processes.start("n1").ok());
        QVERIFY(parts.processes.pause("n1").ok());
        QVERIFY(parts.processes.stopAll().ok());
        QCOMPARE(parts.host.takeSignals(), std::string("15 18"));
        QCOMPARE(parts.table.at(0).text.english(), std::string("stopped"));
    }

    void whatCannotStartSaysWhy() {
        Parts parts(1);
        parts.host.refuses = base::Error{base::Errc::ioError, "cannot run it"};
        QVERIFY(!parts.processes.startAll().ok());
        QCOMPARE(parts.stateOf("n1"), ProcessState::stopped);
        QCOMPARE(parts.table.at(0).text.english(), std::string("cannot run it"));
        parts.host.refuses.reset();
        QVERIFY(parts.processes.start("n1").ok());
        parts.host.end(parts.table.at(0).pid, 3);
        QVERIFY(parts.table.at(0).text.english().starts_with("exited with 3"));
    }

    // A caller waiting for a process to exit must not mistake a later process for it.
    void anEndIsSeenAlsoBehindTheNextStart() {
        Parts parts(1);
        QVERIFY(parts.processes.start("n1").ok());
        const std::vector<std::pair<std::size_t, NodeEntry>> first{{0, parts.table.at(0)}};
        QVERIFY(!parts.table.awaitEnd(first, std::chrono::milliseconds(1)));
        parts.host.end(first[0].second.pid, 0);
        QVERIFY(parts.processes.start("n1").ok());
        QVERIFY(parts.table.awaitEnd(first, std::chrono::milliseconds(1)));
        // A report about the first start must not affect the second.
        parts.table.serves(0, first[0].second.starts, {});
        QVERIFY(!parts.table.paused(0, first[0].second.starts));
        QCOMPARE(parts.stateOf("n1"), ProcessState::starting);
    }

    void aChangeWakesWhoeverWaits() {
        Parts parts(1);
        const std::uint64_t seen = parts.table.changes();
        std::thread other([&] { QVERIFY(parts.processes.start("n1").ok()); });
        parts.table.awaitChange(seen, std::nullopt);
        other.join();
        QVERIFY(parts.table.changes() > seen);
        parts.table.end();
        parts.table.awaitChange(parts.table.changes(), std::nullopt);  // returns immediately after shutdown
    }

    // The spec determines which nodes exist, and a node's index never changes.
    void nodesComeAndGoWithTheSpec() {
        Parts parts(3);
        QVERIFY(parts.table
                    .changeSpec([](ClusterSpec& spec) {
                        spec.nodes.erase(spec.nodes.begin());
                        spec.nodes.push_back(spec.nodes.back());
                        spec.nodes.back().name = "n4";
                        spec.nodes.front().id = 77;  // n2, as a new member
                    })
                    .ok());
        QCOMPARE(parts.table.find("n1").error().code, base::Errc::notFound);
        QCOMPARE(parts.table.find("n2").value(), std::size_t{1});
        QCOMPARE(parts.table.at(1).spec.id, std::uint64_t{77});
        QCOMPARE(parts.table.find("n4").value(), std::size_t{3});
        QCOMPARE(parts.told(), std::string("n1 stopped"));
        QCOMPARE(parts.processes.start("n1").error().code, base::Errc::notFound);
        QCOMPARE(parts.table.status().nodes.size(), std::size_t{3});
    }
};

RAFTARIUM_TEST_CLASS(TestSupervisorProcesses)
#include "test_supervisor_processes.moc"
