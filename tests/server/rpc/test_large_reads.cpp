// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Reads over many keys must leave the edge thread, which also runs the Raft loop. Each test client is behind with its
// responses, which holds back only reads that are queued for the worker thread.
#include "tests/runner/test_class.h"
#include "tests/server/rpc/fake_api.h"

#include <QTest>

using namespace raftarium;

class TestLargeReads : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        m_api = std::make_unique<test::FakeApi>();
        for (int first = 0; first < kKeys; first += 100) {
            etcdserverpb::TxnRequest txn;
            for (int i = first; i < first + 100; ++i)
                txn.add_success()->mutable_request_put()->set_key("k" + std::to_string(100'000 + i));
            QVERIFY(m_api->call("/etcdserverpb.KV/Txn", txn.SerializeAsString()).status.ok());
        }
        m_all.set_key("k");
        m_all.set_range_end("l");
        m_all.set_serializable(true);
    }
    void cleanupTestCase() { m_api.reset(); }

    void countsAndPagesLeaveTheEdgeThread() {
        for (const bool countOnly : {true, false}) {
            etcdserverpb::RangeRequest request = m_all;
            request.set_count_only(countOnly);
            request.set_limit(1);
            etcdserverpb::RangeResponse response;
            QVERIFY(isQueued("Range", request, response));
            QCOMPARE(response.count(), kKeys);
            QCOMPARE(response.kvs_size(), countOnly ? 0 : 1);
            request.set_range_end("k100010");
            QVERIFY(!isQueued("Range", request, response));
            QCOMPARE(response.count(), 10);
        }
    }

    void readOnlyTxnsLeaveTheEdgeThread() {
        etcdserverpb::TxnRequest request;
        etcdserverpb::RangeRequest& range = *request.add_success()->mutable_request_range();
        range = m_all;
        etcdserverpb::TxnResponse response;
        QVERIFY(isQueued("Txn", request, response));
        QCOMPARE(response.responses(0).response_range().kvs_size(), kKeys);
        range.set_range_end("k100010");
        QVERIFY(!isQueued("Txn", request, response));
        etcdserverpb::Compare& compare = *request.add_compare();
        compare.set_key("k");
        compare.set_range_end("l");
        compare.set_version(1);
        QVERIFY(isQueued("Txn", request, response));
        QVERIFY(response.succeeded());
    }

private:
    static constexpr int kKeys = 10'100;

    template <typename Request, typename Response>
    bool isQueued(const std::string& method, const Request& request, Response& response) {
        test::FakeCall call(m_api->served.edge, request.SerializeAsString());
        call.fallBehind();
        call.start(m_api->served.table, "/etcdserverpb.KV/" + method);
        const bool queued = !call.answered();
        if (queued) call.catchUp();
        if (!response.ParseFromString(call.outcome().response)) response.Clear();
        return queued;
    }

    std::unique_ptr<test::FakeApi> m_api;
    etcdserverpb::RangeRequest m_all;
};

RAFTARIUM_TEST_CLASS(TestLargeReads)
#include "test_large_reads.moc"
