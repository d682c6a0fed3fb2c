// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests show that each audit of a write plan can fail. The tests in tests/control/plan run the audits on real
// plans.
#include "cluster/control/plan/plan_audit.h"
#include "tests/runner/test_class.h"

#include <QTest>

namespace raftarium::control {

class TestPlanAudit : public QObject {
    Q_OBJECT

    // Returns a plan that moves a/1 to b/1, and a/2 to b/2.
    static WritePlan movePlan() {
        WritePlan plan;
        plan.operation = WritePlan::Operation::move;
        for (const char* name : {"1", "2"}) {
            WriteStep& step = plan.steps.emplace_back();
            step.key = std::string("b/") + name;
            step.sourceKey = std::string("a/") + name;
            step.wanted.value = "value";
        }
        return plan;
    }

private slots:
    void eachKeyHasOneStep() {
        QVERIFY(auditPlanSteps(movePlan()).ok());
        for (const char* key : {"b/1", "b/0"}) {
            WritePlan plan = movePlan();
            plan.steps[1].key = key;
            QVERIFY2(!auditPlanSteps(plan).ok(), key);
        }
        WritePlan chained = movePlan();
        chained.steps[1].sourceKey = "b/1";
        QVERIFY(!auditPlanSteps(chained).ok());
    }

    void aDeletionFollowsItsCopy() {
        WritePlan plan = movePlan();
        const std::vector<WriteStep*> steps{&plan.steps[0], &plan.steps[1]};
        client::Txn txn;
        txn.success.emplace_back(client::TxnPut{"b/1", "value", client::PutOptions()});
        txn.success.emplace_back(client::TxnDelete{"a/1", {}});
        QVERIFY(auditMoveOrder(steps, txn).ok());
        txn.success.emplace_back(client::TxnDelete{"a/2", {}});
        txn.success.emplace_back(client::TxnPut{"b/2", "value", client::PutOptions()});
        QVERIFY(!auditMoveOrder(steps, txn).ok());
    }

    void theCountsAddUp() {
        WritePlan plan = movePlan();
        plan.steps[0].outcome = WriteOutcome::written;
        QVERIFY(!auditFinalCounts(plan.counts(), 2).ok());
        plan.steps[1].outcome = WriteOutcome::conflict;
        QVERIFY(auditFinalCounts(plan.counts(), 2).ok());
        QVERIFY(!auditFinalCounts(plan.counts(), 3).ok());
    }
};

}  // namespace raftarium::control

using raftarium::control::TestPlanAudit;
RAFTARIUM_TEST_CLASS(TestPlanAudit)
#include "test_plan_audit.moc"
