// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The header block of a request on HTTP/2: what is found in it, and what makes it malformed (RFC 9113, section 8).

#include "cluster/server/rpc/edge/request_headers.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <utility>
#include <vector>

using namespace raftarium;
using rpc::RequestHeaders;
using Known = RequestHeaders::Known;
using Fields = std::vector<std::pair<std::string, std::string>>;

Q_DECLARE_METATYPE(Fields)

namespace {

const Fields kPseudo = {{":method", "POST"}, {":scheme", "http"}, {":path", "/a.B/C"}, {":authority", "host"}};

Fields with(Fields more) {
    Fields all = kPseudo;
    all.insert(all.end(), more.begin(), more.end());
    return all;
}

void fill(RequestHeaders& headers, const Fields& fields) {
    headers.clear();
    for (const auto& [name, value] : fields) headers.add(name, value);
}

}  // namespace

class TestRequestHeaders : public QObject {
    Q_OBJECT
private slots:
    void knownFieldsAreFound() {
        RequestHeaders headers;
        fill(headers, with({{"content-type", "application/grpc"},
                            {"te", "trailers"},
                            {"grpc-timeout", "1S"},
                            {"token", "t"},
                            {"authorization", "a"},
                            {"hasleader", "true"},
                            {"client-api-version", "3.5"},
                            {"grpc-encoding", "gzip"},
                            {"content-length", "12"},
                            {"x-unknown", "  kept as it is  "}}));
        QVERIFY(headers.problem() == nullptr);
        QCOMPARE(headers.value(Known::path), std::string_view("/a.B/C"));
        QCOMPARE(headers.value(Known::contentType), std::string_view("application/grpc"));
        QCOMPARE(headers.value(Known::grpcTimeout), std::string_view("1S"));
        QCOMPARE(headers.value(Known::token), std::string_view("t"));
        QCOMPARE(headers.value(Known::authorization), std::string_view("a"));
        QCOMPARE(headers.value(Known::hasLeader), std::string_view("true"));
        QCOMPARE(headers.value(Known::clientApiVersion), std::string_view("3.5"));
        QCOMPARE(headers.value(Known::grpcEncoding), std::string_view("gzip"));
        QCOMPARE(headers.contentLength(), std::int64_t{12});
        QVERIFY(!headers.has(Known::host));
        QCOMPARE(headers.all().size(), std::size_t{10});
        QCOMPARE(headers.all().back().second, std::string("  kept as it is  "));
    }

    void ofAFieldThatComesTwiceTheFirstCounts() {
        RequestHeaders headers;
        fill(headers, with({{"token", "first"}, {"token", "second"}}));
        QCOMPARE(headers.value(Known::token), std::string_view("first"));
    }

    void clearedHeadersRememberNothing() {
        RequestHeaders headers;
        fill(headers, with({{"Bad", "x"}, {"a-bin", "?"}}));
        QVERIFY(headers.problem() != nullptr);
        fill(headers, kPseudo);
        QVERIFY(headers.problem() == nullptr);
        QVERIFY(headers.malformedBinary().empty());
        QVERIFY(!headers.has(Known::token));
    }

    // etcd's clients send such names of their balancers, and paths of unix sockets.
    void anyAuthorityIsLetThrough() {
        for (const char* authority : {"#initially=[127.0.0.1:2379;127.0.0.1:22379]", "/tmp/a/b.sock", "a:0", ""}) {
            RequestHeaders headers;
            fill(headers, {{":method", "POST"}, {":scheme", "http"}, {":path", "/a"}, {":authority", authority}});
            QVERIFY(headers.problem() == nullptr);
        }
    }

    void malformed_data() {
        QTest::addColumn<Fields>("fields");
        const auto row = [](const char* name, Fields fields) { QTest::newRow(name) << std::move(fields); };
        row("no method", {{":scheme", "http"}, {":path", "/"}});
        row("no scheme", {{":method", "GET"}, {":path", "/"}});
        row("no path", {{":method", "GET"}, {":scheme", "http"}});
        row("empty path", {{":method", "GET"}, {":scheme", "http"}, {":path", ""}});
        row("path twice", with({{":path", "/x"}}));
        row("pseudo after regular", {{":method", "GET"}, {":scheme", "http"}, {"a", "b"}, {":path", "/"}});
        row("unknown pseudo", {{":method", "GET"}, {":scheme", "http"}, {":path", "/"}, {":status", "200"}});
        row("capital in a name", with({{"Token", "x"}}));
        row("blank in a name", with({{"a b", "x"}}));
        row("empty name", with({{"", "x"}}));
        row("line break in a value", with({{"a", "x\r\ny"}}));
        row("NUL in a value", with({{"a", std::string("x\0y", 3)}}));
        row("connection", with({{"connection", "close"}}));
        row("transfer-encoding", with({{"transfer-encoding", "chunked"}}));
        row("upgrade", with({{"upgrade", "h2c"}}));
        row("length that is no number", with({{"content-length", "1x"}}));
        row("negative length", with({{"content-length", "-1"}}));
        row("two lengths", with({{"content-length", "1"}, {"content-length", "2"}}));
    }
    void malformed() {
        QFETCH(Fields, fields);
        RequestHeaders headers;
        fill(headers, fields);
        QVERIFY(headers.problem() != nullptr);
    }

    void badBinaryMetadataIsNamed() {
        RequestHeaders headers;
        fill(headers, with({{"good-bin", "YQ"}, {"bad-bin", "?"}}));
        QVERIFY(headers.problem() == nullptr);
        QCOMPARE(headers.malformedBinary(), std::string_view("bad-bin"));
    }

    void aBlockHasALargestSize() {
        RequestHeaders headers;
        fill(headers, kPseudo);
        headers.add("a", std::string(RequestHeaders::kMaxBytes - 1000, 'x'));
        QVERIFY(!headers.tooLarge());
        headers.add("b", std::string(1000, 'x'));
        QVERIFY(headers.tooLarge());
    }

    void soHasTheNumberOfFields() {
        RequestHeaders headers;
        fill(headers, kPseudo);
        for (int i = 0; i < 70'000; ++i) headers.add("a", "");
        QVERIFY(headers.tooLarge());
    }
};

RAFTARIUM_TEST_CLASS(TestRequestHeaders)
#include "test_request_headers.moc"
