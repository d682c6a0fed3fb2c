// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that the merged parts of KV/RangeStream equal the Range response, and cover clients that stop
// reading.
#include "tests/runner/test_class.h"
#include "tests/server/rpc/fake_api.h"

#include <QTest>

using namespace raftarium;

class TestRangeStream : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_api = std::make_unique<test::FakeApi>();
        for (int batch = 0; batch < 25; ++batch) {
            etcdserverpb::TxnRequest txn;
            for (int i = 0; i < 100; ++i)
                txn.add_success()->mutable_request_put()->set_key("k" + std::to_string(10'000 + batch * 100 + i));
            QVERIFY(m_api->call("/etcdserverpb.KV/Txn", txn.SerializeAsString()).status.ok());
        }
        m_request = {};
        m_request.set_key("k");
        m_request.set_range_end(std::string(1, '\0'));
    }

    void matchesRange() {
        for (const auto& [limit, parts] :
             {std::pair{0, 3}, {-1, 3}, {1, 1}, {1000, 1}, {1001, 2}, {2000, 2}, {2500, 3}, {9999, 3}}) {
            m_request.set_limit(limit);
            compareWithRange(parts);
        }
        m_request.set_sort_order(etcdserverpb::RangeRequest::ASCEND);
        m_request.set_serializable(true);
        m_request.set_revision(21);
        compareWithRange(2);
        m_request.set_count_only(true);
        compareWithRange(1);
        m_request = {};
        for (const char* key : {"k10007", "none"}) {
            m_request.set_key(key);
            compareWithRange(1);
        }
    }

    void largeValuesMakeShortParts() {
        for (const char* key : {"l1", "l2", "l3"}) put(key, std::string(300'000, 'v'));
        m_request.set_key("l");
        compareWithRange(3);
        m_request.set_keys_only(true);
        compareWithRange(1);
    }

    void allPartsHaveOneRevision() {
        const auto stream = open(true);
        QTRY_COMPARE(stream->waiting(), 1U);
        put("z", "later");
        QCOMPARE(stream->waiting(), 1U);
        stream->hold(false);
        etcdserverpb::RangeStreamResponse whole;
        while (const auto part = stream->next()) QVERIFY(whole.MergeFromString(*part));
        QCOMPARE(whole.range_response().kvs_size(), 2500);
        QCOMPARE(whole.range_response().header().revision(), 26);
    }

    void aCompactionEndsIt() {
        const auto stream = open(true);
        QVERIFY(stream->next());
        put("z", "later");
        etcdserverpb::CompactionRequest compaction;
        compaction.set_revision(27);
        QVERIFY(m_api->call("/etcdserverpb.KV/Compact", compaction.SerializeAsString()).status.ok());
        stream->hold(false);
        QCOMPARE(stream->status().text, std::string("etcdserver: mvcc: required revision has been compacted"));
    }

    void clientsThatLeaveDisturbNobody() {
        for (int i = 0; i < 50; ++i) open(false)->cancel();
        compareWithRange(3);
    }

    void rejectedRequests() {
        m_request.set_min_mod_revision(3);
        QCOMPARE(open(false)->status().text, std::string("RangeStream does not support revision filters"));
        m_request.set_sort_order(etcdserverpb::RangeRequest::DESCEND);
        QCOMPARE(open(false)->status().text, std::string("RangeStream does not support custom sort orders"));
        m_request = {};
        QCOMPARE(open(false)->status().text, std::string("etcdserver: key is not provided"));
    }

private:
    void put(const std::string& key, const std::string& value) {
        etcdserverpb::PutRequest request;
        request.set_key(key);
        request.set_value(value);
        QVERIFY(m_api->call("/etcdserverpb.KV/Put", request.SerializeAsString()).status.ok());
    }
    std::unique_ptr<test::FakeStream> open(bool held) {
        auto stream =
            std::make_unique<test::FakeStream>(m_api->served.edge, m_api->served.table, "/etcdserverpb.KV/RangeStream");
        stream->hold(held);
        stream->send(m_request.SerializeAsString());
        return stream;
    }
    void compareWithRange(int partsExpected) {
        const auto stream = open(false);
        etcdserverpb::RangeStreamResponse whole;
        int parts = 0;
        for (; const auto part = stream->next(); ++parts) {
            QVERIFY2(!whole.range_response().has_header() && whole.range_response().count() == 0,
                     "only in the last part");
            QVERIFY(whole.MergeFromString(*part));
        }
        QVERIFY(stream->status().ok());
        QCOMPARE(parts, partsExpected);
        QVERIFY(whole.range_response().SerializeAsString() ==
                m_api->call("/etcdserverpb.KV/Range", m_request.SerializeAsString()).response);
    }

    std::unique_ptr<test::FakeApi> m_api;
    etcdserverpb::RangeRequest m_request;
};

RAFTARIUM_TEST_CLASS(TestRangeStream)
#include "test_range_stream.moc"
