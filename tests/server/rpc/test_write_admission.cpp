// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Writes against the quota, before they are proposed (node/write_admission.h).
#include "cluster/server/mvcc/txn/api_error.h"
#include "cluster/server/node/requests/write_admission.h"
#include "tests/runner/test_class.h"
#include "tests/server/rpc/fake_node.h"

#include <QTest>

using namespace raftarium;
using mvcc::ApiError;

namespace {

constexpr std::int64_t kQuota = 80'000;

mvcc::StoreOptions withQuota(std::int64_t bytes) {
    mvcc::StoreOptions options;
    options.quotaBytes = bytes;
    return options;
}

struct AdmissionFixture {
    AdmissionFixture() : node(withQuota(kQuota)), admission(node) {}
    ApiError put(std::int64_t bytes) {
        const base::Status status = admission.admit(mvcc::PutOp{.key = "k", .value = "v"}, bytes);
        return status ? ApiError::none : mvcc::apiErrorOf(status.error());
    }
    test::FakeNode node;
    node::WriteAdmission admission;
};

}  // namespace

class TestWriteAdmission : public QObject {
    Q_OBJECT
private slots:
    void whatFitsIsAdmitted() {
        AdmissionFixture f;
        QCOMPARE(f.put(300), ApiError::none);
    }
    void whatDoesNotFitIsRejected() {
        AdmissionFixture f;
        f.node.overrideSize(kQuota);
        QCOMPARE(f.put(300), ApiError::noSpace);
    }
    void aStoreThatOtherMembersHaveFilledRejectsTheNextWrite() {
        AdmissionFixture f;
        f.node.overrideSize(0);
        QCOMPARE(f.put(300), ApiError::none);
        f.node.overrideSize(kQuota);
        QCOMPARE(f.put(300), ApiError::noSpace);
    }
    void whileAnAlarmIsRaisedEveryWriteIsChecked() {
        AdmissionFixture f;
        f.node.overrideSize(kQuota);
        QCOMPARE(f.put(300), ApiError::noSpace);
        f.node.runOnLoop([](node::RaftLoop& loop) { loop.raiseNoSpace([](const base::Status&) {}); });
        f.node.overrideSize(0);
        QCOMPARE(f.put(1), ApiError::noSpace);  // until it is disarmed
    }
    void withoutAQuotaEverythingIsAdmitted() {
        test::FakeNode node(withQuota(-1));
        node::WriteAdmission admission(node);
        node.overrideSize(std::int64_t{1} << 50);
        QVERIFY(admission.admit(mvcc::PutOp{.key = "k", .value = "v"}, 1 << 30).ok());
    }
};

RAFTARIUM_TEST_CLASS(TestWriteAdmission)
#include "test_write_admission.moc"
