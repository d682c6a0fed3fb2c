// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check at which messages a step of the cluster clock stops.
#include "cluster/server/node/loop/step_events.h"
#include "tests/runner/test_class.h"

#include <QTest>

class TestStepEvents : public QObject {
    Q_OBJECT

private slots:
    void aHeartbeatStopsAStepOnlyIfItsTermIsOld() {
        raftarium::raft::Message heartbeat;
        heartbeat.type = raftarium::raft::MessageType::heartbeat;
        heartbeat.term = 3;
        raftarium::node::StepEvents events;
        events.addMessage(heartbeat, 3);
        QCOMPARE(events.visible(), 0U);
        events.addMessage(heartbeat, 4);
        QCOMPARE(events.visible(), 1U);
    }
};

RAFTARIUM_TEST_CLASS(TestStepEvents)
#include "test_step_events.moc"
