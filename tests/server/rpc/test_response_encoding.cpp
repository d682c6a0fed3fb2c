// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Answers to txns, which are written without protobuf's own code: the bytes are those that it would write.
#include "cluster/server/rpc/api/response_encoding.h"
#include "cluster/server/wire/go_fields.h"
#include "proto/etcd/rpc.pb.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;

namespace {

constexpr rpc::HeaderValues kHeader{1, 2, 9, 4};

mvcc::KeyValue pair(std::string key) { return {std::move(key), "v", 1, 2, 3, 4}; }

mvcc::TxnResult oneOfEach() {
    mvcc::TxnResult txn;
    txn.revision = 9;
    txn.succeeded = true;
    mvcc::RangeResult range;
    range.revision = 9;
    range.kvs = {pair("k"), pair(std::string(200, 'l'))};
    range.more = true;
    range.count = 3;
    txn.results.push_back({std::move(range)});
    mvcc::PutResult put;
    put.revision = 9;
    put.prevKv = std::make_unique<mvcc::KeyValue>(pair("p"));
    txn.results.push_back({std::move(put)});
    mvcc::DeleteResult del;
    del.revision = 9;
    del.deleted = 2;
    del.prevKvs = {pair("d")};
    txn.results.push_back({std::move(del)});
    txn.results.push_back({mvcc::NestedResult()});
    return txn;
}

// Empty: it is not there, or the message is malformed.
std::string_view fieldOf(std::string_view message, std::int32_t number) {
    std::string_view found;
    wire::GoFields fields(message);
    while (fields.next())
        if (fields.number() == number) found = fields.bytes();
    return fields.ok() ? found : std::string_view();
}

}  // namespace

class TestResponseEncoding : public QObject {
    Q_OBJECT
private slots:
    void txnsAsProtobufWritesThem() {
        mvcc::TxnResult txn = oneOfEach();
        auto inner = std::make_unique<mvcc::TxnResult>(oneOfEach());
        inner->results.push_back({std::make_unique<mvcc::TxnResult>()});
        txn.results.push_back({std::move(inner)});
        txn.results.push_back({mvcc::PutResult{9, nullptr}});
        const std::string bytes = rpc::encodeTxnResponse(kHeader, txn);
        etcdserverpb::TxnResponse read;
        QVERIFY(read.ParseFromString(bytes));
        QCOMPARE(read.SerializeAsString(), bytes);
        QVERIFY(read.succeeded());
        QCOMPARE(read.header().raft_term(), 4U);
        QCOMPARE(read.responses_size(), 6);
        QCOMPARE(read.responses(0).response_range().kvs(1).key().size(), 200U);
        QCOMPARE(read.responses(0).response_range().count(), 3);
        QCOMPARE(read.responses(1).response_put().prev_kv().key(), std::string("p"));
        QCOMPARE(read.responses(2).response_delete_range().deleted(), 2);
        QCOMPARE(read.responses(3).response_case(), etcdserverpb::ResponseOp::RESPONSE_NOT_SET);
        const auto& nested = read.responses(4).response_txn();
        QVERIFY(nested.has_header() && nested.header().revision() == 0);
        QCOMPARE(nested.responses(0).response_range().header().revision(), 9);
        QVERIFY(nested.responses(4).response_txn().has_header());
        QCOMPARE(read.responses(5).response_put().header().revision(), 9);
    }

    // Protobuf cannot read them again.
    void deepOnes() {
        constexpr int depth = 100'000;
        mvcc::TxnResult txn;
        for (int i = 0; i < depth; ++i) {
            mvcc::TxnResult outer;
            outer.results.push_back({std::make_unique<mvcc::TxnResult>(std::move(txn))});
            txn = std::move(outer);
        }
        const std::string bytes = rpc::encodeTxnResponse(kHeader, txn);
        int levels = 0;
        for (std::string_view at = bytes; !(at = fieldOf(fieldOf(at, 3), 4)).empty();) ++levels;
        QCOMPARE(levels, depth);
    }
};

RAFTARIUM_TEST_CLASS(TestResponseEncoding)
#include "test_response_encoding.moc"
