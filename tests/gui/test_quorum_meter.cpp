// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check which nodes the leader's quorum meter counts during a membership change.
#include "gui/stage/log_window.h"
#include "tests/runner/test_class.h"

#include <QTest>

class TestQuorumMeter : public QObject {
    Q_OBJECT
private slots:
    void countsAsTheLeaderDoes() {
        namespace observe = raftarium::observe;
        observe::NodeState leader;
        leader.id = 2;
        leader.known = true;
        leader.process = observe::ProcessState::running;
        leader.role = observe::Role::leader;
        leader.log.lastIndex = leader.log.durableIndex = 10;
        observe::Configuration ofCluster;
        ofCluster.voters = {1};
        const auto shown = [&] {
            const auto quorum = raftarium::gui::quorumOf(leader, ofCluster).value();
            return QStringLiteral("%1 of %2").arg(quorum.agreed).arg(quorum.voters);
        };
        QCOMPARE(shown(), "0 of 1");
        leader.configuration.voters = {1, 2, 3};
        QCOMPARE(shown(), "1 of 3");
        leader.configuration.votersOutgoing = {1, 2, 3, 4, 5};
        QCOMPARE(shown(), "1 of 3");
        leader.configuration.voters = {2};
        QCOMPARE(shown(), "1 of 5");
    }
};

RAFTARIUM_TEST_CLASS(TestQuorumMeter)
#include "test_quorum_meter.moc"
