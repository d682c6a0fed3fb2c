// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/telemetry/codec.h"
#include "cluster/common/telemetry/operation_codec.h"
#include "proto/raftarium/telemetry.pb.h"
#include "proto/raftarium/trace.pb.h"
#include "tests/runner/test_class.h"

#include <QtTest>

#include <utility>

using namespace raftarium;
using namespace raftarium::telemetry;

class TestOldSummaries : public QObject {
    Q_OBJECT
private slots:
    void summariesAreUnderstood() {
        using Kind = OperationKind;
        const std::pair<std::string, Kind> summaries[] = {{"noop", Kind::noop},
                                                          {"put x = 5", Kind::put},
                                                          {"put x = ", Kind::put},
                                                          {"put x lease 1f", Kind::put},
                                                          {"put x = lease 1f", Kind::put},
                                                          {"put x = …", Kind::put},
                                                          {"put a = b = c", Kind::put},
                                                          {"delete a..b", Kind::deleteRange},
                                                          {"delete a..", Kind::deleteRange},
                                                          {"range k", Kind::range},
                                                          {"txn 1 op", Kind::txn},
                                                          {"txn 12 ops", Kind::txn},
                                                          {"compact 7", Kind::compact},
                                                          {"lease grant 60 s", Kind::leaseGrant},
                                                          {"lease revoke -1", Kind::leaseRevoke},
                                                          {"lease checkpoint 2", Kind::leaseCheckpoint},
                                                          {"alarm raise NOSPACE on 1a2b", Kind::alarmRaise},
                                                          {"alarm clear CORRUPT on 0", Kind::alarmClear},
                                                          {"cluster version 3.4.0", Kind::clusterVersion},
                                                          {"publish n1", Kind::publish},
                                                          {"downgrade cancel", Kind::downgradeCancel},
                                                          {"auth enable", Kind::auth},
                                                          {"user add alice", Kind::auth},
                                                          {"add n4 http://a:1,http://b:1", Kind::addMember},
                                                          {"add learner 1a2b http://b:1", Kind::addLearner},
                                                          {"promote 1a2b", Kind::promoteMember},
                                                          {"remove 1a2b", Kind::removeMember},
                                                          {"add 1, add learner 3, remove 2", Kind::addMember},
                                                          {"leave joint configuration", Kind::leaveJoint},
                                                          {"request (not decodable)", Kind::malformedRequest}};
        for (const auto& [summary, kind] : summaries) {
            const Operation operation = parseOldSummary(summary);
            QVERIFY2(operation.kind == kind && operation.originalSummary.empty(), summary.c_str());
            QCOMPARE(summaryOf(operation), summary);
        }
        QVERIFY(parseOldSummary("").kind == Kind::none);
    }

    void fieldsAreRecovered() {
        const Operation put = parseOldSummary("put a\\nb = \\xff\"q\" lease 1a2b");
        QCOMPARE(put.key, std::string("a\nb"));
        QCOMPARE(put.value, std::string("\xff\"q\""));
        QCOMPARE(put.valueSize, 4U);
        QCOMPARE(put.lease, std::int64_t{0x1a2b});
        QCOMPARE(parseOldSummary("delete a..").rangeEnd, std::string(1, '\0'));
        QCOMPARE(parseOldSummary("compact 7").revision, std::int64_t{7});
        QCOMPARE(parseOldSummary("remove 1a2b").member, std::uint64_t{0x1a2b});
        QCOMPARE(parseOldSummary("promote n4 http://a:1").name, std::string("n4"));
        QCOMPARE(assignmentText(parseOldSummary("put x = 8" + std::string(100, '.') + "…")), std::string("x = 8"));
    }

    void otherSummariesAreKeptAsTheyAre() {
        for (const std::string summary : {"DELETE /1/a", "put x = \\q", "txn many ops", "add 1, remove…"}) {
            v1::EntrySummary old, copy;
            old.set_text(summary);
            const SharedOperation operation = decodeOperation(old);
            QCOMPARE(summaryOf(*operation), summary);
            encodeOperation(*operation, copy);
            QCOMPARE(copy.text(), summary);
            QVERIFY(decodeOperation(copy) == operation);
        }
    }

    void fieldsTakePrecedenceOverTheSummary() {
        v1::ClientRequest request;
        encodeOperation(Operation(BasicOperation{.kind = OperationKind::put, .key = "a = b", .value = "c"}), request);
        QCOMPARE(request.text(), std::string("put a = b = c"));
        QCOMPARE(decodeOperation(request)->key, std::string("a = b"));
    }

    void newerKindsKeepTheirSummary() {
        v1::EntrySummary entry;
        entry.set_text("swap a b");
        entry.mutable_operation()->mutable_basic()->set_kind(static_cast<v1::OperationKind>(200));
        const SharedOperation operation = decodeOperation(entry);
        QVERIFY(operation->kind == OperationKind::unknown);
        QCOMPARE(summaryOf(*operation), std::string("swap a b"));
    }

    void onlyOldProcessStatusesAreParsed() {
        trace::v1::TraceRecord record;
        Event event;
        record.mutable_process()->set_text("exited with 1: disk full");
        QVERIFY(decodeSupervisorEvent(record, event));
        QCOMPARE(std::get<ProcessChanged>(event.kind).text, std::string("disk full"));
        QCOMPARE(parseOldProcessMessage("killed (SIGKILL)"), std::string());
        const Event exited{1, 1, 0, ProcessChanged{ProcessState::stopped, "n1", 1, 0, "stopped: no space"}};
        QVERIFY(encodeSupervisorEvent(exited, record) && decodeSupervisorEvent(record, event));
        QVERIFY(event == exited);
    }
};

RAFTARIUM_TEST_CLASS(TestOldSummaries)
#include "test_old_summaries.moc"
