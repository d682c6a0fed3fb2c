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
using control::testing::Parts;
using observe::ProcessState;

class TestSupervisorSettings : public QObject {
    Q_OBJECT

    struct Told : Parts {
        explicit Told(int nodes) : Parts(nodes) { settings.emplace(table, access); }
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
    void aNodeRunsWhenItKnowsEverything() {
        Told parts(2);
        QVERIFY(parts.settings->setDisk("n1", {5, false}).ok());
        QVERIFY(parts.processes.start("n1").ok());
        QTRY_VERIFY_WITH_TIMEOUT(parts.runs("n1"), kWithinMs);
        QCOMPARE(parts.of("n1").disk.syncDelayNs, 5);
        const std::vector<observe::LinkFaults> links = parts.of("n1").links;
        QVERIFY(std::any_of(links.begin(), links.end(), [&](const observe::LinkFaults& link) {
            return link.from == parts.table.at(0).spec.id && link.to == parts.table.at(1).spec.id;
        }));
        QCOMPARE(parts.of("n1").paces, 1);
        QCOMPARE(parts.of("n2").paces, 0);
    }

    // A change made while a node is receiving its initial settings must reach it too.
    void aChangeMeanwhileIsNotLost() {
        Told parts(1);
        std::atomic<bool> first = true;
        parts.access.control = [&, make = parts.access.control](const std::string& address) {
            auto client = make(address);
            if (!first.exchange(false)) return client;
            // This call carries the old pace, because the node is not marked as running yet.
            (void)client->setPace({});
            (void)parts.settings->setPace(paceOf(PacePreset::paper));
            return client;
        };
        QVERIFY(parts.processes.start("n1").ok());
        QTRY_VERIFY_WITH_TIMEOUT(parts.runs("n1"), kWithinMs);
        QTRY_COMPARE_WITH_TIMEOUT(parts.of("n1").pace.tickNs, 5'000'000, kWithinMs);
    }

    void aFailureOfTheDiskIsOverWithTheProcess() {
        Told parts(1);
        QVERIFY(parts.processes.start("n1").ok());
        QTRY_VERIFY_WITH_TIMEOUT(parts.runs("n1"), kWithinMs);
        QVERIFY(parts.settings->setDisk("n1", {7, true}).ok());
        QVERIFY(parts.of("n1").disk.failNext && parts.settings->diskOf("n1").failNext);
        parts.host.end(parts.table.at(0).pid, 1);
        QCOMPARE(parts.settings->diskOf("n1").failNext, false);
        QVERIFY(parts.processes.start("n1").ok());
        QTRY_VERIFY_WITH_TIMEOUT(parts.runs("n1"), kWithinMs);
        QCOMPARE(parts.of("n1").disk.failNext, false);
        QCOMPARE(parts.of("n1").disk.syncDelayNs, 7);  // it is still slow
    }

    void faultsFollowAMemberToItsNewId() {
        Told parts(3);
        QVERIFY(parts.settings->changeFaults([](FaultTable& faults) { return faults.cut("n1", "n2", false); }).ok());
        QVERIFY(parts.table.changeSpec([](ClusterSpec& spec) { spec.nodes[0].id = 77; }).ok());
        const auto faults = parts.settings->faults();
        QCOMPARE(faults.size(), std::size_t{1});
        QCOMPARE(faults[0].from, observe::NodeId{77});
        QVERIFY(parts.table.changeSpec([](ClusterSpec& spec) { spec.nodes.erase(spec.nodes.begin()); }).ok());
        QVERIFY(parts.settings->faults().empty());
    }
};

RAFTARIUM_TEST_CLASS(TestSupervisorSettings)
#include "test_supervisor_settings.moc"
