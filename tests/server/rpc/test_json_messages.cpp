// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests cover JSON conversion. The error texts are those that etcd 3.4.23 returned for the same requests.

#include "cluster/server/rpc/http/json_messages.h"
#include "proto/etcd/rpc.pb.h"
#include "tests/runner/test_class.h"

#include <QTest>
#include <google/protobuf/text_format.h>

using namespace raftarium;

namespace {

const google::protobuf::Descriptor& kRange = *etcdserverpb::RangeRequest::descriptor();

std::string written(const google::protobuf::Message& message) {
    std::string out;
    return rpc::appendJson(*message.GetDescriptor(), message.SerializeAsString(), out) ? out : "not written";
}

// Returns nested transactions with a range in the innermost one.
std::string nested(int depth) {
    std::string out = "{\"success\":[{\"request_range\":{}}]}";
    for (int i = 0; i < depth; ++i) out = R"({"success":[{"request_txn":)" + out + "}]}";
    return out;
}

}  // namespace

class TestJsonMessages : public QObject {
    Q_OBJECT
private slots:
    void requests_data() {
        QTest::addColumn<QByteArray>("json");
        QTest::addColumn<QByteArray>("message");
        const auto row = [](const char* json, const char* message) {
            QTest::newRow(json) << QByteArray(json) << QByteArray(message);
        };
        row(R"({"key":"YQ==","range_end":"Yg==","limit":"3"})", R"(key: "a" range_end: "b" limit: 3)");
        row(R"({"rangeEnd":"Yg==","limit":-3,"keysOnly":true})", R"(range_end: "b" limit: -3 keys_only: true)");
        row(R"({"sort_order":"DESCEND","sort_target":4})", "sort_order: DESCEND sort_target: VALUE");
        row(R"({"key":null,"other":{"key":[1]},"revision":9223372036854775807})", "revision: 9223372036854775807");
        row("\t{} and more", "");
    }
    void requests() {
        QFETCH(QByteArray, json);
        QFETCH(QByteArray, message);
        const auto bytes = rpc::JsonRequests(json.toStdString()).next(kRange);
        QVERIFY2(bytes, bytes ? "" : bytes.error().text.c_str());
        etcdserverpb::RangeRequest request;
        QVERIFY(request.ParseFromString(**bytes));
        std::string printed;
        QVERIFY(google::protobuf::TextFormat::PrintToString(request, &printed));
        QCOMPARE(QByteArray::fromStdString(printed).simplified().toStdString(), message.toStdString());
    }

    void faults_data() {
        QTest::addColumn<QByteArray>("json");
        QTest::addColumn<QByteArray>("error");
        const auto row = [](const char* json, const char* error) {
            QTest::newRow(json) << QByteArray(json) << QByteArray(error);
        };
        row(R"({"key":"foo"})", "illegal base64 data at input byte 0");
        row(R"({"key":"my-key"})", "illegal base64 data at input byte 2");
        row(R"({"key":"YQ"})", "illegal base64 data at input byte 0");
        row(R"({"key":"YQ="})", "illegal base64 data at input byte 3");
        row(R"({"key":5})", "json: cannot unmarshal number into Go value of type []uint8");
        row(R"({"limit":"many"})", "invalid character 'm' looking for beginning of value");
        row(R"({"limit":1.5})", "json: cannot unmarshal number 1.5 into Go value of type int64");
        row(R"({"limit":"9223372036854775808"})",
            "json: cannot unmarshal number 9223372036854775808 into Go value of type int64");
        row(R"({"keys_only":"true"})", "json: cannot unmarshal string into Go value of type bool");
        row(R"({"key":"YQ==")", "unexpected EOF");
        row("key=a", "invalid character 'k' looking for beginning of value");
        row("{'key':1}", "invalid character '\\'' looking for beginning of object key string");
        row("[]", "json: cannot unmarshal array into Go value of type map[string]json.RawMessage");
    }
    void faults() {
        QFETCH(QByteArray, json);
        QFETCH(QByteArray, error);
        const auto bytes = rpc::JsonRequests(json.toStdString()).next(kRange);
        QVERIFY(!bytes);
        QCOMPARE(bytes.error().text, error.toStdString());
    }

    void severalInOneBody() {
        rpc::JsonRequests requests("{\"limit\":1}{\"limit\":2}\n {\"limit\":3} ");
        for (int i = 1; i <= 3; ++i) {
            etcdserverpb::RangeRequest request;
            QVERIFY(request.ParseFromString(**requests.next(kRange)));
            QCOMPARE(request.limit(), i);
        }
        QVERIFY(!requests.next(kRange)->has_value());
    }

    void answers() {
        etcdserverpb::RangeResponse range;
        range.mutable_header()->set_revision(7);
        range.add_kvs()->set_key("a\xff");
        range.set_count(1);
        QCOMPARE(written(range), std::string(R"({"header":{"revision":"7"},"kvs":[{"key":"Yf8="}],"count":"1"})"));
        etcdserverpb::AuthUserListResponse users;
        users.add_users("<a&b> \"\xc3\xa9\"");
        QCOMPARE(written(users), std::string("{\"users\":[\"\\u003ca\\u0026b\\u003e \\\"\xc3\xa9\\\"\"]}"));
        QCOMPARE(rpc::jsonText("<\"&"), std::string("\"\\u003c\\\"\\u0026\""));
        etcdserverpb::AlarmResponse alarm;
        alarm.add_alarms()->set_alarm(etcdserverpb::NOSPACE);
        QCOMPARE(written(alarm), std::string(R"({"alarms":[{"alarm":"NOSPACE"}]})"));
    }

    // The response to any accepted request can be encoded.
    void theDeepestTransaction() {
        int depth = 0;
        while (rpc::JsonRequests(nested(depth + 1)).next(*etcdserverpb::TxnRequest::descriptor())) ++depth;
        QVERIFY(depth >= 30);
        etcdserverpb::TxnResponse answer;
        etcdserverpb::TxnResponse* inner = &answer;
        for (int i = 0; i < depth; ++i) inner = inner->add_responses()->mutable_response_txn();
        inner->add_responses()->mutable_response_range()->add_kvs()->set_key("k");
        QVERIFY(written(answer).starts_with("{"));
    }
};

RAFTARIUM_TEST_CLASS(TestJsonMessages)
#include "test_json_messages.moc"
