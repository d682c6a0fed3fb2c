// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check how long SettleDetector waits, with a model cluster and an election timeout of one second.
#include "cluster/teaching/lesson/settle_detector.h"
#include "tests/runner/test_class.h"
#include "tests/teaching/lesson/model_run.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::lesson;

class TestSettleDetector : public QObject {
    Q_OBJECT

    // The facts keep changing until the second `lastChange`.
    static int secondsToSettle(const observe::ClusterState& state, int lastChange = 0) {
        SettleDetector detector(1000);
        int second = 0;
        while (!detector.hasSettled(state, std::to_string(std::min(second, lastChange)), second * kSecondNs)) ++second;
        return second;
    }

private slots:
    void waitsForChangesToStop() {
        QCOMPARE(secondsToSettle(modelCluster()), 1);
        QCOMPARE(secondsToSettle(modelCluster(), 4), 5);
        QCOMPARE(secondsToSettle(modelCluster(), 1000), 15);
    }
    void waitsForAPossibleElection() {
        observe::ClusterState state = modelCluster();
        nodeOf(state, 1).process = observe::ProcessState::stopped;
        QCOMPARE(secondsToSettle(state), 15);
        nodeOf(state, 2).process = observe::ProcessState::paused;  // no majority is left
        QCOMPARE(secondsToSettle(state), 3);
    }
};

RAFTARIUM_TEST_CLASS(TestSettleDetector)
#include "test_settle_detector.moc"
