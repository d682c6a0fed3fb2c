// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/pair.h"
#include "tests/control/noting_cluster.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::control;

class TestControlPair : public QObject {
    Q_OBJECT
private slots:
    void bothGetTheSame() {
        NotingCluster first(3), second(3);
        for (const Action& action :
             {Action(KillNode{"n2"}), Action(Put{"x", "1"}), Action(Partition{{{"n1"}, {"n2"}}})})
            QVERIFY(applyToBoth(first, second, action).ok());
        QVERIFY(first.done() == second.done());
        QCOMPARE(first.done().size(), std::size_t{3});
    }
    // What the two are compared by, and what only one of them has.
    void someThingsAreTheFirstOnesAlone() {
        NotingCluster first(3), second(3);
        for (const Action& action :
             {Action(SetProtocol{false, false}), Action(ResolveHeld{{"n1", 42, 0}, HeldAction::drop}),
              Action(Checkpoint{"copy"}), Action(StopAll{})})
            QVERIFY(applyToBoth(first, second, action).ok());
        QCOMPARE(first.done().size(), std::size_t{4});
        QVERIFY(second.done().empty());
        QVERIFY(isForBoth(ResolveHeld{}));  // all held messages
    }
    void whoRefusesIsSaid() {
        NotingCluster first(3), second(3);
        second.refuses = true;
        const auto outcome = applyToBoth(first, second, KillNode{"n1"});
        QCOMPARE(outcome.error().code, base::Errc::unavailable);
        QVERIFY(outcome.error().text.find("the action succeeded in this cluster but failed in cluster") == 0);
    }
};

RAFTARIUM_TEST_CLASS(TestControlPair)
#include "test_control_pair.moc"
