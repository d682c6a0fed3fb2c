// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What a request needs of its caller. ada may read and write k, read r, and write w.
#include "cluster/server/auth/request_access.h"
#include "tests/runner/test_class.h"
#include "tests/support/memory_backend.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::auth;
using mvcc::ApiError;

namespace {

mvcc::PutOp put(std::string_view key, std::int64_t lease = 0) {
    mvcc::PutOp op;
    op.key = key;
    op.value = "1";
    op.lease = lease;
    return op;
}

mvcc::PutOp putForPrevious(std::string_view key) {
    mvcc::PutOp op = put(key);
    op.prevKv = true;
    return op;
}

struct AccessFixture {
    AccessFixture() {
        RAFTARIUM_CHECK(store.open().ok() && users.open().ok());
        applied(mvcc::LeaseGrantOp{1, 600});
        applied(mvcc::LeaseGrantOp{2, 600});
        applied(put("k", 1));
        applied(put("secret", 2));
        for (const Request& step :
             {Request(AddUser{.name = kRoot, .noPassword = true}), Request(GrantRole{kRoot, kRoot}),
              Request(AddUser{.name = "ada", .noPassword = true}), Request(AddRole{"some"}),
              Request(GrantRole{"ada", "some"}), Request(GrantPermission{"some", true, Access::readWrite, "k", {}}),
              Request(GrantPermission{"some", true, Access::read, "r", {}}),
              Request(GrantPermission{"some", true, Access::write, "w", {}}), Request(Enable{})})
            RAFTARIUM_CHECK(users.apply(step, {}, {++index, 0}).ok());
    }
    void applied(const mvcc::Request& request) { RAFTARIUM_CHECK(store.apply(++index, 1, request).ok()); }
    ApiError check(const mvcc::Request& request, std::string_view user = "ada") const {
        const base::Status status = checkRequest(users, {user, users.revision()}, request, store);
        return status ? ApiError::none : mvcc::apiErrorOf(status.error());
    }

    mvcc::MemoryBackend backend;
    mvcc::Store store{backend, {}};
    UserStore users{backend, {}};
    std::uint64_t index = 0;
};

mvcc::TxnOp txnWith(mvcc::Operation operation, bool onFailure) {
    mvcc::TxnOp txn;
    (onFailure ? txn.failure : txn.success).push_back(std::move(operation));
    return txn;
}

constexpr auto kDenied = ApiError::permissionDenied;

}  // namespace

class TestRequestAccess : public QObject {
    Q_OBJECT
private slots:
    void plainRequests() {
        const AccessFixture f;
        QCOMPARE(f.check(put("w")), ApiError::none);
        QCOMPARE(f.check(put("r")), kDenied);
        QCOMPARE(f.check(mvcc::RangeOp{.range = {"r", {}}}), ApiError::none);
        QCOMPARE(f.check(mvcc::RangeOp{.range = {"w", {}}}), kDenied);
        QCOMPARE(f.check(mvcc::DeleteOp{{"w", {}}}), ApiError::none);
        QCOMPARE(f.check(mvcc::DeleteOp{{"k", "x"}}), kDenied);
        QCOMPARE(f.check(mvcc::DeleteOp{{"k", "x"}}, kRoot), ApiError::none);
    }
    void previousValuesNeedReading() {
        const AccessFixture f;
        QCOMPARE(f.check(putForPrevious("w")), kDenied);
        QCOMPARE(f.check(putForPrevious("k")), ApiError::none);
        QCOMPARE(f.check(mvcc::DeleteOp{{"w", {}}, true}), kDenied);
    }
    // Revoking a lease deletes its keys.
    void leasesNeedTheirKeys() {
        const AccessFixture f;
        QCOMPARE(f.check(mvcc::LeaseRevokeOp{1}), ApiError::none);
        QCOMPARE(f.check(mvcc::LeaseRevokeOp{2}), kDenied);
        QCOMPARE(f.check(mvcc::LeaseRevokeOp{2}, kRoot), ApiError::none);
        QCOMPARE(f.check(mvcc::LeaseRevokeOp{9}), ApiError::none);  // the store says that there is none
        QCOMPARE(f.check(put("k", 2)), kDenied);
        QCOMPARE(f.check(put("k", 1)), ApiError::none);
    }
    void transactionsNeedAllTheyMention() {
        const AccessFixture f;
        for (const bool onFailure : {false, true}) {
            QCOMPARE(f.check(txnWith({put("k")}, onFailure)), ApiError::none);
            QCOMPARE(f.check(txnWith({put("r")}, onFailure)), kDenied);
            QCOMPARE(f.check(txnWith({putForPrevious("w")}, onFailure)), kDenied);
            QCOMPARE(f.check(txnWith({put("k", 2)}, onFailure)), kDenied);
            QCOMPARE(f.check(txnWith({mvcc::RangeOp{.range = {"w", {}}}}, onFailure)), kDenied);
            QCOMPARE(f.check(txnWith({mvcc::DeleteOp{{"r", {}}}}, onFailure)), kDenied);
            auto inner = std::make_unique<mvcc::TxnOp>(txnWith({put("r")}, onFailure));
            QCOMPARE(f.check(txnWith({std::move(inner)}, onFailure)), kDenied);
        }
        mvcc::TxnOp guarded = txnWith({put("k")}, false);
        guarded.compares.emplace_back().range = {"w", {}};
        QCOMPARE(f.check(mvcc::Request(std::move(guarded))), kDenied);
    }
    void whileUsersAreNotCheckedAllMay() {
        AccessFixture f;
        QVERIFY(f.users.apply(Disable{}, {kRoot, 1}, {++f.index, 0}).ok());
        QCOMPARE(f.check(mvcc::DeleteOp{{"a", "z"}}, ""), ApiError::none);
        QCOMPARE(f.check(mvcc::LeaseRevokeOp{2}, ""), ApiError::none);
    }
};

RAFTARIUM_TEST_CLASS(TestRequestAccess)
#include "test_request_access.moc"
