// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Tests unusual JSON in gateway requests: numbers beyond a double, too many values, and text that arrives in parts.

#include "cluster/common/base/lease_id.h"
#include "cluster/server/rpc/http/json_messages.h"
#include "proto/etcd/rpc.pb.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <limits>

using namespace raftarium;

class TestGatewayLimits : public QObject {
    Q_OBJECT
private:
    // Returns the key of the range request, or the error.
    static std::string keyOrError(const std::string& text) {
        const auto bytes = rpc::JsonRequests(text).next(*etcdserverpb::RangeRequest::descriptor());
        if (!bytes) return bytes.error().text;
        etcdserverpb::RangeRequest request;
        (void)request.ParseFromString(bytes->value_or(""));
        return request.key();
    }

private slots:
    void hugeNumbersInUnknownFieldsAreSkipped() {
        for (const std::string& value : std::vector<std::string>{"1e999", "-1.5E+999", "1e-999", std::string(400, '9'),
                                                                 "[1e999,\"\\\"1e999\",true,{\"a\":2e308}]"})
            QCOMPARE(keyOrError("{\"note\":" + value + ",\"key\":\"Zm9v\"}"), std::string("foo"));
    }

    // The first two texts are etcd 3.4's.
    void hugeNumbersInKnownFieldsAreRejected() {
        QCOMPARE(keyOrError("{\"limit\":1e999}"),
                 std::string("json: cannot unmarshal number 1e999 into Go value of type int64"));
        QCOMPARE(keyOrError("{\"key\":1e999999}"),
                 std::string("json: cannot unmarshal number into Go value of type []uint8"));
        QVERIFY(keyOrError("1e999").starts_with("json: cannot unmarshal number into"));
    }

    void hugeNumbersDoNotHideSyntaxErrors() {
        for (const char* rest : {"01e999}", "1.e999}", "1e999e}", "1e999-1}", "", "\"\\"}) {
            const std::string result = keyOrError(std::string("{\"key\":\"Zm9v\",\"a\":1e999,\"b\":") + rest);
            QVERIFY2(!result.empty() && result != "foo", rest);
        }
    }

    void tooManyValues() {
        std::string text = "{\"note\":[0";
        for (std::size_t i = 0; i < rpc::JsonRequests::kValuesMax; ++i) text += ",0";
        QCOMPARE(keyOrError(text + "]}"), std::string("the JSON text has more than 500000 values"));
    }

    void incompleteText() {
        for (const char* text : {"", " \n", "{\"key\":\n", "{\"key\":\"}"}) QVERIFY(!rpc::JsonRequests(text).hasNext());
        for (const char* text : {"{}", " {} {", "junk\n"}) QVERIFY(rpc::JsonRequests(text).hasNext());
    }

    void leaseIdsAreSigned() {
        QCOMPARE(base::leaseIdText(-5), std::string("-5"));
        QCOMPARE(base::leaseIdText(-5, 16), std::string("-000000000000005"));
        QCOMPARE(base::leaseIdText(26, 16), std::string("000000000000001a"));
        QCOMPARE(base::leaseIdText(std::numeric_limits<std::int64_t>::min(), 16), std::string("-8000000000000000"));
        QCOMPARE(base::parseLeaseId("-000000000000005").value_or(0), -5);
        QVERIFY(!base::parseLeaseId("fffffffffffffffb"));
        QCOMPARE(base::parseAnyLeaseId("fffffffffffffffb").value_or(0), -5);
    }
};

RAFTARIUM_TEST_CLASS(TestGatewayLimits)
#include "test_gateway_limits.moc"
