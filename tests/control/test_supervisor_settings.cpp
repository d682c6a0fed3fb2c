// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check which settings nodes receive when they start, resume and run. They use no real processes.
#include "cluster/control/supervisor/settings.h"
#include "tests/control/patience.h"
#include "tests/control/recorder.h"
#include "tests/control/supervisor_fixture.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <algorithm>
#include <atomic>

using namespace raftarium;
using namespace raftarium::control;
using control::testing::SupervisorFixture;
using observe::ProcessState;

class TestSupervisorSettings : public QObject {
    Q_OBJECT

    struct Told : SupervisorFixture {
        explicit Told(int nodes) : SupervisorFixture(nodes) { settings.emplace(table, access); }
        ~Told() {
            table.end();
            settings.reset();
        }
        bool runs(const std::string& node) const { return stateOf(node) == ProcessState::running; }
        Recorder::Told of(const std::string& node) const {
            return recorder.told(table.at(table.find(node).value()).spec.adminSocket);
        }
        Recorder recorder;
        NodeAccess access = recorder.access();
        std::optional<Settings> settings;
    };

private slots:
    void nodeIsRunningOnceItHasAllSettings() {
        Told fixture(2);
        QVERIFY(fixture.settings->setDisk("n1", {5, false}).ok());
        QVERIFY(fixture.processes.start("n1").ok());
        QTRY_VERIFY_WITH_TIMEOUT(fixture.runs("n1"), kWithinMs);
        QCOMPARE(fixture.of("n1").disk.syncDelayNs, 5);
        const std::vector<observe::LinkFaults> links = fixture.of("n1").links;
        QVERIFY(std::any_of(links.begin(), links.end(), [&](const observe::LinkFaults& link) {
            return link.from == fixture.table.at(0).spec.id && link.to == fixture.table.at(1).spec.id;
        }));
        QCOMPARE(fixture.of("n1").paces, 1);
        QCOMPARE(fixture.of("n2").paces, 0);
    }

    // A change made while a node is receiving its initial settings must reach it too.
    void concurrentChangeIsNotLost() {
        Told fixture(1);
        std::atomic<bool> first = true;
        fixture.access.control = [&, make = fixture.access.control](const std::string& address) {
            auto client = make(address);
            if (!first.exchange(false)) return client;
            // This call carries the old pace, because the node is not marked as running yet.
            (void)client->setPace({});
            (void)fixture.settings->setPace(paceOf(PacePreset::paper));
            return client;
        };
        QVERIFY(fixture.processes.start("n1").ok());
        QTRY_VERIFY_WITH_TIMEOUT(fixture.runs("n1"), kWithinMs);
        QTRY_COMPARE_WITH_TIMEOUT(fixture.of("n1").pace.tickNs, 5'000'000, kWithinMs);
    }

    void diskFailureIsClearedOnExit() {
        Told fixture(1);
        QVERIFY(fixture.processes.start("n1").ok());
        QTRY_VERIFY_WITH_TIMEOUT(fixture.runs("n1"), kWithinMs);
        QVERIFY(fixture.settings->setDisk("n1", {7, true}).ok());
        QVERIFY(fixture.of("n1").disk.failNext && fixture.settings->diskOf("n1").failNext);
        fixture.host.end(fixture.table.at(0).pid, 1);
        QCOMPARE(fixture.settings->diskOf("n1").failNext, false);
        QVERIFY(fixture.processes.start("n1").ok());
        QTRY_VERIFY_WITH_TIMEOUT(fixture.runs("n1"), kWithinMs);
        QCOMPARE(fixture.of("n1").disk.failNext, false);
        QCOMPARE(fixture.of("n1").disk.syncDelayNs, 7);  // it is still slow
    }

    void faultsFollowAMemberToItsNewId() {
        Told fixture(3);
        QVERIFY(fixture.settings->changeFaults([](FaultTable& faults) { return faults.cut("n1", "n2", false); }).ok());
        QVERIFY(fixture.table.changeSpec([](ClusterSpec& spec) { spec.nodes[0].id = 77; }).ok());
        const auto faults = fixture.settings->faults();
        QCOMPARE(faults.size(), std::size_t{1});
        QCOMPARE(faults[0].from, observe::NodeId{77});
        QVERIFY(fixture.table.changeSpec([](ClusterSpec& spec) { spec.nodes.erase(spec.nodes.begin()); }).ok());
        QVERIFY(fixture.settings->faults().empty());
    }
};

RAFTARIUM_TEST_CLASS(TestSupervisorSettings)
#include "test_supervisor_settings.moc"
